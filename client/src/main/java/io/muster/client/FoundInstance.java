package io.muster.client;

/**
 * An instance with a free seat at the time of the query. The seat may be taken in the meantime.
 *
 * @param instanceId for {@link Player#join}.
 * @param seatsTaken number of taken and reserved seats.
 * @param seatsMax   total number of seats.
 */
public record FoundInstance(long instanceId, int seatsTaken, int seatsMax)
{
}
