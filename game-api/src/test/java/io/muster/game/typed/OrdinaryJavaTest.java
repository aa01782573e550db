package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.typed.wire.Mirror;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A state may be beyond its declaration. Players then see what fits, and a snapshot keeps all of it. */
class OrdinaryJavaTest
{
    private static final String NAME = "\u0416".repeat(15);

    private final TypedRehearsal<Dungeon.Level> test = new TypedRehearsal<>(dungeon(), 1);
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
        assertFalse(Warnings.has("Dungeon.Level.mobs"));
    }

    @Test
    void shouldCutATextAfterACharacterInTheStateAndInAnEvent()
    {
        level.winner = "a" + NAME + NAME;
        test.input(0, "win", Map.of());
        assertFails(test, "Dungeon.Won.text is beyond its @Max");
        assertFails(test, "Dungeon.Level.winner is beyond its @Max");
        test.tick();

        assertEquals("a" + NAME, test.seenBy(0).get("winner"));
        assertEquals(List.of(new Mirror.Event("Won", Map.of("text", NAME + " w", "points", 0))), test.eventsOf(0));
        assertTrue(Warnings.has("Dungeon.Level.winner") && Warnings.has("Dungeon.Won.text"));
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
        assertFails(test, "Dungeon.Level.log is beyond its @Max");
        test.tick();

        assertEquals(List.of(List.of("a", "b"), List.of(1, 2)),
            Stream.of("log", "dice").map(test.seenBy(0)::get).toList());
        assertTrue(Warnings.has("Dungeon.Level.log") && Warnings.has("Dungeon.Level.dice"));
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
        vault.state().counts.clear();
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
    void shouldKeepALongChainOfObjects()
    {
        IntStream.range(0, 50_000).forEach((i) -> vault.state().anything = new Dungeon.Link(vault.state().anything));

        assertEquals(50_000, Stream.iterate(restored(vault, new VaultType()).anything, Objects::nonNull,
            (link) -> ((Dungeon.Link)link).next()).count());
    }

    @Test
    void shouldKeepAMillionBytesAndEndASnapshotThatNoNodeWouldCopy()
    {
        final byte[] map = new byte[1 << 20];
        Arrays.fill(map, (byte)-1);
        vault.state().anything = map;
        assertArrayEquals(map, (byte[])restored(vault, new VaultType()).anything);

        vault.state().hoard = Stream.generate(map::clone).limit(20).toList();

        assertEquals(4, vault.rehearsal().snapshot().length >> 20);
        assertTrue(Warnings.has("Dungeon.Vault.Secrets.hoard"));
        assertThrows(IllegalArgumentException.class, vault.rehearsal()::restored);
    }

    @Test
    void shouldShowToolsTheFieldsWithoutSlots()
    {
        vault.state().counts.clear();
        vault.state().counts.put(Dungeon.Mood.ANGRY, 2);
        vault.state().anything = List.of(new Dungeon.Bid(3));
        vault.state().inner = vault.state();

        final Map<String, Object> fields = ((Dungeon.Vault)vault.rehearsal().game()).fields();
        assertEquals(Map.of("ANGRY", 2), fields.get("counts"));
        assertEquals(List.of(Map.of("coins", 3)), fields.get("anything"));
        assertTrue(fields.get("inner").toString().contains("inner=Secrets"), fields::toString);
    }

    @Test
    @SuppressWarnings("unchecked")
    void shouldIterateAHashMapAndAHashSetAsTheOriginalDoesAlsoLater()
    {
        final Map<String, Integer> scores = new HashMap<>();
        IntStream.range(0, 300).forEach((i) -> scores.put("p" + i * 7_919 % 1_000, i));
        scores.values().removeIf((it) -> it % 9 != 0);
        final Set<String> names = new HashSet<>(scores.keySet());
        vault.state().anything = List.of(scores, names);

        final List<?> copy = (List<?>)restored(vault, new VaultType()).anything;
        for (final List<?> both : List.of(copy, List.of(scores, names)))
        {
            IntStream.range(0, 50).forEach((i) -> ((Map<String, Integer>)both.get(0)).put("q" + i, i));
            IntStream.range(0, 50).forEach((i) -> ((Set<String>)both.get(1)).add("q" + i));
        }

        assertEquals(List.of(scores, names).toString(), copy.toString());
    }

    @Test
    void shouldFillASetAfterTheFieldsThatItsKeysHash()
    {
        final Dungeon.Clan one = new Dungeon.Clan("a");
        final Dungeon.Clan other = new Dungeon.Clan("b");
        one.allies.add(other);
        other.allies.add(one);
        vault.state().anything = one;

        final Dungeon.Clan copy = (Dungeon.Clan)restored(vault, new VaultType()).anything;
        assertTrue(copy.allies.contains(other) && copy.allies.iterator().next().allies.contains(copy));
    }

    @Test
    void shouldKeepConstantsAndTheObjectsOfTheHostAsThemselves()
    {
        vault.rehearsal().join(0, "ann");
        final Player gone = new Player(9, "bob");
        final Stage stage = ((Dungeon.Vault)vault.rehearsal().game()).stage;
        vault.state().anything =
            List.of(Dungeon.KING, Bestiary.MOBS.get("rat"), stage.random(), stage.player(0), gone);
        final TypedRehearsal<Dungeon.Vault.Secrets> copy =
            new TypedRehearsal<>(new VaultType(), vault.rehearsal().restored());

        final List<?> kept = (List<?>)copy.state().anything;
        final Stage other = ((Dungeon.Vault)copy.rehearsal().game()).stage;
        final List<?> same = List.of(Dungeon.KING, Bestiary.MOBS.get("rat"), other.random(), other.player(0));
        IntStream.range(0, same.size()).forEach((i) -> assertSame(same.get(i), kept.get(i)));
        assertEquals("bob", ((Player)kept.get(4)).name());
        assertEquals(gone.joinData(), ((Player)kept.get(4)).joinData());
    }

    @Test
    void shouldRestoreAConstantInAFieldWithSlots()
    {
        level.target = Dungeon.KING;

        assertSame(Dungeon.KING, restored().target);
    }

    @Test
    void shouldKeepTheOrderOfSortedCollectionsAndOfAccesses()
    {
        final Map<Integer, Integer> recent = new LinkedHashMap<>(4, 1, true);
        final Set<Integer> falling = new TreeSet<>(Comparator.reverseOrder());
        List.of(1, 2).forEach((it) -> recent.put(it, falling.add(it) ? 1 : 0));
        vault.state().turns.addAll(List.of("long", "s"));
        vault.state().anything = List.of(recent, falling);

        final Dungeon.Vault.Secrets copy = restored(vault, new VaultType());
        final Map<?, ?> map = (Map<?, ?>)((List<?>)copy.anything).get(0);
        map.get(1);
        assertEquals("s [2, 1] [2, 1]", copy.turns.peek() + " " + map.keySet() + " " + ((List<?>)copy.anything).get(1));
    }

    @Test
    void shouldRefuseAnInputThatTheConstructorOfItsRecordRejects()
    {
        test.input(0, "bid", Map.of("bid", Map.of("coins", -1)));
        test.tick();

        assertEquals(Map.of("reason", "bid: the values are no valid Bid"), test.eventsOf(0).get(0).fields());
    }

    @Test
    void shouldSendAnEventForNoSeatToNobody()
    {
        ((Dungeon)test.rehearsal().game()).send(Dungeon.NO_SEAT, new Dungeon.Won("secret", 1));

        assertEquals(List.of(), test.rehearsal().outputsTo(0));
    }

    @Test
    void shouldNotMoveEntitiesWhenAToolReadsTheState()
    {
        IntStream.range(0, 5).forEach((id) -> level.mobs.put(id, new Dungeon.Mob()).hp = id);
        level.mobs.remove(0);

        assertEquals(4, ((Map<?, ?>)((Dungeon)test.rehearsal().game()).fields().get("mobs")).size());
        assertEquals(1, level.mobs.iterator().next().hp);
    }

    @Test
    void shouldNameAFieldThatNoSnapshotCanKeepAtTheFirstTick()
    {
        vault.state().anything = new WeakHashMap<>();
        assertFails(vault, "Dungeon.Vault.Secrets.anything has a java.util.WeakHashMap, which no snapshot can keep");

        assertTrue(Warnings.has("Dungeon.Vault.Secrets.anything"));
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

    @Test
    void shouldFailForEachKindOfValueThatARestoreWouldChangeOnlyWhileTheStateHasIt()
    {
        final TypedGameType<?, ?> type = new VaultType();
        final int step = level.log.size();
        final Map<String, Object> values = Map.of("a lambda", (IntSupplier)() -> step,
            "a java.time.LocalDateTime", List.of(LocalDateTime.of(2030, 1, 1, 0, 0)),
            "a comparator", new TreeSet<Integer>((a, b) -> a - b + step), "a view", new TreeMap<>().headMap(1));

        values.forEach((name, value) ->
        {
            vault.state().anything = value;
            assertFails(vault, "Dungeon.Vault.Secrets.anything has " + name);
        });

        vault.state().anything = Instant.EPOCH;
        vault.tick();
        assertNull(type.lossOf(vault.rehearsal().game()));
    }

    private static void assertFails(final TypedRehearsal<?> rehearsal, final String sentence)
    {
        final String text = assertThrows(AssertionError.class, rehearsal::tick).getMessage();
        assertTrue(text.startsWith(sentence), text);
    }

    private Dungeon.Level restored()
    {
        return restored(test, dungeon());
    }

    /** A standby has the same snapshot as its primary. */
    private static <S> S restored(final TypedRehearsal<S> original, final TypedGameType<?, S> type)
    {
        final TypedRehearsal<S> copy = new TypedRehearsal<>(type, original.rehearsal().restored());
        assertArrayEquals(original.rehearsal().snapshot(), copy.rehearsal().snapshot());
        return copy.state();
    }

    TypedGameType<Dungeon, Dungeon.Level> dungeon()
    {
        return new DungeonType();
    }
}
