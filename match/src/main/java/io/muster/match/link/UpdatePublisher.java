package io.muster.match.link;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.TicketUpdateEncoder;
import io.muster.match.ticket.Member;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;

/** Sends the state of tickets to their session nodes. */
public final class UpdatePublisher
{
    /** So many characters fit into the field, whatever they are. */
    private static final int DETAIL_BYTES_MAX = 150;
    private static final byte[] NO_DETAIL = {};

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TicketUpdateEncoder update = new TicketUpdateEncoder();
    private final MatchBackend backend;
    private final int nodeId;

    public UpdatePublisher(final MatchBackend backend, final int nodeId)
    {
        this.backend = backend;
        this.nodeId = nodeId;
    }

    /** Begins an update, whose other fields the caller may set before {@link #send}. */
    public TicketUpdateEncoder begin(final long queue, final Member member, final TicketState state)
    {
        return update.wrapAndApplyHeader(buffer, 0, header).userId(member.userId).eventSeq(member.eventSeq).queue(queue)
            .point(0).lowestPoint(0).matchId(0).nodeId(nodeId).expectedWaitMs(-1).dueInMs(0).code(RefusalCode.NONE)
            .state(state);
    }

    public void send(final Member member)
    {
        backend.sendPacket(member.sessionNodeId, buffer, update.putDetail(NO_DETAIL, 0, 0).limit());
    }

    public void refuse(final long queue, final Member member, final RefusalCode code, final String detail)
    {
        final byte[] text = detail.getBytes(StandardCharsets.UTF_8);
        begin(queue, member, TicketState.REFUSED).code(code).putDetail(text, 0,
            Math.min(text.length, DETAIL_BYTES_MAX));
        backend.sendPacket(member.sessionNodeId, buffer, update.limit());
    }
}
