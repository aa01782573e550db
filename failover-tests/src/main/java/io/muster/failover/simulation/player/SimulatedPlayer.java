package io.muster.failover.simulation.player;

import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.node.ConnectionListener;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A simulated player: a state machine that logs in, sends requests to the master and plays, over one connection after
 * another. {@link SimulatedPlayers} decides its next step; by itself it only repeats requests that have no answer.
 */
public final class SimulatedPlayer implements ConnectionListener
{
    private static final long MS = 1_000_000L;
    private static final long GIVE_UP_NS = 2_500 * MS;

    private final int index;
    private final byte[] name;
    private final PlayerFrames frames;
    private final RequestLedger ledger = new RequestLedger(this);
    private final PlayLedger play;
    private final SentRequests requests;
    private final EventAcks acks;
    private final List<PlayerFacet> facets = new ArrayList<>();
    private PlayerState state = PlayerState.AWAY;
    private SimulatedConnection connection;
    /** Null unless the player moves to the node of its game. */
    private SimulatedConnection nearer;
    private int nodeId;
    private byte[] key;
    private long userId;
    private long sinceNs;
    private String gameType = "";
    private boolean keepsTicket;
    private boolean isRejected;
    private boolean hasQuit;
    private boolean isOutOfSync;
    /** True from a restart of its client until the next Welcome. */
    private boolean isRestarted;

    SimulatedPlayer(final int index, final String name, final PlayerFrames frames)
    {
        this.index = index;
        this.name = name.getBytes(StandardCharsets.UTF_8);
        this.frames = frames;
        play = new PlayLedger(index, frames.writer(), frames.arrivals());
        requests = new SentRequests(frames.writer(), ledger);
        acks = new EventAcks(frames.writer(), index);
    }

    /** Connects to a session node, and logs in by its key, or by its name if it has none. */
    public void connect(final SimulatedSessionNode node)
    {
        isRejected = false;
        sinceNs = frames.nowNs();
        nodeId = node.nodeId();
        connection = node.connect(this);
        if (connection != null)
        {
            enter();
        }
    }

    /** Resumes on a second connection, and plays on the first until Welcome. */
    void moveTo(final SimulatedSessionNode node)
    {
        if (state == PlayerState.IN && nearer == null)
        {
            nearer = new NearerConnection(this, node).connectionOrNull();
            if (nearer != null && frames.writer().resume(nearer, ledger.eventSeq(), true, key))
            {
                connection.copyInputsTo(nearer);
            }
            else
            {
                dropNearer();
            }
        }
    }

    void onMoved(final SimulatedConnection second, final int nearerNodeId)
    {
        connection.close();
        connection = second;
        nearer = null;
        nodeId = nearerNodeId;
    }

    void dropNearer()
    {
        if (nearer != null)
        {
            nearer.close();
            nearer = null;
        }
    }

    private void enter()
    {
        state = PlayerState.ENTERING;
        final boolean isSent = key == null ?
            logIn() : frames.writer().resume(connection, isRestarted ? 0 : ledger.eventSeq(), !isRestarted, key);
        if (!isSent)
        {
            disconnect();
        }
    }

    private boolean logIn()
    {
        return facets.stream().map(PlayerFacet::login).filter(Objects::nonNull).findFirst()
            .map((frame) -> frames.writer().copy(connection, frame, frame.capacity()))
            .orElseGet(() -> frames.writer().login(connection, index + 1, name));
    }

    /** Closes its connection; the session node notices at once. */
    public void disconnect()
    {
        connection.close();
        onDisconnected();
    }

    /** Loses its connection; the session node notices later, or never if the player reconnects to it before. */
    void loseConnection()
    {
        connection.lose();
        onDisconnected();
    }

    /**
     * Ends its client, and starts another that has only the key. The unacknowledged inputs and all numbers of the seat
     * are lost. The ledgers remain, since they check what the new client is told.
     */
    public void restart()
    {
        loseConnection();
        isRestarted = true;
        play.restart(frames.nowNs());
    }

    /** Checks that a restarted client is told of the seat that it had, unless a later message has closed the seat. */
    void checkRestoredSeat(final WelcomeDecoder message)
    {
        if (isRestarted && instanceId() != 0 && message.userId() == userId && message.eventSeq() == ledger.eventSeq())
        {
            InvariantViolation.check(message.instanceId() == instanceId(), "RestartKeepsSeat",
                this + " is welcomed to instance " + message.instanceId());
        }
    }

    /** Makes this the last connection of the player. */
    public void quit()
    {
        hasQuit = true;
    }

    /** Lets a player that has quit connect again. */
    public void endQuit()
    {
        hasQuit = false;
    }

    private void onDisconnected()
    {
        dropNearer();
        state = PlayerState.AWAY;
        connection = null;
        sinceNs = frames.nowNs();
    }

    /** Logs out, which removes its user. */
    public void logOut()
    {
        frames.writer().logout(connection, play.lastInputSeq());
    }

    /** The master has dropped messages for this player. It logs out, and continues as a new user. */
    void onResync()
    {
        isOutOfSync = true;
        facets.forEach(PlayerFacet::onResync);
        logOut();
    }

    /** Queries its user. */
    void queryUser()
    {
        frames.writer().describeUser(connection, ledger.onDescribeUser());
    }

    /**
     * Sends a new request, and repeats it until it has an answer. Does nothing if the player is not logged in or has
     * too many unanswered requests.
     *
     * @param frame returns the whole request for its number, header first.
     */
    public void request(final LongFunction<DirectBuffer> frame)
    {
        if (state == PlayerState.IN && !requests.isFull())
        {
            final long requestSeq = requests.nextSeq();
            sinceNs = requests.isEmpty() ? frames.nowNs() : sinceNs;
            requests.send(connection, new PlayerRequest(requestSeq, frame.apply(requestSeq)), frames.nowNs());
        }
    }

    /** Requests a seat in a new instance. @param gameType in the format of frames. */
    public void create(final byte[] gameType)
    {
        request((requestSeq) -> PlayerRequest.create(requestSeq, gameType, 0));
    }

    /** Requests a seat in an instance. */
    public void join(final long instanceId)
    {
        request((requestSeq) -> PlayerRequest.join(requestSeq, instanceId));
    }

    /** Requests to leave its seat. */
    public void leave()
    {
        leave(instanceId());
    }

    /** Requests to leave an instance, in which it may have no seat. */
    void leave(final long instanceId)
    {
        request((requestSeq) ->
        {
            play.onLeaveSent(requestSeq, frames.nowNs());
            return PlayerRequest.leave(requestSeq, instanceId, play.lastInputSeq());
        });
    }

    /** Sends a message of a facet, if the player is logged in and there is room. */
    public void send(final DirectBuffer message, final int length)
    {
        if (state == PlayerState.IN)
        {
            frames.writer().copy(connection, message, length);
        }
    }

    /** Repeats every request that has no answer. */
    void resend()
    {
        requests.resend(connection, 0, frames.nowNs());
    }

    /** Repeats its latest request, answered or not. */
    void resendLatest()
    {
        requests.repeatLatest(connection);
    }

    /** Sends an input, if it has a seat. */
    public void play(final GameAction action)
    {
        play.play(action, frames.nowNs());
        sendDue();
    }

    /** Sends its unacknowledged inputs again. */
    public void repeatInputs()
    {
        play.rewind(frames.nowNs());
        sendDue();
    }

    /** Sends its last input. */
    void playLast()
    {
        play.playLast(frames.nowNs());
        sendDue();
    }

    private void sendDue()
    {
        if (state == PlayerState.IN)
        {
            play.sendDue(connection, ledger.eventSeq(), frames.nowNs());
        }
    }

    /** Sends what is due, and gives up a connection that has been silent for too long. */
    void poll()
    {
        final long nowNs = frames.nowNs();
        if (state == PlayerState.AWAY)
        {
            return;
        }
        if ((state == PlayerState.ENTERING || isWaiting()) && nowNs - sinceNs > GIVE_UP_NS)
        {
            loseConnection();
        }
        else if (state == PlayerState.IN)
        {
            requests.poll(connection, nowNs);
            facets.forEach(PlayerFacet::poll);
            acks.send(connection, ledger.eventSeq(), nowNs);
            if (isOutOfSync)
            {
                logOut();
            }
        }
        sendDue();
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        frames.read(this, frame);
    }

    @Override
    public void onLost(final RefusalCode code)
    {
        onDisconnected();
        switch (code)
        {
            case LOGGED_OUT -> onLoggedOut();
            case KICKED, USER_UNKNOWN, ACCOUNT_BANNED, ACCOUNT_LOGGED_OUT -> forget();
            case NAME_TAKEN, USERS_FULL -> isRejected = true;
            default ->
            {
                // It reconnects.
            }
        }
    }

    /** The master keeps a user that logs out while a game lets it join, and a login during that time finds it. */
    private void onLoggedOut()
    {
        if (frames.isUser(userId))
        {
            key = null;
        }
        else
        {
            forget();
        }
    }

    void onWelcome(final long newUserId, final long appliedSeq, final long newEventSeq, final byte[] newKey)
    {
        if (key == null && userId != newUserId)
        {
            forget();
        }
        ledger.onWelcome(newUserId, appliedSeq, newEventSeq);
        if (isRestarted)
        {
            isRestarted = false;
            acks.onEvent(frames.nowNs());
        }
        state = PlayerState.IN;
        userId = newUserId;
        key = newKey;
        sinceNs = frames.nowNs();
        requests.onWelcome(appliedSeq);
        play.resume(frames.nowNs());
        requests.resend(connection, appliedSeq, frames.nowNs());
        facets.forEach((facet) -> facet.onWelcome(newEventSeq));
    }

    void on(final SeatGrantedDecoder message)
    {
        if (ledger.onEvent(message.eventSeq(), message.requestSeq()))
        {
            play.take(message.instanceId(), message.seat(), message.seatsMax(), frames.nowNs());
            gameType = message.gameType();
            keepsTicket = message.keepsTicketRaw() == BooleanType.TRUE.value();
            final boolean isRequested =
                message.requestSeq() != 0 || facets.stream().anyMatch((it) -> it.isGameOfParties(gameType));
            facets.forEach((facet) -> facet.onSeatGranted(message.eventSeq(), isRequested));
            onAnswered(message.requestSeq());
        }
    }

    void on(final SeatClosedDecoder message)
    {
        if (ledger.onEvent(message.eventSeq(), message.requestSeq()))
        {
            if (play.instanceId() == message.instanceId())
            {
                play.onClosed(message);
            }
            onAnswered(message.requestSeq());
        }
    }

    void on(final AttachedDecoder message)
    {
        play.onAttached(message, frames.nowNs());
        sendDue();
    }

    void on(final OutputDecoder message)
    {
        play.onOutput(message, frames.nowNs());
        sendDue();
    }

    void onRequestRefused(final long newEventSeq, final long answeredSeq, final RefusalCode code)
    {
        facets.forEach((facet) -> facet.onRequestRefused(code));
        if (newEventSeq != 0)
        {
            onEvent(newEventSeq, answeredSeq);
        }
        else if (code == RefusalCode.USER_UNKNOWN)
        {
            disconnect();
            forget();
        }
        else if (code == RefusalCode.USER_MOVED)
        {
            disconnect();
        }
        else
        {
            requests.onRefused(answeredSeq, code, isOutOfSync);
        }
    }

    void onOtherFrame(final int templateId, final DirectBuffer frame)
    {
        facets.forEach((facet) -> facet.onFrame(templateId, frame));
    }

    /**
     * Records and acknowledges a message of the mailbox.
     *
     * @param answeredSeq the request that the message answers, or 0.
     * @return false if the player has received the message before.
     */
    public boolean onEvent(final long newEventSeq, final long answeredSeq)
    {
        final boolean isNew = ledger.onEvent(newEventSeq, answeredSeq);
        if (isNew)
        {
            onAnswered(answeredSeq);
        }

        return isNew;
    }

    private void onAnswered(final long answeredSeq)
    {
        requests.onAnswered(answeredSeq);
        sinceNs = frames.nowNs();
        acks.onEvent(sinceNs);
        acks.send(connection, ledger.eventSeq(), sinceNs);
    }

    /** A frame was refused that was neither a request nor a query. */
    public void onRefused(final RefusalCode code)
    {
        if (state != PlayerState.ENTERING)
        {
            return;
        }
        switch (code)
        {
            case USER_UNKNOWN, KICKED ->
            {
                forget();
                enter();
            }
            case KEY_EXPIRED, KEY_FORGED, USER_MOVED ->
            {
                key = null; // The user still exists, unless the grace time ends before the login.
                enter();
            }
            case NAME_TAKEN, USERS_FULL ->
            {
                isRejected = true;
                disconnect();
            }
            default -> disconnect();
        }
    }

    void onUserDescribed(final long queryId, final long newUserId, final long newEventSeq)
    {
        ledger.onUserDescribed(queryId, newUserId, newEventSeq);
    }

    /** The master has removed the user. */
    void forget()
    {
        isOutOfSync = false;
        ledger.clear();
        requests.clear();
        key = null;
        userId = 0;
        play.release();
        facets.forEach(PlayerFacet::onUserRemoved);
    }

    List<PlayerFacet> facets()
    {
        return facets;
    }

    /** Returns its facet of a type, if the world has that feature. */
    public <T> Optional<T> facet(final Class<T> type)
    {
        return facets.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns the number of the player, from 0 on. */
    public int index()
    {
        return index;
    }

    /** Returns the last message of its mailbox that it has received. */
    public long eventSeq()
    {
        return ledger.eventSeq();
    }

    /** True if it is logged in, and has no seat and no unanswered request. */
    public boolean isFree()
    {
        return state == PlayerState.IN && !isOutOfSync && !isWaiting() && instanceId() == 0;
    }

    /** True if it is free, or would be without a seat that {@link #keepsTicket}. */
    public boolean mayQueue()
    {
        return state == PlayerState.IN && !isOutOfSync && !isWaiting() && (instanceId() == 0 || keepsTicket);
    }

    /** True if it has a seat in an area from which it may ask for a ticket or a room. */
    public boolean keepsTicket()
    {
        return instanceId() != 0 && keepsTicket;
    }

    /** Returns the game of the present or the last seat. */
    public String gameType()
    {
        return gameType;
    }

    PlayerState state()
    {
        return state;
    }

    /** Returns the time since which it has been disconnected or waiting. */
    long sinceNs()
    {
        return sinceNs;
    }

    /** True if a request is unanswered. */
    boolean isWaiting()
    {
        return !requests.isEmpty();
    }

    /** Returns its requests that have no answer. */
    SentRequests requests()
    {
        return requests;
    }

    /** True if it was refused for a reason that may last. */
    boolean isRejected()
    {
        return isRejected;
    }

    /** Returns the instance in which it has a seat, or 0. */
    public long instanceId()
    {
        return play.instanceId();
    }

    /** Returns the number of inputs that the game has answered in the present or the last seat. */
    public int answeredInputs()
    {
        return play.answeredInputs();
    }

    /** Returns the id of its user, or 0. */
    public long userId()
    {
        return userId;
    }

    /** Returns the session node that it was connected to last. */
    public int nodeId()
    {
        return nodeId;
    }

    /** True if it will not reconnect. */
    public boolean hasQuit()
    {
        return hasQuit;
    }

    /** True if it is connected and waits for nothing, or was refused for a reason that may last, or has quit. */
    public boolean isIdle()
    {
        return hasQuit || state == PlayerState.IN && !isWaiting() && play.isAnswered() ||
            state == PlayerState.AWAY && isRejected && userId == 0;
    }

    @Override
    public String toString()
    {
        return "player " + index + " (user " + userId + ", " + state + " at node " + nodeId + ", requests " +
            requests + " after " + ledger.answeredSeq() + ", event " + ledger.eventSeq() + ", " + play + ')';
    }
}
