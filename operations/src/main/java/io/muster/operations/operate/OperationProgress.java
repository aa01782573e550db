package io.muster.operations.operate;

/** Receives the progress of an operation from the steps that carry it out. */
public interface OperationProgress
{
    /** For steps that are not part of an operation. */
    OperationProgress NONE = new OperationProgress()
    {
        @Override
        public void phase(final String text)
        {
            // Nobody watches.
        }

        @Override
        public void progress(final long done, final long total)
        {
            // Nobody watches.
        }

        @Override
        public boolean isCancelled()
        {
            return false;
        }
    };

    /** Sets the current step, at most 128 bytes; longer texts are cut. */
    void phase(String text);

    /** Sets the number of finished parts. @param total 0 if it is not known. */
    void progress(long done, long total);

    /** True if an operator wants the operation to end, or another process has taken it over. Check it often. */
    boolean isCancelled();
}
