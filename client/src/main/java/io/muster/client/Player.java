package io.muster.client;

import io.muster.client.account.PlayerAccount;
import io.muster.client.area.PlayerAreas;
import io.muster.client.chat.PlayerChat;
import io.muster.client.friend.PlayerFriends;
import io.muster.client.guild.PlayerGuild;
import io.muster.client.leaderboard.PlayerLeaderboards;
import io.muster.client.moderation.PlayerReports;
import io.muster.client.party.PlayerParty;
import io.muster.client.profile.PlayerProfiles;
import io.muster.client.request.RequestWriter;
import io.muster.client.room.PlayerRooms;
import io.muster.client.service.PlayerServices;
import io.muster.client.state.Seat;
import io.muster.client.store.PlayerStore;
import io.muster.client.ticket.PlayerTickets;
import io.muster.client.version.PlayerVersions;
import io.muster.client.wire.FrameListener;
import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.InputBytesEncoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.player.Messages.DescribeUser;
import io.muster.codecs.player.PlainRequest;
import io.muster.codecs.seat.RoomLimits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A player that logs in, stays logged in across failures, joins instances and plays. Created by {@link Client#player}.
 * {@link Client#poll} runs it, and all methods must be called on the same thread. No method blocks.
 * <p>
 * A request, such as {@link #join} or {@link #leave}, is applied once and has one reply, even if connections or session
 * nodes are lost. Up to eight requests may have no reply yet. Only one query, such as {@link #describe}, is possible at
 * a time. The methods return 0 if there are too many.
 */
public final class Player
{
    /** Longest input in bytes. A game may allow less: then the session node refuses with PAYLOAD_TOO_LARGE. */
    public static final int INPUT_BYTES_MAX = InputBytesEncoder.lengthMaxValue();

    /** Longest name before the session node cleans it, in bytes of UTF-8. */
    public static final int NAME_BYTES_MAX = 256;

    private static final byte[] NO_BYTES = {};

    private final Client client;
    private final GuardedListener listener;
    final PlayerSession session;
    private final SessionPublisher publisher;
    private final Seat seat;
    private final PendingOperations pending;
    private final PlayerFacets facets;
    private final SeatEvents seatEvents;
    private Set<Outage> outages = Set.of();
    private final InstanceTraffic play;
    private final RequestWriter requests = new RequestWriter();
    private final int inputBytesMax;
    private final long clientId;
    private long userId;
    private long eventSeq;
    private long skippedEventSeq;
    private long ackedEventSeq;
    boolean isFlushPending;

    Player(final Client client, final ClientSettings settings, final long clientId, final PlayerListener target)
    {
        this.client = client;
        this.clientId = clientId;
        listener = new GuardedListener(target, client.failures());
        session = new PlayerSession(this, client, settings, listener);
        publisher = session.publisher();
        pending = new PendingOperations(this, client, listener, settings.queryTimeoutNs);
        facets = new PlayerFacets(pending, session, client.newWriter());
        inputBytesMax = Math.min(INPUT_BYTES_MAX, settings.inputBytesMax);
        seat = new Seat(settings.inputsMax, settings.inputBytesMax);
        seatEvents = new SeatEvents(this, client, listener, seat);
        play = new InstanceTraffic(this, client, listener, publisher, seat);
    }

    /**
     * Logs in as a visitor. {@link PlayerListener#onWelcome} follows, or {@link PlayerListener#onClosed} if the name
     * is refused. Until {@link #logout} or {@link #close} the player reconnects by itself. A login with the same name
     * after {@link #close} resumes the same user with its seat, or the same {@link #account}.
     *
     * @throws IllegalArgumentException unless the name has 1 to 256 bytes of UTF-8.
     * @throws IllegalStateException    if the player is already logged in or logging in.
     */
    public void login(final String name)
    {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        require(bytes.length >= 1 && bytes.length <= NAME_BYTES_MAX, "a name has 1 to 256 bytes of UTF-8");
        session.login(bytes);
    }

    /**
     * Deletes the user and frees its seat after the game has got all inputs; the listener's onClosed follows. A player
     * without a connection tries for 30 seconds to get one.
     */
    public void logout()
    {
        session.logout();
        session.poll(client.nowNs());
        client.failures().rethrow();
    }

    /** Closes the connection without a logout. The master keeps the user and its seat for the grace time. */
    public void close()
    {
        session.close();
        client.failures().rethrow();
    }

    /** Drops the connection as a failing network would, to test a game. The player reconnects. */
    public void interrupt()
    {
        session.interrupt();
        client.failures().rethrow();
    }

    /** Takes a seat in an instance; see {@link #join(long, byte[])}. */
    public long join(final long instanceId)
    {
        return join(instanceId, NO_BYTES);
    }

    /**
     * Takes a seat in an instance; {@link PlayerListener#onSeatGranted} or {@link PlayerListener#onRequestRefused}
     * follows.
     *
     * @param joinData up to 256 bytes about this player for the game.
     * @return the number of the request, or 0 if eight have no reply yet or the player is not logged in.
     */
    public long join(final long instanceId, final byte[] joinData)
    {
        require(joinData.length <= RequestWriter.JOIN_BYTES_MAX, "data of a player who joins has at most 256 bytes");
        return sendNow(pending.request(requests.message(), requests.join(instanceId, joinData)));
    }

    /**
     * Gives up the seat; {@link PlayerListener#onSeatClosed} or {@link PlayerListener#onRequestRefused} follows.
     * The game first gets all earlier inputs, and the player gets the outputs that they cause.
     *
     * @return the number of the request, or 0 if eight have no reply yet or the player is not logged in.
     */
    public long leave(final long instanceId)
    {
        return sendNow(pending.request(requests.message(), requests.leave(instanceId)));
    }

    /**
     * Reads the state of this user in the master; {@link PlayerListener#onDescribed} or {@link
     * PlayerListener#onQueryRefused} follows.
     *
     * @return the number of the query, or 0 if another one is pending or the player is not logged in.
     */
    public long describe()
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return sendNow(pending.query(buffer, new DescribeUser().encode(buffer, 0, 0)));
    }

    /**
     * Sends a plain message of docs/reference/protocol.md by its retry rule. The future completes in
     * {@link Client#poll}, or fails with a {@code CallRefusedException}: NOT_LOGGED_IN before the first welcome.
     *
     * @throws IllegalArgumentException for a value beyond its limit.
     */
    public <R> CompletableFuture<R> request(final PlainRequest<R> request)
    {
        return facets.plain.start(request);
    }

    /** Returns the rooms as this player finds and enters them. */
    public PlayerRooms rooms()
    {
        return facets.rooms;
    }

    /** Returns the versions of the games as this player meets them. */
    public PlayerVersions versions()
    {
        return facets.versions;
    }

    /** Returns the areas as this player enters them. */
    public PlayerAreas areas()
    {
        return facets.areas;
    }

    /** Returns the party of this player, and its invitations. */
    public PlayerParty party()
    {
        return facets.party;
    }

    /** Returns the matchmaking of this player. */
    public PlayerTickets tickets()
    {
        return facets.tickets;
    }

    /** Returns the account of this player: its logins, credentials and deletion. */
    public PlayerAccount account()
    {
        return facets.account;
    }

    /** Returns the friends and blocks of the player's account, and the presence of its friends. */
    public PlayerFriends friends()
    {
        return facets.friends;
    }

    /** Returns the guild of this player, and the search for guilds. */
    public PlayerGuild guild()
    {
        return facets.guild;
    }

    /** Returns the public profiles of all accounts. */
    public PlayerProfiles profiles()
    {
        return facets.profiles;
    }

    /** Returns the chat channels and the private messages of this player. */
    public PlayerChat chat()
    {
        return facets.chat;
    }

    /** Returns this player's reports of chat messages. */
    public PlayerReports reports()
    {
        return facets.reports;
    }

    /** Returns the documents, balances and ratings that this player can read and write. */
    public PlayerStore store()
    {
        return facets.store;
    }

    /** Returns the services of the game: calls outside a match, and notices. */
    public PlayerServices services()
    {
        return facets.services;
    }

    /** Returns the leaderboards, which any player may read. */
    public PlayerLeaderboards leaderboards()
    {
        return facets.leaderboards;
    }

    /**
     * Sends an input to the instance. The game receives each input once and in order. The bytes are copied.
     *
     * @return the number of the input, from 1 in each instance; 0 if there is no seat, or the limits of {@link
     *     ClientSettings} for unacknowledged inputs are reached: drop the input, or retry it after the next output.
     *     A spectator always gets 0. After a restart of the application, the number is provisional until {@link
     *     PlayerListener#onAttached}: the inputs then continue after those of the earlier start.
     * @throws IllegalArgumentException if it is longer than {@link #INPUT_BYTES_MAX} or {@link
     *     ClientSettings#inputBytesMax}.
     */
    public long input(final DirectBuffer buffer, final int offset, final int length)
    {
        require(length >= 0 && length <= inputBytesMax, "an input is longer than INPUT_BYTES_MAX or inputBytesMax");
        final long inputSeq = play.input(buffer, offset, length);
        sendPlay(client.nowNs());
        return inputSeq;
    }

    /** Sets a listener for all frames, or null for none. */
    public void frameListener(final FrameListener frameListener)
    {
        session.frameListener(
            frameListener == null ? null : new GuardedFrameListener(frameListener, client.failures()));
    }

    /** Returns the state of the connection. */
    public PlayerState state()
    {
        return session.state();
    }

    /** Returns the present session node, or the one that is tried next; null before the first login. */
    public SessionNode sessionNode()
    {
        return session.node();
    }

    /** Returns the region of the present session node; empty if it has none. */
    public String region()
    {
        return session.region().present();
    }

    /** Returns the round trip to each region that has replied in milliseconds, nearest first. */
    public Map<String, Integer> latencies()
    {
        return session.region().latenciesMs();
    }

    /** Returns the user id in the master; 0 before the first login. */
    public long userId()
    {
        return userId;
    }

    /** Returns the number of the last event. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** Returns the instance in which the player has a seat, or 0. */
    public long instanceId()
    {
        return seat.instanceId();
    }

    /** Returns the seat, from 0. Undefined without a seat. */
    public int seat()
    {
        return seat.index();
    }

    /** Returns the number of seats of the instance. Undefined without a seat. */
    public int seatsMax()
    {
        return seat.seatsMax();
    }

    /** True if the player watches its instance without a seat. {@link #seat} is then 254. */
    public boolean isSpectator()
    {
        return seat.instanceId() != 0 && seat.index() == RoomLimits.SPECTATOR_SEAT;
    }

    /** Returns the game of the instance; empty without a seat. */
    public String gameType()
    {
        return seatEvents.gameType();
    }

    /** Returns the code of the room, or an empty text. After a restart it is known from onAttached. */
    public String roomCode()
    {
        return seatEvents.code();
    }

    /** Returns the way on which play travels now. It changes by itself, and loses nothing then. */
    public Transport transport()
    {
        return session.transport();
    }

    /** Returns the recent loss of datagrams in the worse direction, from 0 to 1; 0 without datagrams. */
    public double loss()
    {
        return session.loss();
    }

    /** Returns the round-trip time of the last heartbeat; 0 before the first. */
    public long roundTripNs()
    {
        return session.roundTripNs();
    }

    SessionPublisher publisher()
    {
        return publisher;
    }

    PendingOperations pending()
    {
        return pending;
    }

    PlayerFacets facets()
    {
        return facets;
    }

    long clientId()
    {
        return clientId;
    }

    /** Returns the last input for an instance, or 0. */
    long lastInputSeq(final long instanceId)
    {
        return instanceId != 0 && instanceId == seat.instanceId() && seat.isNumbered() ? seat.inputs().lastSeq() : 0;
    }

    /** True while a leave or a logout must wait, because it would overtake inputs for this instance. */
    boolean hasInputsToSend(final long instanceId)
    {
        return instanceId != 0 && instanceId == seat.instanceId() && seat.hasInputsToSend(client.nowNs());
    }

    /** Returns the outages that concern the player now. */
    public Set<Outage> outages()
    {
        return outages;
    }

    SeatEvents seatEvents()
    {
        return seatEvents;
    }

    void poll(final long nowNs)
    {
        session.poll(nowNs);
        if (session.state() == PlayerState.ATTACHED)
        {
            play.checkProgress(nowNs);
            pending.refuseUnknown(nowNs);
            send(nowNs);
        }
    }

    void flush()
    {
        isFlushPending = false;
        session.flush();
    }

    void onWelcome(final WelcomeDecoder message, final boolean isMove)
    {
        final boolean isResumed = session.region().onWelcome(message);
        if (userId != 0 && userId != message.userId())
        {
            resetUser();
            listener.onUserReplaced(this, session.resumeRefusalCode(), session.resumeRefusalSentence());
        }
        final boolean isSameUser = userId == message.userId();
        pending.onWelcome(message.requestSeq(), isSameUser, message.actingVersion());
        final boolean isRestored = seatEvents.onWelcome(message, isSameUser);
        facets.onWelcome(message.eventSeq());
        userId = message.userId();
        facets.versions.onWelcome();
        if (!isMove)
        {
            listener.onWelcome(this, isResumed);
        }
        setOutages(Set.of());
        if (isRestored && seat.instanceId() != 0)
        {
            listener.onSeatGranted(this, 0);
        }
        seatEvents.finishResync();
        send(client.nowNs());
    }

    void setOutages(final Set<Outage> present)
    {
        if (!present.equals(outages))
        {
            outages = Set.copyOf(present);
            listener.onOutages(this, outages);
        }
    }

    void onAttached(final AttachedDecoder message)
    {
        seatEvents.on(message);
        play.onAttached(message);
        send(client.nowNs());
    }

    void onOutput(final OutputDecoder message)
    {
        play.onOutput(message);
        sendPlay(client.nowNs());
    }

    void onState(final StateDecoder message)
    {
        play.onState(message);
        sendPlay(client.nowNs());
    }

    /** Mailbox messages are lost, which may include replies to requests. */
    void onResync(final long eventSeq, final long requestSeq)
    {
        if (isNewEvent(eventSeq))
        {
            pending.onResync(requestSeq);
            facets.onResync();
            if (!seatEvents.onResync(eventSeq, skippedEventSeq))
            {
                session.interrupt();
            }
        }
    }

    private long sendNow(final long seq)
    {
        send(client.nowNs());
        return seq;
    }

    /** True once the player has been logged in; earlier requests would belong to no user. */
    boolean hasUser()
    {
        return userId != 0 && session.state() != PlayerState.CLOSED;
    }

    /** As {@link #send}, without the facets: a packet of play gives them nothing to send. */
    private void sendPlay(final long nowNs)
    {
        if (session.state() == PlayerState.ATTACHED)
        {
            pending.sendPending(nowNs);
            play.send(nowNs);
        }
    }

    /** Sends requests first, since they are rare and have a reply, and then inputs. */
    private void send(final long nowNs)
    {
        if (session.state() != PlayerState.ATTACHED)
        {
            return;
        }
        pending.sendPending(nowNs);
        facets.poll(nowNs);
        play.send(nowNs);
        if (eventSeq > ackedEventSeq && publisher.eventAck(eventSeq))
        {
            ackedEventSeq = eventSeq;
        }
    }

    /** True if the event is new; duplicates are dropped. */
    boolean isNewEvent(final long seq)
    {
        final boolean isNew = seq > eventSeq;
        skippedEventSeq = seq > eventSeq + 1 ? seq - 1 : skippedEventSeq;
        eventSeq = Math.max(eventSeq, seq);
        return isNew;
    }

    void resetUser()
    {
        userId = 0;
        eventSeq = 0;
        skippedEventSeq = 0;
        ackedEventSeq = 0;
        seat.release();
        pending.clear();
        facets.onUserGone(RefusalCode.USER_UNKNOWN);
    }

    static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }
}
