package io.muster.failover.conversation;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Outage;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomQuery;
import io.muster.client.room.RoomWatch;
import io.muster.client.state.Identity;
import io.muster.client.store.PlayerStore;
import io.muster.client.store.StoredDocument;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.player.Messages;
import io.muster.game.typed.wire.GameShape;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The verbs of the conversations in the Java SDK, and the results of its requests and its seat. */
final class JavaApplication implements PlayerListener
{
    private static final String GAME = "arena";

    final Map<String, Consumer<String>> verbs = new TreeMap<>();
    long nowNs;
    private final ClientSettings settings = new ClientSettings();
    private final JavaResults results = new JavaResults();
    /** The verb of each request without a reply. */
    private final Map<Long, String> requests = new TreeMap<>();
    /** This SDK leaves it to the application to keep a request for which the window has no room. */
    private final Queue<Map.Entry<String, LongSupplier>> waiting = new ArrayDeque<>();
    private final Client client;
    private Player player;
    private RoomWatch watch;
    private long instanceId;
    private long ticketId;
    private boolean showsOutages;

    JavaApplication(final long seed)
    {
        settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:7001"));
        settings.seed = seed;
        settings.datagrams = false;
        client = new Client(settings);
        // The client has read the real clock once. After this jump its timers depend only on the conversation.
        nowNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        player = client.player(this);
        addVerbsOfPlay();
        addVerbsOfAccounts();
        addVerbsOfRegions();
    }

    private void addVerbsOfPlay()
    {
        verbs.put("visitor", (name) -> player.login(name));
        verbs.put("restart", (none) -> restart());
        verbs.put("logout", (none) -> player.logout());
        verbs.put("outages", (none) -> showsOutages = true);
        request("join", (id) -> player.join(Long.parseLong(id)));
        request("joinOrCreate", (none) -> player.rooms().joinOrCreate(GAME, InstanceOptions.DEFAULT));
        request("enter", (area) -> player.areas().enter(area));
        request("leave", (none) -> player.leave(instanceId));
        verbs.put("input", (text) -> player.input(new UnsafeBuffer(text.getBytes(UTF_8)), 0, text.length()));
        verbs.put("find", (none) -> player.rooms().find(RoomQuery.of(GAME), new JavaResults.RoomResults("find")));
        verbs.put("watch",
            (none) -> watch = player.rooms().watch(RoomQuery.of(GAME), new JavaResults.RoomResults("watch")));
        verbs.put("unwatch", (none) -> watch.close());
        verbs.put("ticket",
            (queue) -> player.tickets().submit(new TicketRequest(++ticketId, queue, new PlayerAttributes()), results));
        verbs.put("cancel", (none) -> player.tickets().cancel());
        verbs.put("accept", (none) -> player.tickets().answer(true));
        verbs.put("party", (none) ->
        {
            player.party().listen(results);
            player.party().prepareTicket(new PlayerAttributes(), results);
        });
        call("share", (text) ->
        {
            final byte[] shared = text.getBytes(UTF_8);
            final CompletableFuture<?> reply = player.request(new Messages.ShareWithParty().shared(shared));
            Arrays.fill(shared, (byte)0);
            return reply.thenApply((it) -> "");
        });
        verbs.put("announce", (shape) ->
        {
            player.versions().listen((it) -> JavaResults.see("outdated", it.version()));
            player.versions().announce(GAME, GameShape.parse(shape));
        });
        call("config", (name) ->
        {
            player.versions().listenToConfig((changed) -> JavaResults.see("config changed", changed));
            return player.versions().config(GAME, name);
        });
    }

    private void addVerbsOfAccounts()
    {
        verbs.put("account", (name) -> player.account().login(Credential.name(name, "password")));
        call("read",
            (name) -> player.store().read("notes", name).thenApply((it) -> it.map(StoredDocument::text).orElse("")));
        call("write", (length) ->
            player.store().write("notes", "diary", PlayerStore.ANY_VERSION, new byte[Integer.parseInt(length)]));
        verbs.put("balances", (none) -> player.store().watchBalances((all) -> JavaResults.seeAll(
            "balances", all.entrySet().stream().map((it) -> it.getKey() + ":" + it.getValue()).sorted())));
        call("service", (method) -> player.services().call(method, "{}"));
        verbs.put("notices", (none) -> player.services().watchNotices((it) -> JavaResults.see("notice", it.type())));
        verbs.put("friends", (none) -> player.friends().listen(results));
        verbs.put("guild", (none) -> player.guild().listen(results));
        call("deposit", (amount) -> player.guild().deposit("coins", Long.parseLong(amount)));
        call("chat", (name) -> player.chat()
            .join(name.equals("inbox") ? ChatChannel.INBOX : ChatChannel.named(name), results).thenApply((it) -> ""));
        call("say", (text) -> player.chat().send(ChatChannel.named("hall"), text));
    }

    private void addVerbsOfRegions()
    {
        verbs.put("pin", (region) -> settings.region = region);
        verbs.put("locate", (none) -> JavaResults.seeAll("locate " + player.region(),
            player.latencies().entrySet().stream().map((it) -> it.getKey() + ":" + it.getValue())));
        verbs.put("ticketWith", (arguments) ->
        {
            final String[] words = arguments.split(" ");
            final PlayerAttributes own = new PlayerAttributes().string("pad", "x".repeat(Integer.parseInt(words[0])));
            player.tickets().submit(
                new TicketRequest(++ticketId, "duel", words[1].equals("none") ? own : own.latency(words[1], 5)),
                results);
        });
        verbs.put("browse", (region) ->
        {
            player.rooms().find(RoomQuery.of(GAME).region(region), new JavaResults.RoomResults("browse"));
            player.rooms().watch(RoomQuery.of(GAME).region(region), new JavaResults.RoomResults("browse"));
        });
    }

    private void request(final String verb, final Function<String, Long> send)
    {
        verbs.put(verb, (argument) -> waiting.add(Map.entry(verb, () -> send.apply(argument))));
    }

    private void call(final String verb, final Function<String, CompletableFuture<?>> send)
    {
        verbs.put(verb, (argument) ->
            send.apply(argument).whenComplete((value, failure) -> JavaResults.seeEnd(verb, value, failure)));
    }

    private void restart()
    {
        final Identity identity = client.identity(player);
        player.close();
        instanceId = 0;
        player = client.player(identity, this);
        player.tickets().listen(results);
        player.login(identity.name());
    }

    void poll()
    {
        final long requestSeq = waiting.isEmpty() ? 0 : waiting.element().getValue().getAsLong();
        if (requestSeq != 0)
        {
            requests.put(requestSeq, waiting.remove().getKey());
        }
        client.poll(nowNs);
    }

    @Override
    public void onWelcome(final Player from, final boolean resumed)
    {
        JavaResults.see("connection", "online");
    }

    @Override
    public void onDisconnected(final Player from, final RefusalCode code, final String sentence)
    {
        JavaResults.see("connection", "lost");
    }

    @Override
    public void onServerFull(final Player from)
    {
        JavaResults.see("connection", "full");
    }

    @Override
    public void onClosed(final Player from, final Refusal cause)
    {
        JavaResults.see("connection ended", cause.code());
        continueIn(0);
    }

    @Override
    public void onUserReplaced(final Player from, final RefusalCode code, final String sentence)
    {
        continueIn(0);
    }

    @Override
    public void onResync(final Player from)
    {
        continueIn(player.instanceId());
    }

    /** This SDK has one callback where the others end the seat and each request. */
    private void continueIn(final long presentId)
    {
        requests.values().forEach((verb) -> JavaResults.see(verb, "unknown"));
        requests.clear();
        if (instanceId != presentId && instanceId != 0)
        {
            onSeatClosed(player, 0, instanceId, SeatReason.USER_GONE, "");
        }
        if (instanceId != presentId)
        {
            onSeatGranted(player, 0);
        }
    }

    @Override
    public void onSeatGranted(final Player from, final long requestSeq)
    {
        instanceId = player.instanceId();
        JavaResults.see("seat taken", instanceId);
        onReply(requestSeq);
    }

    @Override
    public void onSeatClosed(
        final Player from, final long requestSeq, final long closedId, final SeatReason reason, final String text)
    {
        instanceId = 0;
        JavaResults.see("seat closed", reason);
        onReply(requestSeq);
    }

    @Override
    public void onTravelFailed(final Player from, final Refusal cause, final long userId)
    {
        JavaResults.see("seat failed", cause.code(), userId);
    }

    private void onReply(final long requestSeq)
    {
        if (requestSeq != 0)
        {
            JavaResults.see(requests.remove(requestSeq), "ok");
        }
    }

    @Override
    public void onRequestRefused(final Player from, final long requestSeq, final Refusal cause)
    {
        JavaResults.see(requests.remove(requestSeq), "refused", cause.code());
    }

    @Override
    public void onOutput(final Player from, final Output output)
    {
        JavaResults.see("seat output", textOf(output));
    }

    @Override
    public void onState(final Player from, final int key, final Output state)
    {
        JavaResults.see("seat state", key, textOf(state));
    }

    private static String textOf(final Output output)
    {
        return output.payload().getStringWithoutLengthUtf8(0, output.payload().capacity());
    }

    @Override
    public void onOutages(final Player from, final Set<Outage> outages)
    {
        if (showsOutages)
        {
            JavaResults.see("outages", outages.size());
        }
    }
}
