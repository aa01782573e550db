package io.muster.match.ticket;

/** Players that are matched together: one player, a party, or the players of a running instance with free seats. */
public final class Ticket
{
    /** The place of a ticket in its life. */
    public enum TicketPhase
    {
        WAITING, MATCHED, REMOVED
    }

    /** The search that a ticket is due, because its last one failed at a limit. The last value is due first. */
    public enum NextSearch
    {
        /** Its searches were complete. */
        NONE,
        /** Even a deep search failed at a limit. */
        GIVEN_UP,
        /** The search did not try all lineups. */
        DEEP,
        /** The search did not see all tickets. */
        WIDE;

        /** Returns the one that comes first. */
        public NextSearch or(final NextSearch other)
        {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    public Member first;
    /** The linked players that it must not meet, such as those that have left its running instance; or null. */
    public Member former;
    public long createdMs;
    /** The value by which tickets are sorted, such as the mean rating of its players. */
    public double key;
    public short players;
    /** The free seats of a running instance; 0 for other tickets. */
    public short seatsFree;
    /** The number of expansion times that its age has reached. */
    public short stage;
    public TicketPhase phase;
    /** Its index among the sorted tickets of the pool. */
    public int index;
    /** A bit for the hash of each region in which it can play at its stage; 0 if the rules refuse it alone. */
    public int regions;
    /** Its regions before any expansion. */
    public int firstRegions;
    /** The number of its players in each role of the rules, one byte each. */
    public long roles;
    /** The lowest stage at which it has not searched; above its stage if it has searched at all of them. */
    public short openStage;
    /** The lowest stage for its next search. */
    public short cutStage;
    public NextSearch nextSearch;
    /** The round in which its last search failed; 0 if it has not searched at its stage. */
    public byte failedRound;
    public boolean isListed;
    /** True if it is new or its rules have relaxed since the last update of the pool. */
    public boolean isChanged;
    /** True if older tickets with its key have used up its quick search, so that it must search past them. */
    public boolean isHidden;
    public boolean hasBlocks;

    /** Makes this the ticket of linked members. It is as old as the newest of them. */
    public Ticket of(final Member firstMember)
    {
        first = firstMember;
        former = null;
        createdMs = 0;
        players = 0;
        seatsFree = 0;
        hasBlocks = false;
        for (Member member = first; member != null; member = member.next)
        {
            member.ticket = this;
            createdMs = Math.max(createdMs, member.createdMs);
            hasBlocks |= member.blocked != 0 || member.blockedAccounts.length > 0;
            players++;
        }
        return this;
    }

    public boolean isBackfill()
    {
        return seatsFree > 0;
    }

    /** Keeps a user out of all further matches of this ticket. */
    public void exclude(final long userId)
    {
        final Member excluded = new Member();
        excluded.userId = userId;
        excluded.next = former;
        former = excluded;
    }

    /** True if a user is one of its players. */
    public boolean has(final long userId)
    {
        Member member = first;
        while (member != null && member.userId != userId)
        {
            member = member.next;
        }
        return member != null;
    }

    /** True if a player of one ticket has blocked a player of the other, or is a former player of the other. */
    public boolean conflictsWith(final Ticket other)
    {
        for (Member one = first; one != null && (hasBlocks || other.hasBlocks); one = one.next)
        {
            for (Member two = other.first; two != null; two = two.next)
            {
                if (one.blocks(two) || two.blocks(one))
                {
                    return true;
                }
            }
        }
        return hasFormerPlayerOf(other) || other.hasFormerPlayerOf(this);
    }

    /** True if one of its players has left the running instance of another ticket, or was declined by its game. */
    public boolean hasFormerPlayerOf(final Ticket other)
    {
        for (Member one = other.former; one != null; one = one.next)
        {
            for (Member two = first; two != null; two = two.next)
            {
                if (one.isSamePlayer(two))
                {
                    return true;
                }
            }
        }
        return false;
    }
}
