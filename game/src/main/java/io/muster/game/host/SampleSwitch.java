package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DeclareSamplesEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.samples.Arena;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.function.Function;

/**
 * The sample games of this node, which are off without {@code game.samples}, and in a cluster with games of its own.
 * There the master keeps instances away; this class declares the samples to the master, and withholds their
 * collections and leaderboards.
 */
final class SampleSwitch
{
    private final List<GameType> own;
    private final List<GameType> samples;
    private final boolean isAllowed;

    private boolean isSent;
    private boolean isAnswered;
    private volatile boolean hasOwnGames;

    SampleSwitch(final List<GameType> types, final boolean isAllowed)
    {
        this.isAllowed = isAllowed;
        own = types.stream().filter((type) -> !isSample(type)).toList();
        samples = types.stream().filter(SampleSwitch::isSample).toList();
        hasOwnGames = !own.isEmpty();
    }

    static boolean isSample(final GameType type)
    {
        return type.getClass().getPackageName().equals(Arena.class.getPackageName());
    }

    /** True unless the type is a sample that is off. Thread-safe. */
    boolean runs(final GameType type)
    {
        return isAllowed && !hasOwnGames || !isSample(type);
    }

    void on(final SamplesListedDecoder event)
    {
        isAnswered = true;
        hasOwnGames = !own.isEmpty() || event.hasOwnGames() == BooleanType.TRUE;
    }

    void linkDown()
    {
        isSent = false;
        isAnswered = false;
    }

    /** True if the samples are on for certain. That needs the master's reply. */
    boolean mayDeclare()
    {
        return isAllowed && isAnswered && !hasOwnGames;
    }

    /** Returns the collections or leaderboards to declare. Those of samples could open own documents to players. */
    <T> List<T> declarations(final Function<GameType, List<T>> listOf)
    {
        return (mayDeclare() ? samples : own).stream().map(listOf).flatMap(List::stream).distinct().toList();
    }

    /** Returns the leaderboard of a sample, unless an own game has one of that name. */
    private long boardOf(final GameType sample)
    {
        final List<String> claimed =
            own.stream().flatMap((type) -> type.leaderboards().stream()).map(Leaderboard::name).toList();
        return sample.leaderboards().stream().map(Leaderboard::name).filter((name) -> !claimed.contains(name))
            .mapToLong(Keyword::of).findFirst().orElse(Keyword.NONE);
    }

    /** Declares the samples once in each incarnation. Returns false when the link's window is full. */
    boolean sendPending(final MasterPort master)
    {
        if (isSent)
        {
            return true;
        }
        final DeclareSamplesEncoder command = new DeclareSamplesEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder());
        final DeclareSamplesEncoder.SamplesEncoder group = command.samplesCount(samples.size());
        for (final GameType sample : samples)
        {
            group.next().putGameType(GameTypes.bytesOf(sample.name()), 0).board(boardOf(sample));
        }
        isSent = master.send(command.buffer(), 0, command.limit());
        return isSent;
    }
}
