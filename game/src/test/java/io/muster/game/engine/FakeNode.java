package io.muster.game.engine;

import io.muster.codecs.Keyword;
import io.muster.codecs.ServerSupply;
import io.muster.node.version.PageIndex;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A supervisor with a clock, and with servers that have no process. An ending server is gone at the next poll. */
final class FakeNode implements ServerRunner
{
    final List<EngineServer> started = new ArrayList<>();
    final List<EngineServer> crashes = new ArrayList<>();
    final Supervisor supervisor;
    long nowNs;

    FakeNode(final int ports)
    {
        supervisor = new Supervisor("host", 1,
            new PortRange(IntStream.rangeClosed(1, ports).boxed().toList(), (port) -> () -> {}), this, (line) -> {});
    }

    /** @param keys further keys of the file, each after a comma and with single quotes. */
    static EngineType typeOf(final String name, final String keys)
    {
        return new EngineType(
            EngineFile.read(name + ".json", ("{'command': ['run'], 'seats': 2" + keys + "}").replace('\'', '"')),
            Keyword.of("v1"), new PageIndex(new TreeMap<>()), null);
    }

    EngineGame request(final EngineType type)
    {
        final EngineGame game = new EngineGame(type);
        supervisor.poolOf(type, nowNs).waiting.add(game);
        supervisor.poll(nowNs);
        return game;
    }

    /** Lets time pass. Before each poll each server acts. */
    void run(final int seconds, final Consumer<EngineServer> behaviour)
    {
        for (int i = 0; i < 10 * seconds; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            supervisor.servers().forEach(behaviour);
            supervisor.poll(nowNs);
        }
    }

    void behave(final EngineServer server)
    {
        server.ping(nowNs);
        if (server.state == ServerState.SCHEDULED)
        {
            server.ready(nowNs);
        }
    }

    ServerSupply supplyOf(final EngineType type)
    {
        return reportOf(type).state();
    }

    EngineLink.Supply reportOf(final EngineType type)
    {
        return supervisor.supplies().get(new EngineLink.GameVersion(type.name(), type.version));
    }

    @Override
    public CompletableFuture<Path> install(final EngineType type)
    {
        return CompletableFuture.completedFuture(Path.of("build"));
    }

    @Override
    public void keepOnly(final List<EngineType> types)
    {
    }

    @Override
    public void start(final EngineServer server, final Path folder, final long startNs)
    {
        started.add(server);
    }

    @Override
    public boolean poll(final EngineServer server, final long pollNs)
    {
        return server.state.isEnding();
    }

    @Override
    public void reportCrash(final EngineServer server)
    {
        crashes.add(server);
    }

    @Override
    public String causeOf(final EngineServer server)
    {
        return "";
    }

    @Override
    public void close()
    {
    }
}
