package io.muster.failover.history;

import io.muster.failover.history.record.OperationKind;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Chooses the next operation of a client, from a seed of its own. */
final class OperationGenerator
{
    /** Clients compete for the same names for this long. Then new names are used, since a lost client may hold one. */
    private static final long NAMES_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int NAMES = 5;
    private static final int ABANDONED_ONE_IN = 150;

    private static final OperationKind[] STANDING = {
        OperationKind.CREATE, OperationKind.JOIN, OperationKind.JOIN, OperationKind.JOIN, OperationKind.JOIN,
        OperationKind.READ_USER, OperationKind.READ_INSTANCES, OperationKind.LEAVE, OperationKind.LOG_OUT };
    private static final OperationKind[] SITTING = {
        OperationKind.LEAVE, OperationKind.LEAVE, OperationKind.LEAVE, OperationKind.LEAVE, OperationKind.JOIN,
        OperationKind.READ_USER, OperationKind.READ_USER, OperationKind.READ_INSTANCES, OperationKind.LOG_OUT };

    private final SplittableRandom random;

    OperationGenerator(final SplittableRandom random)
    {
        this.random = random;
    }

    OperationKind next(final boolean isIn, final boolean isSeated, final boolean isAnyInstance)
    {
        if (!isIn)
        {
            return OperationKind.ENTER;
        }
        final OperationKind[] kinds = isSeated ? SITTING : STANDING;
        final OperationKind kind = kinds[random.nextInt(kinds.length)];
        return isAnyInstance || kind != OperationKind.JOIN && kind != OperationKind.LEAVE ? kind : OperationKind.CREATE;
    }

    String name(final long sinceBeginNs)
    {
        return "h" + sinceBeginNs / NAMES_NS + '-' + random.nextInt(NAMES);
    }

    long oneOf(final List<Long> instances)
    {
        return instances.get(random.nextInt(instances.size()));
    }

    /** Never 0, which is nobody. */
    long newClient()
    {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    /** True if the client does not wait for the reply. */
    boolean isAbandoned()
    {
        return random.nextInt(ABANDONED_ONE_IN) == 0;
    }
}
