package io.muster.failover.fault.dungeon;

import io.muster.benchmarks.calls.CallingPlayers;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.call.CallRefusedException;
import io.muster.client.party.PartyOptions;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomAccess;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.IneffectiveFaultException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A party of two that tries to get something for free, on a thread of its own. It creates the games of the dungeon,
 * and enters a game that pays in each join and fails in the last. Its balances must never change.
 */
final class Cheaters implements AutoCloseable
{
    static final String VAULT = """
        package games.crawl;

        import io.muster.game.*;
        import io.muster.game.service.*;
        import io.muster.game.typed.*;

        @Rules(name = "vault", seatsMax = 2, requiresAccount = true, usesStore = true)
        final class Vault extends TypedGame<Vault.Hall>
        {
            static final class Hall { int players; }

            public void join(int seat, Player player)
            {
                stage.spend(player, "gold", 5, "toll");
                stage.grant(player, "loot", 1, "gift");
                if (++state.players == 2) throw new IllegalStateException("the vault is shut");
            }
        }

        @Service
        final class Gate
        {
            record Returned() { }

            @Callable void open(Call call)
            {
                call.createPartyInstance(Destination.create("vault", GameParameters.NONE), new Returned());
            }
            @On(Hook.TIMER) void returned(Call call, Returned returned) { call.grant("returns", 1); }
        }
        """;
    /** The lines that the refusal and the failure of that game log. */
    static final String LOG_LINES = "\\[vault .*CREATE_FORBIDDEN.*|.*the vault is shut|\\s+at .*";

    private static final long WAIT_S = 180;
    private static final long ROUND_NS_MIN = TimeUnit.SECONDS.toNanos(2);

    private final List<String> problems = new ArrayList<>();
    private final CallingPlayers players;
    private final Player leader;
    private final long gold;
    private final CompletableFuture<Void> cheating;
    private volatile boolean isStopped;
    private int answers;
    private int forbidden;

    Cheaters(final List<String> endpoints)
    {
        players = new CallingPlayers(endpoints, 2, new PlayerListener()
        {
            @Override
            public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
            {
                answers++;
                forbidden += cause.code() == RefusalCode.CREATE_FORBIDDEN ? 1 : 0;
            }

            @Override
            public void onSeatGranted(final Player player, final long requestSeq)
            {
                answers++;
                problems.add("a cheater has got a seat");
            }
        });
        leader = players.player(0);
        leader.party().create(PartyOptions.DEFAULT.open());
        players.pollUntil(WAIT_S, "the party exists", () -> leader.party().current().isPresent());
        players.player(1).party().joinByCode(leader.party().current().orElseThrow().code());
        players.pollUntil(WAIT_S, "the party is whole", () -> players.player(1).party().current().isPresent());
        result(leader.versions().config("town", "prices"));
        result(players.call(1, "camp.runes", "{}"));
        result(players.call(0, "camp.runes", "{}"));
        gold = result(players.balance(0, "gold"));
        cheating = CompletableFuture.runAsync(this::cheat, (work) -> new Thread(work, "cheaters").start());
    }

    private void cheat()
    {
        while (!isStopped)
        {
            final long endNs = System.nanoTime() + ROUND_NS_MIN;
            create("town", InstanceOptions.DEFAULT.number("prize", 1_000_000));
            create("dungeon", InstanceOptions.DEFAULT.number("depth", 50));
            create("vault", InstanceOptions.DEFAULT);
            refusalOf("gate.open");
            players.pollUntil(WAIT_S, "the round is over", () -> System.nanoTime() - endNs >= 0);
        }
    }

    private void create(final String game, final InstanceOptions options)
    {
        final int before = answers;
        leader.rooms().create(game, options, RoomAccess.LISTED);
        players.pollUntil(WAIT_S, "the request for a room of " + game + " has its answer", () -> answers > before);
    }

    /** @return null if the call was applied. */
    private RefusalCode refusalOf(final String method)
    {
        return result(players.call(0, method, "{}").handle((ignored, error) -> error == null ? null :
            ((CallRefusedException)(error instanceof CompletionException ? error.getCause() : error)).code()));
    }

    private <T> T result(final CompletableFuture<T> future)
    {
        players.pollUntil(WAIT_S, "a cheater has its answer", future::isDone);
        return future.join();
    }

    /** Buys at the price that the party has read at first, which a release has raised since. @return evidence. */
    String check(final Consumer<String> violations)
    {
        isStopped = true;
        cheating.join();
        final RefusalCode purchase = refusalOf("camp.followMap");
        if (purchase != RefusalCode.CONFIG_CHANGED)
        {
            problems.add("a purchase at an old price has the refusal " + purchase);
        }
        for (int i = 0; i < 2; i++)
        {
            final Map<String, Long> balances = result(players.player(i).store().balances());
            if (balances.get("gold") != gold || balances.containsKey("loot"))
            {
                problems.add("a cheater that began with " + gold + " gold has " + balances);
            }
        }
        problems.forEach(violations);
        final long returns = result(players.balance(0, "returns"));
        IneffectiveFaultException.unless(forbidden > 0 && returns > 0, "the cheaters have not tried each way");
        return "cheaters got nothing by " + forbidden + " forbidden rooms and " + returns +
            " games whose last join failed, and paid no raised price";
    }

    @Override
    public void close()
    {
        isStopped = true;
        cheating.exceptionally((error) -> null).join();
        players.close();
    }
}
