package io.muster.failover.fault.hostile;

import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.session.frame.RefusalCounters;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Guests log in, stop reading, and acknowledge outputs of an instance in which they have no seat. Each acknowledgement
 * causes a reply that nobody reads. A guest that is disconnected logs in again.
 */
public final class SlowReaders implements Fault
{
    private static final int GUESTS = 200;
    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long INTERVAL_MS = 100;
    private static final int ACKS_PER_INTERVAL = 30;
    private static final long FOREIGN_INSTANCE = Long.MAX_VALUE / 2;
    private static final String TOO_SLOW = RefusalCounters.nameOf(RefusalCode.CONSUMER_TOO_SLOW);

    private final HostileFrames frames = new HostileFrames();
    private final byte[] acks = HostileFrames.repeat(frames.outputAck(FOREIGN_INSTANCE), ACKS_PER_INTERVAL);

    @Override
    public String name()
    {
        return "hostile-slow-readers";
    }

    @Override
    public String description()
    {
        return GUESTS + " guests never read the replies to their messages";
    }

    @Override
    public boolean isUnnoticeable()
    {
        return true;
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long before = tooSlow(cluster);
        final List<String> endpoints = cluster.processes().playerEndpoints();
        final List<HostilePlayer> guests = new ArrayList<>();
        try
        {
            for (int i = 0; i < GUESTS; i++)
            {
                guests.add(new HostilePlayer(endpoints.get(i % endpoints.size()), frames));
            }
            for (final long endNs = System.nanoTime() + ATTACK_NS; System.nanoTime() - endNs < 0;)
            {
                for (int i = 0; i < GUESTS; i++)
                {
                    continueAttack(guests, i, endpoints.get(i % endpoints.size()));
                }
                Await.delay(INTERVAL_MS);
            }
        }
        finally
        {
            CloseHelper.closeAll(guests);
        }
        final long disconnected = tooSlow(cluster) - before;
        IneffectiveFaultException.unless(disconnected > 0, "no guest was disconnected with CONSUMER_TOO_SLOW");
        return GUESTS + " guests did not read, and were disconnected " + disconnected + " times";
    }

    /** Sends acknowledgements once the guest is logged in. One that was disconnected is replaced. */
    private void continueAttack(final List<HostilePlayer> guests, final int index, final String endpoint)
    {
        final HostilePlayer guest = guests.get(index);
        if (guest.isDisconnected())
        {
            guest.close();
            guests.set(index, new HostilePlayer(endpoint, frames));
        }
        else if (guest.isLoggedIn())
        {
            guest.send(acks);
        }
        else
        {
            guest.poll();
        }
    }

    private static long tooSlow(final FaultyCluster cluster)
    {
        return cluster.sessions().stream().mapToLong((node) -> cluster.counter(node, TOO_SLOW)).sum();
    }
}
