package io.muster.replay.instance;

import io.muster.game.journal.JournalReplay;
import io.muster.game.journal.ReplayDifference;
import org.agrona.DirectBuffer;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares a new version of a game of bytes with the outputs and the states of the live run. */
final class ByteVersionComparison implements VersionComparison
{
    private static final Pattern OF_FIELDS = Pattern.compile("(.*?): live (.*), now (.*)", Pattern.DOTALL);
    private static final Pattern OF_OUTPUTS = Pattern.compile("(?:(.*?), )?live: (.*), replay: (.*)", Pattern.DOTALL);

    private final JournalReplay replay;
    private Finding finding;
    private String obstacle;

    ByteVersionComparison(final JournalReplay replay)
    {
        this.replay = replay;
    }

    @Override
    public void take(final DirectBuffer message)
    {
        replay.replay(message, 0);
        final ReplayDifference difference = replay.difference();
        if (difference != null && replay.calls() == 0 && replay.game() == null)
        {
            obstacle = InstanceCheck.NOT_RESTORED;
        }
        else if (finding == null && replay.failure() != null && (difference == null || replay.game() == null))
        {
            finding = new Finding(replay.step(), replay.tick(), replay.call(), null, replay.failure());
        }
        else if (finding == null && difference != null)
        {
            finding = findingOf(difference, OF_OUTPUTS, difference.what());
        }

        if (replay.liveGame() != null && replay.replayedGame() != null && finding.thrown() == null)
        {
            FieldDiff.between("live", replay.liveGame(), "now", replay.replayedGame()).stream().findFirst()
                .ifPresent((line) -> finding = findingOf(difference, OF_FIELDS, line));
        }
    }

    private static Finding findingOf(final ReplayDifference difference, final Pattern form, final String line)
    {
        final Matcher parts = form.matcher(line);
        return new Finding(difference.step(), difference.tick(), difference.call(), !parts.matches() ?
            new ValueChange("state", "as recorded", line) :
            new ValueChange(Objects.requireNonNullElse(parts.group(1), "output"), parts.group(2), parts.group(3)),
            null);
    }

    @Override
    public Finding finding()
    {
        return finding;
    }

    @Override
    public String obstacle()
    {
        return obstacle;
    }

    @Override
    public String call()
    {
        return replay.call();
    }
}
