package io.muster.failover.sdk;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.Transport;
import io.muster.client.account.AccountDescription;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.client.chat.PlayerChat;
import io.muster.client.friend.FriendList;
import io.muster.client.guild.ListedGuild;
import io.muster.client.guild.Membership;
import io.muster.client.guild.PlayerGuild;
import io.muster.client.leaderboard.LeaderboardEntry;
import io.muster.client.party.Party;
import io.muster.client.party.PartyInvitation;
import io.muster.client.party.PartyListener;
import io.muster.client.party.PartyMember;
import io.muster.client.profile.PublicProfile;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomListener;
import io.muster.client.room.RoomQuery;
import io.muster.client.state.Identity;
import io.muster.client.store.ListedDocument;
import io.muster.client.store.StoredDocument;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.PresenceState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.game.typed.wire.Mirror;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One player of a scenario in the Java SDK. The result of a verb is a value, or a future of one. */
final class JavaPlayer implements PlayerListener, PartyListener, TicketListener
{
    static final String GAME = "tavern";
    private static final String NOTES = "hall.notes";
    private static final Map<String, Object> ECHO = Map.of(
        "text", "é<😀>", "ratio", -0.5f, "big", -(1L << 62) - 1, "exact", Math.PI, "flag", true,
        "cards", List.of(Map.of("suit", "CUPS", "rank", -3), Map.of("suit", "SWORDS", "rank", 0)));

    /** By the number of a request; 0 for the login, and -1 for the end. */
    private final Map<Long, CompletableFuture<Object>> replies = new HashMap<>();
    private final List<String> events = new ArrayList<>();
    private final List<ChatMessage> heard = new ArrayList<>();
    private final Listing watched = new Listing();
    private final Listing found = new Listing();
    private final ClientSettings settings;
    private Client client;
    private Player player;
    private Identity stored;
    private JavaFacetVerbs facets;
    private Mirror mirror = new Mirror();
    private CompletableFuture<Object> firstState = new CompletableFuture<>();
    private SeatReason closed;
    private Map<String, Long> purse;
    private Object ticket;
    private String failure;
    private long tickets;
    private boolean wasDisconnected;
    private boolean isAsleep;

    JavaPlayer(final ClientSettings settings)
    {
        this.settings = settings;
    }

    Object run(final String verb, final String a, final String b)
    {
        return switch (verb)
        {
            case "guest", "device" -> logIn(null, () -> player.account().loginOrCreate(
                Credential.device(Credential.newDeviceSecret()), a));
            case "visitor" -> logIn(null, () -> player.login(a));
            case "email" -> logIn(null, () -> player.account().login(Credential.email(a, b)));
            case "restart" -> logIn(client.identity(player), () -> player.account().resume())
                .thenCompose((it) -> firstState);
            case "logout" -> logOut();
            case "interrupt" -> done(player::interrupt);
            case "hasDatagrams" -> player.transport() == Transport.UDP;
            case "loss" -> player.loss() < 0.5;
            case "user" -> player.userId();
            case "account" -> player.account().id();
            case "name" -> player.account().name();
            case "nodes" -> client.sessionNodes().size();
            case "wasDisconnected" -> wasDisconnected;
            case "create" -> seat(player.rooms().create(GAME, InstanceOptions.DEFAULT, RoomAccess.PRIVATE));
            case "joinOrCreate" ->
                seat(player.rooms().joinOrCreate(GAME, InstanceOptions.DEFAULT.seats(3).word("sdk", a)));
            case "join" -> seat(player.rooms().joinByCode(a.toUpperCase(Locale.ROOT)));
            case "spectate" -> seat(player.rooms().spectate(Long.parseLong(a)));
            case "enter" -> seat(player.areas().enter(a));
            case "rooms.square" -> reply(player.areas().enter(a));
            case "rooms.game" -> player.gameType();
            case "rooms.failure" -> failure;
            case "leave" -> reply(player.leave(player.instanceId()));
            case "room" -> player.instanceId();
            case "code" -> player.roomCode();
            case "closed" -> closed;
            case "watch" -> done(() -> player.rooms().watch(RoomQuery.of(GAME), watched));
            case "watched" -> watched.seatsOf(a);
            case "find" -> player.rooms().find(RoomQuery.of(GAME), found) ? found.seatsOf(a) : "";
            default -> manage(verb, a, b);
        };
    }

    private Object manage(final String verb, final String a, final String b)
    {
        return switch (verb)
        {
            case "password" -> logIn(null, () -> player.account().login(Credential.name(a, b)));
            case "forgot" -> logIn(null, () -> player.account().login(Credential.forgottenPassword(a)))
                .handle((none, refused) -> player.account().refusal().map(CallRefusedException::code)
                .filter((code) -> code != RefusalCode.MAIL_SENT));
            case "reset" ->
                logIn(null, () -> player.account().login(Credential.passwordReset(a, b, "a-password-after-the-reset")));
            case "sendVerification" -> player.account().sendVerification();
            case "verifyEmail" -> player.account().verifyEmail(a);
            case "verified" -> player.account().isEmailVerified();
            case "stored" -> logIn(storedIdentity(), () ->
            {
                if (!player.account().resume())
                {
                    onClosed(player, new Refusal(RefusalCode.TOKEN_EXPIRED, ""));
                }
            });
            case "sleep" ->
            {
                isAsleep = true;
                yield done(player::interrupt);
            }
            case "wake" -> done(() -> isAsleep = false);
            case "ended" -> player.account().refusal().map(CallRefusedException::code);
            case "linkName" -> player.account().link(Credential.name(a, b)).thenApply(AccountDescription::name);
            case "confirm" -> player.account().confirm(Credential.email(a, b));
            case "rename" -> player.account().rename(a).thenApply((it) -> player.account().name());
            case "credentials" -> player.account().describe()
                .thenApply((it) -> it.credentials().stream().map(AccountDescription.LinkedCredential::kind).toList());
            case "unlinkFirst" -> player.account().describe()
                .thenCompose((it) -> player.account().unlink(it.credentials().get(0).id()))
                .thenApply((it) -> it.credentials().size());
            case "changePassword" -> player.account().changePassword(a, b);
            case "logOutEverywhere" -> player.account().logOutEverywhere();
            case "profileName" -> player.profiles().byIds(List.of(Long.parseLong(a)))
                .thenApply((it) -> it.get(Long.parseLong(a)).name());
            case "inviter" -> player.party().invitations().stream().map(PartyInvitation::leaderName).toList();
            case "partyNames" ->
                player.party().current().map((it) -> it.members().stream().map(PartyMember::name).toList());
            default -> play(verb, a, b);
        };
    }

    private Object play(final String verb, final String a, final String b)
    {
        return switch (verb)
        {
            case "walk" -> done(() -> IntStream.range(0, Integer.parseInt(a))
                .forEach((i) -> send(mirror.input("walk", Map.of("dx", 1), 0))));
            case "walkFar" -> send(mirror.input("walk", Map.of("dx", 2), 0));
            case "pave" -> send(mirror.input(verb, Map.of("factor", Integer.parseInt(a)), 0));
            case "work", "win" -> send(mirror.input(verb, Map.of(), 0));
            case "echo" -> send(mirror.input(verb, ECHO, 0));
            case "garbage" -> send(new UnsafeBuffer(new byte[]{ 99, 0, 0 }));
            case "view" -> mirror.tick() == 0 ? "" : viewOf(mirror.state());
            case "tiles" -> hashOf(mirror.state());
            case "events" -> String.join("; ", events);
            case "swarm" -> seat(player.rooms().create("swarm"));
            case "hatch" -> send(mirror.input(verb, Map.of("egg", Map.of("caste", "DRONE")), 0));
            case "bees" -> ((Map<?, ?>)mirror.state().get("bees")).size();
            default -> keep(verb, a, b);
        };
    }

    private Object keep(final String verb, final String a, final String b)
    {
        return switch (verb)
        {
            case "coins" -> player.store().balances().thenApply((it) -> it.get("coins"));
            case "watchPurse" -> done(() -> player.store().watchBalances((balances) -> purse = balances));
            case "purse" -> purse == null ? "" : purse.getOrDefault(a, 0L);
            case "score" -> player.leaderboards().own(GAME).thenApply((it) -> it.map(LeaderboardEntry::value));
            case "rankIn" -> player.leaderboards().own(a, Integer.parseInt(b)).thenApply((it) -> it.get().rank());
            case "neighboursIn" ->
                player.leaderboards().aroundMe(a, Integer.parseInt(b), 3).thenApply((it) -> it.entries().size());
            case "write" -> player.store().write(
                NOTES, a, 0, "ä".repeat(Integer.parseInt(b)).getBytes(StandardCharsets.UTF_8));
            case "read" -> player.store().read(NOTES, a)
                .thenApply((it) -> it.map((document) -> document.text().chars().filter((c) -> c == 'ä').count()));
            case "documents" ->
                player.store().list(NOTES).thenApply((it) -> it.stream().map(ListedDocument::name).toList());
            case "delete" -> player.store().delete(NOTES, a, -1);
            case "link" -> player.account().link(Credential.email(a, b)).thenApply((it) -> it.credentials().size());
            case "deleteAccount" -> player.account().delete();
            case "profile" -> player.profiles().byName(a).thenApply((it) -> it.map(PublicProfile::accountId));
            case "partyCreate" -> reply(player.party().create());
            case "partyInvite" -> reply(player.party().invite(Long.parseLong(a)));
            case "invitation" -> player.party().invitations().stream().map(PartyInvitation::partyId).toList();
            case "partyAccept" -> reply(player.party().accept(Long.parseLong(a)));
            case "partyPromote" -> reply(player.party().promote(Long.parseLong(a)));
            case "party" -> player.party().current().map((Party it) -> it.members().size() + " " + it.leaderId());
            case "partyRoom" -> seat(player.party().rooms().create(GAME, InstanceOptions.DEFAULT, RoomAccess.PRIVATE));
            case "partyQueue" -> reply(player.party().submitTicket(a));
            case "queue" -> player.tickets().submit(new TicketRequest(++tickets, a, blockingMany()), this);
            case "cancel" -> done(player.tickets()::cancel);
            case "ticket" -> ticket;
            default -> meet(verb, a, b);
        };
    }

    private Object meet(final String verb, final String a, final String b)
    {
        final PlayerGuild guild = player.guild();
        return switch (verb)
        {
            case "friends" -> player.friends().list().thenApply(FriendList::friends);
            case "befriend" -> player.friends().request(Long.parseLong(a)).thenApply(FriendList::friends);
            case "accept" -> player.friends().accept(Long.parseLong(a)).thenApply(FriendList::friends);
            case "away" -> player.friends().setStatus(PresenceState.AWAY);
            case "presence" -> player.friends().presenceOf(Long.parseLong(a)).state();
            case "guild" -> guild.membership().map(Membership::guildId);
            case "guildCreate" -> guild.create(a, GuildAdmission.BY_APPLICATION);
            case "guildSearch" ->
                guild.search(a, "").thenApply((it) -> it.items().stream().map(ListedGuild::id).toList());
            case "guildInvite" -> guild.invite(Long.parseLong(a));
            case "guildAccept" -> guild.acceptInvitation(Long.parseLong(a));
            case "members" -> guild.roster(guild.membership().orElseThrow().guildId(), "")
                .thenApply((it) -> it.members().items().size());
            case "deposit" -> guild.deposit("coins", Long.parseLong(a));
            case "treasury" -> guild.balances().thenApply((it) -> it.get("coins"));
            case "guildWrite" -> guild.write("board", -1, a.getBytes(StandardCharsets.UTF_8));
            case "guildRead" -> guild.read("board").thenApply((it) -> it.map(StoredDocument::text));
            case "disband" -> guild.disband();
            case "listen" -> player.chat().join(channelOf(a), heard::add).thenApply((it) -> "");
            case "say" -> player.chat().send(channelOf(a), b);
            case "whisper" -> player.chat().sendPrivate(Long.parseLong(a), b);
            case "heard" -> heard.stream().map(ChatMessage::text).toList();
            case "history" -> player.chat().history(channelOf(a), PlayerChat.NEWEST, 50)
                .thenApply((it) -> it.messages().stream().map(ChatMessage::text).toList());
            case "report" -> player.reports().report(heard.get(0), "a test");
            default -> facets.run(verb, a, b);
        };
    }

    private static int hashOf(final Map<String, Object> state)
    {
        return ((List<?>)state.get("tiles")).stream().mapToInt((it) -> (int)it).reduce(0, (h, tile) -> 31 * h + tile);
    }

    private static String viewOf(final Map<String, Object> state)
    {
        return ((Map<?, ?>)state.get("guests")).entrySet().stream().map((it) -> it.getKey() + "@" +
            ((Map<?, ?>)it.getValue()).get("x") + "[" + cardsOf(((Map<?, ?>)it.getValue()).get("hand")) + "]")
            .collect(Collectors.joining(" "));
    }

    private static String cardsOf(final Object cards)
    {
        return cards == null ? "" : ((List<?>)cards).stream()
            .map((it) -> "" + ((Map<?, ?>)it).get("suit") + ((Map<?, ?>)it).get("rank"))
            .collect(Collectors.joining(","));
    }

    private static ChatChannel channelOf(final String id)
    {
        return id.equals("inbox") ? ChatChannel.INBOX : ChatChannel.guild(Long.parseLong(id));
    }

    /** So many UUIDs fit a ticket only if they are packed. */
    private static PlayerAttributes blockingMany()
    {
        final PlayerAttributes attributes = new PlayerAttributes();
        IntStream.range(10, 40).forEach((i) -> attributes.block("00000000-0000-0000-0000-0000000000" + i));
        return attributes;
    }

    static String done(final Runnable action)
    {
        action.run();
        return "";
    }

    private long send(final DirectBuffer input)
    {
        return player.input(input, 0, input.capacity());
    }

    /** An application stores only the identity of a player that had a Welcome. */
    private Identity storedIdentity()
    {
        return player == null || reply(0).isCompletedExceptionally() ? stored : client.identity(player);
    }

    private CompletableFuture<Object> logIn(final Identity identity, final Runnable login)
    {
        stored = storedIdentity();
        close();
        onSeatGranted(null, 0);
        replies.clear();
        client = new Client(settings);
        player = identity == null ? client.player(this) : client.player(identity, this);
        player.party().listen(this);
        facets = new JavaFacetVerbs(this, player);
        login.run();
        return reply(0);
    }

    CompletableFuture<Object> logOut()
    {
        isAsleep = false;
        if (player != null && !reply(-1).isDone())
        {
            player.logout();
        }
        return player == null ? CompletableFuture.completedFuture("") : reply(-1);
    }

    CompletableFuture<Object> reply(final long number)
    {
        return replies.computeIfAbsent(number, (it) -> new CompletableFuture<>());
    }

    CompletableFuture<Object> seat(final long requestSeq)
    {
        return reply(requestSeq).thenCompose((it) -> firstState);
    }

    void poll()
    {
        if (player != null && !isAsleep)
        {
            client.poll(System.nanoTime());
        }
    }

    void close()
    {
        CloseHelper.close(client);
    }

    @Override
    public void onWelcome(final Player it, final boolean resumed)
    {
        reply(0).complete("");
    }

    @Override
    public void onDisconnected(final Player it, final RefusalCode code, final String sentence)
    {
        wasDisconnected = true;
    }

    @Override
    public void onClosed(final Player it, final Refusal cause)
    {
        reply(0).completeExceptionally(new CallRefusedException(cause.code()));
        reply(-1).complete("");
    }

    @Override
    public void onSeatGranted(final Player it, final long requestSeq)
    {
        mirror = new Mirror();
        firstState = firstState.isDone() ? new CompletableFuture<>() : firstState;
        onApplied(requestSeq);
    }

    @Override
    public void onSeatClosed(
        final Player it, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        closed = reason;
        mirror.onSeatClosed();
        onApplied(reason == SeatReason.LEFT ? requestSeq : 0);
    }

    @Override
    public void onTravelFailed(final Player it, final Refusal cause, final long userId)
    {
        failure = cause.code() + " " + userId;
    }

    @Override
    public void onApplied(final long requestSeq)
    {
        if (requestSeq > 0)
        {
            reply(requestSeq).complete("");
        }
    }

    @Override
    public void onRequestRefused(final Player it, final long requestSeq, final Refusal cause)
    {
        reply(requestSeq).completeExceptionally(new CallRefusedException(cause.code()));
    }

    @Override
    public void onState(final Player it, final int key, final Output state)
    {
        mirror.onState(key, state.payload());
        onMirrored();
    }

    @Override
    public void onOutput(final Player it, final Output output)
    {
        mirror.onEvent(output.payload());
        onMirrored();
    }

    private Map<?, ?> beeOf(final Mirror.Event hatched)
    {
        return (Map<?, ?>)((Map<?, ?>)mirror.state().get("bees")).get(hatched.fields().get("id"));
    }

    private void onMirrored()
    {
        for (Mirror.Event event = mirror.nextEventAfterState(); event != null; event = mirror.nextEventAfterState())
        {
            events.add(event.name().equals("Hatched") ?
                "hatched " + ((Map<?, ?>)beeOf(event).get("egg")).get("caste") :
                event.fields().values().stream().map((it) -> it instanceof List ? cardsOf(it) : it.toString())
                .collect(Collectors.joining(" ")));
        }
        if (mirror.isAckDue() && !player.isSpectator())
        {
            send(mirror.ack());
        }
        if (mirror.tick() > 0)
        {
            firstState.complete("");
        }
    }

    @Override
    public void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
        ticket = state;
    }

    @Override
    public void onEnded(final RefusalCode code, final String detail)
    {
        ticket = code;
    }

    static final class Listing implements RoomListener
    {
        private List<ListedRoom> rooms = List.of();

        List<String> seatsOf(final String id)
        {
            return rooms.stream().filter((it) -> it.instanceId() == Long.parseLong(id))
                .map((it) -> it.seatsTaken() + "/" + it.seatsMax()).toList();
        }

        @Override
        public void onRooms(final List<ListedRoom> listed)
        {
            rooms = listed;
        }

        @Override
        public void onRefused(final RefusalCode code, final String sentence)
        {
            rooms = List.of();
        }
    }
}
