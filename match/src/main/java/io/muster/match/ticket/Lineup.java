package io.muster.match.ticket;

import java.util.Arrays;

/** Tickets with their teams: a match, or the beginning of one. */
public final class Lineup
{
    private final Ticket[] tickets;
    private final int[] teams;
    private final Member[][] members;
    private final int[] sizes;
    private int count;
    private int players;

    public Lineup(final int teamCount, final int playersMax)
    {
        tickets = new Ticket[playersMax];
        teams = new int[playersMax];
        members = new Member[teamCount][playersMax];
        sizes = new int[teamCount];
    }

    /** Adds a ticket to a team. The players of a running instance keep their own teams. */
    public void add(final Ticket ticket, final int team)
    {
        tickets[count] = ticket;
        teams[count] = team;
        seat(count++);
        players += ticket.players;
    }

    private void seat(final int index)
    {
        for (Member member = tickets[index].first; member != null; member = member.next)
        {
            final int team = teamOf(index, member);
            members[team][sizes[team]++] = member;
        }
    }

    public void removeLast()
    {
        count--;
        for (Member member = tickets[count].first; member != null; member = member.next)
        {
            sizes[teamOf(count, member)]--;
        }
        players -= tickets[count].players;
    }

    /** Exchanges the teams of two tickets. */
    public void swap(final int one, final int other)
    {
        final int team = teams[one];
        teams[one] = teams[other];
        teams[other] = team;
        Arrays.fill(sizes, 0);
        for (int i = 0; i < count; i++)
        {
            seat(i);
        }
    }

    public void clear()
    {
        count = 0;
        players = 0;
        Arrays.fill(sizes, 0);
    }

    public Lineup copy(final Lineup source)
    {
        clear();
        for (int i = 0; i < source.count; i++)
        {
            add(source.tickets[i], source.teams[i]);
        }
        return this;
    }

    /** Returns the number of tickets. */
    public int count()
    {
        return count;
    }

    public int players()
    {
        return players;
    }

    public Ticket ticket(final int index)
    {
        return tickets[index];
    }

    public int teamOf(final int index)
    {
        return teams[index];
    }

    public int teamOf(final int index, final Member member)
    {
        return tickets[index].isBackfill() ? member.team : teams[index];
    }

    public int teamCount()
    {
        return sizes.length;
    }

    public int size(final int team)
    {
        return sizes[team];
    }

    public Member member(final int team, final int index)
    {
        return members[team][index];
    }

    /** True if it fills a running instance, whose ticket is always the first. */
    public boolean isBackfill()
    {
        return tickets[0].isBackfill();
    }
}
