package io.muster.replay.log;

/** Kinds of log entries. */
public enum LogEntryKind
{
    /** Commands of a node, or a heartbeat without any. */
    BATCH("batch"),
    /** The timer that advances the engine's clock and applies its deadlines. */
    TICK("tick"),
    /** The first entry of a leader's term. */
    TERM("term"),
    /** A node's cluster session opens. */
    SESSION_OPEN("session-open"),
    /** A node's cluster session closes. */
    SESSION_CLOSE("session-close"),
    /** An action of all replicas, such as a snapshot. */
    ACTION("action"),
    /** An entry that the engine ignores. */
    OTHER("other");

    private final String label;

    LogEntryKind(final String word)
    {
        this.label = word;
    }

    /** Name in output and in options. */
    public String label()
    {
        return label;
    }
}
