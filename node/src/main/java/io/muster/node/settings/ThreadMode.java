package io.muster.node.settings;

import java.util.Locale;

/** Determines which agents of a process share a thread: the setting {@code node.threads}. */
public enum ThreadMode
{
    /** The media driver, its client and the agents of a node run in one duty cycle, and sleep without work. */
    COMPACT,

    /** Each of them has a thread of its own, which polls. */
    SPREAD;

    /**
     * A master has four busy threads under load: media driver, archive, consensus module and service. With fewer
     * processors than that plus one for the system, they would wait for each other.
     */
    static final int SPREAD_PROCESSORS_MIN = 5;

    /** Returns the default for a process that may use this number of processors. */
    public static ThreadMode forProcessors(final int processors)
    {
        return processors < SPREAD_PROCESSORS_MIN ? COMPACT : SPREAD;
    }

    /** Returns the value of the setting. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
