package io.muster.session.guild;

import io.muster.codecs.GuildAdmission;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/** Applies the rules for the names of players to the names of guilds. */
public final class GuildNames
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NameGuildEncoder checked = new NameGuildEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[NameRules.GIVEN_BYTES_MAX]);
    private final byte[] given = new byte[NameRules.GIVEN_BYTES_MAX];
    private final NameRules rules;
    private final PlayerPublisher publisher;

    public GuildNames(final NameRules rules, final PlayerPublisher publisher)
    {
        this.rules = rules;
        this.publisher = publisher;
    }

    /** Returns the request with the cleaned name and its key, or null after refusing the request. */
    public DirectBuffer check(final Player player, final NameGuildDecoder request)
    {
        final CheckedName name = rules.check(given, request.getName(given, 0, given.length));
        if (name.refusal() != RefusalCode.NONE || request.admissionRaw() > GuildAdmission.BY_INVITATION.value())
        {
            publisher.requestRefused(player,
                name.refusal() == RefusalCode.NONE ? RefusalCode.FRAME_MALFORMED : name.refusal(),
                request.requestSeq());
            return null;
        }
        final byte[] folded = name.folded().getBytes(StandardCharsets.UTF_8);
        checked.wrapAndApplyHeader(buffer, 0, header).requestSeq(request.requestSeq()).guildId(request.guildId())
            .nameKeyHigh(name.keyHigh()).nameKeyLow(name.keyLow()).admission(request.admission()).name(name.text())
            .putFolded(folded, 0, Math.min(folded.length, NameRules.NAME_BYTES_MAX));
        return new UnsafeBuffer(buffer, 0, checked.limit());
    }
}
