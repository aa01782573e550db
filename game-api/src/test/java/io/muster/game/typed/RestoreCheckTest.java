package io.muster.game.typed;

import io.muster.game.Account;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.TicketAttributes;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Object2IntHashMap;
import org.agrona.collections.Object2ObjectHashMap;
import org.agrona.collections.ObjectHashSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RestoreCheckTest
{
    private final TypedRehearsal<Cellar.Nest> test = new TypedRehearsal<>(new CellarType(), 1);

    @Test
    void shouldLeaveASoundGameAsItIsAlsoIfItsTestChangesTheState()
    {
        final TypedRehearsal<Cellar.Nest> unchecked = new TypedRehearsal<>(new CellarType(), 1);
        test.rehearsal().checkRestores();

        for (final TypedRehearsal<Cellar.Nest> each : List.of(test, unchecked))
        {
            each.rehearsal().join(0, "ann");
            each.rehearsal().join(1, "bob");
            each.input(0, "bite", Map.of());
            each.tick();
            each.rehearsal().skipTicks(2);
            each.tick();
            each.state().rats.get(1).hp = 50;
            each.tick();
            each.rehearsal().disconnect(1);
            each.rehearsal().leave(0);
            each.tick();
        }

        assertEquals(1, test.state().rats.size());
        assertEquals(1, test.rehearsal().outputsTo(1).size());
        assertEquals(unchecked.rehearsal().outputs(), test.rehearsal().outputs());
        assertArrayEquals(unchecked.rehearsal().snapshot(), test.rehearsal().snapshot());
    }

    @ParameterizedTest
    @ValueSource(longs = { 0, 7 })
    void shouldAcceptAGameThatKeepsThePlayersThatHaveLeftAndTheirParts(final long firstAccount)
    {
        final TypedRehearsal<Attic.Things> attic = new TypedRehearsal<>(new AtticType(), 1);
        final TicketAttributes shared = TicketAttributes.NONE.with("role", "healer");
        final List<Object> kept = new ArrayList<>();
        attic.state().anything = kept;
        attic.rehearsal().checkRestores();

        for (int round = 1; round <= 3; round++)
        {
            final Player player = new Player(round, "p" + round).withTicket(shared)
                .withAccount(firstAccount == 0 ? Account.NONE : new Account(firstAccount + round));
            attic.rehearsal().join(0, player);
            kept.addAll(List.of(player, player.account(), player.guild(), player));
            attic.tick();
            attic.rehearsal().leave(0);
            attic.tick();
        }

        final Rehearsal restored = attic.rehearsal().restored();
        final List<?> copy = (List<?>)new TypedRehearsal<>(new AtticType(), restored).state().anything;
        assertEquals(kept, copy);
        assertSame(copy.get(0), copy.get(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "0 | state.rats.0.hp is 8, and 9 in the copy. These transient fields differ too: Cellar.traps",
        "1 | state.rats.0.memory.1.traps is 1, and 0 in the copy",
        "2 | the copy has another action 'event sent'. These transient fields differ too: Cellar.traps.",
        "3 | the copy set the timer 1 for another tick",
        "4 | state.rats.0.memory.0 is a lambda, and null in the copy. No snapshot keeps this value",
        "5 | the copy failed with java.lang.ArithmeticException: / by zero at io.muster.game.typed.Cellar.trap(" })
    void shouldNameTheFirstDifferenceWithItsTick(final int effect, final String sentence)
    {
        test.rehearsal().checkRestores();
        test.rehearsal().join(0, "ann");
        test.input(0, "trap", Map.of("effect", effect));
        if (effect == 4)
        {
            assertThrows(AssertionError.class, test::tick, "the lambda fails each rehearsal");
        }
        else
        {
            test.tick();
        }
        test.input(0, "trap", Map.of("effect", effect));

        final String text = assertThrows(AssertionError.class, test::tick).getMessage();

        assertTrue(text.contains("At tick " + (effect == 4 ? 1 : 2) + ", with a copy that was restored at tick 1, " +
            sentence), text);
    }

    record Slot(TimeUnit unit, int number)
    {
    }

    static final class Index
    {
        Object table;
    }

    static Stream<Object> tablesOfAddresses()
    {
        final Map<Object, Object> byConstant = new Object2ObjectHashMap<>();
        byConstant.put(TimeUnit.DAYS, "long");
        final Map<Object, Integer> byRecord = new Object2IntHashMap<>(-1);
        byRecord.put(new Slot(TimeUnit.DAYS, 1), 2);
        final ObjectHashSet<Object> objects = new ObjectHashSet<>();
        objects.add(new Cellar.Rat());
        return Stream.of(byConstant, byRecord, objects);
    }

    @ParameterizedTest
    @MethodSource("tablesOfAddresses")
    void shouldNameALibrarysTableWhoseKeysHashTheirAddressesBeforeALookupFails(final Object table)
    {
        final Index index = new Index();
        index.table = table;
        test.rehearsal().join(0, "ann");
        test.state().rats.get(0).memory.add(index);
        test.rehearsal().checkRestores();

        final String text = assertThrows(AssertionError.class, test::tick).getMessage();

        assertTrue(text.contains("state.rats.0.memory.0.table is a org.agrona") && text.contains("addresses"), text);
        assertTrue(Warnings.has("RestoreCheckTest.Index.table"));
    }

    @Test
    void shouldAcceptALibrarysTablesWhoseKeysHashTheirValues()
    {
        final Map<Object, Object> byText = new Object2ObjectHashMap<>();
        byText.put("ann", new Cellar.Rat());
        final Map<Integer, Object> byId = new Int2ObjectHashMap<>();
        byId.put(1, TimeUnit.DAYS);
        test.rehearsal().join(0, "ann");
        test.state().rats.get(0).memory.addAll(List.of(byText, byId));
        test.rehearsal().checkRestores();

        test.tick();

        assertEquals(1, test.rehearsal().currentTick());
    }

    @Test
    void shouldFindNothingInAPhysicsWorld()
    {
        final Rehearsal crates = new Rehearsal(new CratesType(), 2);
        crates.ticks(45);
        crates.checkRestores();

        crates.ticks(15);

        assertEquals(60, crates.currentTick());
    }
}
