package io.muster.master.engine.area;

import io.muster.codecs.AreaRecordDecoder;
import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.event.InstanceRequest;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.MutableDirectBuffer;

import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.UNIQUE;

/** The definitions of areas. An area is identified by its slot. */
final class AreaDirectory
{
    private static final int AREAS_MAX = 512;

    private static final TableDefinition AREAS =
        new TableDefinition("areas", AreaRecordDecoder.TEMPLATE_ID, AreaRecordDecoder.BLOCK_LENGTH)
            .limit(AREAS_MAX)
            .recordBytes(320)
            .firstLevel(FeatureLevel.SURVIVAL);

    private static final Field ID = AREAS.id("id", AreaRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    static final Field NAME = AREAS.keyword("name", AreaRecordDecoder.areaEncodingOffset(), UNIQUE);
    private static final Field GAME =
        AREAS.text("game", AreaRecordDecoder.gameTypeEncodingOffset(), AreaRecordDecoder.gameTypeEncodingLength());
    static final Field CAPACITY = AREAS.number("capacity", AreaRecordDecoder.capacityEncodingOffset(), Byte.BYTES);
    static final Field RESERVE = AREAS.number("reserve", AreaRecordDecoder.reserveEncodingOffset(), Byte.BYTES);
    static final Field POLICY =
        AREAS.words("policy", AreaRecordDecoder.policyEncodingOffset(), List.of("fill", "spread"));
    static final Field LAYERS_MAX =
        AREAS.number("layers-max", AreaRecordDecoder.layersMaxEncodingOffset(), Short.BYTES);
    static final Field IDLE_MS = AREAS.number("idle-ms", AreaRecordDecoder.idleMsEncodingOffset(), Integer.BYTES);
    static final Field KEY = AREAS.internal("layer-key", AreaRecordDecoder.layerKeyEncodingOffset(), Long.BYTES);
    private static final Field DEFINITION = AREAS.internal(
        "definition", AreaRecordDecoder.definitionEncodingOffset(), AreaRecordDecoder.definitionEncodingLength());

    final Table table;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final DefineAreaDecoder stored = new DefineAreaDecoder();
    private final InstanceRequest request = new InstanceRequest();
    private final UniqueIndex byName;

    AreaDirectory(final Tables tables)
    {
        table = tables.add(AREAS);
        byName = (UniqueIndex)table.index(UNIQUE, NAME);
        table.show(new ResultColumn("parameters", CellKind.ATTRIBUTES, 0, DEFINITION.bytes(), null,
            (into, index, area, nowMs) -> writeParameters(into, index, area)));
    }

    private int writeParameters(final MutableDirectBuffer into, final int index, final int area)
    {
        final DefineAreaDecoder.AttributesDecoder parameters = definitionOf(area).attributes();
        into.putByte(index, (byte)parameters.count());
        int end = index + 1;
        while (parameters.hasNext())
        {
            end += Cells.putAttribute(into, end, parameters.next().name(), parameters.value(), parameters.kind());
        }

        return end - index;
    }

    /** Returns the area with a keyword as its name, or {@link Slab#NONE}. */
    int byName(final long name)
    {
        return table.isInLevel() ? byName.find(name) : Slab.NONE;
    }

    /** True if an area has a game. */
    boolean hasGame(final long typeHead, final long typeTail)
    {
        final Slab slab = table.slab();
        int area = slab.next(0);
        while (area != Slab.NONE && (slab.getLong(area, GAME.offset()) != typeHead ||
            slab.getLong(area, GAME.offset() + Long.BYTES) != typeTail))
        {
            area = slab.next(area + 1);
        }
        return area != Slab.NONE;
    }

    /** True if a command names another record than the present one. Each definition gets a record with a new id. */
    boolean isStale(final DefineAreaDecoder command)
    {
        final int area = byName(command.area());
        return command.replacedId() != 0 && command.replacedId() != DefineAreaDecoder.replacedIdNullValue() &&
            command.replacedId() != (area == Slab.NONE ? -1 : get(area, ID));
    }

    /** Returns the request for a layer, which is valid until the next one; null if the definition is malformed. */
    InstanceRequest requestOf(final DefineAreaDecoder command)
    {
        request.read(command.sbeRewind());
        return request.refusal() == RefusalCode.NONE && command.reserve() < command.capacity() &&
            command.idleMs() >= 0 && command.layersMax() <= Layers.LAYERS_MAX &&
            command.policyRaw() <= LayerPolicy.SPREAD.value() &&
            MessageHeaderDecoder.ENCODED_LENGTH + command.encodedLength() <= DEFINITION.bytes() ? request : null;
    }

    InstanceRequest requestOf(final int area)
    {
        return requestOf(definitionOf(area));
    }

    private DefineAreaDecoder definitionOf(final int area)
    {
        return stored.wrapAndApplyHeader(
            table.slab().buffer(area), table.slab().offset(area) + DEFINITION.offset(), header);
    }

    /** Adds an area from a command that is well-formed. */
    void add(final DefineAreaDecoder command)
    {
        final Slab slab = table.slab();
        final int area = table.allocate();
        slab.put(area, ID, table.takeId());
        slab.put(area, NAME, command.area());
        slab.put(area, KEY, Hash64.of(command.area(), requestOf(command).key(command.capacity())) | 1);
        slab.putText(area, GAME, command.buffer(),
            command.offset() + DefineAreaDecoder.gameTypeEncodingOffset(), GAME.bytes());
        slab.put(area, CAPACITY, command.capacity());
        slab.put(area, RESERVE, command.reserve());
        slab.put(area, POLICY, command.policyRaw());
        slab.put(area, LAYERS_MAX, command.layersMax());
        slab.put(area, IDLE_MS, command.idleMs());
        slab.putText(area, DEFINITION, command.buffer(), command.offset() - MessageHeaderDecoder.ENCODED_LENGTH,
            MessageHeaderDecoder.ENCODED_LENGTH + command.encodedLength());
        table.link(area);
    }

    long get(final int area, final Field field)
    {
        return table.slab().get(area, field);
    }
}
