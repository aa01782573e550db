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

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

/** An instance of feature level 6 may have its standby on a node of 93ca4c75, which compares their snapshots. */
class ReleasedSnapshotsTest
{
    /** Returns the snapshot of a state that level 7 writes otherwise: of a new state, or of one that it restores. */
    public static final class OddState implements UnaryOperator<byte[]>
    {
        @Override
        public byte[] apply(final byte[] toRestore)
        {
            final GameRunner runner = startAtLevel6(new AtticType());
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
    @SuppressWarnings("unchecked")
    void shouldWriteAndReadTheBytesOfTheRelease() throws Exception
    {
        // The games of the tests are in the package of the API, so their types list classes that the release lacks.
        final URL[] urls = { Path.of("releases/93ca4c75/muster-game-api.jar").toUri().toURL(),
            getClass().getProtectionDomain().getCodeSource().getLocation(),
            TypedGame.class.getProtectionDomain().getCodeSource().getLocation() };
        try (URLClassLoader release = new URLClassLoader(urls, getClass().getClassLoader())
        {
            @Override
            protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
            {
                final boolean isOwn = findResource(name.replace('.', '/') + ".class") != null;
                return isOwn && findLoadedClass(name) == null ? findClass(name) : super.loadClass(name, resolve);
            }
        })
        {
            final UnaryOperator<byte[]> released =
                (UnaryOperator<byte[]>)release.loadClass(OddState.class.getName()).getConstructor().newInstance();
            final byte[] snapshot = released.apply(null);

            assertNotSame(TypedGame.class, release.loadClass(TypedGame.class.getName()));
            assertArrayEquals(snapshot, new OddState().apply(null));
            assertArrayEquals(released.apply(snapshot), new OddState().apply(snapshot));
        }
    }

    @Test
    void shouldNotFillAConstantInAFinalField()
    {
        // A sublist throws once its list has been filled again.
        final List<Integer> unchanged = Attic.NORTH.subList(0, 2);
        for (final int[] heading : Arrays.asList(new int[1], null))
        {
            final GameRunner primary = OddState.startAtLevel6(new CompassType());
            ((Attic.Compass)primary.game()).state.heading = heading;
            final byte[] snapshot = OddState.snapshotOf(primary);
            final GameRunner standby = OddState.startAtLevel6(new CompassType());

            standby.restore(new UnsafeBuffer(snapshot), 0, snapshot.length);

            assertEquals(new ArrayList<>(unchanged), ((Attic.Compass)standby.game()).state.home);
            assertArrayEquals(snapshot, OddState.snapshotOf(standby));
            assertSame(Attic.NORTH, ((Attic.Compass)standby.game()).state.home);
        }
    }
}
