package io.muster.game.engine;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServerSupply;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which servers start and stop, so that each game has its warm servers within the node's ports. */
final class Supervisor
{
    /** A surplus lasts so long before servers stop, since a node that registers again learns its versions anew. */
    static final long SURPLUS_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long WARNING_NS = TimeUnit.MINUTES.toNanos(5);

    final Map<String, ServerPool> pools = new LinkedHashMap<>();
    /** Servers that have failed. */
    long failures;

    private final String host;
    private final int nodeId;
    private final PortRange ports;
    private final ServerRunner runner;
    private final Consumer<String> warnings;
    private long lastNumber;
    private boolean lacksPorts;
    /** Null before the first warning. */
    private Long warnedNs;

    Supervisor(
        final String host,
        final int nodeId,
        final PortRange ports,
        final ServerRunner runner,
        final Consumer<String> warnings)
    {
        this.host = host;
        this.nodeId = nodeId;
        this.ports = ports;
        this.runner = runner;
        this.warnings = warnings;
    }

    ServerPool poolOf(final EngineType type, final long nowNs)
    {
        return pools.computeIfAbsent(type.key(), (key) -> new ServerPool(type, nowNs));
    }

    Stream<EngineServer> servers()
    {
        return pools.values().stream().flatMap((pool) -> pool.servers.stream());
    }

    /** Sets the games that have warm servers. */
    void keepWarm(final List<EngineType> types, final long nowNs)
    {
        pools.values().forEach((pool) -> pool.isWanted = false);
        types.forEach((type) -> poolOf(type, nowNs).isWanted = true);
    }

    /** Does all that is due. */
    void poll(final long nowNs)
    {
        ports.poll(nowNs);
        for (final ServerPool pool : pools.values())
        {
            List.copyOf(pool.servers).forEach((server) -> poll(pool, server, nowNs));
            pool.allocate(host, nowNs);
            if (pool.failures >= ServerPool.FAILURES_MAX && pool.count(ServerState.SCHEDULED) == 0)
            {
                pool.refuseUnserved(RefusalCode.INSTANCE_NOT_STARTED);
            }
            install(pool, nowNs);
            probe(pool, nowNs);
            trim(pool, nowNs);
        }

        lacksPorts = false;
        pools.values().forEach((pool) -> serveUrgent(pool, nowNs));
        // One server for each game in turn, so that all games share few ports.
        for (boolean hasStarted = !lacksPorts; hasStarted;)
        {
            hasStarted = pools.values().stream().filter((pool) -> pool.lack() > 0 && pool.mayStart(nowNs))
                .sorted(Comparator.comparing((pool) -> pool.servers.stream().filter(EngineServer::isSpare).count()))
                .anyMatch((pool) -> start(pool, nowNs));
        }

        warnIfFull(nowNs);
        if (pools.values().removeIf((pool) ->
            !pool.isWanted && pool.servers.isEmpty() && pool.lack() == 0 && nowNs - pool.neededNs >= SURPLUS_NS))
        {
            runner.keepOnly(pools.values().stream().map((pool) -> pool.type).toList());
        }
    }

    private void poll(final ServerPool pool, final EngineServer server, final long nowNs)
    {
        server.poll(nowNs);
        if (!runner.poll(server, nowNs))
        {
            return;
        }
        pool.servers.remove(server);
        ports.giveBack(server.ports);
        if (server.instances == 0 && !server.isRetired)
        {
            pool.onFailure(server.startedNs, nowNs);
            pool.endTrial(ErrorCode.GAME_JAR_UNUSABLE.exception("the engine server " + pool.type.name() + " " +
                Objects.requireNonNullElse(server.failure, "called Shutdown before Ready") +
                runner.causeOf(server)));
        }
        failures += server.failure == null ? 0 : 1;
        // A loop would push all other crashes out of the list.
        if (server.failure != null && (server.instances > 0 || Integer.bitCount(pool.failures) == 1))
        {
            runner.reportCrash(server);
        }
    }

    private void warnIfFull(final long nowNs)
    {
        if (!ports.isEmpty() && (warnedNs == null || nowNs - warnedNs >= WARNING_NS) && pools.values().stream()
            .anyMatch((pool) -> pool.isWanted && !hasOrGetsPorts(pool) &&
            pool.servers.stream().noneMatch(EngineServer::isSpare)))
        {
            warnedNs = nowNs;
            warnings.accept("all ports of " + EngineHosting.PORTS + " are taken, so this node starts no engine server");
        }
    }

    private void install(final ServerPool pool, final long nowNs)
    {
        if (pool.build == null && !pool.isPaused(nowNs) && pool.lack() > 0 && !ports.isEmpty())
        {
            pool.build = runner.install(pool.type);
        }
        if (pool.build != null && pool.build.isCompletedExceptionally())
        {
            final CodedException failure = pool.build.handle((none, ex) -> CodedException.of(ex.getCause())).join();
            pool.build = null;
            pool.onFailure(nowNs, nowNs);
            if (pool.failures >= ServerPool.FAILURES_MAX)
            {
                pool.endTrial(failure);
                warnings.accept(failure.getMessage() + "; no engine server " + pool.type.name() + " can start");
            }
        }
    }

    private void trim(final ServerPool pool, final long nowNs)
    {
        if (pool.lack() > 0 || pool.lack() == 0 && (pool.isWanted || pool.trial != null || !pool.waiting.isEmpty()))
        {
            pool.neededNs = nowNs;
        }
        while (nowNs - pool.neededNs >= SURPLUS_NS && pool.lack() < 0 && pool.leastUseful().isPresent())
        {
            pool.leastUseful().get().retire(nowNs);
        }
    }

    /** Starts the servers that instances wait for. Without ports, the warm servers of other games make room. */
    private void serveUrgent(final ServerPool pool, final long nowNs)
    {
        boolean hasPorts = hasOrGetsPorts(pool);
        while (hasPorts && pool.urgentLack() > 0 && pool.mayStart(nowNs))
        {
            hasPorts = start(pool, nowNs);
        }
        if (hasPorts || pool.urgentLack() <= 0)
        {
            return;
        }

        lacksPorts = true;
        final long ending = servers().filter((it) -> it.state.isEnding() || it.game != null && it.game.isOver)
            .mapToLong((it) -> it.ports.size()).sum();
        final Optional<EngineServer> spare = sparesBeside(pool).findFirst();
        if (ending < pool.urgentLack() * pool.type.file.portCount())
        {
            spare.ifPresent((server) -> server.retire(nowNs));
        }
        if (ending == 0 && spare.isEmpty())
        {
            pool.refuseUnserved(RefusalCode.GAME_NODES_FULL);
        }
    }

    /** A busy node tries a version too, and takes no port from a match for that. */
    private void probe(final ServerPool pool, final long nowNs)
    {
        if (ports.isEmpty())
        {
            pool.endTrial(null);
        }
        else if (pool.trial != null && pool.mayStart(nowNs) && pool.servers.stream().noneMatch(EngineServer::isSpare) &&
            !start(pool, nowNs))
        {
            start(pool, ports.borrow(pool.type.file.portCount()), true, nowNs);
        }
    }

    private Stream<EngineServer> sparesBeside(final ServerPool needy)
    {
        return pools.values().stream().filter((pool) -> pool != needy && pool.waiting.isEmpty() && pool.trial == null)
            .sorted(Comparator.comparing((ServerPool pool) -> pool.isWanted)
            .thenComparing((pool) -> -pool.count(ServerState.READY))).flatMap((pool) -> pool.leastUseful().stream());
    }

    private boolean hasOrGetsPorts(final ServerPool pool)
    {
        return ports.freeCount() >= pool.type.file.portCount() || sparesBeside(pool).findAny().isPresent() ||
            servers().anyMatch((it) -> it.state.isEnding());
    }

    private boolean start(final ServerPool pool, final long nowNs)
    {
        return start(pool, ports.take(pool.type.file.portCount()), false, nowNs);
    }

    private boolean start(final ServerPool pool, final List<Integer> taken, final boolean isProbe, final long nowNs)
    {
        if (!taken.isEmpty())
        {
            final EngineServer server =
                new EngineServer(pool.type, pool.type.name() + "-" + nodeId + "-" + ++lastNumber, taken, nowNs);
            server.isProbe = isProbe;
            pool.servers.add(server);
            runner.start(server, pool.build.join(), nowNs);
            if (server.state.isEnding())
            {
                poll(pool, server, nowNs);
            }
        }
        return !taken.isEmpty();
    }

    Map<EngineLink.GameVersion, EngineLink.Supply> supplies()
    {
        // The warm servers of any game make room for an instance.
        final int unused = ports.freeCount() + servers().filter((it) -> it.isSpare() || it.state.isEnding())
            .mapToInt((it) -> it.isProbe ? 0 : it.ports.size()).sum();
        return pools.values().stream().collect(Collectors.toMap(
            (pool) -> new EngineLink.GameVersion(pool.type.name(), pool.type.version),
            (pool) -> new EngineLink.Supply(supplyOf(pool), unused / pool.type.file.portCount())));
    }

    private ServerSupply supplyOf(final ServerPool pool)
    {
        if (pool.count(ServerState.READY) > 0)
        {
            return ServerSupply.READY;
        }
        final boolean mayGetServer = hasOrGetsPorts(pool) || pool.urgentLack() < 0;
        final boolean isFailing = pool.failures >= ServerPool.FAILURES_MAX;
        return mayGetServer && !isFailing ? ServerSupply.STARTING : ServerSupply.NONE;
    }
}
