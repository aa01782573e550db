package io.muster.master.engine.world;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CollectionDeclaredEncoder;
import io.muster.codecs.CollectionRecordDecoder;
import io.muster.codecs.DeclareCollectionDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

/** The collections that games have declared. A collection stays when its game is gone, as its documents do. */
final class CollectionDirectory
{
    /** A further collection is not declared, so the store refuses its documents with COLLECTION_UNKNOWN. */
    static final int COLLECTIONS_MAX = 256;

    private static final TableDefinition COLLECTIONS =
        new TableDefinition("collections", CollectionRecordDecoder.TEMPLATE_ID, CollectionRecordDecoder.BLOCK_LENGTH)
            .limit(COLLECTIONS_MAX)
            .recordBytes(64)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = COLLECTIONS.id("id", CollectionRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field NAME = COLLECTIONS.keyword("name", CollectionRecordDecoder.collectionEncodingOffset());
    private static final Field BYTES_MAX =
        COLLECTIONS.number("bytes-max", CollectionRecordDecoder.bytesMaxEncodingOffset(), Integer.BYTES);
    private static final Field IS_PUBLIC = COLLECTIONS.flag("public", CollectionRecordDecoder.isPublicEncodingOffset());
    private static final Field IS_WRITABLE =
        COLLECTIONS.flag("writable", CollectionRecordDecoder.isWritableEncodingOffset());

    private final CollectionDeclaredEncoder declared = new CollectionDeclaredEncoder();
    private final Table table;
    private final Slab slab;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;

    CollectionDirectory(final Directories directories, final OutboxWriter outboxes)
    {
        table = directories.tables().add(COLLECTIONS);
        slab = table.slab();
        nodes = directories.nodes();
        this.outboxes = outboxes;
    }

    /** Adds or changes a collection. Returns the reason for a refusal, or NONE. */
    RefusalCode on(final DeclareCollectionDecoder command)
    {
        return declare(command, 0, true);
    }

    /**
     * Declares a collection of a version. Its limit never falls, since instances of other versions still save.
     *
     * @param setsRights false to keep the rights of players to an existing collection.
     */
    void declare(final DeclareCollectionDecoder command, final boolean setsRights)
    {
        final int known = byName(command.collection());
        declare(command, known == Slab.NONE ? 0 : slab.get(known, BYTES_MAX), setsRights || known == Slab.NONE);
    }

    int roomFor(final DeclareCollectionDecoder command)
    {
        return byName(command.collection()) == Slab.NONE ? slab.room() : Integer.MAX_VALUE;
    }

    private RefusalCode declare(final DeclareCollectionDecoder command, final long bytesMin, final boolean setsRights)
    {
        final long name = command.collection();
        final int bytesMax = command.bytesMax();
        if (!Keyword.isKeyword(name) || name == StoreLimits.RATINGS || name == StoreLimits.FRIENDS ||
            bytesMax < 0 || bytesMax > StoreLimits.DOCUMENT_BYTES_MAX)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        final int known = byName(name);
        if (known == Slab.NONE && slab.isFull())
        {
            return RefusalCode.COLLECTIONS_FULL;
        }

        final int collection = known == Slab.NONE ? open(name) : known;
        final boolean isChanged = put(collection, BYTES_MAX, Math.max(bytesMin, bytesMax)) | (setsRights &&
            put(collection, IS_PUBLIC, command.isPublic() == BooleanType.TRUE ? 1 : 0) |
            put(collection, IS_WRITABLE, command.isWritable() == BooleanType.TRUE ? 1 : 0));
        if (isChanged || known == Slab.NONE)
        {
            publish(collection);
        }
        return RefusalCode.NONE;
    }

    private int byName(final long name)
    {
        int collection = slab.next(0);
        while (collection != Slab.NONE && slab.get(collection, NAME) != name)
        {
            collection = slab.next(collection + 1);
        }
        return collection;
    }

    private int open(final long name)
    {
        final int collection = table.allocate();
        slab.put(collection, ID, table.takeId());
        slab.put(collection, NAME, name);
        table.link(collection);
        return collection;
    }

    /** True if the value is new. */
    private boolean put(final int collection, final Field field, final long value)
    {
        final boolean isChanged = slab.get(collection, field) != value;
        slab.put(collection, field, value);
        return isChanged;
    }

    private void publish(final int collection)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            if (node.hasStore())
            {
                send(node, collection);
            }
        }
    }

    void sendAll(final Node world)
    {
        for (int collection = slab.next(0); collection != Slab.NONE; collection = slab.next(collection + 1))
        {
            send(world, collection);
        }
    }

    private void send(final Node world, final int collection)
    {
        declared.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .collection(slab.get(collection, NAME))
            .bytesMax((int)slab.get(collection, BYTES_MAX))
            .isPublic(slab.get(collection, IS_PUBLIC) == 1 ? BooleanType.TRUE : BooleanType.FALSE)
            .isWritable(slab.get(collection, IS_WRITABLE) == 1 ? BooleanType.TRUE : BooleanType.FALSE);
        outboxes.send(world, declared.limit());
    }
}
