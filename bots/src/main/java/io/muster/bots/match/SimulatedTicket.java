package io.muster.bots.match;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TicketState;
import io.muster.codecs.match.PlayerAttributes;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The ticket of a simulated player. It accepts every match, and cancels one ticket in ten at about the time of its
 * match.
 */
public final class SimulatedTicket implements TicketListener
{
    private static final int CANCELS_ONE_IN = 10;
    private static final int CANCEL_WITHIN_NS = 100_000_000;
    private static final long SILENCE_MAX_NS = TimeUnit.SECONDS.toNanos(25);
    /** Session nodes estimate the time of the log, and differ by up to this after an outage of the master. */
    private static final int CLOCK_ERROR_MS = 6_000;

    private final Player player;
    private final TicketCounts counts;
    private final Consumer<String> problems;
    private final Predicate<RefusalCode> isExpected;
    private long id;
    private long nowNs;
    private long submittedNs;
    private long confirmedNs;
    private long cancelAfterNs;
    private int ageMs;
    private boolean isOpen;
    private boolean isLost;

    public SimulatedTicket(final Player player, final TicketCounts counts, final Consumer<String> problems)
    {
        this(player, counts, problems, (code) -> false);
    }

    /** @param isExpected true for a code with which an announced outage ends a ticket. */
    public SimulatedTicket(
        final Player player, final TicketCounts counts, final Consumer<String> problems,
        final Predicate<RefusalCode> isExpected)
    {
        this.isExpected = isExpected;
        this.player = player;
        this.counts = counts;
        this.problems = problems;
    }

    /** @return false if the player is not logged in. */
    public boolean submit(final String queue, final Random random, final long newNowNs)
    {
        isOpen = player.tickets().submit(new TicketRequest(++id, queue, new PlayerAttributes()), this);
        counts.submitted += isOpen ? 1 : 0;
        nowNs = newNowNs;
        submittedNs = nowNs;
        confirmedNs = nowNs;
        ageMs = 0;
        isLost = false;
        cancelAfterNs = random.nextInt(CANCELS_ONE_IN) == 0 ? random.nextInt(CANCEL_WITHIN_NS) : Long.MAX_VALUE;
        return isOpen;
    }

    /** @return true while the ticket is open. */
    public boolean poll(final long newNowNs, final boolean isStopping)
    {
        nowNs = newNowNs;
        if (isOpen && cancelAfterNs >= 0 && (isStopping || nowNs - submittedNs >= cancelAfterNs))
        {
            cancelAfterNs = -1;
            player.tickets().cancel();
        }
        // No match node can reach a player that has no connection.
        confirmedNs = player.state() == PlayerState.ATTACHED ? confirmedNs : nowNs;
        if (isOpen && nowNs - confirmedNs > SILENCE_MAX_NS)
        {
            lose("no match node has its ticket");
        }
        return isOpen;
    }

    /** Restarts the time in which a match node must confirm the ticket. */
    public void excuseSilence()
    {
        confirmedNs = nowNs;
    }

    private void lose(final String sentence)
    {
        if (!isLost)
        {
            isLost = true;
            counts.lost++;
            problems.accept(sentence);
        }
    }

    public void onSeatGranted()
    {
        if (isOpen)
        {
            counts.matched++;
            counts.waitsMs.recordValue(TimeUnit.NANOSECONDS.toMillis(nowNs - submittedNs));
        }
        else
        {
            counts.twice++;
            problems.accept("got a seat for a ticket that had ended");
        }
        isOpen = false;
    }

    @Override
    public void onStatus(final TicketState state, final int waitedMs, final int expectedWaitMs)
    {
        if (waitedMs < ageMs - CLOCK_ERROR_MS)
        {
            lose("its ticket lost its age");
        }
        ageMs = waitedMs;
        confirmedNs = state == TicketState.SENT ? confirmedNs : nowNs;
    }

    @Override
    public void onProposed(final int answerWithinMs)
    {
        player.tickets().answer(true);
    }

    @Override
    public void onEnded(final RefusalCode code, final String detail)
    {
        isOpen = false;
        if (code == RefusalCode.TICKET_CANCELLED && cancelAfterNs < 0)
        {
            counts.cancelled++;
        }
        else if (code == RefusalCode.TICKET_TIMED_OUT)
        {
            counts.timedOut++;
        }
        else if (!isExpected.test(code))
        {
            lose("its ticket ended with " + code + " " + detail);
        }
    }
}
