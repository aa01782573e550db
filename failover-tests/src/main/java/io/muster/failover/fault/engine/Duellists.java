package io.muster.failover.fault.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.SeatReason;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Players with accounts that play duels on {@link StandInServer}s, and count what their accounts must have. */
final class Duellists implements AutoCloseable
{
    private static final long WAIT_S = 120;

    final List<Duellist> all = new ArrayList<>();
    private final Map<String, Long> instancesByServer = new HashMap<>();
    private final Consumer<String> violations;
    private final Client client;
    private long ticketId;

    static final class Duellist implements PlayerListener, TicketListener
    {
        Player player;
        boolean isWelcome;
        long matchedNs;
        long seatedNs;
        long addressNs;
        JsonNode address;
        /** From the check of the pass, and from the server's own state. */
        JsonNode checked;
        String server;
        long instanceId;
        SeatReason closed;
        /** Results and calls that must be stored, and those that may be. */
        int results;
        int resultsSent;
        int loot;
        int lootSent;

        @Override
        public void onWelcome(final Player same, final boolean resumed)
        {
            isWelcome = true;
        }

        @Override
        public void onMatchFound(final long matchId, final String queue, final int team, final String region)
        {
            matchedNs = System.nanoTime();
        }

        @Override
        public void onSeatGranted(final Player same, final long requestSeq)
        {
            seatedNs = System.nanoTime();
        }

        @Override
        public void onState(final Player same, final int key, final Output state)
        {
            if (key == 0 && address == null)
            {
                addressNs = System.nanoTime();
                address = EngineProject.parse(state.payload()
                    .getStringWithoutLengthUtf8(0, state.payload().capacity()));
            }
        }

        @Override
        public void onSeatClosed(
            final Player same, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
        {
            closed = reason;
        }
    }

    Duellists(final List<String> endpoints, final int count, final Consumer<String> violations)
    {
        this.violations = violations;
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        client = new Client(settings);
        Stream.generate(Duellist::new).limit(count).forEach(all::add);
        for (final Duellist it : all)
        {
            it.player = client.player(it);
            it.player.account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "");
        }
        await("all players are logged in", () -> all.stream().allMatch((it) -> it.isWelcome));
    }

    /** Queues some players, and waits for their seats. */
    void match(final List<Duellist> some, final String queue)
    {
        for (final Duellist it : some)
        {
            it.address = null;
            it.closed = null;
            it.player.tickets().submit(new TicketRequest(++ticketId, queue, new PlayerAttributes()), it);
        }
        await("all players have a seat", () -> some.stream().allMatch((it) ->
            queue.equals(EngineProject.PLAIN) ? it.player.instanceId() != 0 : it.address != null));
    }

    /** Shows each pass to its server. A server must know its own players, and have one instance in its life. */
    void enter()
    {
        for (final Duellist it : all)
        {
            it.checked = ask(it, "/muster/check", "{'pass': '" + it.address.path("pass").asText() + "'}");
            final JsonNode meta = ask(it, "/gameserver", "").path("object_meta");
            it.server = meta.path("name").asText();
            it.instanceId = it.player.instanceId();
            if (it.checked.path("account").asLong() != it.player.account().id() ||
                instancesByServer.computeIfAbsent(meta.path("uid").asText(), (uid) -> it.instanceId) != it.instanceId)
            {
                violations.accept("the server " + meta + " is not that of instance " + it.instanceId + ": " +
                    it.checked);
            }
        }
    }

    /** Lets each server that still answers make each call and report its result, both twice. */
    void report()
    {
        for (final Duellist it : all.stream().filter((it) -> it.closed == null).toList())
        {
            final String call =
                "{'method': 'counts.loot', 'arguments': {'weapon': 'axe'}, 'key': 'chest', 'player': '" +
                it.checked.path("id").asText() + "'}";
            it.lootSent++;
            it.loot += ask(it, "/muster/call", call).has("result") | ask(it, "/muster/call", call).has("result") ? 1 :
                0;
        }
        for (final Duellist it : all.stream().filter((it) -> it.closed == null).toList())
        {
            it.resultsSent++;
            final String result = "{'teams': {'1': 1, '2': 2}, 'instance': " + it.instanceId + "}";
            it.results += ask(it, "/muster/result", result).has("isRepeat") ? 1 : 0;
        }
    }

    /** Ends the servers, and returns the reasons with which the players have lost their seats. */
    Set<SeatReason> finish()
    {
        all.stream().filter((it) -> it.closed == null).forEach((it) -> ask(it, "/shutdown", "{}"));
        await("each player has a reason", () -> all.stream().allMatch((it) -> it.closed != null));
        return all.stream().map((it) -> it.closed).collect(Collectors.toSet());
    }

    /** Compares the accounts with the counts, as soon as all hooks have run. */
    void audit()
    {
        for (final Duellist it : all)
        {
            await("a player has its " + it.results + " results", () -> resultOf(it.player.store().balances())
                .getOrDefault("results", 0L) >= it.results && ratedGames(it) >= it.results);
        }
        for (final Duellist it : all)
        {
            final Map<String, Long> stored = resultOf(it.player.store().balances());
            final long loot = stored.getOrDefault("loot", 0L);
            if (Math.max(stored.getOrDefault("results", 0L), ratedGames(it)) > it.resultsSent || loot < it.loot ||
                loot > it.lootSent)
            {
                violations.accept("a player has " + stored + " and " + ratedGames(it) + " rated games after " +
                    it.resultsSent + " results and " + it.loot + " to " + it.lootSent + " calls");
            }
        }
    }

    private long ratedGames(final Duellist it)
    {
        return resultOf(it.player.store().rating(EngineProject.DUEL)).map((rating) -> rating.games()).orElse(0L);
    }

    JsonNode ask(final Duellist it, final String path, final String body)
    {
        return meanwhile(() -> EngineProject.ask(it.address, path, body));
    }

    /** Runs work that blocks, and keeps the players connected. */
    <T> T meanwhile(final Supplier<T> work)
    {
        return resultOf(CompletableFuture.supplyAsync(work, (task) -> new Thread(task, "engine-drill").start()));
    }

    private <T> T resultOf(final CompletableFuture<T> future)
    {
        await("a reply arrives", future::isDone);
        try
        {
            return future.join();
        }
        catch (final CompletionException ex)
        {
            throw new IllegalStateException(ex.getCause().toString(), ex);
        }
    }

    void await(final String event, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_S);
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw ErrorCode.LOAD_ENDED.exception("waited in vain until " + event);
            }
            if (client.poll(System.nanoTime()) == 0)
            {
                client.await(1);
            }
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
