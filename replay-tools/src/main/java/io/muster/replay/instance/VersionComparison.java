package io.muster.replay.instance;

import org.agrona.DirectBuffer;

/** Runs a new version of a game on a part of a journal without gaps, until its first {@link Finding}. */
interface VersionComparison
{
    /** Learns of the next message, before the replay of the recorded version takes it. */
    default void prepare(final int nextTemplateId)
    {
    }

    /** Takes the next message, after the replay of the recorded version. */
    void take(DirectBuffer message);

    /** Returns the first finding, or null. */
    Finding finding();

    /** Returns the reason why the versions cannot be compared from here on, or null. */
    String obstacle();

    /** Returns a description of the call that is running, or has run last. Any thread may ask. */
    String call();
}
