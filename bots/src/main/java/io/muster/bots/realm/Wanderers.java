package io.muster.bots.realm;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/** Runs bots in the sample realm, and sums up what they have checked. */
public final class Wanderers
{
    /** The areas that the realm needs. */
    public static final List<String> AREAS = List.of("town", "forest", "cave");

    private static final int VIOLATIONS_MAX = 10;
    private static final long LOGIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final double NS_PER_MS = 1e6;

    final LongArrayList durationsNs = new LongArrayList();
    int transfers;
    int returns;
    long nowNs = System.nanoTime();

    private final List<Wanderer> bots = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Client client;

    private Wanderers(final Client client)
    {
        this.client = client;
    }

    /** @param goesOn gets the number of transfers so far, many times a second; the run ends when it returns false. */
    public static WanderResult run(final List<SessionNode> nodes, final int count, final IntPredicate goesOn)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = nodes;
        try (Client client = new Client(settings))
        {
            final Wanderers run = new Wanderers(client);
            run.wander(count, goesOn);
            run.settle();
            return new WanderResult(run.bots.size(), run.transfers, run.returns, run.percentileMs(0.5),
                run.percentileMs(0.99), List.copyOf(run.violations));
        }
    }

    private void wander(final int count, final IntPredicate goesOn)
    {
        final long startNs = nowNs;
        final StallWatch stall = new StallWatch();
        while (goesOn.test(transfers) && violations.size() < VIOLATIONS_MAX && !stall.isStalled())
        {
            if (bots.size() < count && nowNs - startNs >= bots.size() * LOGIN_INTERVAL_NS)
            {
                bots.add(new Wanderer(this, client, bots.size()));
            }

            final int before = transfers;
            final long beforeNs = nowNs;
            poll();
            bots.forEach(Wanderer::step);
            stall.pass(nowNs - beforeNs, bots.stream().anyMatch(Wanderer::isConnected), transfers > before);
        }

        check(!stall.isStalled(), stall.sentence());
    }

    /**
     * Lets the last transfers end. Then each bot must have a seat, and each gem at most one owner. A run that has
     * already failed does not wait for the seats, and so does not check them.
     */
    private void settle()
    {
        final long startNs = nowNs;
        while (nowNs - startNs < SETTLE_NS || nowNs - startNs < StallWatch.STALL_NS && violations.isEmpty() &&
            !bots.stream().allMatch(Wanderer::isSeated))
        {
            poll();
        }

        final boolean hasFailed = !violations.isEmpty();
        final Set<String> gems = new HashSet<>();
        for (final Wanderer bot : bots)
        {
            check(hasFailed || bot.isSeated(), bot + " has no seat");
            bot.bag().forEach((gem) -> check(gems.add(gem), "the gem " + gem + " is in two bags"));
            bot.logOut();
        }

        for (final long endNs = nowNs + SETTLE_NS; nowNs - endNs < 0;)
        {
            poll();
        }
    }

    private void poll()
    {
        client.await(1);
        nowNs = System.nanoTime();
        client.poll(nowNs);
    }

    void check(final boolean isKept, final String violation)
    {
        if (!isKept && violations.size() < VIOLATIONS_MAX)
        {
            violations.add(violation);
        }
    }

    private double percentileMs(final double share)
    {
        final long[] sorted = LongStream.of(durationsNs.toLongArray()).sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[(int)(share * (sorted.length - 1))] / NS_PER_MS;
    }
}
