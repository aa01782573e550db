package io.muster.master.engine.seat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

/**
 * Takes several users to one instance, all or none, although some of them still play elsewhere. Rooms, parties and
 * matches begin such journeys, and {@link SeatAssigner} reports what happens to their members. Journeys depend on all
 * of these, so they implement this seam. Users and instances are given by slots.
 */
public interface JourneyKeeper
{
    /** Returns NONE if a user has no seat, or may leave its area now for a room or a match. */
    RefusalCode refusalOfMember(int user);

    /** True if the tables have room for a journey with so many members. */
    boolean hasRoomFor(int members);

    /** True if another member of a user's party plays in an instance, or is on its way to that layer. */
    boolean hasMateIn(int user, long instanceId);

    /** Begins a journey. The caller adds the members and calls {@link #depart}, all in the same command. */
    void begin(JourneyOrigin origin, int target);

    /**
     * Reserves a seat for a member.
     *
     * @param joinData of the player, the whole buffer. The state that its game hands over takes precedence.
     * @param ticket   the TicketAttributes of a matched player, the whole buffer; or empty.
     * @return the number of the seat.
     */
    int add(int user, DirectBuffer joinData, DirectBuffer ticket, short team, long partyId);

    /** Lets the members leave as soon as the target runs. */
    void depart();

    /** True if a user is on its way to a match. */
    boolean isMatched(int user);

    /** Notes that the ticket of a user ends unless its journey succeeds. Does nothing without a journey. */
    void cancelTicket(int user);

    /** True if a user waits in its target for the other members, and has no offer yet. */
    boolean isHeld(int user);

    /** True if the game has the offers of a user's journey, and has not answered them all. */
    boolean isArriving(int user);

    /** Returns all members of a user's journey once they have their offers, or null. Valid until the next call. */
    IntArrayList arrivingWith(int user);

    /** Continues the journeys to an instance that has started. */
    void onRunning(int instance);

    /**
     * Ends the journey of a user that is about to lose its seat or its offer, if there is one.
     *
     * @return true if the user was in the target. Then the caller has nothing left to do.
     */
    boolean onLosing(int user, SeatReason reason, RefusalCode code, DirectBuffer text);

    /** Ends the journeys to and from an instance that is about to close. */
    void onClosing(int instance, RefusalCode code, DirectBuffer text);

    /** Repeats what the former node of an instance may have missed. */
    void onTakenOver(int instance);
}
