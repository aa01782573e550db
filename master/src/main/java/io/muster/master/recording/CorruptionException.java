package io.muster.master.recording;

/** A file differs from what was written: a part of it is changed or missing. */
public final class CorruptionException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** @param sentence that names the error and its place, for the operator. */
    public CorruptionException(final String sentence)
    {
        super(sentence);
    }

    public CorruptionException(final String sentence, final Throwable cause)
    {
        super(sentence, cause);
    }
}
