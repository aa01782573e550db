package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RoomRecordDecoder;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.TableDefinition;

import java.util.List;

/** The definition of the table of rooms. */
final class RoomFields
{
    static final TableDefinition ROOMS =
        new TableDefinition("rooms", RoomRecordDecoder.TEMPLATE_ID, RoomRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.INSTANCES_MAX)
            .recordBytes(400)
            .firstLevel(FeatureLevel.ROOMS);

    static final Field ID = ROOMS.id("id", RoomRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    static final Field CODE =
        ROOMS.keyword("code", RoomRecordDecoder.codeEncodingOffset(), IndexDefinition.Kind.UNIQUE);
    static final Field CREATE_KEY =
        ROOMS.internal("create-key", RoomRecordDecoder.createKeyEncodingOffset(), Long.BYTES);
    static final Field OPEN_KEY = ROOMS.internal(
        "open-key", RoomRecordDecoder.openKeyEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED_NONZERO);
    static final Field END_BY_MS = ROOMS.internal("end-by-ms", RoomRecordDecoder.endByMsEncodingOffset(), Long.BYTES);
    static final Field ENDED_BY = ROOMS.internal("ended-by", RoomRecordDecoder.endedByEncodingOffset(), Long.BYTES);
    static final Field SPECTATORS =
        ROOMS.number("spectators", RoomRecordDecoder.spectatorsEncodingOffset(), Short.BYTES);
    static final Field SPECTATORS_MAX =
        ROOMS.internal("spectators-max", RoomRecordDecoder.spectatorsMaxEncodingOffset(), Short.BYTES);
    static final Field LABEL_LENGTH =
        ROOMS.internal("label-length", RoomRecordDecoder.labelBytesEncodingOffset(), Short.BYTES);
    static final Field IS_LOCKED = ROOMS.flag("locked", RoomRecordDecoder.isLockedEncodingOffset());
    static final Field IS_UNLISTED = ROOMS.flag("unlisted", RoomRecordDecoder.isUnlistedEncodingOffset());
    static final Field LABEL =
        ROOMS.internal("label", RoomRecordDecoder.labelEncodingOffset(), RoomRecordDecoder.labelEncodingLength());
    static final Field PHASE = ROOMS.words("phase", RoomRecordDecoder.phaseEncodingOffset(),
        List.of("playing", "ending", "over"), IndexDefinition.Kind.GROUP);
    static final Field END_REASON =
        ROOMS.internal("end-reason", RoomRecordDecoder.endReasonEncodingOffset(), Byte.BYTES);
    static final Field IS_PRIVATE = ROOMS.internal("private", RoomRecordDecoder.isPrivateEncodingOffset(), Byte.BYTES);
    static final Field TRAVEL = ROOMS.internal("travel", RoomRecordDecoder.travelEncodingOffset(), Byte.BYTES);

    /** The values of {@link #TRAVEL} other than 0, which an instance from before level 8 may have. */
    static final int IN_GROUPS = 1;
    static final int WITH_TICKETS = 2;

    private RoomFields()
    {
    }
}
