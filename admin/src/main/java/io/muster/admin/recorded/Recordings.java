package io.muster.admin.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JarList;
import io.muster.replay.capture.RecentMessages;
import io.muster.replay.instance.InstanceProcess;
import io.muster.replay.instance.VersionCheck;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.serve.ReplayQueries;
import io.muster.replay.state.ReplayedMaster;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the logs and captures in the subdirectories of {@code admin.dataDir}, while their processes write them. */
public final class Recordings
{
    /** Reading can take long. Further requests are refused, so that workers remain for operations. */
    private static final int READERS_MAX = 3;

    private final Semaphore readers = new Semaphore(READERS_MAX);
    private final String dataDir;
    private final InstanceProcess instances;
    private ReplayedMaster master;
    private ReplayQueries queries;

    /**
     * Reads nothing yet.
     *
     * @param dataDir  empty if there is none; then all reads fail with API_NOT_CONFIGURED.
     * @param gameJars separated by commas; for instances whose captures lack the bundle of their version.
     */
    public Recordings(final String dataDir, final String gameJars)
    {
        this.dataDir = dataDir;
        instances = new InstanceProcess(
            JarList.of(gameJars));
    }

    /** Returns the statistics of the log, and the state at a position; see {@link ReplayQueries}. */
    public ObjectNode replay(final Map<String, String> parameters)
    {
        return limited(() -> seek(new HashMap<>(parameters)));
    }

    private synchronized ObjectNode seek(final Map<String, String> parameters)
    {
        final long position = Long.parseLong(parameters.getOrDefault("position", String.valueOf(Long.MAX_VALUE)));
        // The log grows, and its oldest segments are purged.
        final ReplicaFiles files = longestLog();
        if (queries == null || position > master.lastPosition() ||
            files.log().startPosition() != master.files().log().startPosition())
        {
            queries = null;
            CloseHelper.close(master);
            master = null;
            master = new ReplayedMaster(files, UnaryOperator.identity()).salvage();
            queries = new ReplayQueries(master);
        }
        parameters.put("position", String.valueOf(Math.min(position, master.lastPosition())));
        final ObjectNode state = queries.at(parameters);
        parameters.put("position", state.path("position").asText());
        state.setAll(queries.find(parameters));
        state.setAll(queries.next(parameters));
        state.set("before", queries.before(parameters).get("position"));
        return state.set("log", queries.log());
    }

    private ReplicaFiles longestLog()
    {
        return directories("master-\\d+").stream().filter((dir) -> Files.isDirectory(dir.resolve("archive")))
            .map(LogDirectory::open).max(Comparator.comparingLong((files) -> files.log().stopPosition()))
            .orElseThrow(() -> ErrorCode.API_NOT_CONFIGURED.exception(
                "admin.dataDir has no directory such as master-0"));
    }

    /** Returns the latest messages between a user and the session nodes. */
    public ObjectNode messagesOfUser(final long userId)
    {
        return messages("session", (messages, capture) -> messages.readUser(capture, userId));
    }

    /** Returns the latest entries in the journal of an instance. */
    public ObjectNode messagesOfInstance(final long instanceId)
    {
        return messages("game", (messages, capture) -> messages.readInstance(capture, instanceId));
    }

    /** Returns the state of an instance at a tick, from a replay of its game. */
    public ObjectNode stateOfInstance(final Map<String, String> parameters)
    {
        return limited(() -> instances.state(replayableCaptures(), parameters));
    }

    /** Returns a page of the moves of an instance, from a replay of its game. */
    public ObjectNode movesOfInstance(final Map<String, String> parameters)
    {
        return limited(() -> instances.moves(replayableCaptures(), parameters));
    }

    /** Replays the newest instances with a new version, which can take minutes; see {@link VersionCheck}. */
    public ObjectNode check(
        final Path bundle,
        final String current,
        final int instancesMax,
        final JsonNode sample,
        final Consumer<String> progress)
    {
        return limited(() ->
            VersionCheck.run(replayableCaptures(), bundle, current, instancesMax, sample, VersionCheck.TIME, progress));
    }

    private List<Path> replayableCaptures()
    {
        final List<Path> captures = directories("game-\\d+").stream().filter(CaptureReader::isCapture).toList();
        if (captures.isEmpty())
        {
            throw ErrorCode.API_NOT_CONFIGURED.exception("admin.dataDir has no capture of a game node, such as " +
                Path.of(dataDir, "game-1") + "; set capture.dir of the node, and mount it there");
        }
        return captures;
    }

    private ObjectNode messages(final String kind, final BiConsumer<RecentMessages, Path> reader)
    {
        return limited(() ->
        {
            final RecentMessages messages = new RecentMessages();
            directories(kind + "-\\d+").forEach((capture) -> reader.accept(messages, capture));
            return messages.toJson();
        });
    }

    private List<Path> directories(final String name)
    {
        if (dataDir.isEmpty())
        {
            throw ErrorCode.API_NOT_CONFIGURED.exception("admin.dataDir is not set, so no log or capture is known");
        }
        try (Stream<Path> all = Files.list(Path.of(dataDir)))
        {
            return all.filter((dir) -> dir.getFileName().toString().matches(name) && Files.isDirectory(dir)).sorted()
                .toList();
        }
        catch (final IOException ex)
        {
            throw ErrorCode.API_NOT_CONFIGURED.exception("cannot read admin.dataDir: " + ex, ex);
        }
    }

    private ObjectNode limited(final Supplier<ObjectNode> read)
    {
        if (!readers.tryAcquire())
        {
            throw ErrorCode.OPERATION_RUNNING.exception(READERS_MAX + " requests read logs or captures; retry later");
        }
        try
        {
            return read.get();
        }
        finally
        {
            readers.release();
        }
    }
}
