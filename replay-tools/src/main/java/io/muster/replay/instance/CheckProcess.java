package io.muster.replay.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.game.GameType;
import io.muster.game.guard.GameThread;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.typed.TypedGameType;
import io.muster.node.error.CodedException;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The child process of a {@link VersionCheck}. Its first query loads the new version. */
final class CheckProcess
{
    /** A step is stopped after this processor time, which leaves room for code that is not compiled yet. */
    private static final long STEP_NS_MAX = TimeUnit.SECONDS.toNanos(2);
    /** A call that cannot be stopped counts as endless after one or two of these intervals. */
    private static final long STUCK_S = 15;
    /** The heap that the report gets after an OutOfMemoryError. */
    private static final int RESERVE_BYTES = 4 << 20;

    private final ReplayTypes recordedTypes = ReplayTypes.ofJars(List.of(), List.of());
    private List<GameType> newTypes;
    private volatile InstanceCheck check;
    private byte[] reserve = new byte[RESERVE_BYTES];

    /**
     * @param bundle   the new version in the first query, which has nothing else; then null.
     * @param journals files with the messages of the instance, each after its length.
     * @param sample   stored documents. A query with neither a game nor a sample replays the calls of the captures.
     * @param current  the name of the current version, in a query for the calls.
     */
    record CheckQuery(
        String bundle,
        RecordedGame game,
        List<String> captures,
        List<String> journals,
        JsonNode sample,
        String current,
        long timeMs)
    {
    }

    public static void main(final String[] arguments) throws IOException
    {
        final CheckProcess process = new CheckProcess();
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
        ChildProcess.serve(CheckQuery.class, (it) -> it.bundle != null ? process.load(it.bundle) :
            it.game != null ? process.watch(it) : process.checkServices(it));
    }

    private ObjectNode checkServices(final CheckQuery query)
    {
        final ServiceCheck services = new ServiceCheck(JarVersion.of(newTypes.get(0)), query.timeMs);
        return query.sample.isArray() ? services.documents(query.sample) :
            services.calls(query.captures.stream().map(Path::of).toList(), query.current);
    }

    private ObjectNode load(final String bundle)
    {
        newTypes = GameJar.load(Path.of(bundle), bundle);
        final ObjectNode games = ChildProcess.JSON.createObjectNode();
        newTypes.stream().map(GameType::name).forEach(games.putArray("games")::add);
        return games;
    }

    private ObjectNode watch(final CheckQuery query)
    {
        check = null;
        final FutureTask<ObjectNode> outcome = new FutureTask<>(() -> run(query));
        final Thread thread = new GameThread(outcome,
            (entry, hasStandby, processorNs, elapsedNs) -> processorNs >= STEP_NS_MAX && !entry.endsWith(".load"));
        thread.start();
        for (long seen = -1; check == null || seen != check.messages();)
        {
            seen = check == null ? -1 : check.messages();
            try
            {
                return outcome.get(STUCK_S, TimeUnit.SECONDS);
            }
            catch (final ExecutionException | InterruptedException ex)
            {
                reserve = null;
                return ex.getCause() instanceof Error fatal && check != null ? check.outcomeOf(fatal) :
                    skipped("its replay has failed: " + ex.getCause()).put("restart", true);
            }
            catch (final TimeoutException ignore)
            {
                // The loop tests for progress.
            }
        }

        final Throwable stuck = new TimeoutException("the call has not returned within " + STUCK_S + " s");
        stuck.setStackTrace(thread.getStackTrace());
        return check.outcomeOf(stuck);
    }

    private ObjectNode run(final CheckQuery query) throws IOException
    {
        final GameType newType = query.game.typeIn(newTypes);
        if (query.game.seatsMax() < newType.seatsMin() || query.game.seatsMax() > newType.seatsMax())
        {
            return skipped("it had " + query.game.seatsMax() + " seats, which the new version does not allow");
        }

        GameType oldType = null;
        String missing = "its journal names no version";
        try
        {
            oldType = query.game.typeIn(
                recordedTypes.typesOf(query.game, query.captures.stream().map(Path::of).toList(), (note) -> {}));
        }
        catch (final CodedException ex)
        {
            missing = ChildProcess.detailOf(ex);
        }
        if (oldType == null && newType instanceof TypedGameType<?, ?>)
        {
            return skipped(missing);
        }

        check = new InstanceCheck(oldType, newType);
        replay(query);
        return check.outcome();
    }

    private void replay(final CheckQuery query) throws IOException
    {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(query.timeMs);
        for (final String file : query.journals)
        {
            try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(Path.of(file)))))
            {
                for (int length = in.readInt(); length != JournalCopies.END; length = in.readInt())
                {
                    if (length == JournalCopies.CUT || System.nanoTime() - endNs > 0)
                    {
                        check.cut("the rest is too long");
                        return;
                    }
                    if (!check.take(new UnsafeBuffer(in.readNBytes(length))))
                    {
                        return;
                    }
                }
            }
        }
    }

    private static ObjectNode skipped(final String reason)
    {
        return ChildProcess.JSON.createObjectNode().put("skipped", reason);
    }
}
