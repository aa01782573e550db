package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.InstanceRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.TableDefinition;

import java.util.ArrayList;
import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.BITMAP;
import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED_NONZERO;

/** The definition of the table of instances. */
public final class InstanceFields
{
    /** The table. */
    public static final TableDefinition INSTANCES =
        new TableDefinition("instances", InstanceRecordDecoder.TEMPLATE_ID, InstanceRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.INSTANCES_MAX)
            .recordBytes(708)
            // Measured with all attributes in random order: 467 bytes. The earlier bound stays for the released levels.
            .recordBytes(596, Capability.CHECKED_MEMORY.level())
            .firstLevel(4);

    /** The id, which is never reused. */
    public static final Field ID = INSTANCES.id("id", InstanceRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    /** The creation time by the log's clock. */
    public static final Field CREATED_MS =
        INSTANCES.number("created-ms", InstanceRecordDecoder.createdMsEncodingOffset(), Long.BYTES, SORTED);
    /** The game node's id. */
    public static final Field NODE =
        INSTANCES.number("node", InstanceRecordDecoder.nodeIdEncodingOffset(), Integer.BYTES, GROUP);
    /** The number of the game type. */
    public static final Field TYPE =
        INSTANCES.gameType("type", InstanceRecordDecoder.gameTypeEncodingOffset(), GROUP);
    /** The number of the game type while the instance is running and has a free seat, otherwise 0. */
    public static final Field OPEN_TYPE =
        INSTANCES.gameType("open-type", InstanceRecordDecoder.openTypeEncodingOffset(), SORTED);
    /** The InstanceState. */
    public static final Field STATE = INSTANCES.words(
        "state", InstanceRecordDecoder.stateEncodingOffset(), List.of("", "starting", "running"), GROUP);
    /** The number of seats. */
    public static final Field SEATS_MAX =
        INSTANCES.number("seats-max", InstanceRecordDecoder.seatsMaxEncodingOffset(), Byte.BYTES);
    /** The number of free seats. */
    public static final Field SEATS_FREE =
        INSTANCES.number("seats-free", InstanceRecordDecoder.seatsFreeEncodingOffset(), Byte.BYTES, SORTED);

    /** A bit for each attribute that is set. */
    public static final Field ATTRIBUTES_SET =
        INSTANCES.internal("attributes-set", InstanceRecordDecoder.attributesSetEncodingOffset(), Byte.BYTES);
    /** A bit for each tag. */
    public static final Field TAGS =
        INSTANCES.internal("tags", InstanceRecordDecoder.tagsEncodingOffset(), Long.BYTES, BITMAP);
    /** The values of the attributes, by their numbers in the {@link AttributeDirectory}. */
    public static final List<Field> ATTRIBUTES = attributes();

    /** A bit for each seat, 64 in a field. */
    static final List<Field> SEATS_TAKEN = List.of(
        INSTANCES.internal("seats-taken", InstanceRecordDecoder.seatsTakenEncodingOffset(), Long.BYTES),
        INSTANCES.internal("seats-taken1", InstanceRecordDecoder.seatsTaken1EncodingOffset(), Long.BYTES),
        INSTANCES.internal("seats-taken2", InstanceRecordDecoder.seatsTaken2EncodingOffset(), Long.BYTES),
        INSTANCES.internal("seats-taken3", InstanceRecordDecoder.seatsTaken3EncodingOffset(), Long.BYTES));
    static final Field MATCH = INSTANCES.internal("match", InstanceRecordDecoder.matchIdEncodingOffset(), Long.BYTES);

    static final int GRACE_SECONDS_MAX = 3_600;
    /** The grace time of the game's players, or 0 for the general one. */
    static final Field GRACE_SECONDS =
        INSTANCES.internal("grace-seconds", InstanceRecordDecoder.graceSecondsEncodingOffset(), Short.BYTES);

    private InstanceFields()
    {
    }

    private static List<Field> attributes()
    {
        final int first = InstanceRecordDecoder.attribute0EncodingOffset();
        final List<Field> fields = new ArrayList<>();
        for (int i = 0; i < AttributeDirectory.ATTRIBUTES_MAX; i++)
        {
            fields.add(INSTANCES.internal("attribute" + i, first + i * Long.BYTES, Long.BYTES, SORTED_NONZERO));
        }
        return List.copyOf(fields);
    }
}
