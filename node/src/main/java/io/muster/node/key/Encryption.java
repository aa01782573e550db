package io.muster.node.key;

import java.util.Locale;

/**
 * The steps by which a cluster encrypts the traffic between its processes. Processes of neighbouring steps understand
 * each other, so a running cluster takes one step at a time. The ordinal is the value of a metric.
 */
public enum Encryption
{
    /** Only the beginnings of streams are signed. The cipher is not loaded. */
    OFF,
    /** The process reads encrypted traffic too. */
    ACCEPT,
    /** The process encrypts all that it sends. */
    SEND,
    /** The process also refuses plain traffic. */
    REQUIRE;

    /** True if this step is the given step or a later step. */
    public boolean includes(final Encryption step)
    {
        return compareTo(step) >= 0;
    }

    /** Returns the later of two steps. */
    public Encryption atLeast(final Encryption step)
    {
        return includes(step) ? this : step;
    }

    /** Returns the value as a key file has it. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
