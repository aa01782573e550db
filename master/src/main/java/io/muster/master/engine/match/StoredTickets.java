package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.PartBytesEncoder;
import io.muster.codecs.StoreTicketDecoder;
import io.muster.codecs.StoredTicketEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.StoredBytes.BytesPurpose;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.OutboxWriter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The tickets that were open when their connections closed. Each later connection of the user gets its ticket, since a
 * restarted client does not have it. A ticket is stored until it ends, so the client may restart again at any time.
 */
final class StoredTickets
{
    private static final int PART_BYTES = PartBytesEncoder.lengthMaxValue();

    private final StoredTicketEncoder stored = new StoredTicketEncoder();
    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final StoredBytes bytes;
    private final OutboxWriter outboxes;

    StoredTickets(final Directories directories, final StoredBytes bytes, final OutboxWriter outboxes)
    {
        users = directories.users();
        nodes = directories.nodes();
        this.bytes = bytes;
        this.outboxes = outboxes;
    }

    /**
     * Stores a part of a ticket that has not ended. If a part finds no room, the whole ticket is dropped. The session
     * node may notice the closed connection only after the user has entered again, so an attached user gets the ticket
     * at once.
     */
    void store(final int user, final StoreTicketDecoder command)
    {
        if (command.partOffset() == 0)
        {
            remove(user);
        }
        command.wrapPart(part);
        if (bytes.read(BytesPurpose.TICKET, users.id(user)).capacity() != command.partOffset() ||
            !bytes.append(BytesPurpose.TICKET, users.id(user), part, part.capacity()))
        {
            remove(user);
        }
        else if (command.isLast() == BooleanType.TRUE && !users.isDetached(user))
        {
            send(user);
        }
    }

    /** Sends the ticket of an attached user to its session node, if a ticket is stored. */
    void send(final int user)
    {
        final DirectBuffer ticket = bytes.read(BytesPurpose.TICKET, users.id(user));
        for (int at = 0; at < ticket.capacity(); at += PART_BYTES)
        {
            final int length = Math.min(PART_BYTES, ticket.capacity() - at);
            stored.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .userId(users.id(user))
                .partOffset(at)
                .isLast(at + length == ticket.capacity() ? BooleanType.TRUE : BooleanType.FALSE)
                .putPart(ticket, at, length);
            outboxes.send(nodes.byId(users.nodeId(user)), stored.limit());
        }
    }

    void remove(final int user)
    {
        bytes.remove(BytesPurpose.TICKET, users.id(user));
    }
}
