package io.muster.failover.rule;

import java.util.Arrays;

/**
 * The state of three members and of the acknowledged entries, small enough to be packed into one long. An entry is
 * identified by its term and index, since a term has one leader.
 */
final class ModelState
{
    static final int MEMBERS = 3;
    static final int ENTRIES_MAX = 2;
    static final int TERMS_MAX = 3;

    static final int CANVASSING = 0;
    static final int FOLLOWING = 1;
    static final int LEADING = 2;

    private static final int BITS = 2;

    /** Terms of the entries in a member's log; 0: no entry. */
    final int[][] log = new int[MEMBERS][ENTRIES_MAX];
    /** Terms of the entries that a member has applied. They stay applied when the log is truncated. */
    final int[][] executed = new int[MEMBERS][ENTRIES_MAX];
    /** The last term in which a member followed or led. */
    final int[] logTerm = new int[MEMBERS];
    /** The last term in which a member voted, which survives a restart. */
    final int[] votedTerm = new int[MEMBERS];
    final int[] role = new int[MEMBERS];
    /** Positions of the other members as a leader counts them, by leader and by distance from it in id order. */
    final int[][] counted = new int[MEMBERS][MEMBERS - 1];
    /** Terms of the entries that were acknowledged to clients. */
    final int[] acknowledged = new int[ENTRIES_MAX];
    /** Terms of the leaders that acknowledged them. */
    final int[] acknowledgedIn = new int[ENTRIES_MAX];

    /** All members are in term 1, member 0 leads, and no entry is acknowledged. */
    static ModelState initial()
    {
        final ModelState state = new ModelState();
        Arrays.fill(state.logTerm, 1);
        Arrays.fill(state.votedTerm, 1);
        Arrays.fill(state.role, FOLLOWING);
        state.role[0] = LEADING;
        return state;
    }

    static ModelState of(final long packed)
    {
        final ModelState state = new ModelState();
        state.pack(packed, false);
        return state;
    }

    ModelState copy()
    {
        return of(packed());
    }

    long packed()
    {
        return pack(0, true);
    }

    private long pack(final long packed, final boolean isPacking)
    {
        final FieldPacker packer = new FieldPacker(packed, isPacking);
        for (int i = 0; i < MEMBERS; i++)
        {
            packer.on(log[i]);
            packer.on(executed[i]);
            packer.on(counted[i]);
        }
        packer.on(logTerm);
        packer.on(votedTerm);
        packer.on(role);
        packer.on(acknowledged);
        packer.on(acknowledgedIn);
        return packer.bits;
    }

    /** Position of another member, as a leader counts it. */
    int counted(final int leader, final int member)
    {
        return counted[leader][(member - leader + MEMBERS) % MEMBERS - 1];
    }

    void count(final int leader, final int member, final int position)
    {
        counted[leader][(member - leader + MEMBERS) % MEMBERS - 1] = position;
    }

    /** Number of entries in a member's log. */
    int position(final int member)
    {
        return length(log[member]);
    }

    static int length(final int[] entries)
    {
        int length = 0;
        while (length < entries.length && entries[length] != 0)
        {
            length++;
        }
        return length;
    }

    /** Packs or unpacks all fields, two bits each. */
    private static final class FieldPacker
    {
        private final boolean isPacking;
        private long bits;
        private int shift;

        private FieldPacker(final long bits, final boolean isPacking)
        {
            this.bits = bits;
            this.isPacking = isPacking;
        }

        private void on(final int[] values)
        {
            for (int i = 0; i < values.length; i++)
            {
                if (isPacking)
                {
                    bits |= (long)values[i] << shift;
                }
                else
                {
                    values[i] = (int)(bits >>> shift) & (1 << BITS) - 1;
                }
                shift += BITS;
            }
        }
    }
}
