package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.SimulatedClock;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A player that knows the first of two fake session nodes, on a simulated clock. */
final class PlayerFixture implements AutoCloseable
{
    final FakeServers servers = new FakeServers(2);
    final FakeSessionNode first = servers.nodes.get(0);
    final FakeSessionNode second = servers.nodes.get(1);
    final RecordingListener listener = new RecordingListener();
    final Client client = clientOf(first);
    final Player player = client.player(listener);
    private final SimulatedClock clock = new SimulatedClock();

    static Client clientOf(final FakeSessionNode... nodes)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = List.of(nodes).stream().map(FakeSessionNode::address).toList();
        settings.seed = SimulatedClock.SEED;
        return new Client(settings);
    }

    void login()
    {
        player.login("ada");
        await(() -> player.state() == PlayerState.ATTACHED);
    }

    void joinArena()
    {
        login();
        player.create("arena", 0);
        await(() -> listener.calls.contains("attached"));
    }

    /** Advances the clock at once, and runs ten more cycles in which everybody can react. */
    void advance(final long ms)
    {
        final long untilNs = clock.advance(ms) + TimeUnit.MILLISECONDS.toNanos(10);
        await(() -> clock.nowNs() - untilNs >= 0);
    }

    void await(final BooleanSupplier condition)
    {
        await(client, condition);
    }

    void await(final Client polled, final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            servers.poll(clock.cycle());
            polled.poll(clock.nowNs());
        }
    }

    @Override
    public void close()
    {
        client.close();
        servers.close();
    }
}
