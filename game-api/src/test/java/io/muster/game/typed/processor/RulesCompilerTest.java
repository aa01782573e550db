package io.muster.game.typed.processor;

import io.muster.game.GameType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RulesCompilerTest
{
    private static final String GAME = """
        import io.muster.game.typed.*;
        import java.util.*;
        @Rules(name = "demo", seatsMax = 2, spectatorsMax = 1)
        public class Demo extends TypedGame<Demo.World> {
            static class Unit { int x; }
            static class World {
                %s
            }
            %s
        }
        """;
    private static final int FIELD_LINE = 7;
    private static final int MEMBER_LINE = 9;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "List<Unit> units;                        | give the limit of units with @Max",
        "Random dice;                             | cannot be sent",
        "@Max(2) Map<Unit, Unit> units;           | the key of a map",
        "@MayBeNull int x;                        | not for a primitive",
        "@IdIn(\"units\") Unit target;             | needs a field units",
        "char letter;                             | cannot be sent",
        "private int x;                           | must be visible",
        "World next;                              | contains itself",
        "@Max(2) int[][] grid;                    | needs a record around it",
        "@Max(3) int x;                           | a number has a @Range",
        "@Range(min = 0, max = 300) byte b;       | beyond the type",
        "@Max(99999) long[] units;                | lower its @Max",
        "@SeenBy(SeenBy.Audience.OWNER) int card; | mark the seat of the owner",
        "@Near(9) @Max(2) Entities<Unit> units;   | the int or float fields x and y" })
    void shouldReportAFieldAtItsLine(final String field, final String sentence) throws IOException
    {
        assertError(FIELD_LINE, sentence, compile(field, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "int score;                                            | a snapshot would lack score",
        "@Input void go() {}                                   | the int seat as its first parameter",
        "@Input private void go(int seat) {}                   | must be visible",
        "@Input void go(int seat) {} @Input void go(int s, int x) {} | cannot share one",
        "@Input void go(int seat, @Max(2) Entities<Unit> u) {} | cannot have Entities",
        "record Big(@Max(999) int[] a) implements TypedEvent {} | each of 600 slots",
        "static class F { final int x = 1; } @Input void go(int s, F f) {} | must not be final",
        "@Input void go(int s, Optional<Integer> x) {}         | cannot have an optional",
        "List<String> tags() { return null; }                  | must be static" })
    void shouldReportAMemberOfTheGameAtItsLine(final String member, final String sentence) throws IOException
    {
        assertError(MEMBER_LINE, sentence, compile("", member));
    }

    @Test
    void shouldRegisterTheTypeBesideOtherGamesAndCompileWithoutWarnings() throws Exception
    {
        final Path services = folder.resolve("META-INF/services/io.muster.game.GameType");
        Files.createDirectories(services.getParent());
        Files.writeString(services, "io.muster.game.typed.RaceType\nRenamedType\n");

        assertEquals(List.of(), compile("@Max(2) List<Integer> a = List.of(); @Max(2) String[] b = {};",
            "static List<String> tags() { return List.of(\"red\"); }"));
        try (URLClassLoader loader = new URLClassLoader(new URL[]{ folder.toUri().toURL() }))
        {
            assertEquals(List.of("io.muster.game.typed.RaceType", "DemoType"), Files.readAllLines(services));
            assertEquals(List.of("red"),
                ((GameType)loader.loadClass("DemoType").getConstructor().newInstance()).tags());
        }
    }

    @Test
    void shouldFindBalanceDataInAFileThatIsNamedAfterNoClass() throws IOException
    {
        final Path shared = Files.writeString(folder.resolve("Shared.java"),
            "@io.muster.game.Config record Prices(int key) { } record Plan(int level) { }");

        assertEquals(List.of(), compile("", "", shared));
        assertTrue(Files.readString(folder.resolve("DemoType.java")).contains("Prices.class"));
    }

    private static void assertError(final int line, final String sentence, final List<String> errors)
    {
        assertTrue(errors.size() == 1 && errors.get(0).startsWith(line + ": ") && errors.get(0).contains(sentence),
            errors::toString);
    }

    private List<String> compile(final String field, final String member, final Path... others) throws IOException
    {
        final Path source =
            Files.writeString(folder.resolve("Demo.java"), String.format(Locale.ROOT, GAME, field, member));
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null))
        {
            final JavaCompiler.CompilationTask task = compiler.getTask(null, files, errors,
                List.of("-d", folder.toString(), "-sourcepath", others.length == 0 ? "" : folder.toString(),
                "-Xlint:all,-path,-processing,-auxiliaryclass"), null,
                files.getJavaFileObjectsFromPaths(Stream.concat(Stream.of(source), Stream.of(others)).toList()));
            task.setProcessors(List.of(new RulesCompiler()));
            task.call();
        }

        return errors.getDiagnostics().stream().map((it) -> it.getLineNumber() + ": " + it.getMessage(null)).toList();
    }
}
