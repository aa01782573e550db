package io.muster.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;

/**
 * Sources that were written against a release still compile. japicmp checks that compiled programs link, which they do
 * after changes that break a record pattern, a class that implements an interface, or the use of a generic type.
 */
class ReleasedSourcesTest
{
    /** Classes that are public only for other packages of Muster. */
    private static final Pattern INTERNAL = Pattern.compile("io\\.muster\\.(game\\.typed\\.processor\\..*|client\\." +
        "(?!ticket\\.|.*\\.(CallRefusedException|InstanceOptions|Identity|FrameListener)$)" +
        "((simulation|facet|call|request|state|wire)\\..*|.*(Session|Calls|AccountChannel|AccountLogin)))");

    @Test
    void shouldCompileTheGeneratedStubsOfServices(@TempDir final Path folder)
    {
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-proc:none",
            "-implicit:none", "-cp", System.getProperty("java.class.path"), "-d", folder.toString(),
            "releases/93ca4c75/games/Services.java"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "releases/25af58f2/muster-client.jar", "../game-api/releases/25af58f2/muster-game-api.jar",
        "releases/93ca4c75/muster-client.jar", "../game-api/releases/93ca4c75/muster-game-api.jar" })
    void shouldKeepComponentsAndSignaturesAndRequireNoFurtherMethod(final Path jar) throws Exception
    {
        final List<String> breaks = new ArrayList<>();
        try (ReleaseLoader loader = new ReleaseLoader(jar); ZipFile zip = new ZipFile(jar.toFile()))
        {
            final List<String> names = zip.stream().map(ZipEntry::getName).filter((it) -> it.endsWith(".class"))
                .map((it) -> it.replace(".class", "").replace('/', '.'))
                .filter(INTERNAL.asMatchPredicate().negate()).toList();
            assertFalse(names.isEmpty());
            for (final String name : names)
            {
                final Class<?> released = loader.loadClass(name);
                if (Modifier.isPublic(released.getModifiers()))
                {
                    final Class<?> present = getClass().getClassLoader().loadClass(name);
                    assertNotSame(released, present);
                    breaks.addAll(breaksOf(released, present));
                }
            }
        }

        assertEquals("", String.join("\n", breaks), "docs/reference/compatibility.md promises these types");
    }

    @Test
    void shouldNoticeAFurtherComponentAndAFurtherAbstractMethod()
    {
        record Narrow(int x)
        {
        }

        record Wide(int x, int y)
        {
        }

        interface Stoppable extends Runnable
        {
            void stop();
        }

        assertEquals(List.of("Wide has lost the components [int x]"), breaksOf(Narrow.class, Wide.class));
        assertEquals(List.of("Stoppable requires void stop[] throws []"), breaksOf(Runnable.class, Stoppable.class));
    }

    private static List<String> breaksOf(final Class<?> released, final Class<?> present)
    {
        final List<String> offered = offersOf(present).toList();
        final List<String> required = requirementsOf(released).toList();
        return Stream.concat(
            offersOf(released).filter((it) -> !offered.contains(it)).map(" has lost "::concat),
            requirementsOf(present).filter((it) -> !required.contains(it)).map(" requires "::concat))
            .map(present.getSimpleName()::concat).toList();
    }

    private static Stream<String> offersOf(final Class<?> type)
    {
        return Stream.of(
            Stream.of(type.getMethods()).map(ReleasedSourcesTest::signatureOf),
            Stream.of(type.getConstructors()).map(Constructor::toGenericString),
            Stream.of(type.getFields()).map((it) -> it.getGenericType().getTypeName() + " " + it.getName()),
            Stream.ofNullable(type.getRecordComponents()).map((it) -> "the components " + Arrays.toString(it)))
            .flatMap((it) -> it);
    }

    /** Returns the methods that a class must implement, or the elements that an annotation must have. */
    private static Stream<String> requirementsOf(final Class<?> type)
    {
        return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredMethods())).distinct()
            .filter((it) -> Modifier.isAbstract(it.getModifiers()) && it.getDefaultValue() == null)
            .map(ReleasedSourcesTest::signatureOf);
    }

    private static String signatureOf(final Method method)
    {
        return method.getGenericReturnType().getTypeName() + " " + method.getName() +
            Arrays.toString(method.getGenericParameterTypes()) + " throws " + List.of(method.getExceptionTypes());
    }

    /** Prefers the classes of a jar to those of this build. */
    private static final class ReleaseLoader extends URLClassLoader
    {
        ReleaseLoader(final Path jar) throws IOException
        {
            super(new URL[]{ jar.toUri().toURL() }, getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(final String name) throws ClassNotFoundException
        {
            return findResource(name.replace('.', '/') + ".class") != null ? super.findClass(name) :
                ReleasedSourcesTest.class.getClassLoader().loadClass(name);
        }
    }
}
