package io.muster.master.engine.region;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SetRegionEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Three regions. Each has a session node n, and a game node 10 + n with room for two instances. */
final class RegionFixture
{
    static final int EU = 1;
    static final int US = 2;
    static final int ASIA = 3;
    static final List<String> NAMES = List.of("", "eu", "us", "asia");

    final TestLog log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.NODES_MAX, 10)
        .with(ClusterSetting.INSTANCES_MAX, 10).with(ClusterSetting.RECLAIM_MS, 20_000)
        .with(ClusterSetting.START_TIMEOUT_MS, 600_000).with(ClusterSetting.CREATE_INTERVAL_MS, 0));
    final MessageHeaderEncoder header = new MessageHeaderEncoder();

    private final Map<Integer, TestNode> nodes = new TreeMap<>();
    private int users;

    RegionFixture()
    {
        log.raiseFeatureLevel(Capability.REGIONS.level());
        for (int region = EU; region <= ASIA; region++)
        {
            addGameNode(10 + region, region);
            addSessionNode(region);
        }
        setRegion(EU, EU, false, 12, 13);
        setRegion(US, US, false, 13, 11);
        setRegion(ASIA, ASIA, false);
        log.addRestoredReplica();
    }

    TestNode node(final int nodeId)
    {
        return nodes.get(nodeId);
    }

    void addSessionNode(final int nodeId)
    {
        nodes.put(nodeId, TestNode.session(log, nodeId).up());
    }

    void addGameNode(final int nodeId, final int region)
    {
        nodes.put(nodeId, TestNode.game(log, nodeId, 2, "arena").up());
        setRegion(nodeId, region, false);
    }

    void setRegion(final int nodeId, final int region, final boolean isBack, final int... nextNodeIds)
    {
        node(nodeId).send((it) -> it.add((buffer, at) ->
        {
            final SetRegionEncoder command = new SetRegionEncoder().wrapAndApplyHeader(buffer, at, header)
                .isBack(isBack ? BooleanType.TRUE : BooleanType.FALSE);
            final SetRegionEncoder.NextRegionsEncoder next = command.nextRegionsCount(nextNodeIds.length);
            IntStream.of(nextNodeIds).forEach((id) -> next.next().nodeId(id));
            return command.region(NAMES.get(region)).encodedLength();
        }));
    }

    /** Returns the id of a new user, which is also that of its connection. */
    int logIn(final int region)
    {
        final int id = ++users;
        node(region).exchange((it) -> it.enter(id, 900 + id, "user" + id));
        return id;
    }

    /** Lets a new user create a room, or join an equal one. */
    void create(final int region, final boolean joinsExisting)
    {
        final int id = logIn(region);
        node(region).send((it) -> it.createRoom(id, 1, "arena", "",
            (room) -> room.joinsExisting(joinsExisting ? BooleanType.TRUE : BooleanType.FALSE)));
    }

    /** Lets time pass, while the nodes of all other regions send heartbeats. */
    void cut(final int region, final long ms)
    {
        for (long left = ms; left > 0; left -= 500)
        {
            nodes.forEach((id, node) ->
            {
                if (id % 10 != region)
                {
                    node.receive();
                    node.heartbeat();
                }
            });
            log.advance(500);
        }
    }

    List<String> rows(final String table, final String... columns)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table).columns(columns), 0).rows;
    }

    /** Returns the node of each instance, oldest first. */
    List<Integer> nodesOfInstances()
    {
        return rows("instances", "id", "node").stream().map((row) -> Integer.valueOf(row.split("=")[1])).toList();
    }
}
