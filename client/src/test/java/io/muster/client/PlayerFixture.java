package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** A player that knows the first of two fake session nodes, with a clock that the test can advance. */
final class PlayerFixture implements AutoCloseable
{
    final FakeServers servers = new FakeServers(2);
    final FakeSessionNode first = servers.nodes.get(0);
    final FakeSessionNode second = servers.nodes.get(1);
    final RecordingListener listener = new RecordingListener();
    final Client client = clientOf(first);
    final Player player = client.player(listener);
    private long skewNs;

    static Client clientOf(final FakeSessionNode... nodes)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = List.of(nodes).stream().map(FakeSessionNode::address).toList();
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

    /** Advances the clock of the player at once, and gives everybody time to react. */
    void advance(final long ms)
    {
        skewNs += TimeUnit.MILLISECONDS.toNanos(ms);
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(10);
        await(() -> System.nanoTime() - untilNs >= 0);
    }

    void await(final BooleanSupplier condition)
    {
        await(client, condition);
    }

    void await(final Client polled, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (!condition.getAsBoolean())
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, () -> "timed out after " + listener.calls);
            servers.poll(System.nanoTime());
            polled.poll(System.nanoTime() + skewNs);
            Thread.onSpinWait();
        }
    }

    @Override
    public void close()
    {
        client.close();
        servers.close();
    }
}
