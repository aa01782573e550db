package io.muster.client.area;

import io.muster.client.facet.FacetChannel;
import io.muster.codecs.JoinBytesEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.player.Messages.Travel;

/**
 * Enters areas, and travels between instances.
 * <p>
 * Each method is a request like {@code Player.create}. It returns the number of the request, or 0 if eight have no
 * reply yet or the player is not logged in. The player's listener gets {@code onSeatGranted} or
 * {@code onRequestRefused}.
 * <p>
 * A player that has a seat is transferred, if its game agrees. The listener then first gets {@code onSeatClosed} with
 * the reason {@code TRANSFERRED}. If the other game declines after that, the refusal is followed by
 * {@code onSeatGranted} for the former seat, with the request 0; or by a second {@code onSeatClosed} if the former
 * game has ended.
 */
public final class PlayerAreas
{
    private final FacetChannel channel;

    /** Applications get the object from {@code player.areas()}. */
    public PlayerAreas(final FacetChannel channel)
    {
        this.channel = channel;
    }

    /** Enters an area without join data. */
    public long enter(final String area)
    {
        return enter(area, new byte[0]);
    }

    /**
     * Enters the best layer of an area: that of the player's party, if it has room.
     *
     * @param joinData up to 256 bytes for the game. In a transfer the game gets the state from the former game instead.
     * @throws IllegalArgumentException if the name is not 1 to 12 of {@code a-z 0-9 - _ .}, or the data is too long.
     */
    public long enter(final String area, final byte[] joinData)
    {
        return travel(Keyword.of(area), 0, joinData);
    }

    /** Travels to a running instance, such as the layer of a friend. */
    public long travelTo(final long instanceId)
    {
        return travel(Keyword.NONE, instanceId, new byte[0]);
    }

    private long travel(final long area, final long instanceId, final byte[] joinData)
    {
        if (joinData.length > JoinBytesEncoder.lengthMaxValue())
        {
            throw new IllegalArgumentException("data of a player who joins has at most 256 bytes");
        }

        return channel.request(new Travel().area(Keyword.text(area)).instanceId(instanceId).joinData(joinData));
    }
}
