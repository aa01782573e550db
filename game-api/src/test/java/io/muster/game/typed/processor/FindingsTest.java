package io.muster.game.typed.processor;

import io.muster.game.runner.CompiledProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FindingsTest
{
    /** A comment has the message of its line: an error (!) or a warning (?). */
    private static final String SOURCE = """
        @Service class Shop extends Base { // ? uses Math.random
        static int stock; // ! changes the static Shop.stock
        static final Map<String, Integer> SOLD = new HashMap<>(); // ! static Shop.SOLD
        static final int[] LEFT = { 3 }; // ! static Shop.LEFT
        static final Map<String, Integer> TABLE = new HashMap<>(); static { TABLE.put("a", 1); }
        int visits; // ! each call has a new Shop.visits
        final List<String> names = List.of(); transient int buffer;
        @Callable void buy(Call c, Line line) { SOLD.put("a", TABLE.get("a")); LEFT[0]--; Till.sum += Math.random(); }
        record Line(@Range(min = 1, max = 9) @Formerly("m") long n, @Max(3) Optional<String> s) { Line { } }
        @Callable void a(Call c, @Range(min = 1, max = 9) String s) { } // ! @Range on Shop.a.s has no effect
        @Callable void b(Call c, @Max(9) int n) { } // ! a number has a @Range
        @Callable void c(Call c, @Max(value = 9, text = 3) String s) { } // ! the text of @Max
        @Callable void d(Call c, @Range(min = 9, max = 1) int n) { } // ! is empty
        void helper(@Range(min = 1, max = 9) int n) { } // ! @Range on Shop.helper.n has no effect
        @On(Hook.CHAT) String chat(Call c, @Max(9) String s) { return s; } // ! @Max on Shop.chat.s has no effect
        @Callable long id(Call c) { return 1; }
        @Notice record Won(@SeenBy(SeenBy.Audience.NOBODY) int luck) { } // ! a service sends the whole record
        @Saved record State(@Max(3) String s) { }
        record Due(@MayBeNull String s) { } // ! use an Optional
        @On(Hook.TIMER) void due(Call c, Due due) { }
        record Guest(@Range(min = 1, max = 9) int level, @Max(9) String name) { }
        record Loose(@Config.Public int n) { } // ! @Config.Public on Shop.Loose
        @Formerly("Old") record Unused() { } // ? @Formerly on Shop.Unused has no effect
        @Saved record Hero() { static void upgrade(int from, Map<String, Object> it) { } } // ! is never called
        @Config record Prices() { } }
        class Base { static int count; } // ! static Base.count
        class Till { static int sum; } // ? static Till.sum
        class Tasks { void f() { @Saved record Local() { } } // ! has @Saved inside a method
        @Saved record State() { } // ! Shop.State and Tasks.State both have the name state
        @Config record Prices() { } // ! share one file
        @Notice record Won() { } // ! by which clients know a notice
        record Due() { } } // ! by which a timer finds its method
        @Service class Bank { @Callable void pay(Call c) { } }
        @Service class Branch extends Bank { } // ! does not offer the inherited Bank.pay
        @Rules(name = "demo", seatsMax = 2) class Demo extends TypedGame<Demo.World> {
        static transient int round; // ! all instances share the static Demo.round
        transient int[] cells = new int[9]; // ! resets the transient Demo.cells
        static class World { @Owner int seat; @Max(3) String name; Step last;
        @Owner int second; // ! only one owner
        @Range(min = 0, max = 9) int lives; } // ! @Range on Demo.World.lives has no effect
        record Step(@Range(min = 0, max = 1) int dx) { }
        @Input void go(@Range(min = 0, max = 0) int seat, Step step) { } } // ! @Range on Demo.go.seat
        @Rules(name = "maze", seatsMax = 2) class Maze extends TypedGame<Maze.Hall> implements AfterRestore
        { transient int[] cells; public void afterRestore() { } static class Hall { int x; } }
        """;
    private static final String GAME = """
        @Rules(name = "demo", seatsMax = 2, spectatorsMax = 1) class Demo extends TypedGame<Demo.World> {
        static class World { int x; } }
        """;

    @TempDir
    private Path folder;

    @Test
    void shouldRefuseWhatHasNoEffectOrLosesData() throws IOException
    {
        assertMessages(SOURCE, Map.of('!', "ERROR", '?', "NOTE warning:"));
    }

    @Test
    void shouldRefuseAFormerNameThatCannotWork() throws IOException
    {
        assertMessages("""
            @Saved record Daily(@Formerly("taken") int claimed, int taken) { } // ! cannot be used again
            @Saved("new") @Formerly("old") record Box() { } // ! keep the earlier name there
            @Saved @Formerly("Shop.State") record Till() { } // ! needs simple names
            @Rules(name = "demo", seatsMax = 2) class Demo extends TypedGame<Demo.World> {
            static class World { @Formerly("y") int x; } // ! no effect in a typed game
            @Input @Formerly("run") void go(int seat) { } } // ! no effect in a typed game
            """, Map.of('!', "ERROR"));
    }

    @Test
    void shouldRefuseAGraceTimeBeyondItsLimits() throws IOException
    {
        assertMessages("""
            @Rules(name = "a", seatsMax = 1, graceSeconds = 3601) class A extends TypedGame<S> { } // ! is 1 to 3600
            @Rules(name = "b", seatsMax = 1, graceSeconds = -1) class B extends TypedGame<S> { } // ! graceSeconds is
            @Rules(name = "c", seatsMax = 1, graceSeconds = 3600) class C extends TypedGame<S> { }
            class S { int x; }
            """, Map.of('!', "ERROR"));
    }

    @Test
    void shouldFindASharedNameInAnIncrementalBuild() throws IOException
    {
        new CompiledProject(folder).load("@Saved record State() { }");

        assertMessages("class Zoo { @Saved record State() { } } // ! share one collection", Map.of('!', "ERROR"));
    }

    @Test
    void shouldMarkAProjectWithoutAnyAnnotationAsNodesOfTheLastReleaseExpect() throws IOException
    {
        new CompiledProject(folder).load("class Plain { }");

        assertEquals(List.of("1 leave"), Files.readAllLines(folder.resolve("classes/META-INF/muster/edition")));
    }

    @Test
    void shouldGenerateTheSameTypeWithTheFormerSwitchesOfTheSafeRules() throws IOException
    {
        final CompiledProject project = new CompiledProject(folder);
        project.load(GAME);
        final String type = Files.readString(folder.resolve("classes/DemoType.java"));

        assertEquals(List.of(), project.compile("@Edition(1) " + GAME.replace("= 1)", "= 1, format = 2)")));

        assertEquals(type, Files.readString(folder.resolve("classes/DemoType.java")));
        assertTrue(type.contains("\"type World ") && type.contains("Spectators.NONE"), type);
    }

    @Test
    void shouldNameTheStepForTheOtherSideOfAFormerSwitch() throws IOException
    {
        assertMessages("""
            @Edition(0) class Project { } // ! remove @Edition
            @Rules(name = "a", seatsMax = 1, format = 1) class A extends TypedGame<S> { } // ! remove format = 1
            class S { int x; }
            """, Map.of('!', "ERROR"));
    }

    private void assertMessages(final String source, final Map<Character, String> kinds) throws IOException
    {
        final List<String> rest = new ArrayList<>(new CompiledProject(folder).compile(source));
        final List<String> lines = source.lines().toList();
        for (int i = 0; i < lines.size(); i++)
        {
            final String comment = lines.get(i).contains("// ") ? lines.get(i).split("// ")[1] : " ";
            final String start = (i + 1) + " " + kinds.get(comment.charAt(0));
            if (kinds.containsKey(comment.charAt(0)) &&
                !rest.removeIf((it) -> it.startsWith(start) && it.contains(comment.substring(2))))
            {
                rest.add("missing: " + lines.get(i));
            }
        }
        assertEquals("", String.join("\n", rest));
    }
}
