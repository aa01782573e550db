package io.muster.match.rating;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The rating of an account in one queue, as the store keeps it.
 *
 * @param games    the number of results that the rating includes.
 * @param resultId of the latest of them, or 0.
 * @param before   the rating before that result. The other players of the result are rated against it, also if their
 *                 documents are written later or by another node.
 */
record RatingDocument(Rating rating, long games, long resultId, Rating before)
{
    static final RatingDocument NEW_PLAYER = new RatingDocument(Rating.NEW_PLAYER, 0, 0, Rating.NEW_PLAYER);

    /** Reads a document. Anything that is no rating counts as a new player, so that it stops no other result. */
    static RatingDocument of(final byte[] contents)
    {
        try
        {
            final JsonNode json = JSON.readTree(contents);
            final JsonNode before = json.path("before");
            return new RatingDocument(ratingOf(json.path("mean"), json.path("deviation"), json.path("volatility")),
                json.path("games").asLong(), json.path("result").asLong(),
                ratingOf(before.path(0), before.path(1), before.path(2)));
        }
        catch (final IOException ex)
        {
            return NEW_PLAYER;
        }
    }

    private static Rating ratingOf(final JsonNode mean, final JsonNode deviation, final JsonNode volatility)
    {
        final Rating rating = new Rating(mean.asDouble(Double.NaN), deviation.asDouble(), volatility.asDouble());
        return Double.isFinite(rating.mean() + rating.deviation() + rating.volatility()) &&
            rating.deviation() > 0 && rating.volatility() > 0 ? rating : Rating.NEW_PLAYER;
    }

    /** True if the rating includes a result. */
    boolean includes(final long otherResultId)
    {
        return resultId >= otherResultId;
    }

    /** Returns the rating before a result. If later results are included too, only the present rating is known. */
    Rating ratingBefore(final long otherResultId)
    {
        return resultId == otherResultId ? before : rating;
    }

    RatingDocument after(final long nextResultId, final Rating next)
    {
        return new RatingDocument(next, games + 1, nextResultId, rating);
    }

    byte[] bytes()
    {
        final ObjectNode json = JSON.createObjectNode().put("mean", rating.mean()).put("deviation", rating.deviation())
            .put("volatility", rating.volatility()).put("games", games).put("result", resultId);
        json.putArray("before").add(before.mean()).add(before.deviation()).add(before.volatility());
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
