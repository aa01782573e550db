package io.muster.benchmarks.directory.report;

import java.util.List;

/** The keys of the measured cost of each operation by number of users. */
public final class GrowthKeys
{
    /** The operations, in the order of the legend. */
    public static final List<String> OPERATIONS = List.of("insert", "update", "lookup", "range", "conjunction");

    private GrowthKeys()
    {
    }

    /** Returns the key in {@link EngineMeasurements} of the nanoseconds per operation with a number of users. */
    public static String key(final String operation, final int users)
    {
        return operation + "NsAt" + users;
    }
}
