package io.muster.failover.operate;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.party.PartyOptions;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomAccess;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.SeatReason;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A careless project on a server, and two players who try to get something for free. */
@Tag("operators")
@Tag("server")
class FairGamesIT
{
    private static final String GAMES = """
        package games;

        import io.muster.game.*;
        import io.muster.game.service.*;
        import io.muster.game.typed.*;

        @Rules(name = "duel", seatsMax = 2)
        class Duel extends TypedGame<Duel.Ring>
        {
            @Saved record Kills(int count) { }
            static class Ring { int players; }

            protected void start() { stage.room().lock(true); }
            public void join(int seat, Player player) { state.players++; }
            protected void update(long tick) { if (state.players > 0) { stage.result(1, 2); stage.end(); } }
            protected void finish()
            {
                for (int seat = 0; seat < state.players; seat++) stage.save(stage.player(seat), new Kills(3));
            }
        }

        @Rules(name = "vault", seatsMax = 2, usesStore = true)
        class Vault extends TypedGame<Vault.Hall>
        {
            static class Hall { int players; }

            public void join(int seat, Player player)
            {
                stage.spend(player, "coins", 5, "toll");
                if (++state.players == 2) throw new IllegalStateException("the second join");
            }
        }

        @Service
        class Gate
        {
            record Refund() { }

            @On(Hook.ACCOUNT_CREATED) void welcome(Call call) { call.grant("coins", 10); }
            @On(Hook.TIMER) void refund(Call call, Refund refund) { call.grant("refunds", 1); }
            @Callable void open(Call call)
            {
                call.createPartyInstance(Destination.create("vault", GameParameters.NONE), new Refund());
            }
            @On(Hook.MATCH_ENDED) void ended(Call call, MatchEnd end)
            {
                call.grant("ended", 1);
                call.grant("rated", call.document("ratings", "duel") == null ? 0 : 1);
                call.grant("kills", call.load(Duel.Kills.class).count());
            }
        }
        """;
    private static final String QUEUE = """
        {"game": "duel", "ruleSet": {"ruleLanguageVersion": "1.0",
            "teams": [{"name": "side", "minPlayers": 1, "maxPlayers": 1, "quantity": 2}]}}
        """;

    private final List<String> events = new ArrayList<>();
    private Client client;

    @Test
    void shouldGiveNothingForFreeAndTakeNothingForAGameThatHasNotBegun(@TempDir final Path folder) throws IOException
    {
        StudioProject.in(folder).write("src/main/java/games/Duel.java", GAMES).write("queues/duel.json", QUEUE);
        final ClientSettings settings = new ClientSettings();
        try (PortBlock ports = PortBlock.claim(); OperatedServer server = new OperatedServer(folder))
        {
            server.start("--first-port " + ports.port(0) + " counter").awaitReady();
            settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:" + ports.port(33)));
            try (Client opened = new Client(settings))
            {
                client = opened;
                final Player ann = login();
                final Player bob = login();
                createRooms(ann);
                playAMatch(ann, bob);
                failAtTheLastJoin(ann, bob);
            }
        }
    }

    private void createRooms(final Player ann)
    {
        for (final String game : List.of("counter", "duel"))
        {
            ann.rooms().create(game, InstanceOptions.DEFAULT.number("prize", 1_000_000), RoomAccess.LISTED);
            expect("CREATE_FORBIDDEN");
        }
        ann.rooms().create("vault");
        expect("CREATE_FORBIDDEN");
        ann.rooms().create("duel");
        expect("seated", "INSTANCE_ENDED");
    }

    /** The room before has paid nothing, and the hook sees the match's rating and its last save. */
    private void playAMatch(final Player ann, final Player bob)
    {
        final TicketRequest ticket = new TicketRequest(1, "duel", new PlayerAttributes());
        List.of(ann, bob).forEach((it) -> it.tickets().submit(ticket, new TicketListener() { }));
        expect("seated", "seated", "INSTANCE_ENDED", "INSTANCE_ENDED");
        for (final Player player : List.of(ann, bob))
        {
            assertEquals(Map.of("coins", 10L, "ended", 1L, "rated", 1L, "kills", 3L), balancesWith(player, "kills"));
        }
    }

    private void failAtTheLastJoin(final Player ann, final Player bob)
    {
        ann.party().create(PartyOptions.DEFAULT.open());
        await(() -> ann.party().current().isPresent());
        bob.party().joinByCode(ann.party().current().orElseThrow().code());
        await(() -> bob.party().current().isPresent());

        ann.services().call("gate.open", "{}");

        assertEquals(10, balancesWith(ann, "refunds").get("coins"));
        assertEquals(10, balancesWith(bob, "coins").get("coins"));
    }

    private Player login()
    {
        final Player player = client.player(new PlayerListener()
        {
            @Override
            public void onSeatGranted(final Player ignored, final long requestSeq)
            {
                events.add("seated");
            }

            @Override
            public void onSeatClosed(
                final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason,
                final String text)
            {
                events.add(reason.name());
            }

            @Override
            public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
            {
                events.add(cause.code().name());
            }
        });
        player.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "");
        await(() -> player.state() == PlayerState.ATTACHED);
        return player;
    }

    private void expect(final String... expected)
    {
        await(() -> events.size() >= expected.length);
        assertEquals(Stream.of(expected).sorted().toList(), events.stream().sorted().toList());
        events.clear();
    }

    private Map<String, Long> balancesWith(final Player player, final String asset)
    {
        final Map<String, Long> balances = new HashMap<>();
        Await.until(Operator.COMMAND_S, balances::toString, () ->
        {
            final CompletableFuture<Void> read = player.store().balances().thenAccept(balances::putAll);
            await(read::isDone);
            return balances.containsKey(asset);
        });
        return balances;
    }

    private void await(final BooleanSupplier condition)
    {
        Await.until(Operator.COMMAND_S, events::toString, () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }
}
