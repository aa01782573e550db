package io.muster.game.journal;

/** Thrown when a replay of a journal cannot continue. */
public final class JournalException extends RuntimeException
{
    /** The reason for the exception. */
    public enum Reason
    {
        /** Steps are missing. */
        GAP,
        /** The game type is not available. */
        GAME_UNKNOWN,
        /** A message does not belong to a journal. */
        FOREIGN,
        /** The journal lacks the balances and documents that were loaded for a player. */
        LOAD_MISSING
    }

    private static final long serialVersionUID = 1;

    private final Reason reason;

    JournalException(final Reason reason, final String message)
    {
        super(message);
        this.reason = reason;
    }

    public Reason reason()
    {
        return reason;
    }
}
