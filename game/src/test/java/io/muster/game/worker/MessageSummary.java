package io.muster.game.worker;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeCapacityDecoder;
import io.muster.codecs.DeclareGameTypeDecoder;
import io.muster.codecs.DescribeInstanceDecoder;
import io.muster.codecs.InstanceBlockedDecoder;
import io.muster.codecs.InstanceEndedDecoder;
import io.muster.codecs.InstanceNotStartedDecoder;
import io.muster.codecs.InstanceOverDecoder;
import io.muster.codecs.InstanceStartedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.ReportResultDecoder;
import io.muster.codecs.SeatAcceptedDecoder;
import io.muster.codecs.SeatAttachedDecoder;
import io.muster.codecs.SeatDeclinedDecoder;
import io.muster.codecs.SeatFlushedDecoder;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.codecs.SeatRefusedDecoder;
import io.muster.codecs.SeatReleasedDecoder;
import io.muster.codecs.SeatStateDecoder;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;

/** Formats messages of a game node to the master and to session nodes. */
public final class MessageSummary
{
    private static final int TEXT_MAX = 100;

    private MessageSummary()
    {
    }

    public static String of(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return switch (header.templateId())
        {
            case InstanceStartedDecoder.TEMPLATE_ID ->
                "started " + new InstanceStartedDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId();
            case InstanceNotStartedDecoder.TEMPLATE_ID ->
                "not started " + new InstanceNotStartedDecoder().wrapAndApplyHeader(buffer, offset, header).code();
            case SeatAcceptedDecoder.TEMPLATE_ID ->
                "accepted " + new SeatAcceptedDecoder().wrapAndApplyHeader(buffer, offset, header).userId();
            case SeatDeclinedDecoder.TEMPLATE_ID ->
                "declined " + new SeatDeclinedDecoder().wrapAndApplyHeader(buffer, offset, header).userId();
            case SeatReleasedDecoder.TEMPLATE_ID ->
                "released " + new SeatReleasedDecoder().wrapAndApplyHeader(buffer, offset, header).userId();
            case InstanceEndedDecoder.TEMPLATE_ID ->
                "ended " + new InstanceEndedDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId();
            case InstanceOverDecoder.TEMPLATE_ID ->
                "over " + new InstanceOverDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId();
            case InstanceBlockedDecoder.TEMPLATE_ID ->
            {
                final InstanceBlockedDecoder it =
                    new InstanceBlockedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "blocked " + it.instanceId() + " " + it.isBlocked();
            }
            case ReportResultDecoder.TEMPLATE_ID -> "result";
            case SeatFlushedDecoder.TEMPLATE_ID -> "flushed";
            case DeclareGameTypeDecoder.TEMPLATE_ID ->
                declared(new DeclareGameTypeDecoder().wrapAndApplyHeader(buffer, offset, header));
            case DescribeInstanceDecoder.TEMPLATE_ID ->
                described(new DescribeInstanceDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeatAttachedDecoder.TEMPLATE_ID ->
                "attached " + new SeatAttachedDecoder().wrapAndApplyHeader(buffer, offset, header).ackedInputSeq();
            case SeatRefusedDecoder.TEMPLATE_ID ->
                "refused " + new SeatRefusedDecoder().wrapAndApplyHeader(buffer, offset, header).code();
            case SeatOutputDecoder.TEMPLATE_ID ->
                "output " + output(new SeatOutputDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SeatStateDecoder.TEMPLATE_ID ->
                "state " + state(new SeatStateDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ChangeCapacityDecoder.TEMPLATE_ID ->
                "capacity " + new ChangeCapacityDecoder().wrapAndApplyHeader(buffer, offset, header).capacity();
            default -> "template " + header.templateId();
        };
    }

    /** As {@link #of}, with the causes and the numbers that schema version 5 has added. */
    static String inDetail(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        final String detail = switch (header.templateId())
        {
            case SeatDeclinedDecoder.TEMPLATE_ID ->
            {
                final var it = new SeatDeclinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield it.code() + " " + it.text();
            }
            case SeatReleasedDecoder.TEMPLATE_ID ->
            {
                final var it = new SeatReleasedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield it.reason() + " " + it.text();
            }
            case InstanceOverDecoder.TEMPLATE_ID ->
                new InstanceOverDecoder().wrapAndApplyHeader(buffer, offset, header).reason().name();
            case InstanceEndedDecoder.TEMPLATE_ID ->
                new InstanceEndedDecoder().wrapAndApplyHeader(buffer, offset, header).reason().name();
            case SeatAttachedDecoder.TEMPLATE_ID ->
            {
                final var it = new SeatAttachedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield "outputs " + it.ackedOutputSeq() + " states " + it.ackedStateSeq() +
                    (it.code() == 0 ? "" : " code " + Keyword.text(it.code()));
            }
            case DescribeInstanceDecoder.TEMPLATE_ID ->
                room(new DescribeInstanceDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ReportResultDecoder.TEMPLATE_ID ->
                ranks(new ReportResultDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> "";
        };
        return (of(buffer, offset) + " " + detail).trim();
    }

    private static String room(final DescribeInstanceDecoder command)
    {
        final String access = (command.isLocked() == BooleanType.TRUE ? "locked " : "") +
            (command.isUnlisted() == BooleanType.TRUE ? "unlisted " : "") + "spectators " + command.spectatorsMax();
        command.attributes().forEach((it) -> it.name());
        command.tags().forEach((it) -> it.name());
        final byte[] label = new byte[command.labelLength()];
        command.getLabel(label, 0, label.length);
        return access + " " + new String(label, StandardCharsets.UTF_8);
    }

    private static String ranks(final ReportResultDecoder command)
    {
        final StringBuilder text = new StringBuilder("seats");
        command.seats().forEach((it) -> text.append(' ').append(it.rank()));
        text.append(" players");
        command.players().forEach((it) -> text.append(' ').append(it.userId()).append('=').append(it.rank()));
        command.released().forEach((it) -> text.append(" released ").append(it.seat()));
        return text.toString();
    }

    private static String declared(final DeclareGameTypeDecoder command)
    {
        final StringBuilder text = new StringBuilder("declared ").append(command.gameType());
        command.attributes().forEach((it) ->
            text.append(' ').append(Keyword.text(it.name())).append(':').append(it.kind()));
        command.tags().forEach((it) -> text.append(" #").append(Keyword.text(it.name())));
        return text.toString();
    }

    private static String described(final DescribeInstanceDecoder command)
    {
        final StringBuilder text = new StringBuilder("described ").append(command.instanceId());
        command.attributes().forEach((it) -> text.append(' ').append(Keyword.text(it.name())).append('=')
            .append(it.name() == Keyword.of("map") ? Keyword.text(it.value()) : String.valueOf(it.value())));
        command.tags().forEach((it) -> text.append(" #").append(Keyword.text(it.name())));
        return text.toString();
    }

    private static String state(final SeatStateDecoder packet)
    {
        final String numbers = packet.stateSeq() + "/" + packet.previousStateSeq() + " key " + packet.key();
        final byte[] payload = new byte[packet.payloadLength()];
        packet.getPayload(payload, 0, payload.length);
        return numbers + " " + new String(payload, StandardCharsets.US_ASCII).trim();
    }

    private static String output(final SeatOutputDecoder packet)
    {
        final String numbers = packet.outputSeq() + "/" + packet.ackedInputSeq();
        final byte[] payload = new byte[packet.payloadLength()];
        packet.getPayload(payload, 0, payload.length);
        final boolean isText = payload.length <= TEXT_MAX;
        return numbers + " " + (isText ? new String(payload, StandardCharsets.US_ASCII) : payload.length + " bytes");
    }
}
