package io.muster.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResultsDecoder;
import io.muster.codecs.ResultsEncoder;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonValue;
import io.muster.match.rating.Glicko2;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingFile;
import io.muster.match.rating.WengLin;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RatingTest
{
    @Test
    void shouldReproduceGlickmansExample()
    {
        final Rating after = Glicko2.update(new Rating(1_500, 200, 0.06),
            List.of(new Rating(1_400, 30, 0), new Rating(1_550, 100, 0), new Rating(1_700, 300, 0)), 1, 0, 0);
        assertEquals(1_464.0507, after.mean(), 1e-4);
        assertEquals(151.5165, after.deviation(), 1e-4);
        assertEquals(0.059996, after.volatility(), 1e-6);
    }

    @ParameterizedTest
    @CsvSource({"PLACKETT_LUCE, plackettluce", "BRADLEY_TERRY, bradleyterryfull",
        "THURSTONE_MOSTELLER, thurstonemostellerfull"})
    void shouldReproduceTheVectorsOfOpenSkill(final WengLin.RankingModel model, final String file)
    {
        final JsonValue json = JsonDocument.of(MatchFixture.SAMPLES.resolve("rating/" + file + ".json")).root();
        final Rating start = new Rating(json.get("model").get("mu").number(), json.get("model").get("sigma").number(),
            0);
        Map.of("normal", "12", "ranks", "2143", "scores", "21", "limit_sigma", "213", "ties", "121")
            .forEach((name, ranks) ->
            {
                final List<List<JsonValue>> expected =
                    json.get(name).names().stream().map((team) -> json.get(name).get(team).list()).toList();
                final List<List<Rating>> after = new WengLin(model, 25.0 / 6, 25.0 / 300).update(expected.stream()
                    .map((team) -> Collections.nCopies(team.size(), start)).toList(), ranks.chars().toArray());
                for (int team = 0; team < after.size(); team++)
                {
                    assertEquals(1, after.get(team).get(0).mean() / expected.get(team).get(0).get("mu").number(), 1e-4,
                        name);
                    assertEquals(1,
                        after.get(team).get(0).deviation() / expected.get(team).get(0).get("sigma").number(),
                        1e-4, name);
                }
            });
    }

    @Test
    void shouldApplyAResultOnceAcrossARestartWithATornLine(@TempDir final Path folder) throws IOException
    {
        final Path file = folder.resolve("ratings");
        final Rating winner = applyWin(file);
        Files.writeString(file, "123 4 5", StandardOpenOption.APPEND);
        assertEquals(1_662.3, winner.mean(), 0.1);
        assertTrue(winner.isProvisional());
        assertEquals(winner, applyWin(file));
        Files.writeString(file, "x" + Files.readString(file));
        assertEquals(ErrorCode.RATINGS_UNUSABLE, assertThrows(CodedException.class, () -> applyWin(file)).error());
    }

    /** Player 1 has left the seat that player 3 has at the end. */
    @ParameterizedTest
    @CsvSource({
        "1, FALSE, FALSE, 1662.3", "3, TRUE, FALSE, 1337.7", "1, FALSE, TRUE, 1500", "3, FALSE, TRUE, 1337.7" })
    void shouldRateAReplacedPlayerInPlaceOfItsSuccessor(
        final short rank, final BooleanType hasOwnRank, final BooleanType hasLeftTeam, final double mean,
        @TempDir final Path folder)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ResultsEncoder.RowsEncoder rows = new ResultsEncoder().wrapAndApplyHeader(buffer, 0,
            new MessageHeaderEncoder()).firstSeq(1).oldestSeq(1).latestSeq(3).rowsCount(3);
        rows.next().queue(1).ratingKey(1).team((short)1).rank(rank).playersLeft((short)2).players((short)3)
            .isReplaced(BooleanType.TRUE).hasOwnRank(hasOwnRank).hasLeftTeam(hasLeftTeam);
        rows.next().queue(1).ratingKey(2).team((short)2).rank((short)2).playersLeft((short)1).players((short)3);
        rows.next().queue(1).ratingKey(3).team((short)1).rank((short)1).playersLeft((short)0).players((short)3);

        try (RatingFile store = new RatingFile(folder.resolve("ratings.txt"), Assertions::fail, Assertions::fail))
        {
            final RatingBook book = new RatingBook(store, WengLin.RankingModel.PLACKETT_LUCE);
            book.on(new ResultsDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));

            assertEquals(mean, book.of(1, 1, 0).mean(), 0.1);
            assertEquals(1_337.7, book.of(1, 2, 0).mean(), 0.1);
            assertEquals(1_662.3, book.of(1, 3, 0).mean(), 0.1);
        }
    }

    @Test
    void shouldStartTheNextVisitorOfANameAnew(@TempDir final Path folder)
    {
        final Path file = folder.resolve("ratings");

        assertEquals(1_662.3, applyWin(file, 1, 7).of(1, 1, 7).mean(), 0.1);

        final RatingBook book = applyWin(file, 3, 8);
        assertEquals(1_662.3, book.of(1, 1, 7).mean(), 0.1);
        assertEquals(1_662.3, book.of(1, 1, 8).mean(), 0.1);
        assertEquals(Rating.NEW_PLAYER, book.of(1, 1, 9));
    }

    @Test
    void shouldGiveARatingOfLevel7ToOneVisitor(@TempDir final Path folder)
    {
        final Path file = folder.resolve("ratings");
        final Path untagged = folder.resolve("untagged");
        final Rating stored = applyWin(untagged);
        final Rating next = applyWin(untagged, 3, 0).of(1, 1, 0);

        assertEquals(stored, applyWin(file, 1, ResultsDecoder.RowsDecoder.clientTagNullValue()).of(1, 1, 7));
        assertEquals(next, applyWin(file, 3, 7).of(1, 1, 7));

        final RatingBook restarted = applyWin(file, 3, 7);
        assertEquals(next, restarted.of(1, 1, 7));
        assertEquals(Rating.NEW_PLAYER, restarted.of(1, 1, 8));
    }

    private static Rating applyWin(final Path file)
    {
        return applyWin(file, 1, 0).of(1, 1, 0);
    }

    /** Starts a node on the file, at which the name 1 beats the name 2. */
    private static RatingBook applyWin(final Path file, final long firstSeq, final int clientTag)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ResultsEncoder.RowsEncoder rows = new ResultsEncoder().wrapAndApplyHeader(buffer, 0,
            new MessageHeaderEncoder()).firstSeq(firstSeq).oldestSeq(1).latestSeq(firstSeq + 1).rowsCount(2);
        for (short i = 1; i <= 2; i++)
        {
            rows.next().queue(1).ratingKey(i).team(i).rank(i).playersLeft((short)(2 - i)).players((short)2)
                .clientTag(clientTag);
        }
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            final RatingBook book = new RatingBook(store, WengLin.RankingModel.PLACKETT_LUCE);
            book.on(new ResultsDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
            return book;
        }
    }
}
