package io.muster.client;

import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.call.PendingCalls;
import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.FakeWorld;
import io.muster.client.fake.SimulatedClock;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertThrows;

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

    interface Decoding<T>
    {
        T wrap(DirectBuffer frame, int offset, MessageHeaderDecoder header);
    }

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

    void loginToAccount()
    {
        player.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "Ada");
        await(() -> player.state() == PlayerState.ATTACHED);
    }

    /** Waits until this many calls have arrived, and returns the last of them. */
    FakeWorld.FakeCall call(final int count)
    {
        await(() -> servers.world.calls.size() >= count);
        return servers.world.calls.get(count - 1);
    }

    <T> T resultOf(final CompletableFuture<T> future)
    {
        await(future::isDone);
        return future.join();
    }

    CallRefusedException refusalOf(final CompletableFuture<?> future)
    {
        await(future::isDone);
        return (CallRefusedException)assertThrows(CompletionException.class, future::join).getCause();
    }

    /** Lets seconds pass in steps that keep the connection alive. */
    void idle(final int seconds)
    {
        for (int i = 0; i < 2 * seconds; i++)
        {
            advance(490);
        }
    }

    void joinArena()
    {
        login();
        player.rooms().create("arena");
        await(() -> listener.calls.contains("attached"));
    }

    /** Sends a message to the connected players, as their session node. */
    void send(final PendingCalls.Encoding message)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = message.encode(buffer, new MessageHeaderEncoder());
        servers.nodes.forEach((node) -> node.connections.forEach((it) -> it.send(buffer, length)));
    }

    /** Waits for a frame that no earlier call has returned, and wraps a decoder around it. */
    <T> T received(final int templateId, final Decoding<T> decoder)
    {
        await(() -> servers.lastFrames.containsKey(templateId));
        return decoder.wrap(servers.lastFrames.remove(templateId), 0, new MessageHeaderDecoder());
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
