package io.muster.session;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.LinkCredentialDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameAccountDecoder;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.session.feature.CycleClock;
import io.muster.session.moderation.MutedPlayers;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.world.CallForwarder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;

/**
 * Checks the calls that change the ways into an account, or its name. Only the session node knows what a connection has
 * shown, and which names are reserved. Owned by the session agent's thread.
 */
final class AccountGuard
{
    /** The time for which a credential counts as shown just now. */
    static final long CONFIRMED_NS = TimeUnit.MINUTES.toNanos(5);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RenameAccountDecoder rename = new RenameAccountDecoder();
    private final LinkCredentialDecoder link = new LinkCredentialDecoder();
    private final byte[] given = new byte[NameRules.GIVEN_BYTES_MAX];
    private final CycleClock clock;
    private final PlayerPublisher publisher;
    private final NameRules names;
    private final MutedPlayers mutes;
    private final CallForwarder calls;

    AccountGuard(
        final CycleClock clock,
        final PlayerPublisher publisher,
        final NameRules names,
        final MutedPlayers mutes,
        final CallForwarder calls)
    {
        this.clock = clock;
        this.publisher = publisher;
        this.names = names;
        this.mutes = mutes;
        this.calls = calls;
    }

    /** Refuses or forwards a call that links, unlinks, renames or deletes. */
    void onCall(final Player player, final DirectBuffer buffer, final int offset, final int length)
    {
        final long callId = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final CheckedName name = newNameOf(buffer, offset);
        if (player.accountId != 0 && !isConfirmed(player))
        {
            publisher.callRefused(player, RefusalCode.CREDENTIAL_REQUIRED, callId);
        }
        else if (name.refusal() != RefusalCode.NONE)
        {
            publisher.callRefused(player, name.refusal(), callId);
        }
        // Every channel shows the name beside the player's earlier messages, so the mute of one channel counts too.
        else if (name.text().isEmpty() || !mutes.refuseAny(player, callId))
        {
            calls.onCall(player, buffer, offset, length);
        }
    }

    private boolean isConfirmed(final Player player)
    {
        return player.login.isConfirmed && clock.nanoTime() - player.login.confirmedNs < CONFIRMED_NS;
    }

    private CheckedName newNameOf(final DirectBuffer buffer, final int offset)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (templateId == RenameAccountDecoder.TEMPLATE_ID)
        {
            rename.wrapAndApplyHeader(buffer, offset, header);
            return names.check(given, rename.getName(given, 0, given.length));
        }
        final boolean linksName = templateId == LinkCredentialDecoder.TEMPLATE_ID &&
            link.wrapAndApplyHeader(buffer, offset, header).kind() == CredentialKind.NAME && link.subjectLength() > 0;
        return linksName ? names.check(given, link.getSubject(given, 0, given.length)) : CheckedName.NONE;
    }
}
