package io.muster.master.engine.index;

import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import org.agrona.DirectBuffer;

/** An index with at most one record for each text, compared byte by byte. Empty texts are not indexed. */
public final class UniqueTextIndex implements Index, SlotHash.RecordKeys
{
    private static final int BYTES_MAX = 4 * Long.BYTES;

    private final Slab slab;
    private final Field field;
    private final SlotHash hash = new SlotHash(this);
    private long firstSeed;
    private long secondSeed;
    private long thirdSeed;
    /** The words of the current lookup. Loops over an array of them made a lookup slower. */
    private long first;
    private long second;
    private long third;
    private long fourth;

    /** Creates an index over an empty slab. @throws IllegalArgumentException if the field has more than 32 bytes. */
    public UniqueTextIndex(final Slab slab, final Field field)
    {
        if (field.bytes() > BYTES_MAX)
        {
            throw new IllegalArgumentException(field.name() + " is longer than " + BYTES_MAX + " bytes");
        }
        this.slab = slab;
        this.field = field;
        useSeed(0);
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
        useSeed(newSeed);
    }

    private void useSeed(final long seed)
    {
        firstSeed = Hash64.of(seed);
        secondSeed = Hash64.of(firstSeed);
        thirdSeed = Hash64.of(secondSeed);
    }

    /** Returns the slot of the record with a text, or {@link Slab#NONE}, as for any text longer than the field. */
    public int find(final DirectBuffer text, final int offset, final int length)
    {
        if (length == 0 || length > field.bytes())
        {
            return Slab.NONE;
        }
        first = TextKey.word(text, offset, length, 0);
        second = TextKey.word(text, offset, length, Long.BYTES);
        third = TextKey.word(text, offset, length, 2 * Long.BYTES);
        fourth = TextKey.word(text, offset, length, 3 * Long.BYTES);
        final long code = hashOf(first, second, third, fourth);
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
        return hashOf(word(slot, 0), word(slot, 1), word(slot, 2), word(slot, 3));
    }

    private long hashOf(final long one, final long two, final long three, final long four)
    {
        return Hash64.fold(Hash64.fold(one ^ firstSeed, two ^ secondSeed) ^ three, four ^ thirdSeed);
    }

    @Override
    public boolean matches(final int slot)
    {
        return (word(slot, 0) ^ first | word(slot, 1) ^ second | word(slot, 2) ^ third | word(slot, 3) ^ fourth) == 0;
    }

    private long word(final int slot, final int number)
    {
        return number * Long.BYTES < field.bytes() ? slab.getLong(slot, field.offset() + number * Long.BYTES) : 0;
    }

    @Override
    public boolean isIndexed(final int slot)
    {
        return slab.getLong(slot, field.offset()) != 0;
    }
}
