package io.muster.failover.fault.hostile;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Guests fill an arena and disconnect without a logout, again and again. The game node keeps their seats for a while,
 * and stores the outputs that they do not acknowledge.
 */
public final class Ghosts implements Fault
{
    private static final int SEATS = 16;
    private static final int ARENAS_MIN = 5;
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long STEP_MS = 5_000;

    private final HostileFrames frames = new HostileFrames();

    @Override
    public String name()
    {
        return "hostile-ghosts";
    }

    @Override
    public String description()
    {
        return SEATS + " guests fill an arena and disconnect, again and again";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final List<String> endpoints = cluster.processes().playerEndpoints();
        int arenas = 0;
        for (final long endNs = System.nanoTime() + ATTACK_NS; System.nanoTime() - endNs < 0;)
        {
            arenas += fillArena(endpoints) ? 1 : 0;
        }
        IneffectiveFaultException.unless(arenas >= ARENAS_MIN, "only " + arenas + " arenas were filled");
        return arenas + " arenas of " + SEATS + " players each were filled and left";
    }

    /** Returns false if not all guests have got a seat in time. */
    private boolean fillArena(final List<String> endpoints)
    {
        final List<HostilePlayer> guests = IntStream.range(0, SEATS)
            .mapToObj((i) -> new HostilePlayer(endpoints.get(i % endpoints.size()), frames)).toList();
        try
        {
            final HostilePlayer first = guests.get(0);
            if (!await(guests, HostilePlayer::isIdle))
            {
                return false;
            }
            first.createArena(SEATS);
            if (!await(List.of(first), HostilePlayer::isIdle) || first.instanceId() == 0)
            {
                return false;
            }
            guests.stream().skip(1).forEach((guest) -> guest.join(first.instanceId()));
            return await(guests, (guest) -> guest.instanceId() != 0);
        }
        finally
        {
            CloseHelper.closeAll(guests);
        }
    }

    private static boolean await(final List<HostilePlayer> guests, final Predicate<HostilePlayer> condition)
    {
        return Await.within(STEP_MS, () ->
        {
            guests.forEach(HostilePlayer::poll);
            return guests.stream().allMatch(condition);
        });
    }
}
