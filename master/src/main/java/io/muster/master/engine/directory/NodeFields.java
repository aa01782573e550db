package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.TableDefinition;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.SORTED;

/** The definition of the table of nodes. */
public final class NodeFields
{
    /** The table. */
    public static final TableDefinition NODES =
        new TableDefinition("nodes", NodeRecordDecoder.TEMPLATE_ID, NodeRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.NODES_MAX)
            .recordBytes(160)
            .firstLevel(4);

    /** The permanent id. */
    public static final Field ID = NODES.id("id", NodeRecordDecoder.nodeIdEncodingOffset(), Integer.BYTES);
    /** The NodeKind. */
    public static final Field KIND = NODES.words(
        "kind", NodeRecordDecoder.kindEncodingOffset(), kindNames(), GROUP);
    /** 1 while the node is up. */
    public static final Field UP = NODES.flag("up", NodeRecordDecoder.upEncodingOffset());
    /** Users of a session node, instances of a game node. */
    public static final Field LOAD =
        NODES.number("load", NodeRecordDecoder.loadEncodingOffset(), Integer.BYTES, SORTED);
    /** The time of the last batch from the node, or of its end, by the log's clock. */
    public static final Field LAST_CONTACT_MS =
        NODES.internal("last-contact-ms", NodeRecordDecoder.heardMsEncodingOffset(), Long.BYTES);

    /** The highest feature level that the node supports. */
    public static final Field FEATURE_LEVEL =
        NODES.number("level", NodeRecordDecoder.featureLevelEncodingOffset(), Short.BYTES);
    /** The version of its build. */
    static final Field BUILD =
        NODES.text("build", NodeRecordDecoder.buildEncodingOffset(), NodeRecordDecoder.buildLength());

    static final Field INCARNATION =
        NODES.internal("incarnation", NodeRecordDecoder.incarnationEncodingOffset(), Long.BYTES);
    static final Field COMMAND_SEQ =
        NODES.internal("command-seq", NodeRecordDecoder.commandSeqEncodingOffset(), Long.BYTES);
    static final Field EVENT_SEQ = NODES.internal("event-seq", NodeRecordDecoder.eventSeqEncodingOffset(), Long.BYTES);
    static final Field ACKED_SEQ =
        NODES.internal("acked-seq", NodeRecordDecoder.ackedEventSeqEncodingOffset(), Long.BYTES);
    static final Field EVENTS_HASH = NODES.internal("events-hash", NodeRecordDecoder.saidEncodingOffset(), Long.BYTES);
    static final Field REGISTRATION =
        NODES.internal("registration", NodeRecordDecoder.registrationEncodingOffset(), Long.BYTES);
    static final Field DRAINING = NODES.flag("draining", NodeRecordDecoder.isDrainingEncodingOffset());
    static final Field ALLOWS_JOINS =
        NODES.internal("allows-joins", NodeRecordDecoder.allowsJoinsEncodingOffset(), Byte.BYTES);
    static final Field DRAIN_KEPT =
        NODES.internal("drain-kept", NodeRecordDecoder.isDrainKeptEncodingOffset(), Byte.BYTES);
    static final Field DRAIN_ID = NODES.internal("drain-id", NodeRecordDecoder.drainIdEncodingOffset(), Long.BYTES);
    static final Field DRAIN_LEFT =
        NODES.internal("drain-left", NodeRecordDecoder.drainLeftEncodingOffset(), Integer.BYTES);
    static final Field GAP_REPORTED =
        NODES.internal("gap-reported", NodeRecordDecoder.wantedToldEncodingOffset(), Byte.BYTES);
    static final Field HAS_STORE = NODES.internal("has-store", NodeRecordDecoder.hasStoreEncodingOffset(), Byte.BYTES);
    static final Field HAS_SLOTS = NODES.internal("has-slots", NodeRecordDecoder.hasSlotsEncodingOffset(), Byte.BYTES);
    static final Field SUSPENDED = NODES.flag("suspended", NodeRecordDecoder.isSuspendedEncodingOffset());
    static final Field SUSPECTED_MS =
        NODES.internal("suspected-ms", NodeRecordDecoder.suspectedMsEncodingOffset(), Long.BYTES);
    static final Field MOVES_INSTANCES =
        NODES.internal("moves-instances", NodeRecordDecoder.movesInstancesEncodingOffset(), Byte.BYTES);
    static final Field ZONE = NODES.internal("zone", NodeRecordDecoder.zoneEncodingOffset(), Long.BYTES);
    static final Field REGION = NODES.internal("region", NodeRecordDecoder.regionHashEncodingOffset(), Long.BYTES);
    static final Field LOCATION = NODES.internal("location", NodeRecordDecoder.locationIdEncodingOffset(), Long.BYTES);

    private NodeFields()
    {
    }

    /** Returns the names of the kinds by their values. The value 0 has none. */
    private static List<String> kindNames()
    {
        return Stream.concat(Stream.of(""), Stream.of(NodeKind.values())
            .filter((kind) -> kind != NodeKind.SBE_UNKNOWN && kind != NodeKind.NULL_VAL)
            .map((kind) -> kind.name().toLowerCase(Locale.ROOT))).toList();
    }
}
