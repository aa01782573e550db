package io.muster.failover.shared;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomListener;
import io.muster.client.room.RoomQuery;
import io.muster.client.state.Identity;
import io.muster.codecs.RefusalCode;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

/** The players of one test with the {@link Puppet}. Their client is polled while the test waits. */
final class Puppeteers implements AutoCloseable
{
    private static final long HANG_S = 60;

    final Client client;

    private final List<Puppeteer> all = new ArrayList<>();
    private final Operator operator;

    Puppeteers(final SharedCluster cluster)
    {
        operator = cluster.operator;
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.players.processes.playerEndpoints().stream().map(SessionNode::of).toList();
        client = new Client(settings);
    }

    Puppeteer login(final String name)
    {
        final Puppeteer user = start(new Puppeteer(client::player), name);
        await(() -> user.player.state() == PlayerState.ATTACHED);
        return user;
    }

    /** Returns a player in a new room. The game has obeyed the orders. */
    Puppeteer create(final String name, final RoomAccess access, final String orders)
    {
        final Puppeteer user = login(name);
        user.player.rooms().create(
            Puppet.NAME, InstanceOptions.DEFAULT.parameters(orders.getBytes(StandardCharsets.UTF_8)), access);
        expect(user, "granted");
        return user;
    }

    /** Returns a player in the room of another one. */
    Puppeteer join(final String name, final Puppeteer host)
    {
        final Puppeteer user = login(name);
        user.player.join(host.player.instanceId());
        expect(user, "granted");
        return user;
    }

    /** Ends a player as a crash would, and starts a new one that has only the stored text of its identity. */
    Puppeteer restart(final Puppeteer user)
    {
        user.player.close();
        final Identity identity = Identity.parse(client.identity(user.player).text());
        return start(new Puppeteer((listener) -> client.player(identity, listener)), identity.name());
    }

    /** Runs a command of the operator, while the players continue to acknowledge. */
    void operate(final String command)
    {
        final CompletableFuture<String> output = CompletableFuture.supplyAsync(() -> operator.run(command));
        await(output::isDone);
        output.join();
    }

    /** Waits for the next lines of a player, compares them, and removes them. */
    void expect(final Puppeteer user, final String... lines)
    {
        await(() -> user.lines.size() >= lines.length);
        final List<String> next = user.lines.subList(0, lines.length);
        assertLinesMatch(List.of(lines), next, all::toString);
        next.clear();
    }

    /** Repeats a search until its result fulfils a condition, since a replica may be slightly behind. */
    void awaitList(final Puppeteer user, final RoomQuery query, final Predicate<List<ListedRoom>> condition)
    {
        final RecordedList list = new RecordedList();
        await(() ->
        {
            final boolean holds = list.rooms != null && condition.test(list.rooms);
            if (!holds)
            {
                user.player.rooms().find(query, list);
            }
            return holds;
        });
    }

    void await(final BooleanSupplier condition)
    {
        Await.until(HANG_S, all::toString, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    @Override
    public void close()
    {
        try (client)
        {
            all.stream().filter((user) -> user.player.state() != PlayerState.CLOSED)
                .forEach((user) -> user.player.logout());
            await(() -> all.stream().allMatch((user) -> user.player.state() == PlayerState.CLOSED));
        }
    }

    private Puppeteer start(final Puppeteer user, final String name)
    {
        all.add(user);
        user.player.login(name);
        return user;
    }

    /** The last list of a search or a watch, or null. */
    static final class RecordedList implements RoomListener
    {
        List<ListedRoom> rooms;

        @Override
        public void onRooms(final List<ListedRoom> newRooms)
        {
            rooms = newRooms;
        }

        @Override
        public void onRefused(final RefusalCode code, final String sentence)
        {
            assertEquals(RefusalCode.RATE_LIMITED, code, sentence);
        }
    }
}
