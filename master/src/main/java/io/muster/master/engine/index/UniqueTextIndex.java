package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import org.agrona.DirectBuffer;

/** An index with at most one record for each text, compared byte by byte. Empty texts are not indexed. */
public final class UniqueTextIndex implements Index, SlotHash.RecordKeys
{
    private final Slab slab;
    private final Field field;
    private long seed;
    private final SlotHash hash = new SlotHash(this);
    private final long[] searchWords;

    /** Creates an index over an empty slab. */
    public UniqueTextIndex(final Slab slab, final Field field)
    {
        this.slab = slab;
        this.field = field;
        searchWords = new long[field.bytes() / Long.BYTES];
    }

    /**
     * Sets a secret seed for the hashes, so that an attacker cannot create texts whose hashes collide. Results do not
     * depend on the seed, and replicas may have different ones.
     *
     * @throws IllegalStateException if there are records.
     */
    public void seed(final long newSeed)
    {
        if (slab.count() > 0)
        {
            throw new IllegalStateException("there are records already");
        }
        seed = newSeed;
    }

    /** Returns the slot of the record with a text, or {@link Slab#NONE}, as for any text longer than the field. */
    public int find(final DirectBuffer text, final int offset, final int length)
    {
        if (length == 0 || length > field.bytes())
        {
            return Slab.NONE;
        }
        long code = seed;
        for (int i = 0; i < searchWords.length; i++)
        {
            searchWords[i] = TextKey.word(text, offset + i * Long.BYTES, length - i * Long.BYTES);
            code = searchWords[i] == 0 ? code : Hash64.of(code, searchWords[i]);
        }
        final int likely = hash.likely(code);
        return likely != Slab.NONE && matches(likely) ? likely : hash.find(code);
    }

    @Override
    public void link(final int slot)
    {
        if (slab.getLong(slot, field.offset()) != 0)
        {
            hash.add(hashOf(slot), slot);
        }
    }

    @Override
    public void unlink(final int slot)
    {
        if (slab.getLong(slot, field.offset()) != 0)
        {
            hash.remove(hashOf(slot), slot);
        }
    }

    @Override
    public void rebuild()
    {
        new SlotHashBuilder(hash, this, slab).fill();
    }

    @Override
    public long bytes()
    {
        return hash.bytes();
    }

    @Override
    public long hashOf(final int slot)
    {
        long code = seed;
        for (int i = 0; i < searchWords.length; i++)
        {
            final long word = slab.getLong(slot, field.offset() + i * Long.BYTES);
            code = word == 0 ? code : Hash64.of(code, word);
        }
        return code;
    }

    @Override
    public boolean matches(final int slot)
    {
        for (int i = 0; i < searchWords.length; i++)
        {
            if (slab.getLong(slot, field.offset() + i * Long.BYTES) != searchWords[i])
            {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean isIndexed(final int slot)
    {
        return slab.getLong(slot, field.offset()) != 0;
    }
}
