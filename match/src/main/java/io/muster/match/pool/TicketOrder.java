package io.muster.match.pool;

import io.muster.match.ticket.Ticket;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Tickets in the order of a number, and of their age if it is equal. New tickets are appended and merged in at the next
 * pass.
 */
final class TicketOrder
{
    Ticket[] tickets = new Ticket[16];
    long[] ranks = new long[16];
    int count;
    private Ticket[] spareTickets = {};
    private long[] spareRanks = {};
    private int sorted;

    void append(final Ticket ticket, final long rank)
    {
        if (count == tickets.length)
        {
            tickets = Arrays.copyOf(tickets, count + count / 8);
            ranks = Arrays.copyOf(ranks, tickets.length);
        }
        tickets[count] = ticket;
        ranks[count++] = rank;
    }

    /** Removes the tickets that do not wait, and sorts the new ones in. */
    void update(final Consumer<Ticket> onRemoved)
    {
        int kept = 0;
        int keptSorted = 0;
        for (int i = 0; i < count; i++)
        {
            if (tickets[i].phase != Ticket.TicketPhase.WAITING)
            {
                onRemoved.accept(tickets[i]);
                continue;
            }
            if (kept != i)
            {
                tickets[kept] = tickets[i];
                ranks[kept] = ranks[i];
            }
            kept++;
            keptSorted = i < sorted ? kept : keptSorted;
        }
        count = kept;
        sort(keptSorted, count);
        merge(0, keptSorted, count);
        sorted = count;
    }

    private void sort(final int from, final int to)
    {
        if (to - from > 1)
        {
            final int middle = from + to >>> 1;
            sort(from, middle);
            sort(middle, to);
            merge(from, middle, to);
        }
    }

    private void merge(final int from, final int middle, final int to)
    {
        if (from == middle || middle == to || !isAfter(middle - 1, ranks[middle], tickets[middle]))
        {
            return;
        }
        if (spareRanks.length < to - middle)
        {
            spareRanks = new long[(to - middle) * 5 / 4];
            spareTickets = new Ticket[spareRanks.length];
        }
        System.arraycopy(ranks, middle, spareRanks, 0, to - middle);
        System.arraycopy(tickets, middle, spareTickets, 0, to - middle);
        int left = middle - 1;
        for (int right = to - middle - 1, at = to - 1; right >= 0; at--)
        {
            final boolean isLeft = left >= from && isAfter(left, spareRanks[right], spareTickets[right]);
            ranks[at] = isLeft ? ranks[left] : spareRanks[right];
            tickets[at] = isLeft ? tickets[left--] : spareTickets[right--];
        }
    }

    private boolean isAfter(final int index, final long rank, final Ticket ticket)
    {
        return ranks[index] > rank || ranks[index] == rank && tickets[index].createdMs > ticket.createdMs;
    }
}
