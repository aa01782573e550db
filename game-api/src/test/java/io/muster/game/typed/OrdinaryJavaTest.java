package io.muster.game.typed;

import io.muster.game.typed.wire.Mirror;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state may be beyond its declaration. Players then see what fits, and a snapshot keeps all of it. */
class OrdinaryJavaTest
{
    private static final String NAME = "\u0416".repeat(15);

    private final TypedRehearsal<Dungeon.Level> test = new TypedRehearsal<>(new DungeonType(), 1);
    private final Dungeon.Level level = test.state();
    private final TypedRehearsal<Dungeon.Vault.Secrets> vault = new TypedRehearsal<>(new VaultType(), 1);

    OrdinaryJavaTest()
    {
        test.rehearsal().join(0, NAME);
    }

    @Test
    void shouldKeepTheNewestEntitiesAtTheLimit()
    {
        for (int id = 0; id < 10; id++)
        {
            level.mobs.put(id, new Dungeon.Mob());
            level.mobs.remove(id - 4);
            test.tick();
        }

        assertEquals(Set.of(6, 7, 8, 9), ((Map<?, ?>)test.seenBy(0).get("mobs")).keySet());
        assertFalse(Warnings.has("Level.mobs"));
    }

    @Test
    void shouldCutATextAfterACharacterInTheStateAndInAnEvent()
    {
        level.winner = "a" + NAME + NAME;
        test.input(0, "win", Map.of());
        test.tick();

        assertEquals("a" + NAME, test.seenBy(0).get("winner"));
        assertEquals(List.of(new Mirror.Event("Won", Map.of("text", NAME + " w", "points", 0))), test.eventsOf(0));
        assertTrue(Warnings.has("Level.winner") && Warnings.has("Won.text"));
        assertEquals("a" + NAME + NAME, restored().winner);
    }

    @Test
    void shouldShowNullAsEmptyAndRestoreItAsNull()
    {
        level.winner = null;
        level.mood = null;
        level.target = null;
        level.log = null;
        level.dice = null;
        test.tick();

        assertEquals(List.of("", "CALM", Map.of("hp", 0), List.of(), List.of()),
            Stream.of("winner", "mood", "target", "log", "dice").map(test.seenBy(0)::get).toList());
        final Dungeon.Level copy = restored();
        Stream.of(copy.winner, copy.mood, copy.target, copy.log, copy.dice).forEach((it) -> assertNull(it));
    }

    @Test
    void shouldShowTheBeginningOfALongListAndRestoreAllOfIt()
    {
        level.log.addAll(List.of("a", "b", "c"));
        level.dice = new int[]{ 1, 2, 3 };
        test.tick();

        assertEquals(List.of(List.of("a", "b"), List.of(1, 2)),
            Stream.of("log", "dice").map(test.seenBy(0)::get).toList());
        assertTrue(Warnings.has("Level.log") && Warnings.has("Level.dice"));
        assertEquals(List.of("a", "b", "c"), restored().log);
        assertArrayEquals(level.dice, restored().dice);
    }

    @Test
    void shouldRestoreAReferenceToAnEntityAndASubclass()
    {
        level.target = level.mobs.put(3, new Dungeon.Mob());
        level.mobs.put(5, new Dungeon.Boss(level.target)).hp = 500;
        test.tick();

        final Dungeon.Level copy = restored();
        assertSame(copy.mobs.get(3), copy.target);
        assertSame(copy.target, ((Dungeon.Boss)copy.mobs.get(5)).minions.get(0));
        assertEquals(500, copy.mobs.get(5).hp);
    }

    @Test
    void shouldRestoreFinalListsOfAFixedSizeFromTheirSlotsAlone()
    {
        test.tick();
        final int plainBytes = test.rehearsal().snapshot().length;
        level.fixed.set(1, 7);
        level.guards.get(0).hp = 90;
        test.tick();

        assertEquals(List.of(1, 7), restored().fixed);
        assertEquals(90, restored().guards.get(0).hp);
        assertEquals(plainBytes, test.rehearsal().snapshot().length);
    }

    static Stream<Object> values()
    {
        final Map<Integer, String> shrunk = new HashMap<>();
        IntStream.range(0, 500).forEach((key) -> shrunk.put(key, "v"));
        shrunk.keySet().removeIf((key) -> key % 99 != 0);
        return Stream.of(true, (byte)-1, (short)-2, 'c', -3, Long.MIN_VALUE, 0.5f, Math.PI, "\uD83D\uDE00\uD83D",
            Dungeon.Mood.ANGRY, Optional.of(1), Optional.empty(), new Dungeon.Won("a", null), List.of(1, "b"),
            new LinkedList<>(List.of(2, 1)), Set.of("x", "y"), new HashSet<>(Set.of(40, 1)), new TreeSet<>(Set.of(1)),
            EnumSet.noneOf(Dungeon.Mood.class), Map.of("a", List.of(1), "b", 2), shrunk, new TreeMap<>(Map.of(1, 2)),
            new LinkedHashMap<>(Map.of(1, 2)), new EnumMap<>(Map.of(Dungeon.Mood.CALM, 1)));
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldKeepAHiddenFieldOfAnyOrdinaryType(final Object value)
    {
        vault.state().anything = value;

        assertEquals(value, restored(vault, new VaultType()).anything);
    }

    @Test
    void shouldKeepHiddenMapsAndCyclesAndLeaveThemOutOfTheShape()
    {
        vault.state().counts.put(Dungeon.Mood.ANGRY, 2);
        vault.state().inner = vault.state();
        vault.state().anything = new ArrayDeque<>(List.of(new long[][]{ { 4 } }, 5));

        final Dungeon.Vault.Secrets copy = restored(vault, new VaultType());
        assertEquals(Map.of(Dungeon.Mood.ANGRY, 2), copy.counts);
        assertSame(copy, copy.inner);
        assertEquals(4, ((long[][])new ArrayList<>((ArrayDeque<?>)copy.anything).get(0))[0][0]);
        assertEquals(1, new VaultType().shape().state().members().size());
    }

    @Test
    void shouldNameAFieldThatNoSnapshotCanKeepAtTheFirstTick()
    {
        vault.state().anything = new Random(1);
        vault.tick();

        assertTrue(Warnings.has("Secrets.anything"));
        assertNull(restored(vault, new VaultType()).anything);
    }

    @Test
    void shouldNameTheFirstFieldInWhichTwoSnapshotsDiffer()
    {
        level.mobs.put(7, new Dungeon.Mob());
        final UnsafeBuffer before = new UnsafeBuffer(test.rehearsal().snapshot());
        level.mobs.get(7).hp = 90;

        assertEquals(new SnapshotDifference("state.mobs.7.hp", 100, 90), SnapshotDifference.of(
            (Dungeon)test.rehearsal().game(), before, new UnsafeBuffer(test.rehearsal().snapshot())));
    }

    private Dungeon.Level restored()
    {
        return restored(test, new DungeonType());
    }

    /** A standby has the same snapshot as its primary. */
    private static <S> S restored(final TypedRehearsal<S> original, final TypedGameType<?, S> type)
    {
        final TypedRehearsal<S> copy = new TypedRehearsal<>(type, original.rehearsal().restored());
        assertArrayEquals(original.rehearsal().snapshot(), copy.rehearsal().snapshot());
        return copy.state();
    }
}
