package io.muster.replay.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.master.engine.Engine;
import io.muster.replay.incident.Incident;
import io.muster.replay.incident.Incident.ReplayResult;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/**
 * Opens the files of release 022749e, and expects the messages, users, instances and seats that its own build showed.
 * Its digests are not compared, because they cover events that the master no longer sends in that form.
 */
@Tag("simulation")
class Release022749eTest
{
    private static Release release;

    @BeforeAll
    static void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release("022749e", dir);
    }

    /** The commands read the log, its snapshots, and the captures with their journals. */
    @TestFactory
    Stream<DynamicTest> shouldPrintTheSameContents() throws IOException
    {
        return release.commands().stream().map((command) -> dynamicTest(command, () ->
        {
            final List<JsonNode> expected = release.expected(command);
            expected.forEach(Release022749eTest::removeWhatDiffers);
            Release.assertContains(command, expected, release.actual(command));
        }));
    }

    /** Removes digests, the note on them, and the fields that release 85d26fa hides or words differently. */
    private static void removeWhatDiffers(final JsonNode value)
    {
        value.findParents("digest").forEach((it) -> ((ObjectNode)it).remove("digest"));
        value.findParents("members").forEach((it) -> ((ObjectNode)it).remove("notes"));
        value.findParents("lastTick").stream().filter((it) -> it.has("words"))
            .forEach((it) -> ((ObjectNode)it).set("outputs", ((ObjectNode)it).remove("words")));
        value.findParents("clientId").forEach((it) -> ((ObjectNode)it).remove("clientId"));
        if (value.path("message").path("type").asText().startsWith("session-"))
        {
            ((ObjectNode)value.get("message")).remove("words");
        }
        if (value.path("mark").asText().equals("began-anew"))
        {
            ((ObjectNode)value).put("mark", "restarted").remove("words");
        }
    }

    @Test
    void shouldSayThatDigestsAreNotCompared()
    {
        assertTrue(release.run("replay", "verify", "data/master-0").contains("its digests are not compared"));
    }

    @Test
    void shouldExplainAJoin()
    {
        final String reason = release.run("replay", "data/master-1", "--command", "why not join 30 9");

        assertTrue(reason.contains("ALREADY_SEATED"), reason);
    }

    @Test
    void shouldCountRetiredCommandsByName()
    {
        final String statistics = release.run("log", "stat", "data/master-0");

        assertTrue(
            statistics.matches("(?s).*JoinInstance +36\n.*CreateInstance +30\n.*LeaveInstance +12\n.*"), statistics);
    }

    @Test
    void shouldReportTheTimeInWhichNothingWasRecorded()
    {
        final String statistics = release.run("log", "stat", "data/master-0");

        assertTrue(statistics.matches("(?s).*half a second: 1\n +744 ms from .*position 32,128\n.*"), statistics);
    }

    @Test
    void shouldReplayTheIncidentToTheStatesOfItsLog() throws IOException
    {
        final Incident incident = Incident.read(release.path("incident.muster"));
        final List<JsonNode> states = release.expected("states");
        int compared = 0;
        // For each position the release has printed a line with the position, then nodes, users and instances.
        for (int i = 1; i < states.size(); i += 4)
        {
            final long position = states.get(i).path("position").asLong();
            if (position > incident.from() && position <= incident.replay().position())
            {
                assertRecords(states.get(i + 2), states.get(i + 3), incident.replayTo(position));
                compared++;
            }
        }

        assertTrue(compared > 5, "positions in the incident: " + compared);
        assertFalse(incident.isDigestComparable());
    }

    /** The random commands reach limits, restart nodes, leave gaps, repeat requests, and have long silences. */
    @Test
    void shouldApplyRandomCommandsAsTheReleaseDid() throws IOException
    {
        final Incident incident = Incident.read(release.path("random/whole.muster"));
        final List<JsonNode> states = Release.values(Files.readString(release.path("expected/random.json")));
        for (int i = states.size() - 1; i >= 0; i -= Boolean.getBoolean("broad") ? 1 : 10)
        {
            final JsonNode state = states.get(i);
            final long position = state.get("position").asLong();
            assertRecords(state.get("users"), state.get("instances"), incident.replayTo(position));
        }
    }

    private static void assertRecords(final JsonNode users, final JsonNode instances, final ReplayResult actual)
    {
        assertRecords("users", users, actual);
        assertRecords("instances", instances, actual);
    }

    private static void assertRecords(final String table, final JsonNode expected, final ReplayResult actual)
    {
        final List<JsonNode> rows = new ArrayList<>();
        expected.forEach(rows::add);
        Release.assertContains(table + " at " + actual.position(), rows, actual.records().all(table, "").stream()
            .sorted(Comparator.comparingLong((row) -> row.get("id").asLong())).toList());
    }

    /** Masters that were stopped together may have different snapshots. They must not diverge after the upgrade. */
    @Test
    void shouldContinueWithOneDigestFromEverySnapshot() throws IOException
    {
        final Incident whole = Incident.read(release.path("random/whole.muster"));
        try (Stream<Path> files = Files.list(release.path("random")))
        {
            for (final Path file : files.sorted().toList())
            {
                final ReplayResult restored = Incident.read(file).replay();
                final Engine replayed = whole.replayTo(restored.position()).engine();
                assertEquals(replayed.digest(), restored.digest(), file.toString());

                applyLaterEntry(replayed);
                applyLaterEntry(restored.engine());
                assertEquals(List.of(), replayed.differencesFrom(restored.engine(), 3), file.toString());
                assertEquals(replayed.digest(), restored.digest(), file.toString());
            }
        }
    }

    private static void applyLaterEntry(final Engine engine)
    {
        final ExpandableArrayBuffer entry = new ExpandableArrayBuffer();
        final CommandBatchEncoder heartbeat = new CommandBatchEncoder()
            .wrapAndApplyHeader(entry, 0, new MessageHeaderEncoder()).incarnation(1).firstCommandSeq(2).nodeId(99);
        heartbeat.commandsCount(0);
        engine.apply(0, Long.MAX_VALUE, entry, 0, heartbeat.limit());
        assertFalse(engine.schema1().isActive());
    }

    /** The log's grace time is not the default, and is only in a file beside the log. */
    @Test
    void shouldExtractAnIncidentWithTheSettingsOfTheLog(@TempDir final Path dir)
    {
        final Path file = dir.resolve("again.muster");
        release.run("replay", "extract", "data/master-1", "--around", "40000", "--before", "10", "--after", "600",
            "--out", file.toString());
        final Incident incident = Incident.read(file);
        final ReplayResult end = incident.replay();

        assertEquals(8_000, incident.settings().graceMs());
        assertEquals(end.recordedDigest(), end.digest());
        try (ReplayedMaster master =
            new ReplayedMaster(LogDirectory.open(release.path("data/master-1")), UnaryOperator.identity()))
        {
            master.seek(end.position());
            assertEquals(master.records().all("users", ""), end.records().all("users", ""));
        }
    }
}
