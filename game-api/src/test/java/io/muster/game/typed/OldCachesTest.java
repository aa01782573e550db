package io.muster.game.typed;

import io.muster.game.old.JarMark;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** In an old jar, a static collection may have been filled before the constants of its game are found. */
class OldCachesTest
{
    /** Loads the API and the tests once more, as the classes of an old jar. */
    private static final class OldJarLoader extends URLClassLoader implements JarMark.Loader
    {
        OldJarLoader()
        {
            super(Stream.<Class<?>>of(Pantry.class, TypedGame.class)
                .map((it) -> it.getProtectionDomain().getCodeSource().getLocation()).toArray(URL[]::new),
                Pantry.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
        {
            final boolean isOwn = name.startsWith("io.muster.game.") && !name.startsWith(JarMark.class.getName());
            return isOwn && findLoadedClass(name) == null ? findClass(name) : super.loadClass(name, resolve);
        }

        @Override
        public boolean isOld()
        {
            return true;
        }

        @Override
        public boolean lists(final String className)
        {
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "shouldCopyFromACacheThatEarlierInstancesHaveFilled",
        "shouldCopyAnArrayOfAStaticListAndNameAListWhoseObjectIsMissing" })
    void shouldHoldInAnOldJar(final String name) throws Exception
    {
        try (OldJarLoader loader = new OldJarLoader())
        {
            final Method test = loader.loadClass(OldCachesTest.class.getName()).getDeclaredMethod(name);
            test.setAccessible(true);
            test.invoke(null);
        }
    }

    static void shouldCopyFromACacheThatEarlierInstancesHaveFilled()
    {
        Pantry.CACHE.put("forest", new int[]{ 1 });
        final TypedRehearsal<Pantry.Shelf> pantry = new TypedRehearsal<>(new PantryType(), 1);
        pantry.state().anything = List.of(Pantry.CACHE.get("forest"), Pantry.JARS.get("honey"));
        final byte[] snapshot = pantry.rehearsal().snapshot();

        Pantry.CACHE.clear();
        Pantry.CACHE.put("desert", new int[]{ 2 });
        final TypedRehearsal<Pantry.Shelf> elsewhere = new TypedRehearsal<>(new PantryType(), 1);
        elsewhere.rehearsal().game().restore(new UnsafeBuffer(snapshot), 0, snapshot.length);
        Pantry.CACHE.clear();

        final List<?> copy = (List<?>)elsewhere.state().anything;
        assertArrayEquals(new int[]{ 1 }, (int[])copy.get(0));
        assertSame(Pantry.JARS.get("honey"), copy.get(1));
    }

    static void shouldCopyAnArrayOfAStaticListAndNameAListWhoseObjectIsMissing()
    {
        Pantry.PATHS.add(new int[]{ 1 });
        Pantry.OPENED.add(new Pantry.Jar());
        final TypedRehearsal<Pantry.Shelf> pantry = new TypedRehearsal<>(new PantryType(), 1);
        pantry.state().anything = new Object[]{ Pantry.PATHS.get(0), Pantry.OPENED.get(0) };
        final byte[] snapshot = pantry.rehearsal().snapshot();

        Pantry.PATHS.set(0, new int[]{ 2 });
        Pantry.OPENED.clear();
        final TypedRehearsal<Pantry.Shelf> elsewhere = new TypedRehearsal<>(new PantryType(), 1);
        elsewhere.rehearsal().game().restore(new UnsafeBuffer(snapshot), 0, snapshot.length);

        assertArrayEquals(new int[]{ 1 }, (int[])((Object[])elsewhere.state().anything)[0]);
        assertTrue(Warnings.has("Pantry.OPENED"));
        assertFalse(Warnings.has("Pantry.JARS"));
    }
}
