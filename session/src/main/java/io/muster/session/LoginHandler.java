package io.muster.session;

import io.muster.codecs.BooleanType;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.NameCheckedDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.UserRefusedDecoder;
import io.muster.codecs.world.LoginIds;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.session.backend.CommandPublisher;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.key.UserKeys;
import io.muster.session.limit.NewcomerPlaces;
import io.muster.session.limit.SpareConnections;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.world.WorldNodes;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.RefusalCode.ALREADY_LOGGED_IN;
import static io.muster.codecs.RefusalCode.CONNECTIONS_FULL;
import static io.muster.codecs.RefusalCode.LOGIN_TOO_LATE;
import static io.muster.codecs.RefusalCode.MASTER_UNAVAILABLE;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.TEMPLATE_UNKNOWN;
import static io.muster.codecs.RefusalCode.USER_MOVED;
import static io.muster.session.player.PlayerState.CONNECTED;
import static io.muster.session.player.PlayerState.DELETED;
import static io.muster.session.player.PlayerState.LOGGING_IN;
import static io.muster.session.player.PlayerState.LOGGING_OUT;
import static io.muster.session.player.PlayerState.REATTACHING;

/**
 * Handles Login and Resume, and the deadlines of connections that have not logged in. The master decides about
 * logins; {@link AttachedUsers} handles the users that it has accepted. While the cluster has world nodes, one of them
 * first checks that the name of a visitor is not an account's. Owned by the session agent's thread.
 */
final class LoginHandler implements Feature
{
    private final byte[] givenName = new byte[NameRules.GIVEN_BYTES_MAX];

    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final SessionSettings settings;
    private final CycleClock clock;
    private final WorldNodes world;
    private final Players players;
    private final PlayerPublisher publisher;
    private final UserKeys keys;
    private final CommandPublisher commands;
    private final ConnectionCloser closer;
    private final NameRules names;
    private final NewcomerPlaces newcomers;
    private final SpareConnections spare;

    LoginHandler(
        final SessionSettings settings,
        final CycleClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final UserKeys keys,
        final CommandPublisher commands,
        final ConnectionCloser closer,
        final WorldNodes world,
        final SpareConnections spare)
    {
        this.spare = spare;
        this.world = world;
        this.settings = settings;
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.keys = keys;
        this.commands = commands;
        this.closer = closer;
        names = new NameRules(settings.reservedNames);
        newcomers = new NewcomerPlaces(settings.gateway.limits);
    }

    NameRules names()
    {
        return names;
    }

    /** A connection has opened and must log in before its deadline. */
    void onConnected(final long connectionId, final long network)
    {
        players.open(connectionId, clock.nanoTime() + settings.loginMaxNs).network = network;
    }

    /** A connection is lost. */
    void onConnectionLost(final long connectionId)
    {
        final Player player = players.byConnection(connectionId);
        if (player != null)
        {
            closer.onConnectionLost(player);
        }
    }

    /** Refuses a message of the schema that this node does not handle. */
    void rejectUnknown(final Player player)
    {
        publisher.refused(player, TEMPLATE_UNKNOWN);
    }

    void on(final Player player, final LoginDecoder message)
    {
        if (player.state() != CONNECTED)
        {
            publisher.refused(player, ALREADY_LOGGED_IN);
            return;
        }
        final long clientId = message.clientId();
        final CheckedName name = names.check(givenName, message.getName(givenName, 0, givenName.length));
        if (name.refusal() != NONE)
        {
            publisher.refused(player, name.refusal());
            return;
        }
        if (!closeIfFull(player))
        {
            enterByName(player, 0, clientId, name);
        }
    }

    /** Closes the connection of a visitor and returns true if only players with a key may log in. */
    private boolean closeIfFull(final Player player)
    {
        final boolean isFull = players.usersAndLogins() >= settings.gateway.limits.guestsMax;
        if (isFull)
        {
            closer.close(player, CONNECTIONS_FULL);
        }
        return isFull;
    }

    /** True if the connected users leave no place for a new user. */
    boolean isFull()
    {
        return players.users() >= settings.gateway.limits.guestsMax;
    }

    /** True if a login must replace a connected user, since it has come through a spare connection. */
    private boolean hasNoConnectionLeft()
    {
        return players.usersAndLogins() >= settings.gateway.connectionsMax;
    }

    /**
     * Closes the connection of an authenticated account and returns true if none is left for it. The account may have a
     * place already, for another device or for its grace time. Only the master knows that, so it enforces that limit.
     */
    boolean closeIfFullFor(final Player player, final long accountId)
    {
        if (hasNoConnectionLeft() && !players.hasAccount(accountId))
        {
            closeAsFull(player);
            return true;
        }
        return false;
    }

    void closeAsFull(final Player player)
    {
        closer.close(player, CONNECTIONS_FULL);
    }

    /** Logs in an authenticated account, or a visitor with its clientId. The other id is 0. */
    void enterByName(final Player player, final long accountId, final long clientId, final CheckedName name)
    {
        player.login.isNameUnchecked = accountId == 0;
        player.login.checks = 0;
        player.login.isWithinRate = newcomers.count(player.network, clock.nanoTime());
        player.accountId = accountId;
        player.name = name;
        player.clientId = clientId;
        player.clusterId = 0;
        player.keyGeneration = keys.newGeneration(clientId ^ accountId, player.connectionId(), clock.time());
        if (accountId != 0 && player.login.returnsTo != 0)
        {
            player.keyGeneration = LoginIds.with(player.keyGeneration, player.login.returnsTo);
        }
        player.authenticatedUserId = 0;
        player.eventSeq = 0;
        player.ack.reset(0);
        enter(player);
    }

    void on(final NameCheckedDecoder packet)
    {
        final Player player = world.playerOf(packet.connectionId());
        if (player == null || !player.login.isNameUnchecked || player.name.keyHigh() != packet.nameKeyHigh() ||
            player.name.keyLow() != packet.nameKeyLow())
        {
            return;
        }
        player.login.isNameUnchecked = false;
        final int length = packet.getName(givenName, 0, givenName.length);
        player.name = length == 0 ? player.name : names.check(givenName, length);
        final RefusalCode code = packet.code() == NONE ? player.name.refusal() : packet.code();
        if (code == NONE)
        {
            commands.userEnterOnce(player, newcomers.places(player.login.isWithinRate));
        }
        else
        {
            packet.wrapDetail(text);
            refuseLogin(player, code, text);
        }
    }

    void on(final Player player, final ResumeDecoder message)
    {
        if (player.state() != CONNECTED)
        {
            publisher.refused(player, ALREADY_LOGGED_IN);
            return;
        }
        final int keyOffset = message.limit() + ResumeDecoder.keyHeaderLength();
        final RefusalCode code = keys.check(message.buffer(), keyOffset, message.keyLength(), clock.time());
        if (code != NONE)
        {
            publisher.refused(player, code);
            return;
        }
        final Player previous = players.byUser(keys.userId());
        if (previous == null && hasNoConnectionLeft())
        {
            closeAsFull(player);
            return;
        }
        if (previous != null && previous.state() == REATTACHING && !previous.isEnterSent &&
            LoginIds.of(previous.keyGeneration) == LoginIds.of(keys.generation()))
        {
            closer.closeDetached(previous, USER_MOVED); // Otherwise its UserEnter would follow and replace this one.
        }
        player.authenticatedUserId = keys.userId();
        player.clusterId = keys.clusterId();
        player.keyGeneration = keys.generation();
        final boolean isReturn = message.isReturnRaw() == BooleanType.TRUE.value();
        player.login.returnsTo = isReturn ? LoginIds.of(keys.generation()) : 0;
        player.eventSeq = message.eventSeq();
        player.ack.reset(message.eventSeq());
        enter(player);
    }

    /** Handles a refused login. A new connection may retry; one that was logged in before is closed. */
    void on(final UserRefusedDecoder event)
    {
        final Player player = players.byConnection(event.connectionId());
        if (player == null || player.closeCode != NONE)
        {
            return;
        }
        event.wrapText(text);
        if (event.code() == RefusalCode.REGION_CUT)
        {
            closer.close(player, RefusalCode.REGION_CUT);
            return;
        }
        if (player.state() == LOGGING_IN)
        {
            refuseLogin(player, event.code(), text);
            return;
        }

        player.closeText(text);
        if (player.state() == REATTACHING)
        {
            closer.closeDetached(player, event.code());
        }
        else
        {
            closer.close(player, event.code()); // Its keys were revoked. Its game must know that it is disconnected.
        }
    }

    private void refuseLogin(final Player player, final RefusalCode code, final DirectBuffer sentence)
    {
        if (player.login.isWithinRate)
        {
            player.login.isWithinRate = false;
            newcomers.forgive(player.network);
        }
        if (code == CONNECTIONS_FULL)
        {
            closer.close(player, code); // As in closeIfFull: the client tries another node.
            return;
        }
        player.become(CONNECTED);
        player.isEnterSent = false;
        player.login.callId = 0;
        player.login.isConfirmed = false; // The next attempt may bring the key of another account.
        player.deadlineNs = clock.nanoTime() + settings.loginMaxNs;
        publisher.loginRefused(player, code, sentence);
    }

    @Override
    public void onClosed(final Player player)
    {
        if (player.state() == LOGGING_OUT || player.state() == DELETED)
        {
            newcomers.forgive(player.network);
        }
    }

    @Override
    public void sweep(final long nowNs)
    {
        spare.open(!world.isEmpty() && players.users() >= settings.gateway.connectionsMax);
    }

    /** Closes connections whose deadline has passed, and sends UserEnter for logins that have not been sent yet. */
    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final boolean isLate = nowNs - player.deadlineNs > 0;
        if (player.state() == CONNECTED && isLate)
        {
            closer.close(player, LOGIN_TOO_LATE);
        }
        else if (player.state() == LOGGING_IN && isLate)
        {
            closer.close(player, MASTER_UNAVAILABLE);
        }
        else if (player.state() == LOGGING_IN || player.state() == REATTACHING || player.state() == LOGGING_OUT)
        {
            proceed(player);
        }
    }

    private void enter(final Player player)
    {
        player.become(LOGGING_IN);
        player.deadlineNs = clock.nanoTime() + settings.enterMaxNs;
        proceed(player);
    }

    /** A node that is not registered yet may still learn of world nodes, so a name counts as checked only once sent. */
    private void proceed(final Player player)
    {
        if (player.login.isNameUnchecked && !world.isEmpty())
        {
            world.checkName(player);
            return;
        }
        commands.userEnterOnce(player, newcomers.places(player.login.isWithinRate));
        player.login.isNameUnchecked &= !player.isEnterSent;
    }
}
