package io.muster.game.typed;

import io.muster.game.typed.Attic.Cell;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The copy of a state behaves as its original does, and writes the same snapshot, as a standby must. */
class MovedJavaTest
{
    private final TypedRehearsal<Attic.Things> test = new TypedRehearsal<>(new AtticType(), 1);

    /** Has only the hash of its id, although its other field has that of an address. */
    static final class Unit implements Comparable<Unit>
    {
        final TimeUnit kind = TimeUnit.DAYS;
        int id;

        Unit(final int id)
        {
            this.id = id;
        }

        @Override
        public boolean equals(final Object other)
        {
            return other instanceof Unit unit && unit.id == id;
        }

        @Override
        public int hashCode()
        {
            return id * 64;
        }

        @Override
        public int compareTo(final Unit other)
        {
            return id - other.id;
        }

        @Override
        public String toString()
        {
            return "unit " + id;
        }
    }

    static final class Odds
    {
        final SortedSet<Integer> range = new TreeSet<>(numbers()).headSet(3);
        final SortedMap<Integer, Integer> head = new TreeMap<>(Map.of(1, 2)).headMap(3);
        final Set<Cell> crowded = new HashSet<>();
    }

    static final class Memory
    {
        final UnsafeBuffer direct = new UnsafeBuffer(ByteBuffer.allocateDirect(1024));
        final AtomicCounter counter = new AtomicCounter(direct, 1);
        final ExpandableArrayBuffer growing = new ExpandableArrayBuffer();
    }

    @Test
    void shouldKeepBuffersAsViewsOfTheirArray()
    {
        final byte[] bytes = { 1, 2, 3, 4 };
        final UnsafeBuffer tail = new UnsafeBuffer(bytes, 1, 3);

        assertBehavesAlike(new Object[]{ tail, bytes, new UnsafeBuffer(tail, 1, 1) }, (it) ->
        {
            ((UnsafeBuffer)it[0]).putByte(1, (byte)9);
            return Arrays.toString((byte[])it[1]) + ((UnsafeBuffer)it[2]).getByte(0) + ((UnsafeBuffer)it[2]).capacity();
        });
    }

    @Test
    void shouldNameTheFieldOfMemoryThatItCannotKeep()
    {
        final Memory memory = new Memory();
        memory.direct.putInt(4, 7);

        assertBehavesAlike(memory, (it) -> it.direct.getInt(4));
        Stream.of("direct", "counter", "growing")
            .forEach((it) -> assertTrue(Warnings.has("MovedJavaTest.Memory." + it), it));
    }

    @Test
    void shouldKeepEachConstantThatTheGameNamesAsItself()
    {
        test.state().anything = new ArrayList<>(Attic.named());

        final List<?> copy = (List<?>)restored(test, new AtticType()).state().anything;
        IntStream.range(0, copy.size()).forEach((i) -> assertSame(Attic.named().get(i), copy.get(i), "at " + i));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldKeepConstantsAndLiteralsInFieldsWithSlots(final boolean isOld)
    {
        final TypedGameType<Attic.Compass, Attic.Compass.Needle> compassType =
            isOld ? OldTypes.of(Attic.Compass.class) : new CompassType();
        final TypedGameType<Attic.Sign, Attic.Sign.Board> signType =
            isOld ? OldTypes.of(Attic.Sign.class) : new SignType();
        final TypedRehearsal<Attic.Compass.Needle> compass = new TypedRehearsal<>(compassType, 1);
        final TypedRehearsal<Attic.Sign.Board> sign = new TypedRehearsal<>(signType, 1);
        compass.state().heading = Attic.SOUTH;
        sign.state().text = "open";

        assertSame(Attic.SOUTH, restored(compass, compassType).state().heading);
        assertSame(Attic.NORTH, restored(compass, compassType).state().home);
        assertSame("open", restored(sign, signType).state().text);
        sign.state().at = Attic.ORIGIN;
        assertSame(Attic.ORIGIN, restored(sign, signType).state().at);
    }

    @Test
    void shouldNotFillAConstantForAPastState()
    {
        final TypedRehearsal<Attic.Compass.Needle> compass = new TypedRehearsal<>(new CompassType(), 1);
        compass.rehearsal().join(0, "ann");
        compass.rehearsal().ticks(3);
        final Iterable<Integer> unchanged = Attic.NORTH.subList(0, 2);

        final Attic.Compass.Needle past = ((Attic.Compass)compass.rehearsal().game()).seenBy(0);

        assertFalse(past == compass.state());
        assertEquals(unchanged, past.home);
    }

    static Stream<Arguments> views()
    {
        final Consumer<List<Integer>> add = (it) -> it.add(7);
        final Consumer<Map<Integer, Integer>> put = (it) -> it.put(7, 8);
        final Consumer<Integer[]> set = (it) -> it[0] = 7;
        return Stream.of(view(new Integer[]{ 1, 2 }, Arrays::asList, set),
            view(new Integer[]{ 1, 2 }, (it) -> Arrays.asList(it).subList(0, 1), set),
            view(numbers(), Collections::unmodifiableList, add),
            view(numbers(), Collections::synchronizedList, add),
            view(new LinkedList<>(numbers()), Collections::unmodifiableCollection, add),
            view(numbers(), (it) -> it.subList(1, 4).subList(1, 2), (it) -> it.set(2, 7)),
            view(new LinkedList<>(numbers()), (it) -> it.subList(1, 3), (it) -> it.set(2, 7)),
            view(new TreeSet<>(numbers()), Collections::unmodifiableNavigableSet, (it) -> it.add(7)),
            view(new HashMap<>(Map.of(1, 2)), Map::keySet, put),
            view(new LinkedHashMap<>(Map.of(1, 2)), Map::values, put),
            view(new TreeMap<>(Map.of(1, 2)), Map::entrySet, put),
            view(new TreeMap<>(Map.of(1, 2)), Map::keySet, put),
            view(new HashMap<>(Map.of(1, 2)), (it) -> Collections.unmodifiableMap(it).keySet(), put),
            view(new EnumMap<TimeUnit, Integer>(TimeUnit.class), Map::keySet, (it) -> it.put(TimeUnit.DAYS, 1)),
            view(new HashMap<Integer, Boolean>(), Collections::newSetFromMap, (it) -> it.put(7, true)),
            view(new ArrayDeque<>(numbers()), Collections::asLifoQueue, (it) -> it.add(7)));
    }

    private static List<Integer> numbers()
    {
        return new ArrayList<>(List.of(1, 2, 3, 4));
    }

    private static <T> Arguments view(final T whole, final Function<T, Object> view, final Consumer<? super T> change)
    {
        return Arguments.of(new Object[]{ view.apply(whole), whole }, change);
    }

    @ParameterizedTest
    @MethodSource("views")
    void shouldShowLaterChangesInAView(final Object[] both, final Consumer<Object> change)
    {
        final String before = both[0].toString();

        assertBehavesAlike(both, (it) ->
        {
            change.accept(it[1]);
            assertFalse(before.equals(it[0].toString()));
            return it[0].getClass() + " " + it[0];
        });
    }

    @Test
    void shouldWriteThroughNestedSublistsBesideAStaleOne()
    {
        final List<Integer> whole = numbers();
        final List<Integer> stale = whole.subList(0, 1);
        whole.add(5);
        final List<Integer> outer = whole.subList(1, 4);

        assertBehavesAlike(List.of(outer.subList(0, 2), outer, whole, stale), (it) ->
        {
            it.get(0).clear();
            return it.subList(0, 3).toString();
        });
    }

    static Stream<Object> values()
    {
        final Stack<Integer> stack = new Stack<>();
        stack.push(1);
        return Stream.of(BitSet.valueOf(new long[]{ -2, 5 }), new StringBuilder("a"), new AtomicBoolean(true),
            new AtomicInteger(1), new AtomicLong(2), new AtomicReference<>(numbers()), Map.entry(1, "a"),
            new AbstractMap.SimpleEntry<>(1, null), OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(0.5),
            BigInteger.ONE.shiftLeft(99), new BigDecimal("1.50"), new UUID(1, 2), Instant.ofEpochMilli(1),
            LocalDate.of(2000, 1, 2), Duration.ofMillis(-1), stack, new CopyOnWriteArrayList<>(numbers()),
            List.of(1, 2, 3), Stream.of(1, null).toList(), new IntArrayList(new int[]{ 1, 2 }, 2, 0),
            new IdentityHashMap<>(Map.of(Attic.ORIGIN, 1)), new EnumMap<>(TimeUnit.class));
    }

    @ParameterizedTest
    @MethodSource("values")
    void shouldKeepAValueWithItsClass(final Object value)
    {
        assertBehavesAlike(value, (it) -> it.getClass() + " " + it);
    }

    @Test
    void shouldContinueTheNumbersOfGenerators()
    {
        final Random random = new Random(1);
        random.nextGaussian();

        assertBehavesAlike(random, (it) -> it.nextGaussian() + " " + it.nextLong());
        assertBehavesAlike(new SplittableRandom(1).split(), SplittableRandom::nextLong);
    }

    @Test
    void shouldKeepTheOrderOfTablesWhoseKeysHashTheirValues()
    {
        final Map<Cell, Integer> cells = new HashMap<>(4, 2);
        IntStream.range(0, 40).forEach((i) -> cells.put(new Cell(-i, i % 3), i));
        final Set<Unit> units = new HashSet<>(Stream.of(3, 1, 2).map(Unit::new).toList());

        assertBehavesAlike(cells, (it) ->
        {
            IntStream.range(0, 40).forEach((i) -> it.put(new Cell(i, 9), i));
            return it.toString();
        });
        assertBehavesAlike(units, Object::toString);
    }

    @Test
    void shouldWriteASetOfPlainObjectsInAnOrderWithoutAddresses()
    {
        final Set<Dungeon.Mob> mobs = new HashSet<>(Stream.generate(Dungeon.Mob::new).limit(30).toList());
        final AtomicInteger hp = new AtomicInteger();
        mobs.forEach((it) -> it.hp = hp.incrementAndGet());

        assertBehavesAlike(mobs, (it) -> it.stream().filter(it::contains).mapToInt((mob) -> mob.hp).sum());
    }

    @Test
    void shouldKeepTheHeapOfAQueueWhosePrioritiesHaveChanged()
    {
        final Queue<Unit> open = new PriorityQueue<>(IntStream.range(0, 9).mapToObj(Unit::new).toList());
        open.forEach((it) -> it.id = -it.id);
        final Collection<Cell> falling = new TreeSet<>(Attic.BY_X.reversed());
        falling.addAll(List.of(new Cell(1, 0), new Cell(2, 0)));

        assertBehavesAlike(open, (it) -> Stream.generate(it::poll).limit(9).toList().toString());
        assertBehavesAlike(falling, (it) -> it.add(new Cell(3, 0)) + " " + it);
    }

    @Test
    void shouldNameTheFieldOfAViewOrAnOrderThatItCannotKeep()
    {
        final Odds odds = new Odds();
        IntStream.range(0, 20).forEach((i) -> odds.crowded.add(new Cell(i, -31 * i)));

        assertBehavesAlike(odds, (it) -> it.range.last() + " " + it.head.firstKey() + " " + it.crowded.size());
        Stream.of("range", "head", "crowded").forEach((it) -> assertTrue(Warnings.has("MovedJavaTest.Odds." + it), it));
    }

    @Test
    void shouldContinueAPhysicsWorldExactly()
    {
        final TypedRehearsal<Attic.Crates.Depot> crates = new TypedRehearsal<>(new CratesType(), 1);
        crates.rehearsal().ticks(40);
        final TypedRehearsal<Attic.Crates.Depot> copy = restored(crates, new CratesType());
        final int hits = crates.state().hits;

        crates.rehearsal().ticks(200);
        copy.rehearsal().ticks(200);

        assertTrue(hits > 0 && copy.state().hits > hits);
        assertArrayEquals(crates.rehearsal().snapshot(), copy.rehearsal().snapshot());
        assertFalse(Warnings.has("AbstractCollisionWorld.bodiesUnmodifiable"));
    }

    @SuppressWarnings("unchecked")
    private <T> void assertBehavesAlike(final T value, final Function<T, Object> behaviour)
    {
        test.state().anything = value;
        final TypedRehearsal<Attic.Things> copy = restored(test, new AtticType());

        assertEquals(behaviour.apply(value), behaviour.apply((T)copy.state().anything));
        assertArrayEquals(test.rehearsal().snapshot(), copy.rehearsal().snapshot());
    }

    private static <S> TypedRehearsal<S> restored(final TypedRehearsal<S> original, final TypedGameType<?, S> type)
    {
        final TypedRehearsal<S> copy = new TypedRehearsal<>(type, original.rehearsal().restored());
        assertArrayEquals(original.rehearsal().snapshot(), copy.rehearsal().snapshot());
        return copy;
    }
}
