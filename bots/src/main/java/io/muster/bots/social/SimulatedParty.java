package io.muster.bots.social;

import io.muster.client.Player;
import io.muster.client.party.PartyOptions;
import io.muster.client.ticket.TicketListener;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Simulated players that queue together whenever all of them are idle. The first member leads. */
final class SimulatedParty
{
    static final int SIZE = 2;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    final ChannelLedger channel;

    private final List<Player> members = new ArrayList<>();
    private final Set<Player> idle = new HashSet<>();
    private final Set<Player> queued = new HashSet<>();
    private final SocialCounts counts;
    private final String queue;
    private final Consumer<String> problems;
    private final Predicate<RefusalCode> isExpected;
    private long createSeq;
    private long submitSeq;
    private long cancelSeq;
    private long submittedNs;
    private long instanceId;
    private int seated;

    /** @param problems of the leader. */
    SimulatedParty(final SocialCounts counts, final String queue, final Consumer<String> problems,
        final Predicate<RefusalCode> isExpected)
    {
        this.isExpected = isExpected;
        this.counts = counts;
        this.queue = queue;
        this.problems = problems;
        channel = new ChannelLedger(counts);
    }

    void add(final Player member)
    {
        members.add(member);
        member.party().prepareTicket(new PlayerAttributes(), new TicketListener()
        {
            @Override
            public void onProposed(final int answerWithinMs)
            {
                member.tickets().answer(true);
            }

            @Override
            public void onEnded(final RefusalCode code, final String detail)
            {
                queued.remove(member);
                if (code != RefusalCode.TICKET_TIMED_OUT && (code != RefusalCode.TICKET_CANCELLED || cancelSeq == 0) &&
                    !isExpected.test(code))
                {
                    problems.accept("the ticket of its party ended with " + code + " " + detail);
                }
            }
        });
    }

    /** Creates the party, or joins it by its code. @return false if the member must wait for the leader. */
    boolean enter(final Player member)
    {
        if (member == leader())
        {
            createSeq = member.party().create(PartyOptions.DEFAULT.open());
            counts.parties += createSeq == 0 ? 0 : 1;
            return createSeq != 0;
        }

        return leader().party().current().map((party) -> member.party().joinByCode(party.code()) != 0).orElse(false);
    }

    void onIdle(final Player member)
    {
        idle.add(member);
    }

    /** Submits or cancels the ticket. @return true while the member waits for the others or for a seat. */
    boolean poll(final Player member, final long nowNs, final boolean isStopping)
    {
        if (isStopping)
        {
            idle.remove(member);
        }
        if (member == leader() && isStopping && cancelSeq == 0 && queued.contains(member))
        {
            cancelSeq = member.party().cancelTicket();
        }
        else if (member == leader() && idle.size() == members.size() &&
            (submitSeq == 0 || nowNs - submittedNs >= RETRY_NS))
        {
            submit(nowNs);
        }

        return idle.contains(member) || queued.contains(member);
    }

    private void submit(final long nowNs)
    {
        submitSeq = leader().party().submitTicket(queue);
        submittedNs = nowNs;
        if (submitSeq != 0)
        {
            queued.addAll(idle);
            idle.clear();
            seated = 0;
        }
    }

    void onSeatGranted(final Player member)
    {
        if (!queued.remove(member) || seated > 0 && member.instanceId() != instanceId)
        {
            problems.accept("a member of its party got a seat of its own in instance " + member.instanceId());
        }
        else
        {
            instanceId = member.instanceId();
            counts.partyMatches += ++seated == members.size() ? 1 : 0;
        }
    }

    /** @return true if the refusal is no error: a match may come before the cancel. */
    boolean onRefused(final Player member, final long requestSeq)
    {
        if (member == leader() && requestSeq == submitSeq)
        {
            queued.clear();
        }

        return member == leader() && requestSeq == cancelSeq;
    }

    private Player leader()
    {
        return members.get(0);
    }
}
