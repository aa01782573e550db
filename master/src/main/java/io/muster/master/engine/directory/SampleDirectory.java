package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.SampleRecordDecoder;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The sample games that nodes have declared. A record without a game type shows that the cluster has games of its own.
 * That record stays, because the studio's balances are in the store also while the nodes with its games are down.
 */
public final class SampleDirectory
{
    /** A further sample is not recorded, and stays on. Muster has six. */
    private static final int SAMPLES_MAX = 16;
    private static final TableDefinition SAMPLES =
        new TableDefinition("samples", SampleRecordDecoder.TEMPLATE_ID, SampleRecordDecoder.BLOCK_LENGTH)
            .limit(SAMPLES_MAX + 1)
            .recordBytes(64)
            .firstLevel(Capability.STRICT_RULES.level());
    private static final Field ID = SAMPLES.id("id", SampleRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field TYPE =
        SAMPLES.text("game", SampleRecordDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH);
    private static final Field BOARD = SAMPLES.keyword("board", SampleRecordDecoder.boardEncodingOffset());

    private final UnsafeBuffer type = new UnsafeBuffer(new byte[GameTypes.LENGTH]);
    private final Table table;
    private final Slab slab;
    private final ClusterSettings settings;

    SampleDirectory(final Tables tables, final ClusterSettings settings)
    {
        table = tables.add(SAMPLES);
        slab = table.slab();
        this.settings = settings;
    }

    /** True if no sample may run. */
    public boolean areOff()
    {
        return settings.isStrict() && hasOwnGames();
    }

    /** True if a node has ever had a game that is no sample. */
    public boolean hasOwnGames()
    {
        return find(0, 0) != Slab.NONE;
    }

    /** True for a sample while the samples are off. */
    public boolean isOff(final long head, final long tail)
    {
        return areOff() && find(head, tail) != Slab.NONE;
    }

    /** True for the leaderboard of a sample while the samples are off. */
    public boolean isBoardOff(final long board)
    {
        int sample = next(0);
        while (sample != Slab.NONE && slab.get(sample, BOARD) != board)
        {
            sample = next(sample + 1);
        }
        return sample != Slab.NONE && areOff();
    }

    /** Adds a sample. A leaderboard that any node has claimed for an own game stays the studio's. */
    public void addSample(final long head, final long tail, final long board)
    {
        final int known = find(head, tail);
        if (known == Slab.NONE && count() < SAMPLES_MAX)
        {
            add(head, tail, board);
        }
        else if (known != Slab.NONE && board == Keyword.NONE)
        {
            slab.put(known, BOARD, board);
        }
    }

    /** Notes an own game. A node that was built without the samples may give it the name of a sample. */
    public void addOwnGame(final long head, final long tail)
    {
        if (find(head, tail) != Slab.NONE)
        {
            table.remove(find(head, tail));
        }
        if (!hasOwnGames())
        {
            add(0, 0, Keyword.NONE);
        }
    }

    private void add(final long head, final long tail, final long board)
    {
        final int slot = table.allocate();
        GameTypes.put(type, 0, head, tail);
        slab.put(slot, ID, table.takeId());
        slab.putText(slot, TYPE, type, 0, GameTypes.LENGTH);
        slab.put(slot, BOARD, board);
        table.link(slot);
    }

    private int find(final long head, final long tail)
    {
        int slot = slab.next(0);
        while (slot != Slab.NONE && (head(slot) != head || tail(slot) != tail))
        {
            slot = slab.next(slot + 1);
        }
        return slot;
    }

    /** Returns the number of samples. */
    public int count()
    {
        return slab.count() - (hasOwnGames() ? 1 : 0);
    }

    /** Returns the first sample from a slot on, or {@link Slab#NONE}. */
    public int next(final int fromSlot)
    {
        final int slot = slab.next(fromSlot);
        return slot != Slab.NONE && head(slot) == 0 ? slab.next(slot + 1) : slot;
    }

    /** Returns the first half of the game type of a sample. */
    public long head(final int sample)
    {
        return slab.getLong(sample, TYPE.offset());
    }

    /** Returns the second half of the game type of a sample. */
    public long tail(final int sample)
    {
        return slab.getLong(sample, TYPE.offset() + Long.BYTES);
    }
}
