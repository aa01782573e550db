package io.muster.match.pool;

import io.muster.match.ticket.Ticket;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RetryBudgetTest
{
    private static final int LARGE_POOL = 1_000;
    private static final long HALF_OF_THE_BUDGET = 50_000;

    private final RetryBudget budget = new RetryBudget();
    private final List<Ticket> tickets = Stream.generate(Ticket::new).limit(5).toList();

    @Test
    void shouldLetFailingTicketsTakeTurnsOldestFirst()
    {
        assertEquals(List.of(0, 1, 2, 3, 4), pass(LARGE_POOL));
        for (int round = 0; round < 300; round++)
        {
            assertEquals(List.of(0, 1), pass(LARGE_POOL));
            assertEquals(List.of(2, 3), pass(LARGE_POOL));
            assertEquals(List.of(4), pass(LARGE_POOL));
        }
    }

    @Test
    void shouldNotLimitASmallPool()
    {
        assertEquals(List.of(0, 1, 2, 3, 4), pass(Candidates.BATCH_MAX));
        assertEquals(List.of(0, 1, 2, 3, 4), pass(Candidates.BATCH_MAX));
    }

    /** Returns the tickets that may search. All searches fail. */
    private List<Integer> pass(final int poolSize)
    {
        final List<Integer> searched = new ArrayList<>();
        budget.beginPass(poolSize);
        for (final Ticket ticket : tickets)
        {
            ticket.phase = Ticket.TicketPhase.WAITING;
            if (budget.maySearch(ticket))
            {
                budget.onSearched(ticket, HALF_OF_THE_BUDGET);
                searched.add(tickets.indexOf(ticket));
            }
        }
        budget.endPass();
        return searched;
    }
}
