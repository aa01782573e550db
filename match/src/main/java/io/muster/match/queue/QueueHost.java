package io.muster.match.queue;

import io.muster.codecs.match.TextHash;
import io.muster.match.link.CommandPublisher;
import io.muster.match.link.MatchBackend;
import io.muster.match.link.StoreRequests;
import io.muster.match.link.UpdatePublisher;
import io.muster.match.rating.AccountRatings;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingBook;
import io.muster.node.capture.CaptureRing;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The services that the queues of a node share. */
public final class QueueHost
{
    public final int nodeId;
    public final MatchSettings settings;
    public final CommandPublisher commands;
    public final RatingBook ratings;
    public final StoreRequests store;
    public final AccountRatings accounts;
    public final SampleGames samples = new SampleGames();
    public final AtomicCounter refused;
    /** The time of the log in this duty cycle. */
    public long nowMs;
    /** The players in all queues. */
    public int members;
    final UpdatePublisher updates;
    final CaptureRing capture;
    final AtomicCounter placed;
    final AtomicCounter invalid;
    final AtomicCounter attributesUnread;
    private long matches;

    public QueueHost(final int nodeId, final MatchSettings settings, final MatchBackend backend,
        final RatingBook ratings, final CaptureRing capture, final Counters counters)
    {
        this.nodeId = nodeId;
        this.settings = settings;
        this.ratings = ratings;
        this.capture = capture;
        commands = new CommandPublisher(backend);
        store = new StoreRequests(backend, nodeId);
        accounts = new AccountRatings(ratings, store, counters);
        updates = new UpdatePublisher(backend, nodeId);
        placed = counters.counter("matches_placed_total", "matches that the master has seated");
        refused = counters.counter("matches_refused_total", "matches that the master has refused");
        invalid = counters.counter("tickets_refused_total", "tickets that were invalid or found no room");
        attributesUnread = counters.counter("attributes_unread_total", "attributes of tickets that no rule reads");
    }

    /** Returns the rating of a player. @param accountId 0 or less for a visitor. */
    Rating ratingOf(final long queue, final long ratingKey, final int clientTag, final long accountId)
    {
        return accountId > 0 ? accounts.of(queue, accountId) : ratings.of(queue, ratingKey, clientTag);
    }

    /** Returns an id of 52 bits that no other node or incarnation is likely to choose, and no user has. */
    long nextMatchId()
    {
        return TextHash.mix(TextHash.mix(TextHash.mix(nodeId) + nowMs) + ++matches) >>> 13 | 1L << 51;
    }
}
