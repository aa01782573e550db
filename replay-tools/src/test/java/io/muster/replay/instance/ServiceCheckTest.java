package io.muster.replay.instance;

import io.muster.game.Account;
import io.muster.game.GameRandom;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.replay.call.CallReplay;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ServiceCheckTest
{
    private static final String OLD = """
        package author;
        import io.muster.game.*;
        import io.muster.game.service.*;
        import io.muster.game.typed.*;
        import java.util.*;

        @Service public class Shop {
            @Saved record Purse(long gold) { }
            @Callable void earn(Call call) { call.save(new Purse(3)); }
            @Callable void find(Call call) { call.save(new Purse(4)); }
            @Callable void buy(Call call) { call.spend("coins", 10); }
            @Callable void gift(Call call) { call.grant("coins", 20); }
            @Callable int count(Call call) { return 1; }
        }
        @Rules(name = "idle", seatsMax = 2) class Idle extends TypedGame<Idle.Empty> { static class Empty { int n; } }
        """;

    /** Counts in cents, which {@code find} forgets. */
    private static final String NEW = OLD.replace("Purse(3)", "Purse(300)").replace("10)", "12)").replace("20)", "-20)")
        .replace("return 1", "throw new IllegalStateException()").replace("@Saved record Purse(long gold) { }", """
        @Saved(version = 2) record Purse(long cents) {
            static void upgrade(int from, Map<String, Object> it) { it.put("cents", 100 * (Long)it.get("gold")); }
        }""");

    private static JarVersion first;
    private static JarVersion second;

    @BeforeAll
    static void compile(@TempDir final Path dir) throws IOException
    {
        first = build(dir.resolve("first"), OLD);
        second = build(dir.resolve("second"), NEW);
    }

    private static JarVersion build(final Path classes, final String code) throws IOException
    {
        final Path source = Files.writeString(Files.createDirectories(classes).resolve("Shop.java"), code);
        run("javac", "-d", classes.toString(), "-processorpath", System.getProperty("java.class.path"),
            "-cp", System.getProperty("java.class.path"), source.toString());
        run("jar", "--create", "--file", classes + ".jar", "-C", classes.toString(), ".");
        return JarVersion.of(new GameJar(Path.of(classes + ".jar")).types().get(0));
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    @Test
    void shouldCompareSavedDocumentsAfterTheirStep()
    {
        assertEquals(List.of(), findings("earn", first, second));
        assertEquals(
            List.of("call 1 of shop.find: put purse/main.cents was 400, now 4"), findings("find", first, second));
    }

    @Test
    void shouldNotNameAChangeThatIsReleasedAlready()
    {
        assertEquals(
            List.of("call 1 of shop.buy: was add coins -10, now add coins -12"), findings("buy", first, second));
        assertEquals(List.of(), findings("buy", second, second));
        assertEquals(
            List.of("call 1 of shop.buy: was add coins -12, now add coins -10"), findings("buy", second, first));
    }

    @Test
    void shouldNameAFaultOfTheCurrentVersionUntilItIsCured()
    {
        assertEquals(
            List.of("call 1 of shop.count: throws java.lang.IllegalStateException"), findings("count", second, second));
        assertEquals(List.of("call 1 of shop.gift: was add coins 20, result null, now refused WRITE_MALFORMED " +
            "an amount is from 0 to 2^53 - 1"), findings("gift", second, second));
        assertEquals(List.of(), findings("count", second, first));
        assertEquals(List.of(), findings("gift", second, first));
    }

    @Test
    void shouldNameTheFirstValueThatDiffersButNoAddedField()
    {
        assertEquals("", difference("[{\"a\":1}]", "[{\"a\":1,\"b\":2}]"));
        assertEquals("result[1].a was 2, now null", difference("[{\"a\":1},{\"a\":2}]", "[{\"a\":1},{}]"));
        assertEquals("the size of result.a was 0, now 1", difference("{\"a\":[]}", "{\"a\":[1]}"));
        assertEquals("was result \"[a\", now result \"[b\"", difference("\"[a\"", "\"[b\""));
    }

    private static String difference(final String was, final String now)
    {
        return CallDifference.between(new CallResult(CallResult.NONE, was, List.of(), null),
            new CallResult(CallResult.NONE, now, List.of(), null)).orElse("");
    }

    /** Checks a call that the first version has run. */
    private static List<String> findings(final String method, final JarVersion current, final JarVersion next)
    {
        final CallInput input = new CallInput(1, "PLAYER", "shop." + method, "{}", 0,
            new UnsafeBuffer(new byte[GameRandom.KEY_BYTES]), Account.NONE, null);
        return new ServiceCheck(next, VersionCheck.TIME.toMillis())
            .check(new CallReplay(null, 0, input, first.services().run(input)), Optional.of(current.services()))
            .findValuesAsText("text");
    }
}
