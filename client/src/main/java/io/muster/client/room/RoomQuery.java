package io.muster.client.room;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ConditionGroupEncoder;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.JoinRoomByFilterEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameStringEncoder;
import io.muster.codecs.WatchRoomsEncoder;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Selects the listed rooms of a game. All conditions must hold. Immutable; each method returns a new query. */
public final class RoomQuery
{
    /** Maximum number of rooms in a list. */
    public static final int ROOMS_MAX = 100;

    private static final int ROOMS_DEFAULT = 20;
    private static final int CONDITIONS_MAX = ConditionGroupEncoder.numInGroupMaxValue();

    final int roomsMax;
    final long afterInstanceId;

    private final byte[] gameType;
    private final BooleanType includesFull;
    private final List<RoomCondition> conditions;
    private final long types;
    private final String region;

    private record RoomCondition(long field, ConditionTest test, long low, long high)
    {
    }

    private RoomQuery(
        final byte[] gameType,
        final int roomsMax,
        final long afterInstanceId,
        final BooleanType includesFull,
        final List<RoomCondition> conditions,
        final long types,
        final String region)
    {
        this.gameType = gameType;
        this.roomsMax = roomsMax;
        this.afterInstanceId = afterInstanceId;
        this.includesFull = includesFull;
        this.conditions = conditions;
        this.types = types;
        this.region = region;
    }

    /** Returns a query for the 20 oldest rooms of a game that a player can join. */
    public static RoomQuery of(final String gameType)
    {
        return new RoomQuery(GameTypes.bytesOf(gameType), ROOMS_DEFAULT, 0, BooleanType.FALSE, List.of(), 0, "");
    }

    /** Sets the maximum length of the list, 1 to 100. */
    public RoomQuery limit(final int rooms)
    {
        if (rooms < 1 || rooms > ROOMS_MAX)
        {
            throw new IllegalArgumentException("a list has 1 to " + ROOMS_MAX + " rooms, not " + rooms);
        }
        return new RoomQuery(gameType, rooms, afterInstanceId, includesFull, conditions, types, region);
    }

    /** Continues after the last room of an earlier list. */
    public RoomQuery after(final long instanceId)
    {
        return new RoomQuery(gameType, roomsMax, instanceId, includesFull, conditions, types, region);
    }

    /** Includes rooms that are full, locked or matched, which spectators can still enter. */
    public RoomQuery includingFull()
    {
        return new RoomQuery(gameType, roomsMax, afterInstanceId, BooleanType.TRUE, conditions, types, region);
    }

    /**
     * Lists only rooms that fit some types. The list is refused with CLIENT_OUTDATED if no new room would fit them.
     *
     * @param hash from {@code player.versions().types(game)}; 0 for all rooms.
     */
    public RoomQuery types(final long hash)
    {
        return new RoomQuery(gameType, roomsMax, afterInstanceId, includesFull, conditions, hash, region);
    }

    /** Lists only the rooms of a region, such as {@code player.region()}; empty for all. A join cannot have one. */
    public RoomQuery region(final String name)
    {
        if (name.getBytes(StandardCharsets.UTF_8).length > NameStringEncoder.lengthMaxValue())
        {
            throw new IllegalArgumentException("the name of a region has at most 32 bytes");
        }
        return new RoomQuery(gameType, roomsMax, afterInstanceId, includesFull, conditions, types, name);
    }

    /** Adds the condition that an attribute has this word as its value. */
    public RoomQuery word(final String attribute, final String word)
    {
        return with(new RoomCondition(Keyword.of(attribute), ConditionTest.EQUAL, Keyword.of(word), 0));
    }

    /** Adds the condition that an attribute is a number from low to high, both inclusive. */
    public RoomQuery number(final String attribute, final long low, final long high)
    {
        return with(new RoomCondition(Keyword.of(attribute), ConditionTest.RANGE, low, high));
    }

    /** Adds the condition that the room has this tag. */
    public RoomQuery tag(final String tag)
    {
        return with(new RoomCondition(Keyword.of(tag), ConditionTest.TAGGED, 0, 0));
    }

    int encodeFind(final MutableDirectBuffer buffer)
    {
        final FindRoomsEncoder message = new FindRoomsEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).position(0).userId(0).nodeId(0)
            .afterInstanceId(afterInstanceId).putGameType(gameType, 0).roomsMax((short)roomsMax)
            .includesFull(includesFull).types(types);
        final FindRoomsEncoder.ConditionsEncoder group = message.conditionsCount(conditions.size());
        conditions.forEach((it) -> group.next().field(it.field).low(it.low).high(it.high).test(it.test));
        return message.region(region).limit();
    }

    int encodeWatch(final MutableDirectBuffer buffer, final long watchId)
    {
        final WatchRoomsEncoder message = new WatchRoomsEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).queryId(watchId).putGameType(gameType, 0)
            .roomsMax((short)roomsMax).includesFull(includesFull).types(types);
        final WatchRoomsEncoder.ConditionsEncoder group = message.conditionsCount(conditions.size());
        conditions.forEach((it) -> group.next().field(it.field).low(it.low).high(it.high).test(it.test));
        return message.region(region).limit();
    }

    int encodeJoin(final MutableDirectBuffer buffer, final byte[] joinData)
    {
        if (!region.isEmpty())
        {
            throw new IllegalArgumentException("a join has no region; find the rooms there, and join one by its id");
        }
        final JoinRoomByFilterEncoder message = new JoinRoomByFilterEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).putGameType(gameType, 0);
        final JoinRoomByFilterEncoder.ConditionsEncoder group = message.conditionsCount(conditions.size());
        conditions.forEach((it) -> group.next().field(it.field).low(it.low).high(it.high).test(it.test));
        return message.putJoinData(joinData, 0, joinData.length).limit();
    }

    private RoomQuery with(final RoomCondition condition)
    {
        if (conditions.size() == CONDITIONS_MAX)
        {
            throw new IllegalArgumentException("a query has at most " + CONDITIONS_MAX + " conditions");
        }
        final List<RoomCondition> all = new ArrayList<>(conditions);
        all.add(condition);
        return new RoomQuery(gameType, roomsMax, afterInstanceId, includesFull, List.copyOf(all), types, region);
    }
}
