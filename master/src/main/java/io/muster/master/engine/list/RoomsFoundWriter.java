package io.muster.master.engine.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.LabelBytesEncoder;
import io.muster.codecs.ListedRoomEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.RoomsFoundEncoder;
import io.muster.master.engine.directory.AttributeDirectory;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.query.Query;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes one {@code RoomsFound} after the other, each with as many rooms as its buffer holds. */
final class RoomsFoundWriter
{
    private static final int ROOM_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH + ListedRoomEncoder.BLOCK_LENGTH +
        ListedRoomEncoder.AttributesEncoder.sbeHeaderSize() +
        AttributeDirectory.ATTRIBUTES_MAX * ListedRoomEncoder.AttributesEncoder.sbeBlockLength() +
        ListedRoomEncoder.TagsEncoder.sbeHeaderSize() +
        AttributeDirectory.TAGS_MAX * ListedRoomEncoder.TagsEncoder.sbeBlockLength() +
        ListedRoomEncoder.labelHeaderLength() + LabelBytesEncoder.lengthMaxValue() +
        ListedRoomEncoder.regionHeaderLength() + NameStringEncoder.lengthMaxValue();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RoomsFoundEncoder found = new RoomsFoundEncoder();
    private final ListedRoomEncoder room = new ListedRoomEncoder();
    private final UnsafeBuffer roomBuffer = new UnsafeBuffer(new byte[ROOM_BYTES_MAX]);
    private final Directories directories;
    private final InstanceDirectory instances;
    private final RoomDirectory rooms;
    private final AttributeDirectory attributes;
    private RoomsFoundEncoder.RoomsEncoder group;
    private int count;

    RoomsFoundWriter(final Directories directories)
    {
        this.directories = directories;
        instances = directories.instances();
        attributes = directories.attributes();
        rooms = instances.rooms();
    }

    void begin(final MutableDirectBuffer result, final long queryId, final long position)
    {
        group = found.wrapAndApplyHeader(result, 0, header).queryId(queryId).position(position)
            .roomsCount(Query.PAGE_MAX);
        count = 0;
    }

    /** Adds the room of an instance. Returns false if the result has no space for it. */
    boolean add(final int instance)
    {
        final int length = encode(instance);
        if (found.limit() + RoomsFoundEncoder.RoomsEncoder.roomHeaderLength() + length > found.buffer().capacity())
        {
            return false;
        }

        group.next().putRoom(roomBuffer, 0, length);
        count++;
        return true;
    }

    void end(final boolean hasMore)
    {
        group.resetCountToIndex();
        found.hasMore(flag(hasMore));
    }

    /** Returns the number of rooms in the result. */
    int count()
    {
        return count;
    }

    /** Returns the length of the result, header included. */
    int length()
    {
        return found.limit();
    }

    private int encode(final int instance)
    {
        room.wrapAndApplyHeader(roomBuffer, 0, header)
            .instanceId(instances.id(instance))
            .spectators(rooms.spectators(instance))
            .spectatorsMax(rooms.spectatorsMax(instance))
            .seatsTaken((short)instances.seatsTakenCount(instance))
            .seatsMax((short)instances.seatsMax(instance))
            .isLocked(flag(rooms.isLocked(instance)))
            .isMatched(flag(instances.matchId(instance) != 0));

        final int type = instances.type(instance);
        final long set = instances.attributesSet(instance);
        final ListedRoomEncoder.AttributesEncoder values = room.attributesCount(Long.bitCount(set));
        for (long left = set; left != 0; left &= left - 1)
        {
            final int attribute = Long.numberOfTrailingZeros(left);
            values.next()
                .name(attributes.attributeName(type, attribute))
                .value(instances.attribute(instance, attribute))
                .kind(attributes.kind(type, attribute));
        }

        final ListedRoomEncoder.TagsEncoder tags = room.tagsCount(Long.bitCount(instances.tags(instance)));
        for (long left = instances.tags(instance); left != 0; left &= left - 1)
        {
            tags.next().name(attributes.tagName(type, Long.numberOfTrailingZeros(left)));
        }

        final DirectBuffer label = rooms.label(instance);
        final DirectBuffer region = directories.regions().nameOf(directories.nodes().byId(instances.nodeId(instance)));
        return room.putLabel(label, 0, label.capacity()).putRegion(region, 0, region.capacity()).limit();
    }

    private static BooleanType flag(final boolean isSet)
    {
        return isSet ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
