package io.muster.world.leaderboard;

import io.muster.codecs.Keyword;
import io.muster.codecs.ScoreRefusalNotedDecoder;
import io.muster.world.feed.FeedEntry;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Tells the studio of the scores of games that can never count. Owned by the agent's thread. */
public final class RefusedScores
{
    /** The log gets one line in this time. The event stream gets each score. */
    private static final long LOG_INTERVAL_MS = 10_000;

    private final EventPublisher events;
    private final Consumer<String> warnings;
    private long nextLogMs;

    public RefusedScores(final EventPublisher events, final Consumer<String> warnings)
    {
        this.events = events;
        this.warnings = warnings;
    }

    public CompletableFuture<Void> on(final FeedEntry entry, final ScoreRefusalNotedDecoder score)
    {
        final String board = Keyword.isKeyword(score.board()) ? Keyword.text(score.board()) : "";
        if (entry.timeMs() >= nextLogMs)
        {
            nextLogMs = entry.timeMs() + LOG_INTERVAL_MS;
            warnings.accept("the score " + score.value() + " of account " + score.accountId() + " in instance " +
                score.instanceId() + " for the leaderboard " + board + " is refused with " + score.code());
        }

        return events.emit(entry, EventType.SCORE_REFUSED, "account/" + score.accountId(), board, score.accountId(),
            score.value(), score.subValue(), score.instanceId(), score.tick(), score.code().name());
    }
}
