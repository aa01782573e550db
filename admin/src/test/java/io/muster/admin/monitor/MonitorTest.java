package io.muster.admin.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.metrics.MetricsText;
import io.muster.operations.local.NodeStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MonitorTest
{
    private final RateSampler sampler = new RateSampler();

    @TempDir
    private Path folder;

    private static BucketCounts counts(final int upTo1Ms, final int upTo2Ms, final int all)
    {
        return BucketCounts.parse("x_bucket{le=\"0.001\"} " + upTo1Ms + "\nx_bucket{le=\"0.002\"} " + upTo2Ms +
            "\nx_bucket{le=\"+Inf\"} " + all, "x");
    }

    /** @param roles of the masters; empty for one that is down. */
    private static ClusterReading reading(final long timeMs, final long term, final long commands,
        final String... roles)
    {
        return new ClusterReading(timeMs, IntStream.range(0, roles.length).mapToObj((i) -> new ProcessReading(
            "master-" + i, "master", roles[i].isEmpty() ? MissingNode.getInstance() :
            JsonNodeFactory.instance.objectNode().put("healthy", true).put("role", roles[i])
                .put("leadership_term", term)
            .put("commands_applied_total", commands), MissingNode.getInstance(), true)).toList(), Map.of(), List.of());
    }

    @Test
    void shouldComputePercentilesOfAnIntervalOverSeveralNodes()
    {
        final BucketCounts restarted = counts(0, 49, 50).since(counts(900, 900, 900));
        final BucketCounts both = counts(150, 150, 150).since(counts(100, 100, 100)).plus(restarted);

        assertEquals(0.5, both.quantileMs(0.25), 1e-9);
        assertEquals(1.5, both.quantileMs(0.745), 1e-9);
        assertEquals(2, both.quantileMs(1), 1e-9);
        assertEquals(Double.NaN, counts(0, 0, 0).quantileMs(0.5));
    }

    @Test
    void shouldHaveNoRateAcrossARestart()
    {
        sampler.sample(reading(0, 1, 100, "leader"));

        assertEquals(25, sampler.sample(reading(2_000, 1, 150, "leader")).rounded("commands"));
        assertNull(sampler.sample(reading(4_000, 2, 7, "leader")).rounded("commands"));
    }

    @Test
    void shouldKeepTheCommandsOfANodeThatMissedAReading()
    {
        sampler.sample(withLatency(reading(0, 1, 100, "leader"), counts(5, 5, 5)));
        sampler.sample(reading(1_000, 1, 0, ""));
        final RateSample after = sampler.sample(withLatency(reading(2_000, 1, 150, "leader"), counts(5, 6, 6)));

        assertEquals(2, after.rounded("maxMs"));
        assertEquals(25, after.rounded("commands"));
    }

    private static ClusterReading withLatency(final ClusterReading reading, final BucketCounts counts)
    {
        return new ClusterReading(reading.timeMs(), reading.processes(), Map.of("session-1", counts), List.of());
    }

    @Test
    void shouldRaiseEveryAlertOfAProcess()
    {
        final ClusterReading reading = reading(0, 1, 0, "follower", "follower");
        ((ObjectNode)reading.masters().get(0).status()).put("applied_position", 9 << 20);
        ((ObjectNode)reading.masters().get(1).status()).put("disagreements_total", 1).put("problem", "stalled");

        assertEquals(List.of("No master leads", "master-1 has seen replicas with different data",
            "master-1 is more than 8 MiB behind", "master-1 is not healthy"),
            ClusterAlert.of(reading).stream().map(ClusterAlert::text).toList());
    }

    private static ProcessReading node(final String name, final boolean isUp, final Map<String, Integer> values)
    {
        final ObjectNode status = JsonNodeFactory.instance.objectNode();
        values.forEach(status::put);
        return new ProcessReading(
            name, name.split("-")[0], status, JsonNodeFactory.instance.objectNode().put("up", isUp), true);
    }

    private static ClusterReading clusterOf(final ProcessReading... nodes)
    {
        final ProcessReading leader = reading(0, 1, 0, "leader").newest();
        return new ClusterReading(0, Stream.concat(Stream.of(leader, node("session-1", true, Map.of()),
            node("game-1", true, Map.of())), Stream.of(nodes)).toList(), Map.of(), List.of());
    }

    private static List<String> alerts(final ClusterReading reading)
    {
        return ClusterAlert.of(reading).stream().map(ClusterAlert::text).toList();
    }

    @Test
    void shouldRaiseOneAlertForEachGameThatHasCrashedLately()
    {
        final List<ObjectNode> crashes = List.of(crash("arena", 0), crash("arena", 899_000), crash("chess", 900_000));

        assertEquals(List.of("The game arena has crashed"),
            alerts(new ClusterReading(0, clusterOf().processes(), Map.of(), List.of(), crashes, Map.of(), true)));
    }

    @Test
    void shouldRaiseNoAlertFromRecordsThatWereNeverRead()
    {
        final JsonNode page = JsonNodeFactory.instance.objectNode().put("region", "us");
        final JsonNode none = MissingNode.getInstance();
        final ClusterReading pages = new ClusterReading(0, List.of(clusterOf().newest(),
            new ProcessReading("session-1", "session", page, none, true),
            new ProcessReading("world-1", "world", page, none, true),
            new ProcessReading("game-1", "game", none, none, true)), Map.of(), List.of(), List.of(), Map.of(), false);

        assertEquals(List.of("game-1 is down"), alerts(pages));
        assertTrue(ReportedAlerts.factsOf(pages).has("unknown"));
    }

    private static ObjectNode crash(final String game, final long ageMs)
    {
        return JsonNodeFactory.instance.objectNode().put("game", game).put("ageMs", ageMs);
    }

    @Test
    void shouldRaiseAnAlertForEachTableThatFills()
    {
        final ClusterReading reading = clusterOf();
        ((ObjectNode)reading.newest().status()).put("tables_filling", "guilds 800 1000 master.guildsMax,areas 512 512");

        assertEquals(List.of("The table areas is full", "The table guilds is filling up"), alerts(reading));
        assertEquals("It has 800 of 1,000 records. Raise the limit: ./muster settings set master.guildsMax NUMBER",
            ClusterAlert.of(reading).get(1).advice());
    }

    @Test
    void shouldRaiseTheAlertsThatNodesReportOnceForEachProcess()
    {
        final ClusterReading server = clusterOf();
        server.processes().forEach((process) -> ((ObjectNode)process.status()).put("process_start_ms", 7)
            .put("alert_MusterDiskLow", "It has 90 MiB free."));
        ((ObjectNode)server.newest().status()).put("alert_MusterLater", "Unknown.").put("alert_MusterHostsFile", "x");

        assertEquals(List.of(new ClusterAlert("MusterDiskLow", "master-0", true, "The disk is almost full",
            "It has 90 MiB free. " + AlertKind.DISK_LOW.advice),
            new ClusterAlert("MusterLater", "master-0", false, "MusterLater", "Unknown."),
            new ClusterAlert("MusterHostsFile", "master-0", false, "admin.hostsFile cannot be read", "x")),
            ClusterAlert.of(server));
    }

    @Test
    void shouldNameTheNodeOfAnAlertOrAFactIfThereAreSeveral()
    {
        final ClusterReading cluster = clusterOf(node("session-2", true, Map.of()));
        ((ObjectNode)cluster.newest().status()).put("fact_disk", "1 GiB");
        ((ObjectNode)cluster.processes().get(1).status()).put("fact_certificate", "a");
        ((ObjectNode)cluster.processes().get(3).status()).put("fact_certificate", "b")
            .put("alert_MusterCertificate", "c");

        assertEquals(List.of(AlertKind.CERTIFICATE.summary + " on session-2"), alerts(cluster));
        assertEquals("{\"certificate\":\"session-1: a; session-2: b\",\"disk\":\"1 GiB\"}",
            ReportedAlerts.factsOf(cluster).toString());
    }

    @Test
    void shouldNameTheNodesAtEachStepOfEncryption()
    {
        final ClusterReading cluster = clusterOf();
        ((ObjectNode)cluster.newest().status()).put("peer_encryption", 0);
        assertEquals("{}", ReportedAlerts.factsOf(cluster).toString());

        ((ObjectNode)cluster.processes().get(1).status()).put("peer_encryption", 1);

        assertEquals("encryption = off on master-0; encryption = accept on session-1; no reply: game-1",
            ReportedAlerts.factsOf(cluster).path("traffic").asText());
    }

    @Test
    void shouldWarnOfANodeWhoseUsersOrTicketsAreNearTheLimit()
    {
        final ProcessReading[] nodes = { node("session-2", true, Map.of()),
            node("session-3", true, Map.of("connections", 99)), node("match-1", true, Map.of("tickets", 100)) };
        Stream.of(nodes).forEach((node) -> ((ObjectNode)node.row()).put("capacity", 100));
        ((ObjectNode)nodes[0].row()).put("load", 86);

        assertEquals(List.of("session-2 is more than 85 % full", "match-1 is more than 85 % full"),
            alerts(clusterOf(nodes)));
    }

    @Test
    void shouldWarnOfANodeWhoseFreeConnectionsAreKeptForPlayersWithKeys()
    {
        final ProcessReading node = node("session-2", true, Map.of("newcomers_limit", 40));
        ((ObjectNode)node.row()).put("capacity", 100).put("load", 39);

        assertEquals(List.of("session-2 is more than 85 % full"), alerts(clusterOf(node)));
    }

    @Test
    void shouldRaiseTheAlertsOfTheStore()
    {
        assertEquals(List.of("The store is away", "The database of accounts is away",
            "The spool of game-2 is filling up", "game-4 cannot save its games",
            "The spool of game-2 is more than a minute behind", "game-2 has parked owners"), alerts(clusterOf(
            node("world-1", true, Map.of("store_away", 1, "accounts_away", 1)),
            node("world-2", true, Map.of("store_away", 1)),
            node("game-2", true, Map.of(
                "spool_bytes", 41, "spool_limit_bytes", 100, "spool_oldest_ms", 60_001, "spool_parked_owners", 1)),
            node("game-4", true, Map.of("saved_disk_failing", 1)),
            node("game-3", true, Map.of("spool_bytes", 39, "spool_limit_bytes", 100, "spool_oldest_ms", 59_000)))));
    }

    @Test
    void shouldMissWorldNodesOnlyInAClusterThatCanHaveThem()
    {
        final ProcessReading unregistered = node("world-1", false, Map.of());

        assertEquals(List.of(), alerts(clusterOf()));
        assertEquals(List.of("No world node is in service"), alerts(clusterOf(unregistered)));
        assertEquals(List.of(), alerts(clusterOf(unregistered, node("world-2", true, Map.of()))));
    }

    @Test
    void shouldWarnOfInstancesThatNoOtherNodeCanTakeOver()
    {
        final ClusterReading single = clusterOf();
        ((ObjectNode)single.processes().get(2).status()).put("instances_alone", 1);

        assertEquals(List.of("The instances of game-1 have no standbys"), alerts(single));
        single.processes().forEach((process) -> ((ObjectNode)process.status()).put("process_start_ms", 7));
        assertEquals(List.of(), alerts(single), "all nodes are one server");
        assertEquals(List.of(), alerts(clusterOf(node("game-2", true, Map.of("instances_alone", 1)))));
        assertEquals(List.of("A standby on game-2 has differed from its primary"),
            alerts(clusterOf(node("game-2", true, Map.of("standbys_diverged_total", 1)))));
    }

    @Test
    void shouldWarnOfAnInstanceThatStaysWithoutItsStandby()
    {
        final ObjectNode row = new ObjectMapper().createObjectNode()
            .put("id", 7).put("phase", "alone").put("code", "SNAPSHOT_MISSING").put("wanted", true);
        final List<ObjectNode> rows = List.of(row, row.deepCopy().put("id", 8).put("wanted", false));
        final LoneInstances instances = new LoneInstances();
        instances.onReading(rows, 0);
        instances.onReading(List.of(), 1);
        instances.onReading(rows, 2);

        assertEquals(Map.of(), instances.onReading(rows, LoneInstances.PATIENCE_MS), "it had a standby in between");
        final Map<String, List<Long>> lone = instances.onReading(rows, 2 + LoneInstances.PATIENCE_MS);
        assertEquals(Map.of("SNAPSHOT_MISSING", List.of(7L)), lone);
        assertEquals(List.of("Instances stay without their standbys: SNAPSHOT_MISSING"), alerts(new ClusterReading(
            0, clusterOf(node("game-2", true, Map.of())).processes(), Map.of(), List.of(), List.of(), lone, true)));
    }

    @Test
    void shouldKeepAPeakInALongSpan()
    {
        final RateHistory history = new RateHistory();
        for (int s = 0; s < 3_600; s++)
        {
            final double[] values = new double[RateSample.NAMES.size()];
            Arrays.fill(values, s == 1_000 ? 99 : Double.NaN);
            history.add(new RateSample(1_000L * s, values));
        }
        final JsonNode points = history.series(3_600_000, 3_600_000).path("p99Ms");

        assertEquals(RateHistory.POINTS_MAX, points.size());
        assertEquals(99, points.path(1_000 / 6).asInt());
    }

    /** Starts a timeline as a new admin process does, and returns it after some readings. */
    private Timeline timeline(final ClusterReading... readings)
    {
        final Timeline timeline = new Timeline(new TimelineFile(folder.resolve("timeline.json").toString()), false);
        Stream.of(readings).forEach((now) -> timeline.onReading(now, sampler.sample(now)));
        return timeline;
    }

    private static List<String> aboutMasters(final Timeline timeline)
    {
        return timeline.events().stream().map((event) -> event.path(event.has("detail") ? "detail" : "text").asText())
            .filter((text) -> text.contains("master")).toList();
    }

    private static List<Long> terms(final Timeline timeline)
    {
        return timeline.events().stream().filter((it) -> it.has("term")).map((it) -> it.get("term").asLong()).toList();
    }

    @Test
    void shouldRecordEachEventOfAFailoverOnce()
    {
        assertEquals(List.of("Resolved: master-0 is down", "master-0 went down", "Resolved: No master leads",
            "master-0 is down", "No master leads"), aboutMasters(timeline(
            reading(0, 1, 0, "leader", "follower", "follower"), reading(1, 1, 0, "", "follower", "follower"),
            reading(2, 2, 0, "", "leader", "follower"), reading(3, 2, 0, "follower", "leader", "follower"))));
    }

    @Test
    void shouldRecordNoFaultWhileALoneServerStarts()
    {
        final Timeline timeline = new Timeline(new TimelineFile(""), true);
        final ClusterReading down = reading(0, 0, 0, "");
        final ClusterReading up = new ClusterReading(1, Stream.concat(reading(1, 0, 0, "leader").processes().stream(),
            Stream.of("session", "game").map((kind) -> node(kind + "-1", true, Map.of()))).toList(),
            Map.of(), List.of());

        Stream.of(down, reading(0, 0, 0, "leader"), up).forEach((now) -> timeline.onReading(now, sampler.sample(now)));
        assertEquals(List.of("election"), timeline.events().stream().map((it) -> it.path("kind").asText()).toList());

        timeline.onReading(down, sampler.sample(down));
        assertEquals("master-0 is down", aboutMasters(timeline).get(0));
    }

    @Test
    void shouldAttributeOnlyOneElectionToAPromotion()
    {
        final List<ObjectNode> promotion = List.of(closing(1_200, "done").put("kind", "promote"));
        final ClusterReading slow = reading(1_000, 2, 0, "follower", "leader", "follower");
        final ClusterReading killed = reading(2_000, 3, 0, "leader", "", "follower");

        final Timeline timeline = timeline(reading(0, 1, 0, "leader", "follower", "follower"),
            new ClusterReading(slow.timeMs(), slow.processes(), Map.of(), promotion),
            new ClusterReading(killed.timeMs(), killed.processes(), Map.of(), promotion));

        assertEquals(List.of("master-1 went down", "promote op-1200"), timeline.events().stream()
            .filter((it) -> it.path("term").asLong() > 1).map((it) -> it.path("detail").asText()).toList());
    }

    private static ClusterReading with(final ClusterReading reading, final ObjectNode operation)
    {
        return new ClusterReading(reading.timeMs(), reading.processes(), Map.of(), List.of(operation));
    }

    private static ObjectNode promotion(final long beganMs, final String leader)
    {
        return closing(beganMs, "done").put("kind", "promote").put("leader", leader);
    }

    /** Returns the causes of the elections after the first one, in which master-0 won. The newest is first. */
    private List<String> causes(final ClusterReading... readings)
    {
        return timeline(Stream.concat(Stream.of(reading(0, 1, 0, "leader", "follower")), Stream.of(readings))
            .toArray(ClusterReading[]::new)).events().stream().filter((it) -> it.path("term").asLong() > 1)
            .map((it) -> it.path("detail").asText()).toList();
    }

    @Test
    void shouldAttributeAnElectionToAPromotionThatIsReadLater()
    {
        assertEquals(List.of("promote op-59000"), causes(reading(60_000, 2, 0, "follower", "leader"),
            with(reading(70_000, 2, 0, "follower", "leader"), promotion(59_000, "master-1"))));
    }

    @Test
    void shouldAttributeAnElectionToAPromotionAfterASlowReading()
    {
        assertEquals(List.of("promote op-68000"),
            causes(with(reading(60_000, 2, 0, "follower", "leader"), promotion(68_000, "master-1"))));
    }

    @Test
    void shouldAttributeBothElectionsToAPromotionThatLostTheFirst()
    {
        assertEquals(List.of("promote op-59000", "promote op-59000"), causes(
            with(reading(60_000, 2, 0, "leader", "follower"),
                promotion(59_000, "master-0").put("state", "running").put("endedMs", 0)),
            with(reading(61_000, 3, 0, "follower", "leader"), promotion(59_000, "master-1").put("endedMs", 61_000))));
    }

    @Test
    void shouldNotAttributeLostContactToAnEarlierOrALaterPromotion()
    {
        final ClusterReading lost = reading(60_000, 2, 0, "follower", "leader");

        assertEquals(List.of("the followers lost contact with master-0"), causes(with(lost, promotion(1, "master-1")),
            with(lost, closing(61_000, "running").put("kind", "promote").put("position", 64))));
    }

    @Test
    void shouldKnowALeaderThatKeepsFailingWhileTheOthersFollowIt()
    {
        final ClusterReading reading = reading(0, 1, 0, "leader", "follower", "");
        ((ObjectNode)reading.masters().get(0).status()).put("healthy", false).put("problem", "keeps failing");

        assertEquals("master-0", reading.leader().orElseThrow().name());
        assertEquals(List.of("master-0 is not healthy", "master-2 is down"),
            alerts(reading).stream().filter((text) -> text.contains("master")).toList());

        ((ObjectNode)reading.masters().get(1).status()).put("healthy", false);
        assertEquals("No master leads", alerts(reading).get(0));
    }

    @Test
    void shouldAskToFinalizeOnceAllMastersAreUpgradedUnlessAServerJudgesThat()
    {
        final ClusterReading reading = reading(0, 1, 0, "leader", "follower", "");
        final ObjectNode leader = (ObjectNode)reading.masters().get(0).status();
        final ObjectNode follower = (ObjectNode)reading.masters().get(1).status();
        final Supplier<List<String>> advice = () -> ClusterAlert.of(reading).stream()
            .filter((it) -> it.name().equals("MusterUpgradeUnfinished")).map(ClusterAlert::advice).toList();
        leader.put("feature_level", 7).put("feature_level_supported", 8);
        follower.put("feature_level", 7).put("feature_level_supported", 7);
        assertEquals(List.of(), advice.get());

        follower.put("feature_level_supported", 8);
        assertLinesMatch(List.of(".* run ./muster upgrade finalize \\d+\\.\\d+\\."), advice.get());

        leader.put("fact_upgrade", "soon");
        assertEquals(List.of(), advice.get());
        leader.put("feature_level", 8).remove("fact_upgrade");
        assertEquals(List.of(), advice.get());
    }

    @Test
    void shouldRecordNoElectionForAnIsolatedLeader()
    {
        final ClusterReading real = reading(0, 2, 0, "", "leader", "follower");

        assertEquals(List.of(2L), terms(timeline(real, reading(1, 1, 0, "leader", "", ""), real)));
    }

    @Test
    void shouldRecordElectionsAfterARestore()
    {
        assertEquals(List.of(0L, 9L),
            terms(timeline(reading(0, 9, 0, "leader", "follower"), reading(1, 0, 0, "leader", "follower"))));
    }

    @Test
    void shouldContinueTheTimelineAfterARestart()
    {
        final ClusterReading last = reading(1, 2, 0, "", "leader", "follower");
        final String before = timeline(reading(0, 1, 0, "leader", "follower", "follower"), last).events().toString();

        assertEquals(before, timeline(last).events().toString());
        assertEquals(List.of("Resolved: master-0 is down", "master-0 went down", "master-0 is down"),
            aboutMasters(timeline(reading(2, 3, 0, "leader", "follower", "follower"))));
    }

    @Test
    void shouldBeginAnEmptyTimelineIfItsFileIsDamaged() throws IOException
    {
        Files.writeString(folder.resolve("timeline.json"), "{\"events\": [{");

        assertEquals(List.of(1L), terms(timeline(reading(0, 1, 0, "leader"))));
    }

    @Test
    void shouldMeasureAGapThatEndsAfterTheReadingOfItsElection()
    {
        final ClusterReading later = withLatency(reading(10_000, 1, 0, "leader"), counts(0, 1, 1));
        ((ObjectNode)later.newest().status()).put(NodeStatus.TERM_AGE_MS, 10_000);

        assertEquals(2, timeline(withLatency(reading(0, 1, 0, "leader"), counts(0, 0, 0)), later).electionGapMs());
    }

    @Test
    void shouldCountEachOperationOnceWhenItEnds()
    {
        final OperationCounts counts = new OperationCounts();
        final LongFunction<Optional<ObjectNode>> byId = (id) -> Optional.of(closing(id, "done"));
        counts.onReading(List.of(closing(2, "running"), closing(1, "done")), byId);
        counts.onReading(List.of(closing(5, "running"), closing(4, "refused")), byId);
        counts.onReading(List.of(closing(3, "done")), byId);
        counts.onReading(List.of(closing(5, "running"), closing(4, "refused")), byId);
        final MetricsText text = new MetricsText();
        counts.writeTo(text);

        assertEquals(List.of("muster_operation_seconds_total{operation=\"close_instance\"} 1.5",
            "muster_operations_total{operation=\"close_instance\",outcome=\"done\"} 2",
            "muster_operations_total{operation=\"close_instance\",outcome=\"refused\"} 1"),
            text.toString().lines().filter((line) -> !line.startsWith("#") && !line.endsWith(" 0")).toList());
    }

    private static ObjectNode closing(final long id, final String state)
    {
        return JsonNodeFactory.instance.objectNode().put("id", id).put("kind", "close").put("state", state)
            .put("beganMs", id).put("endedMs", id + 500);
    }
}
