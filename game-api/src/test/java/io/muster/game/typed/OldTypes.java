package io.muster.game.typed;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.spi.ToolProvider;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The types of format 1 that the compiler of 0.5 has generated for some games of these tests. */
final class OldTypes
{
    private static final Map<String, Class<?>> TYPES = new ConcurrentHashMap<>();

    private OldTypes()
    {
    }

    @SuppressWarnings("unchecked")
    static <G extends TypedGame<S>, S> TypedGameType<G, S> of(final Class<G> game)
    {
        try
        {
            return (TypedGameType<G, S>)TYPES.computeIfAbsent("Old" + game.getSimpleName() + "Type", OldTypes::define)
                .getConstructor().newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new AssertionError(ex);
        }
    }

    /** A type uses the private parts of its package, so it needs the loader of its game. */
    private static Class<?> define(final String name)
    {
        try (InputStream in = OldTypes.class.getResourceAsStream("/format-1/" + name + ".txt"))
        {
            final Path folder = Files.createDirectories(Path.of("target/format-1-" + ProcessHandle.current().pid()));
            final Path source = folder.resolve(name + ".java");
            Files.copy(in, source, REPLACE_EXISTING);
            assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err,
                "-proc:none", "-implicit:none", "-cp", System.getProperty("java.class.path"), source.toString()));
            MethodHandles.lookup().defineClass(Files.readAllBytes(folder.resolve(name + "$Codecs.class")));
            return MethodHandles.lookup().defineClass(Files.readAllBytes(folder.resolve(name + ".class")));
        }
        catch (final IOException | IllegalAccessException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
