package io.muster.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The regions of the session nodes, and the round trip to each. One measurement serves all players of a client. */
final class Regions
{
    /** The distance of a region without a round trip, and of a node without a region. */
    static final int UNKNOWN_MS = 10_000;

    private static final int PINNED_MS = -1_000;
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PINNED_WAIT_NS = TimeUnit.SECONDS.toNanos(2);
    /** Further regions wait for the next round, and further nodes of a region are not tried. */
    private static final int PROBES_MAX = 16;
    private static final int NODES_MAX = 3;

    private final Client client;
    private final ClientSettings settings;
    private final Map<String, Integer> latenciesMs = new HashMap<>();
    private final Map<String, RegionProbe> probes = new LinkedHashMap<>();
    private Map<Integer, String> byNodeId = Map.of();
    private boolean isListed;
    private boolean isInRound;
    private long roundNs;
    private int endedRounds;

    Regions(final Client client, final ClientSettings settings)
    {
        this.client = client;
        this.settings = settings;
    }

    static int roundedMs(final long ns)
    {
        return (int)Math.round(ns / 1e6);
    }

    /** A region that appears later waits for the next round, since all clients receive that list at once. */
    void onList(final Map<Integer, String> listed)
    {
        byNodeId = listed;
        latenciesMs.keySet().retainAll(listed.values());
        if (!isListed)
        {
            isListed = true;
            beginRound();
        }
    }

    void poll(final long nowNs)
    {
        if (isInRound)
        {
            probes.values().removeIf((probe) -> probe.poll(nowNs));
            isInRound = !probes.isEmpty();
            endedRounds += isInRound ? 0 : 1;
        }
        else if (isListed && nowNs - roundNs >= ROUND_NS)
        {
            beginRound();
        }
    }

    /** Measures the regions that have no round trip. */
    private void beginRound()
    {
        roundNs = client.nowNs();
        isInRound = !isEmpty();
        if (isInRound && byNodeId.values().stream().distinct().count() > 1)
        {
            byNodeId.values().stream().distinct().filter((it) -> !latenciesMs.containsKey(it)).limit(PROBES_MAX)
                .forEach(this::measure);
        }
    }

    private void measure(final String region)
    {
        final List<SessionNode> nodes = new ArrayList<>(nodesOf(region));
        Collections.shuffle(nodes, client.random());
        probes.put(region, new RegionProbe(client, nodes.stream().limit(NODES_MAX).iterator(),
            (ms) -> latenciesMs.merge(region, ms, Math::min)));
    }

    void close()
    {
        probes.values().forEach(RegionProbe::close);
    }

    boolean isEmpty()
    {
        return byNodeId.isEmpty();
    }

    /** True while a first login waits for the measurement. */
    boolean isAwaited()
    {
        return !probes.isEmpty() &&
            client.nowNs() - roundNs < (probes.containsKey(settings.region) ? PINNED_WAIT_NS : WAIT_NS);
    }

    int endedRounds()
    {
        return endedRounds;
    }

    /** Returns an empty text for a node without a region. */
    String of(final int nodeId)
    {
        return byNodeId.getOrDefault(nodeId, "");
    }

    List<SessionNode> nodesOf(final String region)
    {
        return client.nodes().all().stream().filter((it) -> of(it.nodeId()).equals(region)).toList();
    }

    /** A pinned region is the nearest, if it has replied. */
    int distanceMs(final String region)
    {
        return !latenciesMs.containsKey(region) ? UNKNOWN_MS : isPinned(region) ? PINNED_MS : latenciesMs.get(region);
    }

    boolean isPinned(final String region)
    {
        return !region.isEmpty() && region.equals(settings.region);
    }

    /** Returns a copy, nearest first. The round trip of a connection stands in for a region without a measurement. */
    Map<String, Integer> latenciesMs(final String present, final long roundTripNs)
    {
        final Map<String, Integer> all = new HashMap<>(latenciesMs);
        if (!present.isEmpty())
        {
            all.putIfAbsent(present, roundedMs(roundTripNs));
        }
        final Map<String, Integer> sorted = new LinkedHashMap<>();
        all.entrySet().stream().sorted(Map.Entry.comparingByValue())
            .forEach((it) -> sorted.put(it.getKey(), it.getValue()));
        return sorted;
    }
}
