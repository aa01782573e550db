package io.muster.codecs.seat;

/** The fixed limits of parties. */
public final class PartyLimits
{
    /** The tickets of parties have ids from this one on, so that they differ from the ids that players choose. */
    public static final long TICKET_ID_MIN = 1L << 62;
    /** The time after which an invitation expires. */
    public static final long INVITATION_MS = 60_000;
    /** Open invitations of one party. More are refused with PARTY_INVITATIONS_FULL. */
    public static final int INVITATIONS_SENT_MAX = 16;
    /** Open invitations for one user. More are refused with PARTY_INVITATIONS_FULL. */
    public static final int INVITATIONS_RECEIVED_MAX = 8;

    private PartyLimits()
    {
    }
}
