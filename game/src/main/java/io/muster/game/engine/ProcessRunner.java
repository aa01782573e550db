package io.muster.game.engine;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.CrashKind;
import io.muster.codecs.crash.CrashLimits;
import io.muster.codecs.match.TextHash;
import io.muster.game.crash.Crash;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.time.RunClock;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** Runs each engine server as a process, with a port for its SDK and a home folder. */
final class ProcessRunner implements ServerRunner
{
    /** Ended servers whose output operators can still read. A further server replaces the oldest. */
    private static final int ENDED_MAX = 32;
    private static final int SHOWN_LINES_MAX = 200;
    private static final Pattern MISTAKE = Pattern.compile("(?i)error|exception|fatal");
    private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(2);
    /** The wait for the last output of a process that has ended. A child outside its group may hold the pipe. */
    private static final long OUTPUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<EngineServer, ServerRun> runs = new LinkedHashMap<>();
    private final Deque<EngineServer> ended = new ArrayDeque<>();
    private final ExecutorService disk = DaemonThreads.scheduled("engine-builds");
    private final PortPeers peers = new PortPeers();
    /** Null if the operator trusts the servers. */
    private final Isolation isolation;
    private final String host;
    private final BuildCache builds;
    private final EngineLink link;
    private final Consumer<Crash> crashes;
    private final Executor supervisor;
    /** Null until the first server, so that other nodes do not pay for its threads. */
    private Vertx vertx;
    private long measuredNs = RunClock.INSTANCE.nanoTime();

    private static final class ServerRun
    {
        SdkPort sdk;
        /** Null if the start has failed. */
        ServerProcess process;
        boolean isTerminated;
        boolean isKilled;
        boolean isMeasured;
        long killedNs;

        List<String> lines(final int linesMax)
        {
            return process == null ? List.of() : process.output.lines(linesMax);
        }
    }

    /** @param supervisor runs a task on the thread that calls this runner, and then polls. */
    ProcessRunner(
        final EngineHosting settings,
        final BuildCache builds,
        final EngineLink link,
        final Consumer<Crash> crashes,
        final Executor supervisor)
    {
        host = settings.host();
        isolation = settings.isTrusted() || builds == null ? null : new Isolation(
            Stream.concat(settings.secrets().stream(), Stream.of(builds.spool())).toList());
        this.builds = builds;
        this.link = link;
        this.crashes = crashes;
        this.supervisor = supervisor;
    }

    @Override
    public CompletableFuture<Path> install(final EngineType type)
    {
        return CompletableFuture.supplyAsync(() -> builds.install(type), disk);
    }

    @Override
    public void keepOnly(final List<EngineType> types)
    {
        disk.execute(() -> builds.keepOnly(types));
    }

    @Override
    public void start(final EngineServer server, final Path folder, final long nowNs)
    {
        final ServerRun run = new ServerRun();
        final SdkRoutes routes = new SdkRoutes(server, host, link);
        runs.put(server, run);
        try
        {
            run.sdk = new SdkPort(vertx(), (route, body) -> CompletableFuture
                .supplyAsync(() -> routes.answer(route, body, RunClock.INSTANCE.nanoTime()), supervisor)
                .thenCompose(Function.identity()), (port) -> isOwn(run, port));
            final String sdkPort = String.valueOf(run.sdk.number());
            run.process = new ServerProcess(server.name, server.type.file.commandWith(server.ports, run.sdk.number()),
                folder, Files.createDirectories(builds.homeOf(server.name)), Map.of("AGONES_SDK_GRPC_PORT", sdkPort,
                "AGONES_SDK_HTTP_PORT", sdkPort, "MUSTER_PORT", String.valueOf(server.ports.get(0))), isolation);
        }
        catch (final IOException ex)
        {
            server.fail("could not be started: " + ex.getMessage(), nowNs);
        }
    }

    /** The command of a trusted server may leave the work to another process, such as that of a container. */
    private CompletableFuture<Boolean> isOwn(final ServerRun run, final int port)
    {
        return isolation == null ? CompletableFuture.completedFuture(true) : CompletableFuture.completedFuture(run)
            .thenComposeAsync((started) -> peers.isOf(started.process, port, started.sdk.number()), supervisor);
    }

    private Vertx vertx()
    {
        if (vertx == null)
        {
            builds.deleteHomes();
            final VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true)
                .setMaxEventLoopExecuteTime(Long.MAX_VALUE);
            options.getFileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false);
            vertx = Vertx.vertx(options);
        }
        return vertx;
    }

    @Override
    public boolean poll(final EngineServer server, final long nowNs)
    {
        final ServerRun run = runs.get(server);
        // A server that is too large from its start must not pass its trial.
        measure(nowNs, server.hasBeenReady && !run.isMeasured);
        run.isMeasured = server.hasBeenReady;
        server.poll(nowNs);
        if (run.process != null && !hasEnded(server, run, nowNs))
        {
            run.sdk.publish(server.revision, () -> ServerViews.gameServer(server, host));
            return false;
        }

        CloseHelper.close(run.sdk);
        disk.execute(() -> BuildCache.delete(builds.homeOf(server.name)));
        ended.add(server);
        if (ended.size() > ENDED_MAX)
        {
            runs.remove(ended.remove());
        }
        return true;
    }

    private static boolean hasEnded(final EngineServer server, final ServerRun run, final long nowNs)
    {
        final boolean isAlive = run.process.isAlive();
        if (!isAlive)
        {
            server.onExit(run.process.exitStatus(), nowNs);
        }
        final long endingNs = server.state.isEnding() ? nowNs - server.sinceNs : -1;
        // After SIGTERM a script is gone at once, but the server behind it still needs its time.
        final boolean isGone = !isAlive && (!run.isTerminated || run.process.output.hasEnded());
        if (!run.isKilled && (isGone || server.state == ServerState.UNHEALTHY || endingNs >= EngineServer.END_NS))
        {
            run.process.kill();
            run.isKilled = true;
            run.killedNs = nowNs;
        }
        else if (!run.isKilled && !run.isTerminated && endingNs >= (server.isRetired ? 0 : EngineServer.REPLY_NS))
        {
            run.process.terminate();
            run.isTerminated = true;
        }
        return !isAlive && run.isKilled && (run.process.output.hasEnded() || nowNs - run.killedNs >= OUTPUT_NS);
    }

    private void measure(final long nowNs, final boolean isDue)
    {
        if (isDue || nowNs - measuredNs >= MEMORY_NS)
        {
            measuredNs = nowNs;
            final Map<Long, Long> bytes = ServerProcess.residentBytes(
                running().map((it) -> runs.get(it).process.pid()).collect(Collectors.toSet()));
            running().forEach((it) -> it.residentBytes = bytes.getOrDefault(runs.get(it).process.pid(), 0L));
        }
    }

    private Stream<EngineServer> running()
    {
        return runs.keySet().stream().filter((it) -> runs.get(it).process != null && runs.get(it).process.isAlive());
    }

    @Override
    public void reportCrash(final EngineServer server)
    {
        final long id = server.game != null ? server.game.instanceId :
            CrashLimits.FIRST_SERVER_ID + Math.floorMod(TextHash.of(server.uid), CrashLimits.FIRST_SERVER_ID);
        crashes.accept(new Crash(id, server.type.name(), 0, CrashKind.ENGINE,
            "the engine server " + server.name + " " + server.failure, runs.get(server).lines(CrashLimits.LINES_MAX)));
    }

    @Override
    public String causeOf(final EngineServer server)
    {
        final List<String> lines = runs.get(server).lines(CrashLimits.LINES_MAX);
        return lines.stream().filter(MISTAKE.asPredicate()).findFirst()
            .or(() -> lines.stream().reduce((earlier, later) -> later)).map((line) -> ": " + line).orElse("");
    }

    /** Lists the servers that have not ended; or one server with its output, also after its end. */
    ArrayNode describe(final String nameOrNull)
    {
        final ArrayNode rows = JSON.createArrayNode();
        runs.forEach((server, run) ->
        {
            if (nameOrNull == null ? !ended.contains(server) : server.name.equals(nameOrNull))
            {
                final ObjectNode row = ServerViews.row(server, run.process == null ? 0 : run.process.pid());
                rows.add(ended.contains(server) ? row.put("state", "ended") : row);
                run.lines(nameOrNull == null ? 0 : SHOWN_LINES_MAX).forEach(row.putArray("output")::add);
            }
        });
        return rows;
    }

    /** Sends SIGTERM to all servers, and returns their processes. */
    List<ServerProcess> terminateAll()
    {
        final List<ServerProcess> all = running().map((it) -> runs.get(it).process).toList();
        all.forEach(ServerProcess::terminate);
        running().forEach((it) -> runs.get(it).isTerminated = true);
        return all;
    }

    @Override
    public void close()
    {
        runs.values().stream().filter((run) -> run.process != null).forEach((run) -> run.process.kill());
        disk.shutdownNow();
        peers.close();
        if (vertx != null)
        {
            vertx.close();
            builds.deleteHomes();
        }
    }
}
