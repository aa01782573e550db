package io.muster.session.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PartBytesEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StoreTicketEncoder;
import io.muster.codecs.StoredTicketDecoder;
import io.muster.codecs.TicketRestoredEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.session.backend.Backend;
import io.muster.session.key.UserKeys;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Hands the ticket of a closed connection to the master, and a stored ticket to the next connection of its user. Only
 * the client submits the ticket again, so a ticket that the client has replaced meanwhile is never matched.
 * <p>
 * The stored bytes are the message TicketRestored. Its proof is a secret, which must stay out of the log. So the stored
 * message has the hash of the ticket's content in that field, and gets its proof on the way back.
 */
final class TicketHandover
{
    private static final Flow TO_PLAYER = Flow.of("session>player");
    private static final int PART_BYTES = PartBytesEncoder.lengthMaxValue();
    /** Commands that wait under back-pressure. Beyond the limit only a client that still has its ticket keeps it. */
    private static final int UNSENT_MAX = 4_096;

    private final ExpandableArrayBuffer outgoing = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer incoming = new ExpandableArrayBuffer();
    private final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TicketRestoredEncoder restored = new TicketRestoredEncoder();
    private final StoreTicketEncoder store = new StoreTicketEncoder();
    private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
    private final Backend backend;
    private final PlayerPublisher players;
    private final UserKeys keys;

    TicketHandover(final Backend backend, final PlayerPublisher players, final UserKeys keys)
    {
        this.backend = backend;
        this.players = players;
        this.keys = keys;
    }

    /** Stores a ticket. A ticket that is ending deletes its stored copy, in case the master does not get its end. */
    void store(final OpenTicket ticket)
    {
        if (unsent.size() >= UNSENT_MAX)
        {
            return;
        }
        final int length = ticket.endCode == RefusalCode.NONE ? encode(ticket) : 0;
        for (int at = 0; at == 0 || at < length; at += PART_BYTES)
        {
            store.wrapAndApplyHeader(command, 0, header).userId(ticket.userId).eventSeq(ticket.eventSeq).partOffset(at)
                .isLast(at + PART_BYTES >= length ? BooleanType.TRUE : BooleanType.FALSE)
                .putPart(outgoing, at, Math.min(PART_BYTES, length - at));
            if (!unsent.isEmpty() || !backend.sendCommand(command, 0, store.limit()))
            {
                unsent.add(Arrays.copyOf(command.byteArray(), store.limit()));
            }
        }
    }

    private int encode(final OpenTicket ticket)
    {
        final TicketRestoredEncoder.QueuesEncoder queues = restored.wrapAndApplyHeader(outgoing, 0, header)
            .ticketId(ticket.ticketId).eventSeq(ticket.eventSeq).createdMs(ticket.createdMs).proof(ticket.content)
            .queuesCount(ticket.queues.size());
        for (int i = 0; i < ticket.queues.size(); i++)
        {
            queues.next().queue(ticket.queues.getLong(i));
        }
        final TicketRestoredEncoder.PartyEncoder party = restored.partyCount(ticket.party.size());
        for (int i = 0; i < ticket.party.size(); i++)
        {
            party.next().userId(ticket.party.getLong(i));
        }
        return restored.putAttributes(ticket.submitted, 0, ticket.submittedBytes).limit();
    }

    /** Repeats the commands that met back-pressure. */
    void retry()
    {
        while (!unsent.isEmpty())
        {
            command.putBytes(0, unsent.peek());
            if (!backend.sendCommand(command, 0, unsent.peek().length))
            {
                return;
            }
            unsent.poll();
        }
    }

    /** Joins the parts of a ticket, which follow each other. The master may have only the first part so far. */
    void restore(final Player player, final StoredTicketDecoder event)
    {
        final int length = event.partOffset() + event.getPart(incoming, event.partOffset(), event.partLength());
        if (event.isLast() == BooleanType.TRUE && FRAMES.check(TO_PLAYER, incoming, 0, length) == RefusalCode.NONE)
        {
            final long proof = keys.ticketProof(player.userId(),
                fieldAt(TicketRestoredEncoder.eventSeqEncodingOffset()),
                fieldAt(TicketRestoredEncoder.proofEncodingOffset()),
                fieldAt(TicketRestoredEncoder.createdMsEncodingOffset()));
            restored.wrap(incoming, MessageHeaderEncoder.ENCODED_LENGTH).proof(proof);
            players.send(player, incoming, length);
        }
    }

    private long fieldAt(final int offset)
    {
        return incoming.getLong(MessageHeaderEncoder.ENCODED_LENGTH + offset, ByteOrder.LITTLE_ENDIAN);
    }
}
