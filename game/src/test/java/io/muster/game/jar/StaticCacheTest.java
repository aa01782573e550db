package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.TypedRehearsal;
import io.muster.game.typed.processor.RulesCompiler;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each load of a jar has static fields of its own, as each process has. */
class StaticCacheTest
{
    private static final String SOURCE = """
        package author;
        import io.muster.game.typed.*;
        import java.util.*;
        import java.util.function.*;
        @Rules(name = "toy", seatsMax = 1)
        public class Toy extends TypedGame<Toy.World>
        {
            public static class Levels implements IntFunction<int[]>
            {
                public int[] apply(int level) { return Cache.of(level); }
            }
            static class World implements IntSupplier
            {
                @SeenBy(SeenBy.Audience.NOBODY) int[] level;
                public int getAsInt() { return level[0]; }
            }
            protected void update(long tick) { state.level = new Levels().apply(7); }
        }
        class Cache
        {
            static final Map<Integer, int[]> ALL = new HashMap<>();
            static int[] of(int level) { return ALL.computeIfAbsent(level, (it) -> new int[]{ it }); }
        }
        """;

    @Test
    void shouldCopyFromACacheThatWasFilledBeforeTheFirstInstance(@TempDir final Path folder) throws Exception
    {
        final Path jar = build(folder);
        final TypedRehearsal<?> here = startWithCached(jar, 7);
        final TypedRehearsal<?> elsewhere = startWithCached(jar, 8);
        here.tick();
        final byte[] snapshot = here.rehearsal().snapshot();

        elsewhere.rehearsal().game().restore(new UnsafeBuffer(snapshot), 0, snapshot.length);

        assertEquals(7, ((IntSupplier)elsewhere.state()).getAsInt());
    }

    private static TypedRehearsal<?> startWithCached(final Path jar, final int level) throws Exception
    {
        final GameType type = new GameJar(jar).types().get(0);
        ((IntFunction<?>)JarVersion.of(type).loadClass("author.Toy$Levels").getConstructor().newInstance())
            .apply(level);
        return new TypedRehearsal<>((TypedGameType<?, ?>)type, 1);
    }

    private static Path build(final Path folder) throws IOException
    {
        final String classes = Files.createDirectories(folder.resolve("classes")).toString();
        final Path jar = folder.resolve("toy.jar");
        run("javac", "-processor", RulesCompiler.class.getName(), "-d", classes, "-cp",
            System.getProperty("java.class.path"), Files.writeString(folder.resolve("Toy.java"), SOURCE).toString());
        run("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }
}
