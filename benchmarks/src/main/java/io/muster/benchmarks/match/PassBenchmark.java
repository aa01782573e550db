package io.muster.benchmarks.match;

import io.muster.console.command.WarmUp;
import io.muster.match.pool.TicketPool;
import io.muster.match.rule.RuleSet;
import io.muster.match.ticket.Member;

import java.util.Arrays;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.stream.DoubleStream;

/**
 * Measures one pass over a pool of new tickets, sorting included. The two other matchers are our own plain versions of
 * their methods, and know only the 1v1 rule.
 */
final class PassBenchmark
{
    private static final int ROUNDS = 9;
    private static final int WARM_UP_S = 10;

    private final TicketWorkload workload;
    private final RuleSet rules;
    private int matched;

    PassBenchmark(final TicketWorkload workload)
    {
        this.workload = workload;
        rules = TicketWorkload.definition(workload.name).rules;
    }

    /** Returns the players that the last pass has matched. */
    int matched()
    {
        return matched;
    }

    double musterMs(final int tickets)
    {
        return median(() ->
        {
            final TicketPool pool = new TicketPool(rules);
            for (int i = 0; i < tickets; i++)
            {
                final Member member = new Member();
                member.userId = i + 1;
                member.createdMs = i * 1_000L / tickets;
                rules.reader.read(member, workload.attributes[i], 0, 0);
                pool.add(member, 0);
            }
            return timed(() ->
            {
                pool.pass(1_000, Long.MAX_VALUE, (match) -> true);
                return tickets - pool.waiting();
            });
        });
    }

    /** Each ticket searches all others for the nearest one, as in Nakama, but without its text queries. */
    double searchAllMs(final int tickets)
    {
        return median(() -> timed(() -> searchAll(Arrays.copyOf(workload.skills, tickets))));
    }

    private int searchAll(final double[] skills)
    {
        int players = 0;
        for (int i = 0; i < skills.length; i++)
        {
            int best = i;
            double nearest = rules.reach(0);
            for (int k = 0; k < skills.length && !Double.isNaN(skills[i]); k++)
            {
                if (k != i && Math.abs(skills[i] - skills[k]) <= nearest)
                {
                    best = k;
                    nearest = Math.abs(skills[i] - skills[k]);
                }
            }
            if (best != i)
            {
                skills[i] = Double.NaN;
                skills[best] = Double.NaN;
                players += 2;
            }
        }
        return players;
    }

    /** Sorts the skills and pairs neighbours, whatever their age. */
    double sortAndSweepMs(final int tickets)
    {
        return median(() -> timed(() ->
        {
            final double[] skills = Arrays.copyOf(workload.skills, tickets);
            Arrays.sort(skills);
            int players = 0;
            for (int i = 1; i < tickets; i++)
            {
                if (skills[i] - skills[i - 1] <= rules.reach(0))
                {
                    players += 2;
                    i++;
                }
            }
            return players;
        }));
    }

    private double timed(final IntSupplier pass)
    {
        final long startNs = System.nanoTime();
        matched = pass.getAsInt();
        return (System.nanoTime() - startNs) / 1e6;
    }

    private static double median(final DoubleSupplier round)
    {
        new WarmUp(3, WARM_UP_S).run(round);
        return Math.rint(DoubleStream.generate(round).limit(ROUNDS).sorted().toArray()[ROUNDS / 2] * 1_000) / 1_000;
    }
}
