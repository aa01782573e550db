package io.muster.game;

import io.muster.game.WriteOutcome.Cause;
import io.muster.game.service.CallRefusal;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.TypedRehearsal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A typed game that only reads the quiver, beside a service on the same store. */
class ReadOnlyCollectionsTest
{
    private static final long ANN = 7;

    private final ServiceRehearsal shop = new ServiceRehearsal();
    private final Rehearsal game = new Rehearsal(new MarketSquareType(), 1, shop.store());
    private final TypedRehearsal<MarketSquare.Square> town = new TypedRehearsal<>(new MarketSquareType(), game);

    @Saved
    record Quiver(int sword)
    {
    }

    @Saved
    record Renown(int fame)
    {
    }

    @Rules(name = "square", seatsMax = 2)
    static final class MarketSquare extends TypedGame<MarketSquare.Square>
    {
        static final class Square
        {
            int sword;
            int changes;
            Cause cause = Cause.NONE;
        }

        static List<Class<?>> saved()
        {
            return List.of(Renown.class);
        }

        static List<Class<?>> savedReadOnly()
        {
            return List.of(Quiver.class);
        }

        @Override
        public void documentChanged(final int seat, final DocumentChange change)
        {
            state.sword = change.load(Quiver.class).sword();
            state.changes++;
        }

        @Override
        public void written(final int seat, final WriteOutcome outcome)
        {
            state.cause = outcome.cause();
        }

        @Input
        void steal(final int seat)
        {
            stage.save(stage.player(seat), new Quiver(9));
        }
    }

    @BeforeEach
    void join()
    {
        game.join(0, "ann", ANN);
    }

    @Test
    void shouldGetTheNewestVersionOfAPurchaseAndKeepThePlayer()
    {
        final Player ann = stageOf(game).player(0);
        buy(1);
        buy(2);
        town.tick();

        assertEquals(List.of(2, 1), List.of(town.state().sword, town.state().changes));
        assertEquals(new Quiver(2), stageOf(game).account(0).load(Quiver.class));
        assertSame(ann, stageOf(game).player(0));
        assertEquals(new Quiver(0), ann.account().load(Quiver.class));

        game.store().preset(ANN, Change.delete("quiver", Saved.MAIN));
        town.tick();
        assertEquals(List.of(0, 2), List.of(town.state().sword, town.state().changes));
    }

    @Test
    void shouldStillHoldTheOtherCollections()
    {
        buy(1);
        assertEquals("DOCUMENT_IN_PLAY",
            assertThrows(CallRefusal.class, () -> shop.run(ANN, (call) -> call.save(new Renown(1)))).code());

        stageOf(game).save(stageOf(game).player(0), new Renown(2));
        assertEquals(new Renown(2), game.store().account(ANN).load(Renown.class));
    }

    @Test
    void shouldStoreAWriteOnlyIfTheRequiredDocumentIsUnchanged()
    {
        assertEquals(Cause.NONE, pay(stageOf(game).account(0).unchanged(Quiver.class)));
        buy(1);
        assertEquals(Cause.VERSION_CONFLICT, pay(stageOf(game).account(0).unchanged(Quiver.class)));
        assertEquals(Cause.NONE, pay(stageOf(game).account(0).unchanged(Quiver.class)));
        assertEquals(Cause.WRITE_MALFORMED, pay(Change.require("quiver", Saved.MAIN, Change.ANY_VERSION)));

        assertEquals(2, game.store().account(ANN).balance("gold"));
        assertEquals(new Quiver(1), game.store().account(ANN).load(Quiver.class));
    }

    @Test
    void shouldNameAWriteToAReadOnlyCollectionAndAConditionOnAHeldCollection()
    {
        final Change condition = stageOf(game).account(0).unchanged(Renown.class);
        final String held = assertThrows(IllegalArgumentException.class, () -> pay(condition)).getMessage();
        town.input(0, "steal", Map.of());
        final String readOnly = assertThrows(IllegalArgumentException.class, town::tick).getMessage();

        assertTrue(held.contains("holds the collection 'renown'"), held);
        assertTrue(readOnly.contains("loads the collection 'quiver' read-only"), readOnly);
    }

    @Test
    void shouldRestoreTheReceivedAndTheQueuedChanges()
    {
        buy(1);
        town.tick();
        buy(2);

        final Rehearsal copy = game.restored();

        assertEquals(new Quiver(1), stageOf(copy).account(0).load(Quiver.class));
        copy.tick();
        assertEquals(new Quiver(2), stageOf(copy).account(0).load(Quiver.class));
    }

    @Test
    void shouldGiveTheNextPlayerOfASeatNoChangeOfThePreviousPlayer()
    {
        buy(1);
        game.leave(0);
        game.join(0, "bob", ANN + 1);
        town.tick();

        assertEquals(0, town.state().changes);
    }

    @Test
    void shouldEndOnlyTheSeatWhoseDocumentBecomesUnreadable()
    {
        game.join(1, "bob", ANN + 1);
        game.store().preset(ANN, Change.store("quiver", Saved.MAIN, "{\"sword\": \"rusty\"}"));
        town.tick();

        assertFalse(game.isTaken(0));
        assertEquals("DOCUMENT_UNREADABLE quiver/main", game.releaseText(0));
        assertTrue(game.isTaken(1));
    }

    private void buy(final int sword)
    {
        shop.run(ANN, (call) -> call.save(new Quiver(sword)));
    }

    private Cause pay(final Change condition)
    {
        stageOf(game).write(stageOf(game).player(0), condition, Change.grant("gold", 1, ""));
        town.tick();
        return town.state().cause;
    }

    private static Stage stageOf(final Rehearsal rehearsal)
    {
        return rehearsal.runner().stage();
    }
}
