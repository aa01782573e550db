package io.muster.failover.rule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static io.muster.failover.rule.ModelState.CANVASSING;
import static io.muster.failover.rule.ModelState.ENTRIES_MAX;
import static io.muster.failover.rule.ModelState.FOLLOWING;
import static io.muster.failover.rule.ModelState.LEADING;
import static io.muster.failover.rule.ModelState.MEMBERS;
import static io.muster.failover.rule.ModelState.TERMS_MAX;

/** The transitions of a small model of a cluster, and the property that must hold in every state. */
final class CommitModel
{
    /** A transition in words, and the state after it. */
    record ModelTransition(String sentence, ModelState state)
    {
    }

    private final CommitRule rule;

    CommitModel(final CommitRule rule)
    {
        this.rule = rule;
    }

    /** Returns all possible transitions of a state. */
    List<ModelTransition> next(final ModelState state)
    {
        final List<ModelTransition> steps = new ArrayList<>();
        for (int a = 0; a < MEMBERS; a++)
        {
            append(steps, state, a);
            commit(steps, state, a);
            restart(steps, state, a);
            for (int b = 0; b < MEMBERS; b++)
            {
                if (b != a)
                {
                    replicate(steps, state, a, b);
                    report(steps, state, a, b);
                    join(steps, state, a, b);
                    execute(steps, state, a, b);
                    witness(steps, state, a, b);
                    elect(steps, state, a, b);
                }
            }
        }
        return steps;
    }

    /** Describes a violation, or null: an acknowledged entry is missing in the log of a later leader. */
    String violation(final ModelState state)
    {
        for (int leader = 0; leader < MEMBERS; leader++)
        {
            for (int i = 0; state.role[leader] == LEADING && i < ENTRIES_MAX; i++)
            {
                final int term = state.acknowledged[i];
                if (term != 0 && state.logTerm[leader] > state.acknowledgedIn[i] && state.log[leader][i] != term)
                {
                    return "entry " + (i + 1) + " of term " + term + " was acknowledged, and " + name(leader) +
                        " leads term " + state.logTerm[leader] + " without it";
                }
            }
        }
        return null;
    }

    private static void append(final List<ModelTransition> steps, final ModelState state, final int leader)
    {
        final int position = state.position(leader);
        if (state.role[leader] == LEADING && position < ENTRIES_MAX)
        {
            final ModelState next = state.copy();
            next.log[leader][position] = state.logTerm[leader];
            steps.add(new ModelTransition(name(leader) + " appends entry " + (position + 1) + " of term " +
                state.logTerm[leader], next));
        }
    }

    /** Replicates the next entry to a follower, which acknowledges it. */
    private static void replicate(final List<ModelTransition> steps, final ModelState state, final int leader,
        final int follower)
    {
        final int position = state.position(follower);
        if (isFollowing(state, follower, leader) && position < state.position(leader))
        {
            final ModelState next = state.copy();
            next.log[follower][position] = state.log[leader][position];
            next.count(leader, follower, position + 1);
            steps.add(new ModelTransition(name(leader) + " replicates entry " + (position + 1) + " to " +
                name(follower), next));
        }
    }

    /** A canvassing member reports its position, and the leader counts it or not, depending on the rule. */
    private void report(final List<ModelTransition> steps, final ModelState state, final int leader, final int member)
    {
        final boolean isReceived = state.role[leader] == LEADING && state.role[member] == CANVASSING &&
            state.logTerm[member] <= state.logTerm[leader];
        if (isReceived && rule != CommitRule.TERM_CHECK && state.counted(leader, member) != state.position(member))
        {
            final ModelState next = state.copy();
            next.count(leader, member, state.position(member));
            steps.add(new ModelTransition(name(member) + ", whose log is of term " + state.logTerm[member] +
                ", reports to " +
                name(leader) + " its position " + state.position(member), next));
        }
    }

    /**
     * A canvassing member finds a leader. It truncates entries that the leader does not have, and follows once it has
     * all entries of the leader from earlier terms.
     */
    private static void join(final List<ModelTransition> steps, final ModelState state, final int leader,
        final int member)
    {
        if (state.role[leader] != LEADING || state.role[member] != CANVASSING ||
            state.votedTerm[member] > state.logTerm[leader])
        {
            return;
        }
        final ModelState next = state.copy();
        int same = 0;
        while (same < ENTRIES_MAX && state.log[member][same] != 0 &&
            state.log[member][same] == state.log[leader][same])
        {
            same++;
        }
        int has = same;
        Arrays.fill(next.log[member], same, ENTRIES_MAX, 0);
        while (has < state.position(leader) && state.log[leader][has] < state.logTerm[leader])
        {
            next.log[member][has] = state.log[leader][has];
            has++;
        }
        next.role[member] = FOLLOWING;
        next.logTerm[member] = state.logTerm[leader];
        next.votedTerm[member] = state.logTerm[leader];
        next.count(leader, member, has);
        steps.add(new ModelTransition(name(member) + " follows " + name(leader) + " in term " + state.logTerm[leader] +
            ", keeps " + same + " of its " + state.position(member) + " entries and has " + has, next));
    }

    /** The leader applies what a quorum has by its count, and acknowledges it, unless it needs a witness first. */
    private void commit(final List<ModelTransition> steps, final ModelState state, final int leader)
    {
        // The leader and the better of the others are a quorum.
        final int other = Arrays.stream(state.counted[leader]).max().orElseThrow();
        final int commit = Math.min(other, state.position(leader));
        final int executed = ModelState.length(state.executed[leader]);
        if (state.role[leader] != LEADING || commit <= executed)
        {
            return;
        }
        final ModelState next = state.copy();
        for (int i = executed; i < commit; i++)
        {
            next.executed[leader][i] = state.log[leader][i];
            if (rule != CommitRule.WITNESSED)
            {
                acknowledge(next, leader, i);
            }
        }
        steps.add(new ModelTransition(name(leader) + ", which has " + state.position(leader) + ", counts " + other +
            " and commits entry " + commit + (rule == CommitRule.WITNESSED ? "" : ", acknowledged"), next));
    }

    /** Records the first acknowledgement of an entry. */
    private static void acknowledge(final ModelState state, final int leader, final int index)
    {
        if (state.acknowledged[index] == 0)
        {
            state.acknowledged[index] = state.executed[leader][index];
            state.acknowledgedIn[index] = state.logTerm[leader];
        }
    }

    /** A follower learns the commit position, and applies the entries up to it that it has. */
    private static void execute(final List<ModelTransition> steps, final ModelState state, final int leader,
        final int follower)
    {
        final int executed = ModelState.length(state.executed[follower]);
        final int commit = Math.min(ModelState.length(state.executed[leader]), state.position(follower));
        if (isFollowing(state, follower, leader) && commit > executed)
        {
            final ModelState next = state.copy();
            System.arraycopy(state.log[follower], executed, next.executed[follower], executed, commit - executed);
            steps.add(new ModelTransition(name(follower) + " executes up to entry " + commit, next));
        }
    }

    /** A member reports what it has applied; if the results are equal, the leader acknowledges the entries. */
    private void witness(final List<ModelTransition> steps, final ModelState state, final int leader, final int other)
    {
        if (rule != CommitRule.WITNESSED || state.role[leader] != LEADING)
        {
            return;
        }
        final int mismatch = Arrays.mismatch(state.executed[leader], state.executed[other]);
        // A digest covers all earlier entries, so after a difference no later digest is equal.
        final int same = Math.min(ModelState.length(state.executed[leader]), ModelState.length(state.executed[other]));
        final int witnessed = mismatch < 0 || mismatch >= same ? same : 0;
        if (witnessed > ModelState.length(state.acknowledged))
        {
            final ModelState next = state.copy();
            for (int i = 0; i < witnessed; i++)
            {
                acknowledge(next, leader, i);
            }
            steps.add(new ModelTransition(name(other) + " has applied up to entry " + witnessed + " alike, and " +
                name(leader) +
                " acknowledges it", next));
        }
    }

    /** A process restarts: it keeps its log and its vote, and loses its applied state. */
    private static void restart(final List<ModelTransition> steps, final ModelState state, final int member)
    {
        if (state.role[member] != CANVASSING)
        {
            final ModelState next = state.copy();
            next.role[member] = CANVASSING;
            Arrays.fill(next.executed[member], 0);
            Arrays.fill(next.counted[member], 0);
            steps.add(new ModelTransition(name(member) + " restarts with " + state.position(member) + " entries",
                next));
        }
    }

    /** A candidate needs one vote besides its own: of a member that has not voted in the term and has no newer log. */
    private static void elect(final List<ModelTransition> steps, final ModelState state, final int candidate,
        final int voter)
    {
        final int term = Math.max(state.votedTerm[candidate], state.votedTerm[voter]) + 1;
        final int order = Integer.compare(state.logTerm[candidate], state.logTerm[voter]);
        final boolean isLonger = order > 0 || order == 0 && state.position(candidate) >= state.position(voter);
        if (term > TERMS_MAX || !isLonger || state.role[candidate] == LEADING)
        {
            return;
        }
        final ModelState next = state.copy();
        next.role[candidate] = LEADING;
        next.logTerm[candidate] = term;
        next.votedTerm[candidate] = term;
        next.votedTerm[voter] = term;
        next.role[voter] = CANVASSING;
        Arrays.fill(next.counted[voter], 0);
        Arrays.fill(next.counted[candidate], 0);
        steps.add(new ModelTransition(name(candidate) + " is elected for term " + term + " by " + name(voter), next));
    }

    private static boolean isFollowing(final ModelState state, final int follower, final int leader)
    {
        return state.role[leader] == LEADING && state.role[follower] == FOLLOWING &&
            state.logTerm[follower] == state.logTerm[leader];
    }

    private static String name(final int member)
    {
        return String.valueOf((char)('A' + member));
    }
}
