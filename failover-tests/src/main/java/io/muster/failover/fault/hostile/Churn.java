package io.muster.failover.fault.hostile;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Guests create an instance and leave it, 20 times a second each. There are few enough of them that their own processor
 * time does not matter on a machine with two cores.
 */
public final class Churn implements Fault
{
    private static final int GUESTS = 200;
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(30);
    /** Two requests in 50 ms. */
    private static final long INTERVAL_MS = 25;

    private final HostileFrames frames = new HostileFrames();

    @Override
    public String name()
    {
        return "hostile-churn";
    }

    @Override
    public String description()
    {
        return GUESTS + " guests create and leave instances 20 times a second each, as many as two cores can simulate";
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
        final List<HostilePlayer> guests = new ArrayList<>();
        int created = 0;
        try
        {
            for (int i = 0; i < GUESTS; i++)
            {
                guests.add(new HostilePlayer(endpoints.get(i % endpoints.size()), frames));
            }
            for (final long endNs = System.nanoTime() + ATTACK_NS; System.nanoTime() - endNs < 0;)
            {
                for (final HostilePlayer guest : guests)
                {
                    guest.poll();
                    created += guest.isIdle() && guest.instanceId() != 0 ? 1 : 0;
                    continueChurn(guest);
                }
                Await.delay(INTERVAL_MS);
            }
        }
        finally
        {
            CloseHelper.closeAll(guests);
        }
        final int refused = guests.stream().mapToInt(HostilePlayer::rateLimited).sum();
        IneffectiveFaultException.unless(created > GUESTS, "only " + created + " instances were created");
        return created + " instances were created and left, and " + refused + " requests refused with RATE_LIMITED";
    }

    private static void continueChurn(final HostilePlayer guest)
    {
        if (guest.isIdle() && guest.instanceId() != 0)
        {
            guest.leave();
        }
        else if (guest.isIdle())
        {
            guest.createArena(1);
        }
    }
}
