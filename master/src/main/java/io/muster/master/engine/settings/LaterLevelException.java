package io.muster.master.engine.settings;

/** The log requires a feature level that this build does not support. Nothing was changed. */
public final class LaterLevelException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** @param level that the log requires. */
    public LaterLevelException(final int level, final int supported)
    {
        super("the cluster was raised to feature level " + level + ", but this build supports only levels up to " +
            supported);
    }
}
