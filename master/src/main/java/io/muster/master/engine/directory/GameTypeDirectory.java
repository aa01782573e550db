package io.muster.master.engine.directory;

import io.muster.codecs.GameTypeRecordDecoder;
import io.muster.codecs.GameTypes;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * The game types that nodes have registered, each with a number that records refer to. A type is removed only when the
 * directory is full and no record refers to it, so a number never changes its meaning while it is in use.
 */
public final class GameTypeDirectory
{
    /** Maximum number of game types in use. Beyond it a registration with a new one gets GAME_TYPES_FULL. */
    public static final int TYPES_MAX = 4_096;

    private static final TableDefinition GAME_TYPES =
        new TableDefinition("game-types", GameTypeRecordDecoder.TEMPLATE_ID, GameTypeRecordDecoder.BLOCK_LENGTH)
            .limit(TYPES_MAX)
            .recordBytes(64)
            .firstLevel(4);

    /** The number that records refer to. */
    private static final Field NUMBER =
        GAME_TYPES.id("number", GameTypeRecordDecoder.numberEncodingOffset(), Long.BYTES);
    /** The name, padded with zeros. */
    private static final Field TYPE = GAME_TYPES.text(
        "type", GameTypeRecordDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH, IndexDefinition.Kind.UNIQUE_TEXT);

    private final Table table;
    private final Slab slab;
    private final UniqueTextIndex byType;
    private final UnsafeBuffer typeBuffer = new UnsafeBuffer(new byte[GameTypes.LENGTH]);

    GameTypeDirectory(final Tables tables)
    {
        table = tables.add(GAME_TYPES);
        slab = table.slab();
        byType = (UniqueTextIndex)table.index(IndexDefinition.Kind.UNIQUE_TEXT, TYPE);
    }

    /** True if there is room for those of these games whose type is new. */
    public boolean hasRoomFor(final List<GameOffer> games)
    {
        return slab.count() + countNew(games) <= TYPES_MAX;
    }

    /** Returns the number of these games whose type is new. */
    public int countNew(final List<GameOffer> games)
    {
        int count = 0;
        for (int i = 0; i < games.size(); i++)
        {
            count += numberOf(games.get(i).typeHead(), games.get(i).typeTail()) == 0 ? 1 : 0;
        }
        return count;
    }

    /** True if there is a type with this number. */
    public boolean exists(final int number)
    {
        return slab.isLive(number - 1);
    }

    /** Removes a type that no record refers to. */
    public void remove(final int number)
    {
        table.remove(number - 1);
    }

    /** Adds the types of these games that are new. */
    public void open(final List<GameOffer> games)
    {
        for (int i = 0; i < games.size(); i++)
        {
            final GameOffer game = games.get(i);
            if (numberOf(game.typeHead(), game.typeTail()) == 0)
            {
                open();
            }
        }
    }

    /** Adds the type of the last lookup. */
    private void open()
    {
        final int slot = table.allocate();
        if (slot == Slab.NONE)
        {
            throw new IllegalStateException("directory is full");
        }
        slab.put(slot, NUMBER, slot + 1L);
        slab.putText(slot, TYPE, typeBuffer, 0, GameTypes.LENGTH);
        table.link(slot);
    }

    /** Returns the number of a type, from 1, or 0 if it is unknown. */
    public int numberOf(final long typeHead, final long typeTail)
    {
        GameTypes.put(typeBuffer, 0, typeHead, typeTail);
        return byType.find(typeBuffer, 0, GameTypes.LENGTH) + 1;
    }

    /** Returns the first half of a type by its number, or 0 for the number 0. */
    public long head(final int number)
    {
        return number == 0 ? 0 : slab.getLong(number - 1, TYPE.offset());
    }

    /** Returns the second half of a type by its number, or 0 for the number 0. */
    public long tail(final int number)
    {
        return number == 0 ? 0 : slab.getLong(number - 1, TYPE.offset() + Long.BYTES);
    }

    /** Returns the table of game types. */
    public Table table()
    {
        return table;
    }
}
