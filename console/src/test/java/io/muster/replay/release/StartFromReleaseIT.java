package io.muster.replay.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ClusterSetting;
import io.muster.master.conversion.DataCopy;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.recovery.InvalidatedSnapshots;
import io.muster.node.Await;
import io.muster.operations.find.Records;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Real masters of this build start on the directories and the backup of the releases. The expected records are lines of
 * a release's output, in the order of the commands in {@code state-*.args}.
 */
@Tag("upgrades")
class StartFromReleaseIT
{
    /** The size of the log's files is that of the recordings. The times keep users and instances without nodes. */
    private static final Map<String, String> SETTINGS = Map.of(
        "master.logTerm", "256k", "master.segment", "256k", "master.keepSnapshots", "0",
        "master.lease", "600s", "master.grace", "2h",
        "master.leaderTimeout", "5s", "master.electionTimeout", "2s", "master.canvassTimeout", "20s",
        "master.diskStall", "60s");
    private static final int LEVEL = ClusterSetting.FEATURE_LEVEL.value();
    private static final List<String> USER_FIELDS = List.of("id", "name", "instance", "seat", "state");
    private static final List<String> INSTANCE_FIELDS = List.of("id", "type", "node", "seatsTaken", "seatsMax");

    private final ClusterPlan plan = ClusterPlan.temporary().mastersOnly();

    @TempDir
    private Path dir;

    /** Master 0 was stopped, and the others were killed. Master 2 replays the whole log instead of a snapshot. */
    @Test
    void shouldContinueTheLogOf022749e() throws IOException
    {
        final Release release = new Release("022749e", dir);
        moveDirectories(release);
        new InvalidatedSnapshots(plan.data().resolve("master-2")).invalidateAfter(0);
        final List<JsonNode> state = release.expected("state-killed");

        startAndCheck(release, (records) ->
        {
            assertRows(state.get(2), records, "users", USER_FIELDS);
            assertRows(state.get(3), records, "instances", INSTANCE_FIELDS);
        });
    }

    /** The game nodes were stopped before the masters, so no instance is left. */
    @Test
    void shouldContinueTheLogOf85d26fa() throws IOException
    {
        final Release release = new Release("85d26fa", dir);
        moveDirectories(release);
        final List<JsonNode> state = release.expected("state-end");

        startAndCheck(release, (records) ->
        {
            assertRows(state.get(3), records, "users", USER_FIELDS);
            assertRows(state.get(6), records, "queues", List.of("id", "name"));
            assertLimits(state.get(9), records);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = { "25af58f2", "93ca4c75" })
    void shouldContinueALogWithGuilds(final String commit) throws IOException
    {
        final Release release = new Release(commit, dir);
        moveDirectories(release);
        final List<JsonNode> state = release.expected("state-end");

        startAndCheck(release, (records) ->
        {
            assertRows(state.get(3), records, "users", List.of("id", "name"));
            assertLimits(state.get(9), records);
            assertRows(state.get(19), records, "guilds", List.of("id", "name"));
        });
    }

    /** A cluster at level 7 needs no conversion, and stays at that level until an operator finalizes it. */
    @Test
    void shouldContinueTheLogOf92ab0af9WithoutACopy() throws IOException
    {
        final Release release = new Release("92ab0af9", dir);
        moveDirectories(release);
        final List<JsonNode> state = release.expected("state-end");

        startAndCheck(release, false, (records) ->
        {
            assertRows(state.get(3), records, "users", USER_FIELDS);
            assertRows(state.get(4), records, "instances", INSTANCE_FIELDS);
            assertRows(state.get(9), records, "settings", List.of("id", "value"));
            assertRows(state.get(19), records, "guilds", List.of("id", "name"));
        });
    }

    /** The moments of the kills follow from the seed, and the result must not depend on them. */
    @Test
    void shouldLoseNothingWhenTheConversionIsKilled() throws IOException, InterruptedException
    {
        final Release release = new Release("25af58f2", dir);
        moveDirectories(release);
        final List<JsonNode> state = release.expected("state-end");
        SETTINGS.forEach((name, value) -> plan.with(ProcessKind.MASTER, name, value));
        final Random random = new Random(Long.getLong("seed", 1));
        final Path copy = plan.data().resolve("master-0/before-upgrade");
        final Path partial = copy.resolveSibling("before-upgrade.partial");

        for (final Path sign : List.of(partial, copy, copy, copy))
        {
            try (LocalCluster cluster = new LocalCluster(plan, true))
            {
                final CompletableFuture<?> start =
                    CompletableFuture.runAsync(cluster::start).exceptionally((ex) -> null);
                Await.until(120, sign::toString, () -> Files.exists(sign) || start.isDone());
                TimeUnit.MILLISECONDS.sleep(sign == partial ? 0 : random.nextInt(4_000));
                cluster.nodes().forEach(cluster::kill);
                cluster.keepFiles();
                start.join();
            }
        }

        startAndCheck(release, (records) ->
        {
            assertRows(state.get(19), records, "guilds", List.of("id", "name"));
            release.run("replay", "verify", copy.toString());
        });
    }

    /** A restore logs all users out and ends all instances. */
    @Test
    void shouldStartFromTheBackupOf85d26fa() throws IOException
    {
        final Release release = new Release("85d26fa", dir);
        final String members = plan.nodes().stream().map((it) -> it.number() + "=" + it.host() + ":" + it.firstPort())
            .collect(Collectors.joining(","));
        final String restored = release.run(
            "restore", "backups/2026-12-26T154503Z", "--into", plan.data().toString(), "--members", members);
        final List<JsonNode> state = release.expected("state-backup");

        assertTrue(restored.contains("21 users were signed in, and 3 instances ran"), restored);
        startAndCheck(release, (records) ->
        {
            assertRows(state.get(6), records, "queues", List.of("id", "name"));
            assertEquals(3_600_000,
                records.byId("settings", ClusterSetting.GRACE_MS.value()).orElseThrow().path("value").asLong());
        });
    }

    private void moveDirectories(final Release release) throws IOException
    {
        Files.createDirectories(plan.data());
        for (final NodeSpec master : plan.nodes())
        {
            Files.move(release.path("data/" + master.name()), plan.data().resolve(master.name()));
        }
    }

    private void startAndCheck(final Release release, final Consumer<Records> check)
    {
        startAndCheck(release, true, check);
    }

    /** Starts the masters, checks the records of each, stops them, and compares their logs and snapshots. */
    private void startAndCheck(final Release release, final boolean isConverted, final Consumer<Records> check)
    {
        final int level = isConverted ? FeatureLevel.NEWEST : 7;
        SETTINGS.forEach((name, value) -> plan.with(ProcessKind.MASTER, name, value));
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            for (final LocalNode master : cluster.nodes())
            {
                final Records records = new Records((query) -> ask(cluster, master, query));
                Await.until(60, () -> "level " + level, () -> records.byId("settings", LEVEL)
                    .filter((row) -> row.path("value").asInt() == level).isPresent());
                assertEquals(isConverted,
                    Files.exists(DataCopy.in(plan.data().resolve(master.name())).resolve("archive")));
                check.accept(records);
            }
            cluster.stopAll();
            release.run(Stream.concat(Stream.of("replay", "verify"),
                plan.nodes().stream().map((it) -> plan.data().resolve(it.name()).toString())).toArray(String[]::new));
        }
    }

    /** A master gives a query up after two seconds, such as during an election, and no other one may reply here. */
    private static byte[] ask(final LocalCluster cluster, final LocalNode master, final byte[] query)
    {
        final AtomicReference<byte[]> reply = new AtomicReference<>();
        Await.until(60, master::logText, () ->
        {
            assertTrue(master.isAlive(), master::logText);
            cluster.query(master, query).ifPresent(reply::set);
            return reply.get() != null;
        });

        return reply.get();
    }

    /** The conversion raises the level, and adds the limits that the old level did not have. */
    private static void assertLimits(final JsonNode expected, final Records records)
    {
        assertFalse(expected.isEmpty());
        for (final JsonNode row : expected)
        {
            final long id = row.path("id").asLong();
            assertEquals(id == LEVEL ? FeatureLevel.NEWEST : row.path("value").asLong(),
                records.byId("settings", id).orElseThrow().path("value").asLong(), row::toString);
        }
    }

    private static void assertRows(
        final JsonNode expected, final Records records, final String table, final List<String> fields)
    {
        assertFalse(expected.isEmpty(), table);
        final List<String> rows = new ArrayList<>();
        expected.forEach((row) -> rows.add(textOf((ObjectNode)row, fields)));
        assertEquals(
            rows, records.find(table, "", "id", 1_000).stream().map((row) -> textOf(row, fields)).toList(), table);
    }

    private static String textOf(final ObjectNode row, final List<String> fields)
    {
        return fields.stream().map((field) -> field + "=" + row.get(field)).collect(Collectors.joining(" "));
    }
}
