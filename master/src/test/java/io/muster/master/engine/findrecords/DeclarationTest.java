package io.muster.master.engine.findrecords;

import io.muster.codecs.RefusalCode;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests of the declarations of game nodes, and of those that take a node down. */
class DeclarationTest
{
    private final TestLog log = new TestLog();
    private final TestNode game = TestNode.game(log, 2, 5, "arena").up();
    private final TestNode other = TestNode.game(log, 3, 5, "arena");

    @Test
    void shouldAcceptEightAttributesAndSixtyFourTags()
    {
        final String[] names = Stream.concat(
            IntStream.range(0, 8).mapToObj((i) -> "n" + i + ":number"),
            IntStream.range(0, 64).mapToObj((i) -> "#t" + i)).toArray(String[]::new);

        game.exchange((it) -> it.declare("arena", names));

        assertTrue(game.isUp());
        assertEquals(RefusalCode.NONE, refusalOf(arena().equal("n7", 1).tagged("t63")));
    }

    @Test
    void shouldTakeDownANodeWhoseDeclarationIsMalformed()
    {
        expectRefused((it) -> it.declare("chess", "map:word"), "of a game that it does not offer");
        expectRefused((it) -> it.declare("arena", "map:word", "map:number"), "a name twice");
        expectRefused((it) -> it.declare("arena", "map:word", "#map"), "a name for two things");
        expectRefused((it) -> it.declare("arena",
            IntStream.range(0, 9).mapToObj((i) -> "n" + i + ":number").toArray(String[]::new)), "nine attributes");
        expectRefused((it) -> it.declare("arena",
            IntStream.range(0, 65).mapToObj((i) -> "#t" + i).toArray(String[]::new)), "sixty-five tags");
    }

    @Test
    void shouldTakeDownANodeWhoseDeclarationContradictsAnother()
    {
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number", "#ranked"));

        assertEquals(List.of("NodeDown ATTRIBUTES_DIFFER"), declareOnOther("map:number"));
        assertEquals(List.of("NodeDown ATTRIBUTES_DIFFER"), declareOnOther("ranked:number"));
        assertEquals(List.of("NodeDown ATTRIBUTES_DIFFER"), declareOnOther("#map"));
        assertEquals(List.of("NodeDown ATTRIBUTES_DIFFER"), declareOnOther(
            IntStream.range(0, 7).mapToObj((i) -> "n" + i + ":number").toArray(String[]::new)), "nine attributes");
        assertTrue(game.isUp(), "the first node stays up");
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(arena().equal("n0", 1)), "nothing of it is stored");
    }

    @Test
    void shouldAcceptNewNamesOfALaterVersion()
    {
        game.exchange((it) -> it.declare("arena", "map:word"));
        final TestNode later = TestNode.game(log, 3, 5, "arena").up();

        later.exchange((it) -> it.declare("arena", "#ranked", "rating:number", "map:word"));
        game.exchange((it) -> it.declare("arena", "map:word"));

        assertTrue(later.isUp() && game.isUp());
        assertEquals(RefusalCode.NONE, refusalOf(arena().equal("map", "dust").equal("rating", 1).tagged("ranked")));
    }

    @Test
    void shouldReplaceADeclarationThatIsUnused()
    {
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number"));

        game.up();
        game.exchange((it) -> it.declare("arena", "map:number"));

        assertTrue(game.isUp());
        assertEquals(RefusalCode.NONE, refusalOf(arena().range("map", 1, 2)));
        assertEquals(RefusalCode.FIELD_UNKNOWN, refusalOf(arena().equal("rating", 1)));
    }

    @Test
    void shouldKeepADeclarationWhileAnInstanceUsesIt()
    {
        final TestNode session = TestNode.session(log, 1).up();
        game.exchange((it) -> it.declare("arena", "map:word"));
        session.exchange((it) -> it.enter(1, 1, "ann").create(1, 1, "arena", 0));

        game.exchange((it) -> it.declare("arena", "map:number"));

        assertFalse(game.isUp());
    }

    @Test
    void shouldExpireAContinuationWhenTheDeclarationChanges()
    {
        game.exchange((it) -> it.declare("arena", "map:word", "rating:number"));
        final FindRecordsBuilder query = arena().range("rating", 0, 9);
        final QueryResult first = QueryResult.of(log.engine(), query, 1);

        game.up();
        game.exchange((it) -> it.declare("arena", "rating:number", "map:word"));

        assertEquals(RefusalCode.CONTINUATION_EXPIRED, refusalOf(first.next(query)));
    }

    private void expectRefused(final Consumer<BatchBuilder> declaration, final String message)
    {
        game.up();
        assertEquals(List.of("NodeDown REGISTRATION_MALFORMED"), game.exchange(declaration), message);
    }

    private List<String> declareOnOther(final String... names)
    {
        return other.up().exchange((it) -> it.declare("arena", names));
    }

    private static FindRecordsBuilder arena()
    {
        return new FindRecordsBuilder("instances").of("arena");
    }

    private RefusalCode refusalOf(final FindRecordsBuilder query)
    {
        return QueryResult.of(log.engine(), query, log.position()).code;
    }
}
