package io.muster.failover.drill;

import io.muster.failover.fault.Fault;
import io.muster.failover.fault.FaultFamily;
import io.muster.failover.fault.datagram.BlockedDatagrams;
import io.muster.failover.fault.datagram.HostileDatagrams;
import io.muster.failover.fault.disk.ClockJump;
import io.muster.failover.fault.disk.Corruption;
import io.muster.failover.fault.disk.Corruption.CorruptionKind;
import io.muster.failover.fault.disk.EmptyDisk;
import io.muster.failover.fault.disk.FailingDisk;
import io.muster.failover.fault.disk.FullDisk;
import io.muster.failover.fault.disk.PowerCut;
import io.muster.failover.fault.dungeon.DungeonRounds;
import io.muster.failover.fault.dungeon.MarketKills;
import io.muster.failover.fault.dungeon.RegionCut;
import io.muster.failover.fault.edge.ChangedAddress;
import io.muster.failover.fault.edge.Ipv6Network;
import io.muster.failover.fault.edge.ProxyRestart;
import io.muster.failover.fault.edge.SlowLookups;
import io.muster.failover.fault.edge.SmallPackets;
import io.muster.failover.fault.edge.SmallSharedMemory;
import io.muster.failover.fault.edge.SuspendedMachine;
import io.muster.failover.fault.engine.EngineKills;
import io.muster.failover.fault.game.KillFrontNode;
import io.muster.failover.fault.game.KillsDuringTransfers;
import io.muster.failover.fault.game.LoseGameNode;
import io.muster.failover.fault.game.LoseServer;
import io.muster.failover.fault.game.MoveInstances;
import io.muster.failover.fault.game.PoisonInput;
import io.muster.failover.fault.game.ServerYear;
import io.muster.failover.fault.game.StallServer;
import io.muster.failover.fault.game.SuspendGameNode;
import io.muster.failover.fault.hostile.Churn;
import io.muster.failover.fault.hostile.FrameFloods;
import io.muster.failover.fault.hostile.Ghosts;
import io.muster.failover.fault.hostile.SlowReaders;
import io.muster.failover.fault.network.DegradedNetwork;
import io.muster.failover.fault.network.NetworkPartition;
import io.muster.failover.fault.network.StaggeredIsolation;
import io.muster.failover.fault.network.StaleTerm;
import io.muster.failover.fault.overload.CrowdedServer;
import io.muster.failover.fault.overload.LoginStorm;
import io.muster.failover.fault.overload.StarvedMachine;
import io.muster.failover.fault.peer.HostilePeers;
import io.muster.failover.fault.process.BackupUnderLoad;
import io.muster.failover.fault.process.ChangeLeader;
import io.muster.failover.fault.process.DrainNode;
import io.muster.failover.fault.process.KillDuringSnapshot;
import io.muster.failover.fault.process.KillMasters;
import io.muster.failover.fault.process.KillNode;
import io.muster.failover.fault.process.KillPromotedMaster;
import io.muster.failover.fault.process.MatchFault;
import io.muster.failover.fault.process.PauseLeader;
import io.muster.failover.fault.process.PauseNode;
import io.muster.failover.fault.process.RestoreMasters;
import io.muster.failover.fault.process.RollNodes;
import io.muster.failover.fault.process.RollingRestart;
import io.muster.failover.fault.service.ServiceKills;
import io.muster.failover.fault.store.AddShard;
import io.muster.failover.fault.store.DatabaseFailover;
import io.muster.failover.fault.store.DatabaseOutage;
import io.muster.failover.fault.store.FullStoreDisk;
import io.muster.failover.fault.store.KillWorldNode;
import io.muster.failover.fault.store.KillWorldNodeWhileChatting;
import io.muster.failover.fault.store.RestartWorldNodes;
import io.muster.failover.fault.store.SinkOutage;
import io.muster.failover.fault.version.DeployUnderPlay;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists all faults, in the order in which a drill injects them. */
final class FaultCatalog
{
    static final List<Fault> ALL = List.of(
        KillMasters.leader(),
        KillMasters.follower(),
        KillMasters.majority(),
        KillMasters.all(),
        KillMasters.allForAMinute(),
        new KillDuringSnapshot(),
        new PauseLeader(),
        new KillNode(ProcessKind.SESSION),
        LoseGameNode.killed(),
        LoseGameNode.withoutPower(),
        LoseGameNode.withoutCable(),
        new KillFrontNode(),
        LoseServer.stopped(),
        LoseServer.killed(),
        LoseServer.withoutPower(),
        LoseServer.withFullDisk(),
        StallServer.paused(),
        StallServer.starved(),
        new ServerYear(),
        PoisonInput.loop(),
        PoisonInput.memory(),
        PoisonInput.leak(),
        PoisonInput.exit(),
        new PauseNode(ProcessKind.SESSION),
        new PauseNode(ProcessKind.GAME),
        SuspendGameNode.paused(),
        SuspendGameNode.cutFromMasters(7),
        SuspendGameNode.cutFromMasters(25),
        new MoveInstances("arena"),
        new KillsDuringTransfers(),
        new RollingRestart(),
        new BackupUnderLoad(),
        new RestoreMasters(),
        ChangeLeader.promotion(),
        ChangeLeader.demotion(),
        new KillPromotedMaster(),
        new DrainNode(ProcessKind.SESSION),
        new DrainNode(ProcessKind.GAME),
        MatchFault.kill(),
        MatchFault.pause(),
        MatchFault.split(),
        MatchFault.replace(),
        MatchFault.killLeader(),
        MatchFault.killSession(),
        new KillWorldNode(),
        new KillWorldNodeWhileChatting(),
        new RestartWorldNodes(),
        DatabaseOutage.ofStore(),
        DatabaseOutage.restartOfStore(),
        DatabaseOutage.ofAccounts(),
        new DatabaseFailover(),
        new FullStoreDisk(),
        new AddShard(),
        new SinkOutage(),
        new ServiceKills(false),
        new ServiceKills(true),
        new MarketKills(false),
        new MarketKills(true),
        new EngineKills(),
        new DungeonRounds(),
        new RegionCut(),
        RollNodes.uninterrupted(),
        RollNodes.withLostConsole(),
        new DeployUnderPlay(),
        NetworkPartition.leader(),
        NetworkPartition.leaderWithoutOutgoing(),
        NetworkPartition.leaderWithoutIncoming(),
        NetworkPartition.follower(),
        NetworkPartition.masters(),
        NetworkPartition.sessions(),
        new StaggeredIsolation(),
        new DegradedNetwork(),
        new StaleTerm(false),
        new StaleTerm(true),
        PowerCut.leader(),
        PowerCut.all(),
        FullDisk.leader(),
        FullDisk.follower(),
        new FailingDisk(true, true),
        new FailingDisk(false, true),
        new FailingDisk(true, false),
        new FailingDisk(false, false),
        new ClockJump(),
        new EmptyDisk(false),
        new EmptyDisk(true),
        new Corruption(CorruptionKind.LOG_FLIP),
        new Corruption(CorruptionKind.LOG_LENGTH_FLIP),
        new Corruption(CorruptionKind.LOG_TRUNCATED),
        new Corruption(CorruptionKind.SNAPSHOT_FLIP),
        new Corruption(CorruptionKind.CATALOG_FLIP),
        new Corruption(CorruptionKind.CATALOG_TRUNCATED),
        new Corruption(CorruptionKind.RECORDING_LOG_FLIP),
        new Corruption(CorruptionKind.RECORDING_LOG_TRUNCATED),
        new Corruption(CorruptionKind.VOTES_FLIP),
        new ProxyRestart(),
        new SmallSharedMemory(),
        new SmallPackets(),
        new Ipv6Network(),
        new ChangedAddress(),
        new SlowLookups(),
        new SuspendedMachine(),
        new BlockedDatagrams(),
        new CrowdedServer(),
        new LoginStorm(),
        new StarvedMachine(),
        new SlowReaders(),
        new Ghosts(),
        new FrameFloods(),
        new Churn(),
        new HostileDatagrams(),
        new HostilePeers());

    /** Each takes less time than its members alone, whose clusters start and stop again and again. */
    private static final List<Fault> FAMILIES = List.of(
        new FaultFamily("family-leaders",
            KillMasters.leader(), new PauseLeader(), PowerCut.all(), new StarvedMachine()),
        new FaultFamily("family-network",
            new BlockedDatagrams(), NetworkPartition.leaderWithoutOutgoing(), new SlowLookups(), new ChangedAddress()),
        new FaultFamily("family-stale-logs", new Corruption(CorruptionKind.LOG_LENGTH_FLIP), new StaleTerm(true)),
        new FaultFamily("family-quorum", KillMasters.majority(), new StaleTerm(false)),
        new FaultFamily("family-world", new KillWorldNodeWhileChatting(), new AddShard(), new SinkOutage()),
        new FaultFamily("family-databases", DatabaseOutage.ofAccounts(), new FullStoreDisk()),
        new FaultFamily("family-fronts",
            new KillFrontNode(), PoisonInput.loop(), PoisonInput.memory(), PoisonInput.leak(), PoisonInput.exit()),
        new FaultFamily("family-server-losses",
            LoseServer.stopped(), LoseServer.killed(), LoseServer.withoutPower(), LoseServer.withFullDisk()),
        new FaultFamily("family-server-stalls", StallServer.paused(), StallServer.starved()));

    /** All that {@code --fault} accepts. */
    static final List<Fault> WITH_FAMILIES = Stream.concat(ALL.stream(), FAMILIES.stream()).toList();

    private FaultCatalog()
    {
    }

    static Optional<Fault> named(final String name)
    {
        return WITH_FAMILIES.stream().filter((fault) -> fault.name().equals(name)).findFirst();
    }
}
