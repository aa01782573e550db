package io.muster.client;

import io.muster.client.account.AccountChannel;
import io.muster.client.account.AccountLogin;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.state.Identity;
import io.muster.client.wire.Connection;
import io.muster.client.wire.ConnectionListener;
import io.muster.client.wire.FrameListener;
import io.muster.client.wire.NodeList;
import io.muster.client.wire.UdpPath;
import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.DatagramsOfferedDecoder;
import io.muster.codecs.NameChangedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.player.RefusalClass;
import org.agrona.DirectBuffer;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Logs a player in and keeps it connected: check-in, login, heartbeats, and resume on the same or another session node,
 * after a pause that doubles with each failure.
 */
final class PlayerSession implements ConnectionListener, AccountChannel
{
    private static final int SILENT_HEARTBEATS_MAX = 3;
    private static final int KEY_BYTES_MAX = 1_024;
    private static final int DOUBLINGS_MAX = 16;

    /** Longer than the default grace time, so that the last inputs arrive as long as the seat is kept. */
    private static final long LOGOUT_NS = TimeUnit.SECONDS.toNanos(30);
    /** Holds a CheckIn and a login with the longest credential. */
    private static final int SEND_BYTES_MIN = 9 * 1_024;

    private final AccountLogin account = new AccountLogin();
    private final AbandonedResumes abandonedResumes = new AbandonedResumes();
    private final Player player;
    private final Client client;
    private final ClientSettings settings;
    private final GuardedListener listener;
    private final SessionPublisher publisher;
    private final SessionAdapter adapter;
    private final NodeMove move;
    private final RegionChoice region;
    private Connection connection;
    /** True between the Welcome of a nearer node and its handling. */
    private boolean hasMoved;
    /** The node that the present one has named before it closes the connection, or null. */
    private SessionNode nextNode;
    private long nextDelayNs;
    /** Null unless the present connection has an offer that is not accepted yet. */
    private DatagramOffer offer;

    private PlayerState state = PlayerState.IDLE;
    private long stateNs;
    private byte[] name;
    private byte[] key;
    /** The login of the last Welcome, which a reconnect continues; 0 until then. */
    private long loginId;
    private RefusalCode resumeRefusalCode = RefusalCode.NONE;
    private String resumeRefusalSentence = "";
    private boolean isLeaving;
    private long logoutNs;
    /** True if the application has not had a Welcome since it started the login, and so waits for the result. */
    private boolean isFirstEntry;
    /** True while the player logs in again only to learn the reason and the end of its ban. */
    private boolean isBanned;
    private boolean isLogoutSent;
    private SessionNode node;
    private int failures;
    private long pauseNs;
    private long heartbeatNs;
    private long receivedNs;
    private long roundTripNs;
    private long beatNs;

    PlayerSession(
        final Player player, final Client client, final ClientSettings settings, final GuardedListener listener)
    {
        this.player = player;
        this.client = client;
        this.settings = settings;
        this.listener = listener;
        connection = newConnection(this);
        move = new NodeMove(this, client, settings);
        region = new RegionChoice(this, client);
        publisher = new SessionPublisher(player, client, connection, move);
        adapter = new SessionAdapter(player, this, client);
    }

    Connection newConnection(final ConnectionListener events)
    {
        return new Connection(events, client.receiveBytes(), Math.max(settings.sendBytesMax, SEND_BYTES_MIN),
            settings.datagrams ? UdpPath.RESERVE_BYTES : 0);
    }

    SessionPublisher publisher()
    {
        return publisher;
    }

    RegionChoice region()
    {
        return region;
    }

    PlayerState state()
    {
        return state;
    }

    SessionNode node()
    {
        return node;
    }

    long roundTripNs()
    {
        return roundTripNs;
    }

    Transport transport()
    {
        return connection.datagrams() != null && connection.datagrams().isUp() ? Transport.UDP :
            node == null || node.url() == null ? Transport.TCP : Transport.WEB_SOCKET;
    }

    double loss()
    {
        return connection.datagrams() == null ? 0 : connection.datagrams().loss();
    }

    void on(final DatagramsOfferedDecoder message)
    {
        offer = settings.datagrams ? DatagramOffer.of(message) : null;
    }

    private void pollDatagrams()
    {
        offer = offer == null || offer.accept(client, connection) ? null : offer;
        if (connection.datagrams() != null)
        {
            client.flushLater(player);
        }
    }

    RefusalCode resumeRefusalCode()
    {
        return resumeRefusalCode;
    }

    String resumeRefusalSentence()
    {
        return resumeRefusalSentence;
    }

    void frameListener(final FrameListener frameListener)
    {
        publisher.frameListener(frameListener);
        adapter.frameListener(frameListener);
    }

    AccountLogin account()
    {
        return account;
    }

    /** Starts a login by name. The same name as before continues with the previous user or account. */
    void login(final byte[] newName)
    {
        start();
        if (!Arrays.equals(name, newName) || account.token() == null && account.hasProof())
        {
            account.forget();
            key = null;
        }
        name = newName;
        resetUserWithoutKey();
    }

    @Override
    public void login(final Credential credential, final byte[] nameOfNew)
    {
        start();
        account.use(credential, nameOfNew);
        name = null;
        key = null;
        resetUserWithoutKey();
    }

    @Override
    public void resume()
    {
        start();
        resetUserWithoutKey();
    }

    private void start()
    {
        if (state != PlayerState.IDLE && state != PlayerState.CLOSED)
        {
            throw new IllegalStateException("the player is logged in, or about to be");
        }
        isLeaving = false;
        isFirstEntry = true;
        loginId = 0;
        isBanned = false;
        account.reset();
        failures = 0;
        node = region.first();
        pause(0);
    }

    private void resetUserWithoutKey()
    {
        if (key == null)
        {
            player.resetUser();
        }
    }

    /** Returns the identity of the last login, or null before the first one. */
    Identity identity()
    {
        final boolean isEnding = isLeaving && account.hasProof();
        final Identity visitor = name == null ? null : Identity.of(name, player.clientId(), isEnding ? null : key);
        return visitor == null || account.token() == null || isEnding ? visitor :
            visitor.withAccount(account.id(), account.token());
    }

    /** Continues with an identity of an earlier start. */
    void restore(final Identity identity)
    {
        name = identity.nameBytes();
        key = identity.keyBytes();
        if (identity.tokenBytes() != null)
        {
            account.useToken(identity.accountId(), identity.name(), identity.tokenBytes());
        }
    }

    void logout()
    {
        logoutNs = isLeaving ? logoutNs : client.nowNs();
        isLeaving = true;
        if (state == PlayerState.IDLE || state == PlayerState.CLOSED)
        {
            forgetAccountIfLeaving();
        }
        else if (key == null)
        {
            end(RefusalCode.LOGGED_OUT, "the player logged out before its login was complete");
        }
    }

    /** A logout that no node has confirmed also ends the token and the key of an account. */
    private void forgetAccountIfLeaving()
    {
        if (isLeaving && account.hasProof())
        {
            account.forget();
            key = null;
        }
    }

    /** Closes the connection without a logout. The user keeps its seat for the grace time. */
    void close()
    {
        close(RefusalCode.NOT_LOGGED_IN);
        player.facets().guild.onClosed(RefusalCode.NOT_LOGGED_IN);
    }

    private void close(final RefusalCode codeOfCalls)
    {
        connection.close();
        move.cancel();
        if (state != PlayerState.IDLE)
        {
            become(PlayerState.CLOSED);
        }
        forgetAccountIfLeaving();
        player.facets().calls.onClosed(codeOfCalls);
        player.facets().versions.onClosed(codeOfCalls);
        player.facets().plain.awaited.giveUpTo(Long.MAX_VALUE, codeOfCalls);
    }

    void flush()
    {
        connection.flush();
        move.flush();
    }

    void poll(final long nowNs)
    {
        switch (state)
        {
            case WAITING -> awaitPause(nowNs);
            case CONNECTING -> awaitUntil(nowNs, settings.connectTimeoutNs, "no connection in time");
            case ENTERING -> awaitWelcome(nowNs);
            case ATTACHED ->
            {
                keepAlive(nowNs);
                move.poll(nowNs);
                pollDatagrams();
            }
            default ->
            {
                // There is no timer before a login and after the end.
            }
        }
        region.poll();
    }

    @Override
    public void onConnected()
    {
        if (client.nodes().isStale(client.nowNs()) || node.nodeId() == 0 && !client.regions().isEmpty())
        {
            publisher.checkIn();
        }
        enter();
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        adapter.onFrame(frame);
    }

    /**
     * Reconnects. If the network ended a working connection, the same node is tried first, since it knows the player.
     * After any other failure another node is tried. A random pause spreads players that were disconnected together.
     */
    @Override
    public void onLost(final RefusalCode code, final String sentence)
    {
        if (move.resumingOrNull() != null && key != null)
        {
            connection.close(); // The Welcome of the nearer node is on its way.
            move.onFirstClosed();
            return;
        }

        move.cancel();
        // After a reply of any node, the settings for TLS are right, and another node may accept them.
        if ((code == RefusalCode.TLS_MISMATCH || code == RefusalCode.CERTIFICATE_UNTRUSTED) &&
            !client.nodes().isUpdated())
        {
            final byte[] validKey = key; // No node has refused it.
            end(code, sentence);
            key = state == PlayerState.CLOSED && !isLeaving ? validKey : key;
            return;
        }
        final boolean wasAttached = state == PlayerState.ATTACHED;
        if (state == PlayerState.ENTERING)
        {
            abandonedResumes.add(client.nowNs());
        }
        connection.close();
        final boolean isMove = code == RefusalCode.NODE_STOPPING && nextNode != null;
        if (isMove)
        {
            node = nextNode;
        }
        else if (!wasAttached || code != RefusalCode.NONE)
        {
            node = region.next(code);
        }
        nextNode = null;
        pause(isMove ? nextDelayNs : wasAttached ? pauseAfterLossNs(code) : pauseAfterFailureNs());
        if (wasAttached)
        {
            listener.onDisconnected(player, code, sentence);
        }
        else if (code == RefusalCode.CONNECTIONS_FULL)
        {
            listener.onServerFull(player);
        }
    }

    /** The session node names the one to which the player shall connect after the Closing that follows. */
    void onMove(final int nodeId, final int delayMs)
    {
        nextNode = client.nodes().byId(nodeId);
        nextDelayNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs));
    }

    /** Moves to the node of the player's instance, or to one in a nearer region. Does nothing for null. */
    void approach(final SessionNode nearer)
    {
        if (state == PlayerState.ATTACHED && !isLeaving && nearer != null && !NodeList.isSame(nearer, node))
        {
            move.begin(nearer);
        }
    }

    /** Takes only the key of a Welcome that is held back. Returns false if that Welcome is unexpected or invalid. */
    boolean takeKey(final WelcomeDecoder welcome)
    {
        final boolean isValid = state == PlayerState.ENTERING && isKeyLength(welcome.keyLength());
        if (isValid)
        {
            key = new byte[welcome.keyLength()];
            welcome.getKey(key, 0, key.length);
        }
        return isValid;
    }

    /** Replaces the connection whose Welcome is held back. */
    void resumeAt(final SessionNode nearer)
    {
        connection.close();
        node = nearer;
        pause(0);
    }

    void resumeOn(final Connection second)
    {
        publisher.use(second);
        publisher.resume(player.eventSeq(), true, key);
        publisher.use(connection);
    }

    /** Continues on the connection of a nearer node, whose Welcome follows. Returns the earlier connection. */
    Connection switchTo(final Connection second, final SessionNode nearer)
    {
        final Connection first = connection;
        connection = second;
        connection.listener(this);
        publisher.use(connection);
        node = nearer;
        nextNode = null;
        hasMoved = true;
        region.onConnectionEnded();
        return first;
    }

    void onMoveFailed(final String sentence)
    {
        if (!connection.isOpen())
        {
            onLost(RefusalCode.NONE, sentence);
        }
    }

    /** True if the Welcome that has arrived ends a move, of which the application learns nothing. */
    boolean hasMoved()
    {
        return hasMoved;
    }

    /** Returns true if the message is valid. */
    boolean onWelcome(final byte[] key, final int heartbeatMs, final long newLoginId)
    {
        final boolean isExpected = state == PlayerState.ENTERING || hasMoved;
        hasMoved = false;
        if (!isExpected || heartbeatMs < 1 || !isKeyLength(key.length))
        {
            onLost(RefusalCode.FRAME_MALFORMED, "the session node sent an unexpected or invalid Welcome with a" +
                " heartbeat of " + heartbeatMs + " ms and a key of " + key.length + " bytes");
            return false;
        }
        this.key = key;
        loginId = Math.max(0, newLoginId);
        heartbeatNs = TimeUnit.MILLISECONDS.toNanos(heartbeatMs);
        beatNs = client.nowNs() - (client.regions().isEmpty() ? 0 : heartbeatNs); // A ticket may need the round trip.
        failures = 0;
        isLogoutSent = false;
        isFirstEntry = false;
        account.onWelcome();
        isBanned = false;
        become(PlayerState.ATTACHED);
        return true;
    }

    void on(final AccountAcceptedDecoder message)
    {
        if (state == PlayerState.ENTERING && account.awaits(message.callId()))
        {
            account.on(message);
            name = account.name().getBytes(StandardCharsets.UTF_8);
            become(PlayerState.ENTERING); // The wait for the master begins now.
        }
    }

    void on(final NameChangedDecoder message)
    {
        if (player.isNewEvent(message.eventSeq()))
        {
            onRenamed(message.name());
        }
    }

    @Override
    public void onRenamed(final String newName)
    {
        account.onRenamed(newName);
        name = newName.getBytes(StandardCharsets.UTF_8);
    }

    /** An application that waits for its login learns of an outage; a player that only logs in again outlasts it. */
    void onLoginRefused(final long callId, final CallRefusedException refusal)
    {
        if (state != PlayerState.ENTERING || !account.awaits(callId))
        {
            return;
        }
        final RefusalCode code = refusal.code();
        final boolean isOutage = code == RefusalCode.ACCOUNTS_AWAY || code == RefusalCode.NO_WORLD_NODE;
        if (code == RefusalCode.REGION_CUT)
        {
            onLost(code, refusal.getMessage());
        }
        else if (isBanned && code != RefusalCode.ACCOUNT_BANNED && !refusal.isTemporary())
        {
            end(new CallRefusedException(RefusalCode.ACCOUNT_BANNED));
        }
        else if (!refusal.isTemporary() && (isFirstEntry || !isOutage))
        {
            end(refusal);
        }
    }

    void onRefused(final RefusalCode code, final String sentence)
    {
        if (state != PlayerState.ENTERING)
        {
            listener.onFrameRefused(player, code, sentence);
        }
        else if (isAboutKey(code))
        {
            if (discardKey(code, sentence))
            {
                enter();
            }
        }
        else
        {
            onClosing(code, sentence);
        }
    }

    void onClosing(final RefusalCode code, final String sentence)
    {
        if (code == RefusalCode.ACCOUNT_BANNED && state == PlayerState.ATTACHED && account.token() != null)
        {
            isBanned = true;
            if (discardKey(code, sentence))
            {
                onLost(code, sentence);
            }
        }
        else if (code == RefusalCode.USER_MOVED && state == PlayerState.ATTACHED &&
            (move.explainsUserMoved() || abandonedResumes.explainUserMoved(client.nowNs())))
        {
            onLost(RefusalCode.NONE, sentence);
        }
        else if (RefusalClass.ENDS_SESSION.has(code) && code != RefusalCode.TLS_MISMATCH) // onLost decides about TLS.
        {
            end(code, sentence);
        }
        else if (!isAboutKey(code) || discardKey(code, sentence))
        {
            onLost(code, sentence);
        }
    }

    void onFrameReceived()
    {
        if (connection.datagrams() == null || !connection.datagrams().isReceiving())
        {
            receivedNs = client.nowNs();
        }
    }

    void interrupt()
    {
        if (state == PlayerState.ATTACHED)
        {
            onLost(RefusalCode.NONE, "the connection was interrupted");
        }
    }

    void onHeartbeat(final long clientNs)
    {
        if (clientNs != 0)
        {
            roundTripNs = client.nowNs() - clientNs;
        }
    }

    private void awaitPause(final long nowNs)
    {
        if (isLeaving && failures > 0 && nowNs - logoutNs >= LOGOUT_NS)
        {
            end(RefusalCode.LOGGED_OUT, "no session node has confirmed the logout");
            return;
        }
        final InetSocketAddress address = nowNs - stateNs < pauseNs ? null : client.addresses().poll(node, nowNs);
        if (address != null)
        {
            become(PlayerState.CONNECTING);
            connection.secure(client.tlsFor(node));
            connection.webSocket(node.url());
            connection.open(address, client.selector());
        }
    }

    /** A world node may take long, so a login to an account waits as long as the session node sends heartbeats. */
    private void awaitWelcome(final long nowNs)
    {
        if (account.isUnderWay() && nowNs - receivedNs < settings.entryTimeoutNs)
        {
            sendAccountLogin(nowNs);
        }
        else
        {
            awaitUntil(nowNs, settings.entryTimeoutNs, "no reply to the login or resume in time");
        }
    }

    private void sendAccountLogin(final long nowNs)
    {
        if (!account.isDue(nowNs))
        {
            return;
        }
        if (account.isExhausted() && (isFirstEntry || isBanned))
        {
            end(new CallRefusedException(isBanned ? RefusalCode.ACCOUNT_BANNED : RefusalCode.CALL_TIMED_OUT));
            return;
        }
        final DirectBuffer message = account.nextAttempt(nowNs, loginId);
        publisher.encoded(message, message.capacity(), 0);
    }

    private void awaitUntil(final long nowNs, final long timeoutNs, final String sentence)
    {
        if (nowNs - stateNs >= timeoutNs)
        {
            onLost(RefusalCode.HEARTBEAT_MISSED, sentence);
        }
    }

    /** Sends twice as many heartbeats as required, so that one late cycle does not end the connection. */
    private void keepAlive(final long nowNs)
    {
        if (nowNs - receivedNs >= SILENT_HEARTBEATS_MAX * heartbeatNs)
        {
            onLost(RefusalCode.HEARTBEAT_MISSED, "the session node sent nothing for " +
                TimeUnit.NANOSECONDS.toMillis(nowNs - receivedNs) + " ms");
            return;
        }
        if (connection.datagrams() != null && connection.datagrams().isConnectionDead())
        {
            onLost(RefusalCode.NONE, "datagrams pass, but the connection does not");
            return;
        }
        if (isLeaving && !isLogoutSent && !player.hasInputsToSend(player.instanceId()))
        {
            isLogoutSent = endToken() && publisher.logout(player.lastInputSeq(player.instanceId()));
        }
        // A busy player needs no heartbeat to stay connected, but its round trip is measured by one.
        if (nowNs - publisher.sentNs() >= heartbeatNs / 2 || nowNs - beatNs >= heartbeatNs)
        {
            beatNs = nowNs;
            publisher.heartbeat();
        }
    }

    /** A session node that names no login does not know the call. @return false if the caller must retry. */
    private boolean endToken()
    {
        return loginId == 0 || account.token() == null ||
            publisher.endToken(player.facets().calls.newCallId(), account.token());
    }

    private void enter()
    {
        become(PlayerState.ENTERING);
        if (key == null && account.hasProof())
        {
            account.begin(player.facets().calls.newCallId());
            sendAccountLogin(client.nowNs());
            return;
        }
        final boolean isSent = key == null ?
            publisher.login(player.clientId(), name) : publisher.resume(player.eventSeq(), !isFirstEntry, key);
        if (!isSent)
        {
            throw new IllegalStateException("the login does not fit into an empty send buffer");
        }
    }

    /** Discards the key, so that the next attempt is a login. Ends instead if the player is logging out. */
    private boolean discardKey(final RefusalCode code, final String sentence)
    {
        if (isLeaving)
        {
            end(RefusalCode.LOGGED_OUT, "the user is already deleted: " + sentence);
            return false;
        }
        key = null;
        resumeRefusalCode = code;
        resumeRefusalSentence = sentence;
        return true;
    }

    private void end(final CallRefusedException refusal)
    {
        end(refusal, refusal.getMessage());
    }

    private void end(final RefusalCode code, final String sentence)
    {
        end(new CallRefusedException(code), sentence);
    }

    private void end(final CallRefusedException refusal, final String sentence)
    {
        final RefusalCode code = refusal.code();
        key = null;
        account.onClosed(refusal);
        close(code);
        player.facets().onUserGone(code);
        listener.onClosed(player, code, sentence);
    }

    private void pause(final long pauseNs)
    {
        this.pauseNs = pauseNs;
        become(PlayerState.WAITING);
    }

    /** A stopping node disconnects all of its players at once. */
    private long pauseAfterLossNs(final RefusalCode code)
    {
        final long longest = code == RefusalCode.NODE_STOPPING ? settings.stopSpreadNs : settings.retryMinNs;
        return (long)(client.random().nextDouble() * longest);
    }

    /** Doubles up to the limit. A random part spreads the attempts of players that were disconnected together. */
    private long pauseAfterFailureNs()
    {
        final long longest = Math.min(
            settings.retryMaxNs, settings.retryMinNs << Math.min(DOUBLINGS_MAX, failures));
        failures++;
        return longest / 2 + (long)(client.random().nextDouble() * (longest / 2.0));
    }

    private void become(final PlayerState next)
    {
        if (!state.mayBecome(next))
        {
            throw new IllegalStateException("a player that is " + state + " cannot become " + next);
        }
        if (next == PlayerState.WAITING || next == PlayerState.CLOSED)
        {
            region.onConnectionEnded();
        }
        state = next;
        offer = null;
        stateNs = client.nowNs();
        receivedNs = stateNs;
    }

    private static boolean isKeyLength(final int length)
    {
        return length >= 1 && length <= KEY_BYTES_MAX;
    }

    private static boolean isAboutKey(final RefusalCode code)
    {
        return RefusalClass.ENDS_KEY.has(code) && !RefusalClass.ENDS_SESSION.has(code);
    }
}
