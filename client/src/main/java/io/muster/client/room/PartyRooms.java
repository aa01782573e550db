package io.muster.client.room;

import io.muster.client.facet.FacetChannel;
import io.muster.client.request.InstanceOptions;
import io.muster.client.request.RequestWriter;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.player.Messages.FollowParty;
import io.muster.codecs.player.Messages.SetPartyJoinData;
import io.muster.codecs.player.Messages.TravelWithParty;
import org.agrona.ExpandableArrayBuffer;

/**
 * Enters rooms with the whole party, for its leader. All members get a seat, or none does.
 * <p>
 * Each method is a request like those of {@link PlayerRooms}. The leader's listener gets {@code onSeatGranted} or
 * {@code onRequestRefused}; the listeners of the other members get {@code onSeatGranted} with the request 0. The game
 * gets the leader's join data with each member that has not called {@link #setJoinData}.
 */
public final class PartyRooms
{
    private static final byte[] NO_BYTES = {};

    private final RequestWriter requests = new RequestWriter(true);
    private final FacetChannel channel;

    /** Applications get the object from {@code player.party().rooms()}. */
    public PartyRooms(final FacetChannel channel)
    {
        this.channel = channel;
    }

    /** Joins or creates a room with the default options. */
    public long joinOrCreate(final String gameType)
    {
        return joinOrCreate(gameType, InstanceOptions.DEFAULT);
    }

    /** Joins a room as {@link PlayerRooms#joinOrCreate} does, but only one with seats for all members. */
    public long joinOrCreate(final String gameType, final InstanceOptions options)
    {
        return channel.requestAnyInstance(
            requests.message(), requests.createRoom(GameTypes.bytesOf(gameType), options, true, false, false));
    }

    /** Creates a room. */
    public long create(final String gameType, final InstanceOptions options, final RoomAccess access)
    {
        return channel.request(requests.message(),
            requests.createRoom(GameTypes.bytesOf(gameType), options, false, access.isUnlisted, access.hasCode));
    }

    /** Joins a room by its id, without join data. */
    public long join(final long instanceId)
    {
        return join(instanceId, NO_BYTES);
    }

    /** Joins a room by its id. @param joinData up to 256 bytes for the game. */
    public long join(final long instanceId, final byte[] joinData)
    {
        return channel.request(requests.message(), requests.joinRoom(instanceId, Keyword.NONE, false, joinData));
    }

    /** Joins a room by its code, without join data. */
    public long joinByCode(final String code)
    {
        return joinByCode(code, NO_BYTES);
    }

    /** Joins a room by its code; see {@link PlayerRooms#joinByCode(String, byte[])}. */
    public long joinByCode(final String code, final byte[] joinData)
    {
        return channel.request(requests.message(), requests.joinRoom(0, RoomSession.codeOf(code), false, joinData));
    }

    /** Joins a room by a filter, without join data. */
    public long join(final RoomQuery filter)
    {
        return join(filter, NO_BYTES);
    }

    /**
     * Joins the oldest open room that has seats for all members and meets the conditions of a query. Without such a
     * room the request is refused with {@code NO_ROOM_FOUND}.
     *
     * @param filter only its game and its conditions count.
     * @throws IllegalArgumentException if the join data has more than 256 bytes.
     */
    public long join(final RoomQuery filter, final byte[] joinData)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return channel.requestAnyInstance(buffer, filter.encodeJoin(buffer, checked(joinData)));
    }

    /** Takes the party to an area. @param joinData up to 256 bytes for the game. */
    public long enter(final String area, final byte[] joinData)
    {
        return channel.request(new TravelWithParty().area(area).joinData(checked(joinData)));
    }

    /** Takes the party to a running instance, such as a layer. @param joinData up to 256 bytes for the game. */
    public long travelTo(final long instanceId, final byte[] joinData)
    {
        return channel.request(new TravelWithParty().instanceId(instanceId).joinData(checked(joinData)));
    }

    /** Travels alone to the leader, or else to another member. Each member may call this method. */
    public long follow(final byte[] joinData)
    {
        return channel.request(new FollowParty().joinData(checked(joinData)));
    }

    /**
     * Sets this member's join data for the rooms of the party, in place of the leader's, until it leaves the party. The
     * reply is {@code PartyListener.onApplied}.
     */
    public long setJoinData(final byte[] joinData)
    {
        return channel.request(new SetPartyJoinData().joinData(checked(joinData)));
    }

    private static byte[] checked(final byte[] joinData)
    {
        if (joinData.length > RequestWriter.JOIN_BYTES_MAX)
        {
            throw new IllegalArgumentException("data of a player who joins has at most 256 bytes");
        }
        return joinData;
    }
}
