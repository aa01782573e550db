package io.muster.game.typed;

import io.muster.game.AttributeSchema;
import io.muster.game.GameParameters;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

/** A capture of 93ca4c75 has the snapshots of its instances, and a replay compares them. */
class ReleasedSnapshotsTest
{
    /** Returns the snapshot of a state that level 7 writes otherwise: of a new state, or of one that it restores. */
    public static final class OddState implements UnaryOperator<byte[]>
    {
        @Override
        public byte[] apply(final byte[] toRestore)
        {
            final GameRunner runner = startAtLevel6(OldTypes.of(Attic.class));
            final Map<Attic.Cell, Integer> cells = new HashMap<>(4, 2);
            cells.putAll(Map.of(new Attic.Cell(2, 1), 1, new Attic.Cell(1, 32), 2));
            ((Attic)runner.game()).state.anything = new Object[]{ Attic.NORTH, Attic.SOUTH, Attic.ORIGIN, Attic.TITLE,
                Attic.STEPS, Attic.BY_X, Bestiary.MOBS.get("rat"), cells, new HashSet<>(cells.keySet()), List.of(),
                List.of(1), Arrays.asList(1, 2), Collections.unmodifiableList(Attic.NORTH), cells.keySet(),
                new TreeMap<>(Map.of(1, 2)).headMap(2), new BitSet(), Set.of("a"), new PriorityQueue<>(List.of(2, 1)) };
            if (toRestore != null)
            {
                runner.restore(new UnsafeBuffer(toRestore), 0, toRestore.length);
            }
            return snapshotOf(runner);
        }

        static GameRunner startAtLevel6(final GameType type)
        {
            final GameListener listener = (GameListener)Proxy.newProxyInstance(GameListener.class.getClassLoader(),
                new Class<?>[]{ GameListener.class }, (proxy, method, arguments) ->
                method.isDefault() ? InvocationHandler.invokeDefault(proxy, method, arguments) : null);
            final GameRunner runner = new GameRunner(
                new GameSetup(type, new AttributeSchema(type), 1, 1, GameParameters.NONE), type.newGame(), listener);
            runner.stage().random().useKey(new UnsafeBuffer(new byte[GameRandom.KEY_BYTES]));
            runner.setRules(0);
            runner.init();
            return runner;
        }

        static byte[] snapshotOf(final GameRunner runner)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final int length = runner.snapshot(buffer, 0);
            if (runner.failure() != null || length < 0)
            {
                throw new AssertionError(runner.failure() != null ? runner.failure() : runner.snapshotFailure());
            }
            return Arrays.copyOf(buffer.byteArray(), length);
        }
    }

    @Test
    void shouldWriteAndReadTheBytesOfTheRelease() throws IOException
    {
        // The release has written the first snapshot of a new state, and the second after it had restored the first.
        final List<byte[]> released = Files.readAllLines(Path.of("src/test/resources/format-1/attic-of-93ca4c75.txt"))
            .stream().map(HexFormat.of()::parseHex).toList();

        assertArrayEquals(released.get(0), new OddState().apply(null));
        assertArrayEquals(released.get(1), new OddState().apply(released.get(0)));
    }

    @Test
    void shouldNotFillAConstantInAFinalField()
    {
        // A sublist throws once its list has been filled again.
        final List<Integer> unchanged = Attic.NORTH.subList(0, 2);
        for (final int[] heading : Arrays.asList(new int[1], null))
        {
            final GameRunner primary = OddState.startAtLevel6(OldTypes.of(Attic.Compass.class));
            ((Attic.Compass)primary.game()).state.heading = heading;
            final byte[] snapshot = OddState.snapshotOf(primary);
            final GameRunner standby = OddState.startAtLevel6(OldTypes.of(Attic.Compass.class));

            standby.restore(new UnsafeBuffer(snapshot), 0, snapshot.length);

            assertEquals(new ArrayList<>(unchanged), ((Attic.Compass)standby.game()).state.home);
            assertArrayEquals(snapshot, OddState.snapshotOf(standby));
            assertSame(Attic.NORTH, ((Attic.Compass)standby.game()).state.home);
        }
    }
}
