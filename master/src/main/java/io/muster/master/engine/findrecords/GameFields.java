package io.muster.master.engine.findrecords;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CellKind;
import io.muster.codecs.Cells;
import io.muster.master.engine.directory.AttributeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.InstanceFields;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.ResultColumn;
import org.agrona.MutableDirectBuffer;

import java.util.List;

/** The attributes and tags that games declare for the records of instances. */
final class GameFields implements SearchableTable.GameAttributes
{
    private static final int ATTRIBUTES_BYTES_MAX = 1 + AttributeDirectory.ATTRIBUTES_MAX * Cells.ATTRIBUTE_BYTES;
    private static final int TAGS_BYTES_MAX = 1 + AttributeDirectory.TAGS_MAX * Long.BYTES;

    private final AttributeDirectory attributes;
    private final InstanceDirectory instances;

    GameFields(final AttributeDirectory attributes, final InstanceDirectory instances)
    {
        this.attributes = attributes;
        this.instances = instances;
    }

    @Override
    public List<ResultColumn> columns()
    {
        return List.of(
            new ResultColumn("attributes", CellKind.ATTRIBUTES, 0, ATTRIBUTES_BYTES_MAX, null, this::writeAttributes),
            new ResultColumn("tags", CellKind.TAGS, 0, TAGS_BYTES_MAX, null, this::writeTags));
    }

    private int writeAttributes(
        final MutableDirectBuffer into, final int index, final int instance, final long nowMs)
    {
        final int type = instances.type(instance);
        final long set = instances.attributesSet(instance);
        into.putByte(index, (byte)Long.bitCount(set));
        int length = 1;
        for (long left = set; left != 0; left &= left - 1)
        {
            final int attribute = Long.numberOfTrailingZeros(left);
            length += Cells.putAttribute(into, index + length, attributes.attributeName(type, attribute),
                instances.attribute(instance, attribute), attributes.kind(type, attribute));
        }
        return length;
    }

    private int writeTags(final MutableDirectBuffer into, final int index, final int instance, final long nowMs)
    {
        final int type = instances.type(instance);
        final long tags = instances.tags(instance);
        into.putByte(index, (byte)Long.bitCount(tags));
        int length = 1;
        for (long left = tags; left != 0; left &= left - 1)
        {
            final long name = attributes.tagName(type, Long.numberOfTrailingZeros(left));
            length += Cells.putNumber(into, index + length, name, Long.BYTES);
        }
        return length;
    }

    @Override
    public int attribute(final int type, final long name)
    {
        return attributes.attribute(type, name);
    }

    @Override
    public boolean holdsWords(final int type, final int attribute)
    {
        return attributes.kind(type, attribute) == AttributeKind.KEYWORD;
    }

    @Override
    public int tag(final int type, final long name)
    {
        return attributes.tag(type, name);
    }

    @Override
    public Field typeField()
    {
        return InstanceFields.TYPE;
    }

    @Override
    public Field attributeField(final int attribute)
    {
        return InstanceFields.ATTRIBUTES.get(attribute);
    }

    @Override
    public Field attributesSetField()
    {
        return InstanceFields.ATTRIBUTES_SET;
    }

    @Override
    public Field tagsField()
    {
        return InstanceFields.TAGS;
    }
}
