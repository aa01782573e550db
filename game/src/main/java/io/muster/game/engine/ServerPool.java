package io.muster.game.engine;

import io.muster.codecs.RefusalCode;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The servers of one game in one version, the instances that wait for a server, and the pause after failures. */
final class ServerPool
{
    /** After so many failures in a row the waiting instances are refused, and the master avoids this node. */
    static final int FAILURES_MAX = 3;
    /** A server that was ready so long has not failed at its start. */
    static final long STABLE_NS = TimeUnit.SECONDS.toNanos(5);
    /** Servers that start at the same time. More would take the processors from the running matches. */
    private static final int STARTING_MAX = Math.max(4, Runtime.getRuntime().availableProcessors());
    private static final long PAUSE_NS_MIN = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PAUSE_NS_MAX = TimeUnit.SECONDS.toNanos(30);

    final EngineType type;
    final List<EngineServer> servers = new ArrayList<>();
    final Deque<EngineGame> waiting = new ArrayDeque<>();
    /** The folder of the build; null until the next attempt. */
    CompletableFuture<Path> build;
    /** Completes when a server is ready or has failed; null unless a deployment waits for that. */
    CompletableFuture<Void> trial;
    boolean isWanted;
    int failures;
    /** The last time at which a server was needed, or the pool had no surplus. */
    long neededNs;

    private long nextStartNs;

    ServerPool(final EngineType type, final long nowNs)
    {
        this.type = type;
        nextStartNs = nowNs;
        neededNs = nowNs;
    }

    long count(final ServerState state)
    {
        return servers.stream().filter((it) -> it.state == state).count();
    }

    /** Returns the number of servers that instances wait for, beyond those that start already. */
    long urgentLack()
    {
        // Servers that reserve themselves count as warm, or each of them would cause another start.
        return Math.min(lack(), waiting.size() - count(ServerState.SCHEDULED));
    }

    /** Returns the number of missing servers; negative for a surplus. */
    long lack()
    {
        // Only a server that works ends the failures.
        final int warm = Math.max(type.file.warm(), failures < FAILURES_MAX ? 0 : 1);
        return waiting.size() + Math.max(trial == null ? 0 : 1, isWanted ? warm : 0) -
            servers.stream().filter(EngineServer::isSpare).count();
    }

    boolean isPaused(final long nowNs)
    {
        return nowNs - nextStartNs < 0;
    }

    boolean isInstalled()
    {
        return build != null && build.isDone() && !build.isCompletedExceptionally();
    }

    /** While servers fail, only one starts at a time. */
    boolean mayStart(final long nowNs)
    {
        return isInstalled() && !isPaused(nowNs) &&
            count(ServerState.SCHEDULED) < (failures < FAILURES_MAX ? STARTING_MAX : 1);
    }

    /** Gives the ready servers to the waiting instances, and notices that servers work. */
    void allocate(final String host, final long nowNs)
    {
        waiting.removeIf((game) -> game.isOver);
        for (final EngineServer server : servers)
        {
            if (server.hasBeenReady && !server.state.isEnding())
            {
                failures = nowNs - server.sinceNs >= STABLE_NS && server.sinceNs - nextStartNs >= 0 ? 0 : failures;
                endTrial(null);
            }
            if (server.isProbe && trial == null)
            {
                server.retire(nowNs);
            }
            if (server.state == ServerState.READY && !waiting.isEmpty())
            {
                final EngineGame game = waiting.remove();
                server.allocate(game, nowNs);
                game.address = ServerViews.address(server, host);
                game.allocation.complete(RefusalCode.NONE);
            }
        }
    }

    /** @param failure null if a server is ready. */
    void endTrial(final RuntimeException failure)
    {
        if (trial != null && failure == null)
        {
            trial.complete(null);
        }
        else if (trial != null)
        {
            trial.completeExceptionally(failure);
        }
        trial = null;
    }

    /**
     * Counts a server that has ended without an instance, or a build that is not installed. Servers that have run side
     * by side count once, since one cause, such as a lack of memory, may end them all.
     */
    void onFailure(final long startedNs, final long nowNs)
    {
        if (startedNs - nextStartNs >= 0 || failures == 0)
        {
            nextStartNs = nowNs + Math.min(PAUSE_NS_MAX, PAUSE_NS_MIN << Math.min(failures++, 10));
        }
    }

    /** Refuses the newest instances, for which no server is starting. */
    void refuseUnserved(final RefusalCode code)
    {
        while (waiting.size() > (code == RefusalCode.GAME_NODES_FULL ? count(ServerState.SCHEDULED) : 0))
        {
            waiting.removeLast().allocation.complete(code);
        }
    }

    /** Returns the spare server that is the smallest loss. */
    Optional<EngineServer> leastUseful()
    {
        return servers.stream().filter(EngineServer::isSpare).min(Comparator.comparing((it) -> it.state));
    }
}
