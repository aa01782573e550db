package io.muster.failover.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.failover.simulation.mutant.Mutant;
import io.muster.failover.simulation.mutant.MutantRunner;
import io.muster.replay.incident.Incident;
import org.agrona.BitUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.aeron.protocol.DataHeaderFlyweight.HDR_TYPE_DATA;
import static io.aeron.protocol.HeaderFlyweight.TYPE_FIELD_OFFSET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code muster log} and {@code muster replay} with the recordings of a real cluster. */
abstract class ReplayCommandsTest extends RecordedClusterTest
{
    private static final int FRAME_HEADER_BYTES = 32;

    @TempDir
    private Path own;

    @Test
    void shouldReachTheStateOfTheLiveMaster() throws IOException
    {
        assertTrue(recorded.digests().size() >= 3, recorded.digests()::toString);
        for (int number = 0; number < 3; number++)
        {
            for (final Map.Entry<Long, String> live : recorded.digests().entrySet())
            {
                assertEquals(0, run("replay", recorded.master(number), "--to", live.getKey(), "--json",
                    "--command", "where"), this::text);
                assertEquals(live.getValue(), objects().get(1).path("digest").asText(), this::text);
            }
        }
    }

    @Test
    void shouldPrintEveryMessageOrTheSelectedOnes() throws IOException
    {
        assertEquals(0, run("log", "dump", recorded.master(0), "--json", "--all"), this::text);
        final List<JsonNode> all = objects();
        final List<String> types = all.stream().map((it) -> it.path("message").path("type").asText()).toList();
        assertTrue(types.containsAll(List.of(
            "RegisterNode", "UserEnter", "UserRequest", "SeatAccepted", "heartbeat", "tick", "term")),
            types::toString);
        assertFalse(types.contains("malformed"));
        final long userId = all.stream().filter((it) -> it.path("message").path("type").asText().equals("UserRequest"))
            .findFirst().orElseThrow().path("message").path("userId").asLong();

        assertEquals(0, run("log", "dump", recorded.master(0), "--json", "--user", userId, "--type", "userrequest"));
        final List<JsonNode> some = objects();
        assertFalse(some.isEmpty());
        assertEquals(all.stream().filter((it) -> it.path("message").path("type").asText().equals("UserRequest") &&
            it.path("message").path("userId").asLong() == userId).count(), some.size());

        final long position = some.get(0).path("position").asLong();
        assertEquals(0, run("log", "dump", recorded.master(0), "--from", position - 1, "--to", position), this::text);
        assertTrue(text().contains("UserRequest userId=" + userId + " "), this::text);
    }

    /** Few messages contain the name; the engine knows the user id. */
    @Test
    void shouldFindAUserByName() throws IOException
    {
        assertEquals(0, run("replay", recorded.master(0), "--until", "type=UserSeated", "--json",
            "--command", "find users state=seated limit=1"), this::text);
        final JsonNode user = objects().stream().filter(JsonNode::isArray).findFirst().orElseThrow().get(0);
        final String name = user.path("name").asText();

        assertEquals(0, run("log", "dump", recorded.master(0), "--json", "--user", user.path("id").asLong()));
        final List<JsonNode> byId = objects();
        assertEquals(0, run("log", "dump", recorded.master(0), "--json", "--user", name), this::text);
        final List<JsonNode> byName = objects();
        assertTrue(!byId.isEmpty() && byName.containsAll(byId), this::text);
        assertTrue(byName.stream().anyMatch((it) -> it.path("message").path("name").asText().equals(name)));

        assertEquals(0, run("replay", recorded.master(0), "--to", "0", "--json",
            "--command", "step 3 --user " + name, "--command", "quit", "--command", "step"), this::text);
        final List<JsonNode> steps = objects().stream().filter((it) -> it.has("kind")).toList();
        assertEquals(3, steps.size(), this::text);
        assertTrue(steps.get(0).path("commands").toString().contains(name), this::text);
    }

    @Test
    void shouldPrintTermsLeadersRatesAndSnapshots() throws IOException
    {
        final Path json = own.resolve("stat.json");
        final Path plot = own.resolve("stat.svg");

        assertEquals(0, run("log", "stat", recorded.master(1), "--json", json, "--plot", plot), this::text);

        final JsonNode stat = MAPPER.readTree(json.toFile());
        assertTrue(stat.path("terms").size() >= 2, this::text);
        assertTrue(stat.path("snapshots").size() >= 1, this::text);
        final JsonNode snapshot = stat.path("snapshots").get(0);
        assertTrue(stat.path("commandsByName").path("UserRequest").asLong() > 0, this::text);
        assertTrue(stat.path("gaps").isArray(), this::text);
        assertTrue(Files.readString(plot).startsWith("<svg"));
        assertTrue(text().contains("term  leader"), this::text);
        assertEquals(0, run("replay", recorded.master(1), "--to", snapshot.path("position").asLong(), "--json",
            "--command", "where"), this::text);
        assertEquals(objects().get(0).path("digest"), snapshot.path("digest"), this::text);
    }

    @Test
    void shouldStepForwardsAndBackToTheSameState() throws IOException
    {
        assertEquals(0, run("replay", recorded.master(2), "--until", "type=UserRequest", "--json",
            "--command", "where", "--command", "step 10", "--command", "back 10", "--command", "where"), this::text);
        final List<JsonNode> positions =
            objects().stream().filter((it) -> it.has("digest")).toList();

        assertEquals(positions.get(0), positions.get(1));
        assertEquals(positions.get(positions.size() - 1).path("digest"), positions.get(0).path("digest"), this::text);
        assertTrue(
            objects().stream().anyMatch((it) -> it.path("events").toString().contains("StartInstance")), this::text);
    }

    @Test
    void shouldExplainWhyAUserCannotJoin() throws IOException
    {
        assertEquals(0, run("replay", recorded.master(0), "--until", "type=UserSeated", "--json",
            "--command", "find users state=seated limit=1"), this::text);
        final JsonNode user = objects().stream().filter(JsonNode::isArray).findFirst().orElseThrow().get(0);
        final long instanceId = user.path("instance").asLong();

        assertEquals(0, run("replay", recorded.master(0), "--until", "type=UserSeated",
            "--command", "why not join " + instanceId + " " + user.path("name").asText(),
            "--command", "why not join 999999 nobody",
            "--command", "show instance " + instanceId,
            "--command", "state --tree",
            "--command", "diff first"), this::text);

        assertTrue(text().contains("ALREADY_SEATED: the user has seat " + user.path("seat").asInt() + " in instance " +
            instanceId), this::text);
        assertTrue(text().contains("there is no user nobody"), this::text);
        assertTrue(text().contains("  instance " + instanceId + ": "), this::text);
        assertTrue(text().contains("users: slot 0: a record is only here"), this::text);
    }

    @Test
    void shouldFindNoDifferenceBetweenReplicas()
    {
        assertEquals(
            0, run("replay", "verify", recorded.master(0), recorded.master(1), recorded.master(2)), this::text);
        assertTrue(text().contains("ok: all replicas have the same entries and the same state"), this::text);

        assertEquals(0, run("replay", "diff", recorded.master(0), recorded.master(2)), this::text);
        assertTrue(text().contains("no record differs"), this::text);
    }

    @Test
    void shouldNameTheReplicaWhoseLogWasAltered() throws IOException
    {
        final Path copy = copyOf(recorded.master(1), "copy");
        final Path log = RecordedCluster.logOf(copy);
        flip(log, FRAME_HEADER_BYTES + 8);

        assertEquals(3, run("replay", "verify", recorded.master(0), copy, recorded.master(2)), this::text);
        assertTrue(text().contains("CORRUPT") && text().contains("has a wrong CRC"), this::text);
        assertEquals(3, run("log", "stat", copy), this::text);
        assertTrue(text().contains("M0232") && text().contains("--salvage"), this::text);

        assertEquals(3, run("log", "dump", copy, "--salvage"), this::text);
        assertTrue(out.toString().contains("RegisterNode"), this::text);
    }

    /** A truncated log only is behind; the log of one replica alone does not show what was committed. */
    @Test
    void shouldMarkTheEntriesThatAMajorityHas() throws IOException
    {
        final long end = recorded.digests().firstKey();
        final Path short1 = cutAt(recorded.master(2), "short-1", end);
        final Path short2 = cutAt(recorded.master(2), "short-2", end);

        assertEquals(0, run("log", "dump", recorded.master(0), "--json", "--with", short1, "--with", short2));
        final List<JsonNode> committed = objects().stream().filter((it) -> it.path("committed").asBoolean()).toList();
        assertFalse(committed.isEmpty());
        assertTrue(committed.size() < objects().size());
        assertTrue(committed.get(committed.size() - 1).path("position").asLong() <= end);

        assertEquals(0, run("replay", "verify", recorded.master(0), short1, short2), this::text);
        assertTrue(text().contains("all replicas have positions 0 to "), this::text);
        assertEquals(0, run("replay", short1, "--command", "step"), this::text);
        assertTrue(text().contains("the log ends here"), this::text);
    }

    /** Truncates the log of a killed replica: its catalog does not know the end, and zeros follow it. */
    private Path cutAt(final Path killed, final String name, final long position) throws IOException
    {
        final Path copy = copyOf(killed, name);
        try (RandomAccessFile log = new RandomAccessFile(RecordedCluster.logOf(copy).toFile(), "rw"))
        {
            log.seek(position);
            log.write(new byte[(int)(log.length() - position)]);
        }
        return copy;
    }

    /** The length of a frame has no checksum; a wrong one is found by comparing the replicas' logs. */
    @Test
    void shouldNameTheReplicaWithAWrongFrameLength() throws IOException
    {
        final Path copy = copyOf(recorded.master(1), "copy");
        flip(RecordedCluster.logOf(copy), 0);

        assertEquals(1, run("replay", "verify", recorded.master(0), copy, recorded.master(2)), this::text);
        assertTrue(text().contains("the log differs in " + copy + "; the other 2 agree"), this::text);
    }

    /**
     * Flips a bit of the frame in the middle of the log. It skips padding, which has no checksum, and frames whose
     * length is near their alignment, where the change would move the next frame.
     */
    private static void flip(final Path log, final int offset) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(log);
        final ByteBuffer frames = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final List<Integer> candidates = new ArrayList<>();
        int frame = 0;
        while (frame <= bytes.length - FRAME_HEADER_BYTES && frames.getInt(frame) > 0)
        {
            final boolean isData = frames.getShort(frame + TYPE_FIELD_OFFSET) == HDR_TYPE_DATA;
            if (isData && (frames.getInt(frame) & FRAME_HEADER_BYTES - 1) >= 8)
            {
                candidates.add(frame);
            }
            frame += BitUtil.align(frames.getInt(frame), FRAME_HEADER_BYTES);
        }
        assertFalse(candidates.isEmpty(), "no frame of " + frame + " bytes can be altered without moving the next");
        bytes[candidates.get(candidates.size() / 2) + offset] ^= 4;
        Files.write(log, bytes);
    }

    /** The other build seeds its games differently: it is this engine with one class replaced. */
    @Test
    void shouldFindTheFirstDifferenceOfAnotherBuild() throws IOException
    {
        final Path root = Path.of(System.getProperty("muster.root", "..")).toAbsolutePath().normalize();
        final String source = "master/src/main/java/io/muster/master/engine/event/GameEvents.java";
        final Mutant mutant = new Mutant("another seed", source, ".seed(seed)", ".seed(seed + 1)");
        final Path classes = Files.createDirectory(own.resolve("classes"));
        new MutantRunner(root, List.of(), System.getProperty("java.class.path")).compile(mutant, classes);
        final String same = root.resolve("master/target/classes").toString();

        assertEquals(0, run("replay", "diff", recorded.master(0), "--engine-jar", same), this::text);
        assertTrue(text().contains("both builds have the same results up to position "), this::text);

        assertEquals(1, run("replay", "diff", recorded.master(0), "--engine-jar", classes + File.pathSeparator + same),
            this::text);
        assertTrue(out.toString().matches("(?s)the builds differ at position \\d+: .*UserRequest userId=.*" +
            "sent here .*StartInstance .*sent there .*StartInstance .*nodes: slot \\d+: events-hash: .*"), this::text);

        expectRefusal(2, "M0201", "replay", "diff", recorded.master(0), "--engine-jar", own.resolve("no.jar"));
        expectRefusal(3, "M0240", "replay", "diff", recorded.master(0), "--engine-jar", own);
        expectRefusal(2, "M0201", "replay", "diff", recorded.master(0));
    }

    @Test
    void shouldExtractAnIncidentThatRunsAlone() throws IOException
    {
        final long around = recorded.digests().lastKey();
        final Path file = own.resolve("incident.muster");

        assertEquals(0, run("replay", "extract", recorded.master(0), "--around", around, "--out", file), this::text);

        final Incident incident = Incident.read(file);
        final Incident.ReplayResult end = incident.replay();
        assertEquals(end.recordedDigest(), end.digest());
        assertEquals(recorded.digests().get(around), Long.toHexString(incident.replayTo(around).digest()));
        assertFalse(end.records().all("nodes", "").isEmpty());
    }

    @Test
    void shouldRejectInvalidOptionsAndMissingLogs() throws IOException
    {
        expectRefusal(3, "M0231", "log", "stat", own);
        expectRefusal(3, "M0231", "replay", own.resolve("nothing"));
        expectRefusal(2, "M0201", "log", "dump", recorded.master(0), "--type", "Nonsense");
        expectRefusal(2, "M0201", "log", "dump");
        expectRefusal(3, "M0233", "replay", recorded.master(0), "--to", 1L << 40);
        expectRefusal(2, "M0201", "replay", recorded.master(0), "--command", "jump");
        expectRefusal(2, "M0201", "replay", recorded.master(0), "--until", "colour=red");
        expectRefusal(2, "M0201", "replay", "extract", recorded.master(0), "--around", 1_000,
            "--out", recorded.master(0).resolve("x"));
        final Path copy = copyOf(recorded.master(0), "copy");
        Files.delete(RecordedCluster.logOf(copy));
        expectRefusal(3, "M0232", "log", "stat", copy);
        Files.delete(copy.resolve("archive").resolve("archive.catalog"));
        expectRefusal(3, "M0231", "log", "stat", copy);
    }

    private Path copyOf(final Path master, final String name)
    {
        final Path copy = own.resolve(name);
        RecordedCluster.copy(master, copy);
        return copy;
    }
}
