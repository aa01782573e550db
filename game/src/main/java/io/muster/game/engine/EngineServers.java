package io.muster.game.engine;

import io.muster.game.GameType;
import io.muster.game.crash.Crash;
import io.muster.game.runner.GameSetup;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.metrics.MetricsText;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.time.RunClock;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The engine servers of a game node, and their thread. That thread starts with the first such game. Thread-safe. */
public final class EngineServers implements AutoCloseable
{
    private static final long POLL_MS = 100;
    /** At the stop of the node: the time after SIGTERM, and then the time for the last calls. */
    private static final long CLOSE_MS = 3_000;
    private static final long REPLY_S = 4;

    public final EngineLink link;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("engine-servers");
    private final AtomicBoolean isPollQueued = new AtomicBoolean();
    private final EngineHosting settings;
    private final ProcessRunner runner;
    private final Supervisor supervisor;
    private final Consumer<String> warnings;
    private final AtomicBoolean isUsed = new AtomicBoolean();
    private volatile Map<ServerState, Long> counts = Map.of();
    private volatile long failures;
    private boolean isClosing;

    /** @param wake wakes the game agent. */
    public EngineServers(
        final EngineHosting settings,
        final int nodeId,
        final BuildCache builds,
        final Consumer<Crash> crashes,
        final Consumer<String> warnings,
        final Runnable wake)
    {
        this.settings = settings;
        this.warnings = warnings;
        link = new EngineLink(nodeId, wake);
        runner = new ProcessRunner(settings, builds, link, crashes, this::execute);
        supervisor =
            new Supervisor(settings.host(), nodeId, new PortRange(settings.ports(), PortRange::claimOnThisMachine),
            runner,
            warnings);
    }

    /** Returns the servers of a host that has no ports, and so refuses each such instance. */
    public static EngineServers none(final int nodeId)
    {
        return new EngineServers(EngineHosting.OFF, nodeId, null, (crash) -> {}, (warning) -> {}, () -> {});
    }

    /** Sets the games that have warm servers. Other game types are ignored. */
    public void keepWarm(final List<GameType> types)
    {
        final List<EngineType> engines = enginesOf(types);
        if (isUsed.get() || !engines.isEmpty())
        {
            execute(() -> supervisor.keepWarm(engines, RunClock.INSTANCE.nanoTime()));
        }
    }

    /** Starts a server of each game. The future fails with GAME_JAR_UNUSABLE if one fails before it is ready. */
    public CompletableFuture<Void> tryOut(final List<GameType> types)
    {
        return CompletableFuture.allOf(enginesOf(types).stream().map((type) ->
        {
            final CompletableFuture<Void> trial = new CompletableFuture<>();
            execute(() -> supervisor.poolOf(type, RunClock.INSTANCE.nanoTime()).trial = trial);
            return trial;
        }).toArray(CompletableFuture[]::new));
    }

    private static List<EngineType> enginesOf(final List<GameType> types)
    {
        return types.stream().filter(EngineType.class::isInstance).map(EngineType.class::cast).toList();
    }

    /** Asks for the server of an instance. When the future is done, {@link EngineGame#refusal} has the outcome. */
    public Future<?> allocate(final EngineGame game, final long instanceId, final GameSetup setup)
    {
        game.instanceId = instanceId;
        game.setup = setup;
        game.confirmer = link.newConfirmer();
        game.onChange = () -> execute(
            () -> supervisor.servers().filter((it) -> it.game == game).forEach((server) -> server.revision++));
        execute(() -> supervisor.poolOf(game.type, RunClock.INSTANCE.nanoTime()).waiting.add(game));
        return game.allocation;
    }

    /** Runs a task on the supervisor's thread. One poll follows the tasks that wait. */
    private void execute(final Runnable task)
    {
        try
        {
            if (!isUsed.getAndSet(true))
            {
                thread.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
            }
            thread.execute(task);
            if (!isPollQueued.getAndSet(true))
            {
                thread.execute(this::poll);
            }
        }
        catch (final RejectedExecutionException closed)
        {
            // The node stops, and all servers have ended.
        }
    }

    private void poll()
    {
        isPollQueued.set(false);
        try
        {
            if (!isClosing)
            {
                supervisor.poll(RunClock.INSTANCE.nanoTime());
                link.setSupplies(supervisor.supplies());
                counts = supervisor.servers().collect(Collectors.groupingBy((it) -> it.state, Collectors.counting()));
                failures = supervisor.failures;
            }
        }
        catch (final RuntimeException ex)
        {
            // The executor would end the polls in silence, and leave the processes running.
            warnings.accept(CodedException.of(ex).report());
        }
    }

    /** Adds the list of servers and the metrics. */
    public StatusPage addTo(final StatusPage page)
    {
        return page.command("/engine-servers", (request) -> describe(request.parameters().get("server")))
            .metrics(this::writeMetrics);
    }

    private void writeMetrics(final MetricsText text)
    {
        final MetricsText.Metric servers = text.metric("muster_game_engine_servers", "engine servers by state");
        Stream.of(ServerState.values()).forEach((it) -> servers.add(counts.getOrDefault(it, 0L), "state", it.word()));
        text.metric("muster_game_engine_ports", "ports of game.enginePorts").add(settings.ports().size());
        text.metric("muster_game_engine_failures_total", "engine servers that have failed").add(failures);
    }

    private PageReply describe(final String nameOrNull)
    {
        final String rows = !isUsed.get() ? "[]" :
            CompletableFuture.supplyAsync(() -> runner.describe(nameOrNull).toString(), this::execute)
            .completeOnTimeout(null, REPLY_S, TimeUnit.SECONDS).join();
        return rows == null ? PageReply.of(503, "no result in time\n") : PageReply.of(200, "application/json", rows);
    }

    /** Ends all servers. The node must still run, since servers may report and call after SIGTERM. */
    @Override
    public void close()
    {
        if (isUsed.get() && !thread.isShutdown())
        {
            final List<ServerProcess> ending = CompletableFuture.supplyAsync(() ->
            {
                isClosing = true;
                return runner.terminateAll();
            }, thread).completeOnTimeout(List.of(), CLOSE_MS, TimeUnit.MILLISECONDS).join();
            Await.within(CLOSE_MS, () -> ending.stream().allMatch((it) -> it.output.hasEnded()));
            thread.execute(runner::close);
        }
        thread.shutdown();
        Await.within(CLOSE_MS, () -> thread.isTerminated() && link.isSettled());
    }
}
