package io.muster.game.saved;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The incarnation to which all saved games of a disk belong, and the commands that it may not have delivered.
 *
 * @param commands in their order. Only a node that stops without a master has any.
 */
public record SavedLink(long incarnation, List<LastCommand> commands)
{
    /** The number of a command that has never entered the link. */
    public static final long UNSENT = Long.MAX_VALUE - 1;

    static final SavedLink NONE = new SavedLink(0, List.of());

    /** A command with its number in the link. */
    public record LastCommand(long commandSeq, byte[] message)
    {
    }

    static SavedLink decode(final byte[] entry)
    {
        final ByteBuffer bytes = ByteBuffer.wrap(entry);
        final SavedLink link = new SavedLink(bytes.getLong(), new ArrayList<>());
        while (bytes.hasRemaining())
        {
            final LastCommand command = new LastCommand(bytes.getLong(), new byte[bytes.getInt()]);
            bytes.get(command.message);
            link.commands.add(command);
        }
        return link;
    }

    byte[] encode()
    {
        final ByteBuffer bytes = ByteBuffer.allocate(
            Long.BYTES + commands.stream().mapToInt((it) -> Long.BYTES + Integer.BYTES + it.message.length).sum());
        bytes.putLong(incarnation);
        commands.forEach((it) -> bytes.putLong(it.commandSeq).putInt(it.message.length).put(it.message));
        return bytes.array();
    }
}
