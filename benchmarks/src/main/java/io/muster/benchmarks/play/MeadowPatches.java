package io.muster.benchmarks.play;

import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.BitSet;

/**
 * Reads the states and patches that {@code @colyseus/schema} 4 or 5 writes for one seat of the meadow. It keeps only
 * the moves of the seat's own figure, and which figures are visible.
 * <p>
 * A patch is a list of operations on the current structure. That is at first the root, whose only field is the map of
 * figures. An operation on the map has an index, and adds a key and the id of a structure, or deletes them. An
 * operation on a figure has the number of a field in its low bits, and is followed by the value.
 */
final class MeadowPatches
{
    private static final int SWITCH_TO_STRUCTURE = 0xFF;
    private static final int ADD = 0x80;
    private static final int DELETE = 0x40;
    private static final int FIELD_MASK = 0x3F;
    private static final int MOVES_FIELD = 2;
    private static final int ROOT = 0;
    /** Numbers and keys begin as in MessagePack. */
    private static final int UINT8 = 0xCC;
    private static final int UINT16 = 0xCD;
    private static final int KEY_LENGTH_MASK = 0x1F;

    private final BitSet visible = new BitSet();
    private final int seat;
    private int mapId = -1;
    private int ownId = -1;
    private long moves;
    private DirectBuffer patch;
    private int at;

    MeadowPatches(final int seat)
    {
        this.seat = seat;
    }

    long moves()
    {
        return moves;
    }

    int visibleCount()
    {
        return visible.cardinality();
    }

    /** @param message with the code of Colyseus in its first byte. */
    void read(final DirectBuffer message)
    {
        patch = message;
        at = 1;
        int structure = ROOT;
        while (at < patch.capacity())
        {
            final int operation = nextByte();
            if (operation == SWITCH_TO_STRUCTURE)
            {
                structure = nextNumber();
            }
            else if (structure == ROOT)
            {
                mapId = nextNumber();
            }
            else if (structure == mapId)
            {
                readEntry(operation);
            }
            else if ((operation & FIELD_MASK) == MOVES_FIELD)
            {
                moves = structure == ownId ? patch.getInt(at, ByteOrder.LITTLE_ENDIAN) : moves;
                at += Integer.BYTES;
            }
            else
            {
                at += Short.BYTES;
            }
        }
    }

    private void readEntry(final int operation)
    {
        visible.set(nextNumber(), operation != DELETE);
        final int keyLength = (operation & ADD) == 0 ? 0 : nextByte() & KEY_LENGTH_MASK;
        final boolean isOwn = keyLength > 0 && patch.parseNaturalIntAscii(at, keyLength) == seat;
        at += keyLength;
        if (operation != DELETE)
        {
            final int id = nextNumber();
            ownId = isOwn ? id : ownId;
        }
    }

    private int nextNumber()
    {
        final int first = nextByte();
        if (first > Byte.MAX_VALUE && first != UINT8 && first != UINT16)
        {
            throw ErrorCode.LOAD_ENDED.exception("a patch of Colyseus has an unknown format");
        }
        return switch (first)
        {
            case UINT8 -> nextByte();
            case UINT16 -> nextByte() | nextByte() << Byte.SIZE;
            default -> first;
        };
    }

    private int nextByte()
    {
        return patch.getByte(at++) & 0xFF;
    }
}
