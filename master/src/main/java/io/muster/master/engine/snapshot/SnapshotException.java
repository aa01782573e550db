package io.muster.master.engine.snapshot;

/** A snapshot has an unknown format, is truncated or corrupt, or exceeds the limits of this replica. */
public class SnapshotException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** @param sentence that names the error, for the operator. */
    public SnapshotException(final String sentence)
    {
        super(sentence);
    }

    /**
     * @param sentence that names the error, for the operator.
     * @param cause    the exception that revealed it.
     */
    public SnapshotException(final String sentence, final Throwable cause)
    {
        super(sentence, cause);
    }

    /** Creates the exception for a snapshot of a later build, which is not corrupt and must be retained. */
    static SnapshotException laterVersion(final int version, final int versionMax)
    {
        return new LaterVersion(
            "the snapshot has schema version " + version + ", but this build reads up to " + versionMax);
    }

    /** The snapshot ends before its last record, because the replica stopped while it was being written. */
    public static final class Incomplete extends SnapshotException
    {
        private static final long serialVersionUID = 1L;

        /** @param sentence that names the end, for the operator. */
        public Incomplete(final String sentence)
        {
            super(sentence);
        }
    }

    /** A later build has written the snapshot and can read it. */
    public static final class LaterVersion extends SnapshotException
    {
        private static final long serialVersionUID = 1L;

        LaterVersion(final String sentence)
        {
            super(sentence);
        }
    }
}
