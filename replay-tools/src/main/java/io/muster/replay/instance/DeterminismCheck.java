package io.muster.replay.instance;

import io.muster.game.GameType;
import io.muster.game.journal.JournalReplay;
import org.agrona.DirectBuffer;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Replays one journal twice, side by side: a game whose runs differ is not deterministic. */
final class DeterminismCheck
{
    private final JournalReplay one;
    private final JournalReplay other;
    private List<String> fields = List.of();
    private String difference;

    DeterminismCheck(final Collection<GameType> types)
    {
        this(new JournalReplay(types), new JournalReplay(types));
    }

    private DeterminismCheck(final JournalReplay one, final JournalReplay other)
    {
        this.one = one;
        this.other = other;
    }

    /** Returns a check that starts at the next possible state, after a gap. */
    DeterminismCheck restarted()
    {
        return new DeterminismCheck(one.restarted(), other.restarted());
    }

    /** Applies a journal message to both runs. @return false once they differ, or are complete. */
    boolean apply(final DirectBuffer buffer, final int offset)
    {
        one.replay(buffer, offset);
        other.replay(buffer, offset);
        if (one.game() != null && other.game() != null)
        {
            fields = FieldDiff.between("one run", one.game(), "another", other.game());
        }
        if (!fields.isEmpty() || !Objects.equals(one.difference(), other.difference()))
        {
            difference = "tick " + one.tick() + " (step " + one.step() + "), " + one.call();
        }
        return difference == null && !one.isDone() && !other.isDone();
    }

    /** Describes where the runs differ, or null. */
    String difference()
    {
        return difference;
    }

    /** The fields that differ. */
    List<String> fields()
    {
        return fields;
    }
}
