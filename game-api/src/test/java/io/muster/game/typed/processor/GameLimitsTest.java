package io.muster.game.typed.processor;

import io.muster.game.Rehearsal;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.TypedRehearsal;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Plays a game at each limit of docs/reference/typed-state.md, and compiles one beyond it. */
class GameLimitsTest
{
    private static final int SNAPSHOT_BYTES_MAX = 4 << 20;
    private static final String GAME = """
        import io.muster.game.typed.*;
        @Rules(name = "limit%1$d", spectatorsMax = 1, spectatorsSee = Rules.Spectators.ALL, %2$s)
        public class L%1$d extends TypedGame<L%1$d.World> {
            static class World { %3$s }
            %4$s
            static int[] noise(int n) { return java.util.stream.IntStream.range(0, n).map(i -> ~i << 30 | 1 << 29)
                .toArray(); }
            static <T> Entities<T> many(int n, java.util.function.Supplier<T> make) {
                Entities<T> all = new Entities<>(); while (n > 0) all.put(--n, make.get()); return all; }
        }
        """;

    @TempDir
    private Path folder;

    /** @param error a part of the error beyond the limit; null for a modest game. */
    private record Limit(String rules, String fields, String members, String error)
    {
    }

    /** @param more 0 for the games at the limits, and 1 for those beyond. */
    private static List<Limit> limits(final int more)
    {
        final String one = "seatsMax = 1";
        final String card = "enum Card {" + each(52, (i) -> "CARD_OF_SPADES_" + i + ",") + "}";
        return List.of(
            new Limit(one, each(110, (i) -> "int someField" + i + " = 1;"), "", null),
            new Limit(one, each(6, (i) -> "Card c" + i + " = Card.values()[51];"), card, null),
            new Limit("seatsMax = 100", "@Near(9) @Max(2000) Entities<M> all = many(2000, M::new);",
                "static class M { int x, y, hp = 1, kind; }", null),
            new Limit(one, array(139_999 + more), "", "limit is 140000"),
            new Limit(one, "@Max(" + (10_000 + more) + ") Entities<M> all = many(10000, M::new);",
                "static class M {" + each(12, (i) -> "float f" + i + " = 0.3f;") + "}", "more than 140000 slots"),
            new Limit(one, each(2_000 + more, (i) -> "boolean b" + i + ";"), "", "at most 2000 fields"),
            new Limit(one, "E e = E.values()[0];", "enum E {" + each(600, (i) -> "K".repeat(98) + (100 + i) + ",") +
                "Z".repeat(131 + more) + "}", "more than 61440 bytes"),
            new Limit(one, "D1 d = new D1();", each(30 + more, (i) -> "static class D" + (i + 1) + " { " +
                (i + 1 < 30 + more ? "D" + (i + 2) + " d = new D" + (i + 2) + "(); }" : "int x = 1; }")), "too deeply"),
            new Limit(one, "", "record Said(@Max(" + (599 + more) + ") int[] a) implements TypedEvent {}" +
                "@Input void say(int s, @Max(599) int[] a) { send(s, new Said(a)); }", "each of 600 slots"),
            new Limit(one, "", each(200 + more, (i) -> "record E" + i + "() implements TypedEvent {}" +
                "@Input void i" + i + "(int s) { send(s, new E" + i + "()); }"), "at most 200 inputs"),
            new Limit(one + ", rewindTicks = 20", array(19_999 + more), "", "more than 400000 slots"),
            new Limit("seatsMax = 200", "@Max(" + (5_000 + more) + ") Entities<M> all = many(5000, M::new);",
                "static class M { @Owner int seat; @SeenBy(SeenBy.Audience.OWNER) int card = 1; }", "than 1000000"));
    }

    private static String array(final int length)
    {
        return "@Max(" + length + ") int[] all = noise(" + length + ");";
    }

    private static String each(final int count, final IntFunction<String> text)
    {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining(" "));
    }

    @Test
    void shouldPlayAtEachLimit() throws Exception
    {
        final String output = compile(limits(0));
        assertTrue(!output.contains("error"), output);

        try (URLClassLoader loader = new URLClassLoader(new URL[]{ folder.toUri().toURL() }))
        {
            for (int i = 0; i < limits(0).size(); i++)
            {
                play((TypedGameType<?, ?>)loader.loadClass("L" + i + "Type").getConstructor().newInstance());
            }
        }
    }

    private static <S> void play(final TypedGameType<?, S> type)
    {
        final Rehearsal rehearsal = new Rehearsal(type, 1);
        final TypedGame<?> game = (TypedGame<?>)rehearsal.game();
        IntStream.range(0, type.seatsMax()).forEach((seat) -> rehearsal.join(seat, "p" + seat));
        rehearsal.spectate(0, "eve");
        rehearsal.ticks(1 + (type.seatsMax() == 1 ? 20 : 0));
        final Mirror mirror = new Mirror();
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> rehearsal.stateOf(0, key) != null)
            .forEach((key) -> mirror.onState(key, rehearsal.stateOf(0, key)));

        assertEquals(game.fields(), mirror.state());
        assertEquals(game.fieldsVisibleTo(-1), new TypedRehearsal<>(type, rehearsal).seenBySpectator(0));
        assertArrayEquals(rehearsal.snapshot(), rehearsal.restored().snapshot());
        assertTrue(rehearsal.snapshot().length <= SNAPSHOT_BYTES_MAX);
        if (!type.shape().inputs().members().isEmpty())
        {
            final boolean isLong = type.shape().inputs().member("say") != null;
            final Map<String, Object> values =
                isLong ? Map.of("a", Collections.nCopies(599, Integer.MIN_VALUE)) : Map.of();
            rehearsal.input(0, mirror.input(isLong ? "say" : "i199", values, 0));
            rehearsal.tick();
            mirror.onEvent(rehearsal.lastOutputTo(0));
            assertEquals(new Mirror.Event(isLong ? "Said" : "E199", values), mirror.nextEvent());
        }
    }

    @Test
    void shouldNameEachLimitThatAGameExceeds() throws IOException
    {
        final List<Limit> limits = limits(1).stream().filter((it) -> it.error != null).toList();

        final String output = compile(limits);

        for (int i = 0; i < limits.size(); i++)
        {
            final String pattern = ".*L" + i + ".java:\\d+: error: .*(" + limits.get(i).error + ").*";
            assertTrue(output.lines().anyMatch((line) -> line.matches(pattern)), pattern);
        }
    }

    private String compile(final List<Limit> limits) throws IOException
    {
        final List<String> arguments = new ArrayList<>(List.of("-d", folder.toString(), "-implicit:none",
            "-processor", RulesCompiler.class.getName(), "-cp", System.getProperty("java.class.path")));
        for (int i = 0; i < limits.size(); i++)
        {
            final Limit limit = limits.get(i);
            arguments.add(Files.writeString(folder.resolve("L" + i + ".java"),
                String.format(Locale.ROOT, GAME, i, limit.rules, limit.fields, limit.members)).toString());
        }

        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        return text.toString().lines().filter((line) -> line.length() < 500).collect(Collectors.joining("\n"));
    }
}
