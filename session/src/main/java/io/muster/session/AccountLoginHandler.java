package io.muster.session;

import io.muster.codecs.AuthenticatedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.session.feature.CycleClock;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.world.WorldNodes;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;

import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.session.player.PlayerState.CONNECTED;

/**
 * Handles LoginAccount until a world node has authenticated the account; {@link LoginHandler} continues from there. The
 * player repeats the message, so several replies may arrive. The first one that accepts counts. Owned by the session
 * agent's thread.
 */
final class AccountLoginHandler
{
    private final byte[] givenName = new byte[NameRules.GIVEN_BYTES_MAX];
    private final NameRules anyNames = new NameRules(List.of());
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

    private final long loginMaxNs;
    private final CycleClock clock;
    private final PlayerPublisher publisher;
    private final WorldNodes world;
    private final LoginHandler logins;

    AccountLoginHandler(
        final long loginMaxNs,
        final CycleClock clock,
        final PlayerPublisher publisher,
        final WorldNodes world,
        final LoginHandler logins)
    {
        this.loginMaxNs = loginMaxNs;
        this.clock = clock;
        this.publisher = publisher;
        this.world = world;
        this.logins = logins;
    }

    void on(final Player player, final LoginAccountDecoder message)
    {
        if (player.state() != CONNECTED)
        {
            if (message.callId() != player.login.callId)
            {
                publisher.callRefused(player, RefusalCode.ALREADY_LOGGED_IN, message.callId());
            }
            return;
        }
        final int length = message.getName(givenName, 0, givenName.length);
        final boolean isCredential = message.kind() == CredentialKind.NAME;
        final CheckedName ofNew =
            length == 0 && !isCredential ? CheckedName.NONE : logins.names().check(givenName, length);
        // The rules for names concern new accounts. An existing account keeps its name, which may be a reserved one.
        final CheckedName name =
            ofNew.refusal() == NONE ? ofNew : isCredential ? anyNames.check(givenName, length) : CheckedName.NONE;
        final boolean wantsNew = message.mayCreateRaw() == BooleanType.TRUE.value();
        if (name.refusal() != NONE)
        {
            publisher.callRefused(player, name.refusal(), message.callId());
        }
        else if (world.isEmpty())
        {
            world.refuse(player, message.callId());
        }
        else
        {
            extendDeadline(player);
            player.login.callId = message.callId();
            player.login.hasSentToken |= message.kind() == CredentialKind.TOKEN;
            player.login.returnsTo = Math.max(0, message.loginId());
            player.name = wantsNew ? ofNew : CheckedName.NONE;
            final boolean mayCreate = wantsNew && ofNew.refusal() == NONE;
            player.login.isCreationDenied = mayCreate && logins.isFull();
            // A full node creates no account. Without mayCreate, a password of a new account would be a wrong guess.
            final boolean hasPassword = isCredential || message.kind() == CredentialKind.EMAIL;
            world.authenticate(player, message, name, mayCreate && (hasPassword || !player.login.isCreationDenied));
        }
    }

    /** Allows for a world node that dies or is busy. Only once, so that repeated logins keep no connection open. */
    private void extendDeadline(final Player player)
    {
        if (!player.login.isExtended)
        {
            player.login.isExtended = true;
            player.deadlineNs = clock.nanoTime() + loginMaxNs;
        }
    }

    void on(final AuthenticatedDecoder packet)
    {
        final Player player = world.playerOf(packet.connectionId());
        if (player == null || player.state() != CONNECTED || player.login.callId != packet.callId())
        {
            return;
        }
        final byte[] name = new byte[packet.nameLength()];
        packet.getName(name, 0, name.length);
        packet.wrapToken(view);
        final boolean isUnknown =
            packet.code() == RefusalCode.ACCOUNT_UNKNOWN || packet.code() == RefusalCode.CREDENTIAL_WRONG;
        if (isUnknown && player.name != null && player.name.refusal() != NONE)
        {
            publisher.callRefused(player, player.name.refusal(), packet.callId());
        }
        else if (packet.code() == RefusalCode.ACCOUNT_UNKNOWN && player.login.isCreationDenied)
        {
            logins.closeAsFull(player);
        }
        else if (packet.code() != NONE)
        {
            packet.wrapDetail(view);
            publisher.callRefused(player, packet.code(), packet.callId(), packet.untilMs(), view);
        }
        else if (!logins.closeIfFullFor(player, packet.accountId()))
        {
            publisher.accountAccepted(player, packet, name, view);
            player.login.keyEpoch = packet.keyEpoch();
            player.login.credentialId = Math.max(0, packet.credentialId());
            if (!player.login.hasSentToken && packet.isStale() != BooleanType.TRUE)
            {
                player.login.onConfirmed(clock.nanoTime());
            }
            logins.enterByName(player, packet.accountId(), 0, new CheckedName(
                NONE, new String(name, StandardCharsets.UTF_8), "", packet.nameKeyHigh(), packet.nameKeyLow()));
        }
    }
}
