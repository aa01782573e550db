package io.muster.master.engine.directory;

import io.muster.codecs.BytesRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Byte strings of any length, as chains of records. */
public final class StoredBytes
{
    /** Records of 232 bytes for queues, versions, tickets and attributes. Near it new matches get no backfill. */
    private static final int RECORDS_MAX = 65_536;
    private static final TableDefinition BYTES =
        new TableDefinition("bytes", BytesRecordDecoder.TEMPLATE_ID, BytesRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .recordBytes(296)
            .firstLevel(4);
    private static final Field ID = BYTES.id("id", BytesRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field OWNER = BYTES.internal("owner", BytesRecordDecoder.ownerEncodingOffset(), Long.BYTES,
        IndexDefinition.Kind.GROUP);
    private static final Field LENGTH = BYTES.number("length", BytesRecordDecoder.partBytesEncodingOffset(),
        Long.BYTES);
    private static final Field PART = BYTES.internal("part", BytesRecordDecoder.partEncodingOffset(),
        BytesRecordDecoder.partLength());
    private static final int PURPOSES_MAX = 8;

    private final ExpandableArrayBuffer joined = new ExpandableArrayBuffer();
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final Table table;
    private final GroupIndex byOwner;

    /**
     * The use of a string, with the share of the table beyond which it is not stored. So queues always have room. New
     * ones are appended.
     */
    public enum BytesPurpose
    {
        DEFINITION(100),
        ROUTE(100),
        COMMAND(90),
        REGION(80),
        ATTRIBUTES(80),
        TICKET(50),
        VERSION_DECLARATIONS(90),
        VERSION_DEFINITIONS(90);

        private final int percent;

        BytesPurpose(final int percent)
        {
            this.percent = percent;
        }
    }

    StoredBytes(final Tables tables)
    {
        table = tables.add(BYTES);
        byOwner = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, OWNER);
    }

    public boolean hasRoom(final BytesPurpose purpose, final int length)
    {
        return table.slab().count() + length / PART.bytes() < table.slab().recordsMax() * purpose.percent / 100;
    }

    /**
     * Appends to the string of an owner.
     *
     * @return false if there is no room; then nothing has changed.
     */
    public boolean append(final BytesPurpose purpose, final long id, final DirectBuffer bytes, final int length)
    {
        final Slab slab = table.slab();
        if (!hasRoom(purpose, length))
        {
            return false;
        }
        for (int at = 0; at < length; at += PART.bytes())
        {
            final int slot = table.allocate();
            final int partBytes = Math.min(PART.bytes(), length - at);
            slab.put(slot, ID, table.takeId());
            slab.put(slot, OWNER, ownerOf(purpose, id));
            slab.put(slot, LENGTH, partBytes);
            slab.putText(slot, PART, bytes, at, partBytes);
            table.link(slot);
        }
        return true;
    }

    /** Returns the string of an owner, which is valid until the next call. It is empty if there is none. */
    public DirectBuffer read(final BytesPurpose purpose, final long id)
    {
        final Slab slab = table.slab();
        int length = 0;
        for (int slot = byOwner.first(ownerOf(purpose, id)); slot != Slab.NONE; slot = byOwner.next(slot))
        {
            joined.putBytes(length, slab.buffer(slot), slab.offset(slot) + PART.offset(), (int)slab.get(slot, LENGTH));
            length += (int)slab.get(slot, LENGTH);
        }
        view.wrap(joined.byteArray(), 0, length);
        return view;
    }

    public void remove(final BytesPurpose purpose, final long id)
    {
        final long owner = ownerOf(purpose, id);
        for (int slot = byOwner.first(owner); slot != Slab.NONE; slot = byOwner.first(owner))
        {
            table.remove(slot);
        }
    }

    private static long ownerOf(final BytesPurpose purpose, final long id)
    {
        return id * PURPOSES_MAX + purpose.ordinal();
    }
}
