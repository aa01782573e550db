package io.muster.game.typed;

import io.muster.game.Rehearsal;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.game.typed.wire.Values;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

class LargeStateTest
{
    private final TypedRehearsal<Keep.Yard> test = new TypedRehearsal<>(new KeepType(), 1);
    private final Rehearsal rehearsal = test.rehearsal();
    private final Keep game = (Keep)rehearsal.game();
    private final Keep.Yard yard = test.state();

    LargeStateTest()
    {
        rehearsal.join(0, "ann");
        rehearsal.join(1, "bob");
        rehearsal.spectate(0, "eve");
        test.tick();
    }

    @Test
    void shouldShowMapsSetsSealedTypesOptionalValuesAndReferences()
    {
        fill();

        final Map<String, Object> seen = test.seenBy(0);
        assertEquals(Map.of("a", Map.of(Values.TYPE, "Potion", "colour", "BLUE")), seen.get("chests"));
        assertEquals(List.of(Map.of("BLUE", 3), List.of("RED", "BLUE"), "RED", List.of(1)),
            Stream.of("scores", "ready", "winner", "champions").map(seen::get).toList());
        assertEquals(Arrays.asList(null, Map.of(Values.TYPE, "Sword", "edge", 0)), seen.get("shelf"));
        assertEquals(1, knightIn(seen, 0).get("foe"));
        assertNull(knightIn(seen, 1).get("foe"));
    }

    @Test
    void shouldKeepAllOfThemInASnapshotAndInAPastState()
    {
        fill();
        final TypedRehearsal<Keep.Yard> copy = new TypedRehearsal<>(new KeepType(), rehearsal.restored());
        test.tick();
        copy.tick();

        assertArrayEquals(rehearsal.snapshot(), copy.rehearsal().snapshot());
        for (final Keep.Yard other : List.of(copy.state(), game.past(0)))
        {
            assertEquals(List.of(yard.chests, yard.scores, yard.ready, yard.winner),
                List.of(other.chests, other.scores, other.ready, other.winner));
            assertArrayEquals(yard.shelf, other.shelf);
            assertSame(other.knights.get(1), other.knights.get(0).foe);
            assertSame(other.knights.get(1), other.champions.get(0));
        }
    }

    private void fill()
    {
        yard.chests.put("a", new Keep.Potion(Keep.Side.BLUE));
        yard.scores.put(Keep.Side.BLUE, 3);
        yard.ready.addAll(List.of(Keep.Side.values()));
        yard.shelf[1] = new Keep.Sword(0);
        yard.winner = Optional.of(Keep.Side.RED);
        yard.knights.get(0).foe = yard.knights.get(1);
        yard.champions.add(yard.knights.get(1));
        test.tick();
    }

    @Test
    void shouldShowAReferenceToARemovedEntityAsNull()
    {
        fill();
        yard.knights.put(1, new Keep.Knight());
        test.tick();

        assertNull(knightIn(test.seenBy(0), 0).get("foe"));
    }

    @Test
    void shouldOmitAHiddenFieldUntilTheGameSetsATeam()
    {
        assertEquals(Set.of("x", "y", "seat", "foe"), knightIn(test.seenBy(1), 0).keySet());
        assertEquals("RED", knightIn(test.seenBy(0), 0).get("side"));

        game.viewers.setTeam(0, 7);
        game.viewers.setTeam(1, 7);
        final TypedRehearsal<Keep.Yard> copy = new TypedRehearsal<>(new KeepType(), rehearsal.restored());
        copy.tick();

        assertEquals(Set.of("x", "y", "seat", "foe", "gold"), knightIn(copy.seenBy(1), 0).keySet());
    }

    @Test
    void shouldPassNeitherTeamNorPointOfViewNorSpectatorsToTheNextPlayer()
    {
        yard.knights.put(5, new Keep.Knight()).x = 9 * Keep.CELL;
        game.viewers.setTeam(0, 7);
        game.viewers.setTeam(1, 7);
        game.viewers.spectatorsFollow(1);
        game.lookAt(1, 9 * Keep.CELL, 0);
        test.tick();
        assertEquals(Set.of(1, 5), knightsIn(test.seenBy(1)).keySet());
        assertEquals(test.seenBy(1), test.seenBySpectator(0));

        rehearsal.leave(1);
        rehearsal.join(1, "cyd");
        test.tick();

        assertEquals(Set.of(0, 1), knightsIn(test.seenBy(1)).keySet());
        assertNull(knightIn(test.seenBy(1), 0).get("gold"));
        assertNull(knightIn(test.seenBySpectator(0), 1).get("side"));
    }

    @Test
    void shouldKeepTheCameraOfAFreeSeatForEachOfItsPlayers()
    {
        yard.knights.put(5, new Keep.Knight()).x = 9 * Keep.CELL;
        game.lookAt(2, 9 * Keep.CELL, 0);
        rehearsal.join(2, "cyd");
        game.lookAt(2, 0, 0);
        rehearsal.leave(2);
        rehearsal.join(2, "dan");
        test.tick();

        assertEquals(Set.of(2, 5), knightsIn(test.seenBy(2)).keySet());
    }

    @Test
    void shouldShowSpectatorsOnlyTheEntitiesAroundTheirPoint()
    {
        yard.knights.get(1).x = 9 * Keep.CELL;
        test.tick();
        assertEquals(Set.of(0), knightsIn(test.seenBySpectator(0)).keySet());

        game.viewers.spectatorsLookAt(8 * Keep.CELL, 0);
        test.tick();

        assertEquals(Set.of(1), knightsIn(test.seenBySpectator(0)).keySet());
    }

    @Test
    void shouldTellAnotherEntityWithTheSameIdFromAJump()
    {
        final Mirror.Life first = clientOf(0).lifeOf("knights", 1);
        yard.knights.jump(1);
        test.tick();
        assertEquals(new Mirror.Life(first.birth(), first.jumps() + 1), clientOf(0).lifeOf("knights", 1));

        yard.knights.put(1, yard.knights.remove(1));
        test.tick();

        assertNotEquals(first.birth(), clientOf(0).lifeOf("knights", 1).birth());
        assertNull(clientOf(0).lifeOf("knights", 7));
    }

    @Test
    void shouldNotHoldAnEventFromAProgramThatNeverReportsTheEndOfItsSeat()
    {
        final Mirror ann = clientOf(0);
        rehearsal.join(2, "cyd");
        ann.onEvent(rehearsal.lastOutputTo(0));

        assertEquals(new Mirror.Event("Spawned", Map.of("id", 2)), ann.nextEvent());
    }

    @Test
    void shouldHoldAnEventUntilTheStateOfItsTickHasArrived()
    {
        final Mirror ann = clientOf(0);
        rehearsal.join(2, "cyd");
        ann.onEvent(rehearsal.lastOutputTo(0));
        assertNull(ann.nextEventAfterState());

        rehearsal.tick();
        pass(ann, (key) -> rehearsal.stateOf(0, key));

        assertEquals(new Mirror.Event("Spawned", Map.of("id", 2)), ann.nextEventAfterState());
        assertEquals(Set.of(0, 1, 2), knightsIn(ann.state()).keySet());
    }

    @Test
    void shouldDeliverAnEventOfATickThatHasChangedNothing()
    {
        final int before = test.eventsOf(1).size();
        test.input(1, "ping", Map.of());
        test.tick();

        assertEquals(before + 1, test.eventsOf(1).size());
    }

    @Test
    void shouldSendAWholeStateToASpectatorThatHasLeftAndReturnedWithinATick()
    {
        rehearsal.stopSpectating(0);
        rehearsal.spectate(0, "eve");
        test.tick();

        assertEquals(Set.of(0, 1), knightsIn(test.seenBySpectator(0)).keySet());
    }

    private Mirror clientOf(final int seat)
    {
        return pass(new Mirror(), (key) -> rehearsal.stateOf(seat, key));
    }

    private static Mirror pass(final Mirror mirror, final IntFunction<DirectBuffer> states)
    {
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> states.apply(key) != null)
            .forEach((key) -> mirror.onState(key, states.apply(key)));
        return mirror;
    }

    private static Map<?, ?> knightsIn(final Map<String, Object> state)
    {
        return (Map<?, ?>)state.get("knights");
    }

    private static Map<?, ?> knightIn(final Map<String, Object> state, final int id)
    {
        return (Map<?, ?>)knightsIn(state).get(id);
    }
}
