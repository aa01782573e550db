package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.DeclareSamplesEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.samples.Arena;
import io.muster.node.link.ClusterRules;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The sample games of this node, which are off in a strict cluster with games of its own. The master keeps instances
 * away; this class declares the samples to the master, and withholds their collections and leaderboards.
 */
final class SampleSwitch
{
    private final List<GameType> own;
    private final List<GameType> samples;

    private ClusterRules rules = ClusterRules.NONE;
    private boolean isSent;
    private boolean isAnswered;
    private boolean hasOwnGames;
    private volatile boolean isOff;

    SampleSwitch(final List<GameType> types)
    {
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
        return !isOff || !isSample(type);
    }

    void on(final ClusterRules newRules)
    {
        rules = newRules;
        isOff = rules.isStrict() && hasOwnGames;
    }

    void on(final SamplesListedDecoder event)
    {
        isAnswered = true;
        hasOwnGames = !own.isEmpty() || event.hasOwnGames() == BooleanType.TRUE;
        on(rules);
    }

    void linkDown()
    {
        rules = ClusterRules.NONE;
        isSent = false;
        isAnswered = false;
    }

    /** True if the samples are on for certain. In a strict cluster that needs the master's reply. */
    boolean mayDeclare()
    {
        return !rules.isStrict() || isAnswered && !hasOwnGames;
    }

    /**
     * Returns the collections or leaderboards to declare. A sample never declares a name that an own game has, since
     * its declaration could open the studio's documents to players.
     */
    <T> List<T> declarations(final Function<GameType, List<T>> listOf, final Function<T, String> nameOf)
    {
        return Stream.concat(own.stream().map(listOf).flatMap(List::stream),
            samples.stream().filter((sample) -> mayDeclare()).flatMap((sample) -> unclaimed(sample, listOf, nameOf)))
            .distinct().toList();
    }

    private <T> Stream<T> unclaimed(
        final GameType sample, final Function<GameType, List<T>> listOf, final Function<T, String> nameOf)
    {
        final List<String> claimed = own.stream().map(listOf).flatMap(List::stream).map(nameOf).toList();
        return listOf.apply(sample).stream().filter((it) -> !claimed.contains(nameOf.apply(it)));
    }

    /** Declares the samples once in each incarnation. Returns false when the link's window is full. */
    boolean sendPending(final MasterPort master)
    {
        if (isSent || !rules.has(Capability.STRICT_RULES))
        {
            return true;
        }
        final DeclareSamplesEncoder command = new DeclareSamplesEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder());
        final DeclareSamplesEncoder.SamplesEncoder group = command.samplesCount(samples.size());
        for (final GameType sample : samples)
        {
            group.next().putGameType(GameTypes.bytesOf(sample.name()), 0)
                .board(unclaimed(sample, GameType::leaderboards, Leaderboard::name)
                    .mapToLong((board) -> Keyword.of(board.name())).findFirst().orElse(Keyword.NONE));
        }
        isSent = master.send(command.buffer(), 0, command.limit());
        return isSent;
    }
}
