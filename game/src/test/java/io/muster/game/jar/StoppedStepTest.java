package io.muster.game.jar;

import io.muster.game.AttributeSchema;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepStopped;
import io.muster.game.runner.GameListener;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** Games from a jar, on a thread whose budget ends with the first question. */
class StoppedStepTest
{
    private static final String SOURCE = """
        package author;
        import io.muster.game.*;
        import java.util.stream.*;
        public class Toy implements Game
        {
            public static class Type implements GameType
            {
                public String name() { return "toy"; }
                public int seatsMax() { return 2; }
                public Game newGame() { return new Toy(); }
            }
            static class Table
            {
                static final int SIZE = size();
                static int size()
                {
                    for (long end = System.nanoTime() + 200_000_000; System.nanoTime() < end;) { }
                    return 1;
                }
            }
            static int finished;
            public void init(Stage stage) { }
            public static void spin() { while (true) { } }
            static long fib(int n) { return n < 2 ? n : fib(n - 1) + fib(n - 2); }
            public void input(int seat, org.agrona.DirectBuffer payload, int offset, int length)
            {
                try { obey(payload.getStringWithoutLengthUtf8(offset, length)); }
                catch (Exception ex) { throw new IllegalStateException(ex); }
            }
            void obey(String order) throws Exception
            {
                switch (order)
                {
                    case "loop" -> spin();
                    case "recursion" -> fib(99);
                    case "stream" -> IntStream.iterate(0, (i) -> i).count();
                    case "sleep" -> { while (true) { Thread.sleep(1); } }
                    case "catch" -> { try { spin(); } catch (Throwable ignored) { } }
                    case "reflection" -> { try { Toy.class.getMethod("spin").invoke(null); } catch (Exception ex) { } }
                    case "lock" -> { synchronized (this) { try { spin(); } finally { finished++; } } }
                    case "exit" -> { try { System.exit(0); } catch (Throwable ignored) { } }
                    case "halt" -> Runtime.getRuntime().halt(0);
                    case "array" -> finished = new long[Integer.MAX_VALUE].length;
                    default -> finished += Table.SIZE - 1;
                }
            }
        }
        """;

    private static GameType type;

    @BeforeAll
    static void build(@TempDir final Path folder) throws IOException
    {
        type = new GameJar(ToyJar.build(folder, SOURCE)).types().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = { "loop", "recursion", "stream", "sleep", "catch", "reflection", "lock", "exit", "halt" })
    void shouldStopAStepThatWouldNeverReturn(final String order)
    {
        assertInstanceOf(StepStopped.class, failureOf(order));
    }

    @Test
    void shouldEndOnlyTheGameThatAsksForAnImpossibleArray()
    {
        assertInstanceOf(OutOfMemoryError.class, failureOf("array"));
    }

    @Test
    void shouldNotLeaveAClassWithoutItsInitializer()
    {
        failureOf("table");

        assertFalse(failureOf("table") instanceof NoClassDefFoundError);
    }

    /** Returns the exception with which the runner has ended the game, or null. */
    private static Throwable failureOf(final String order)
    {
        return CompletableFuture.supplyAsync(() ->
        {
            final GameSetup setup = new GameSetup(type, new AttributeSchema(type), 2, 1, GameParameters.NONE);
            final GameRunner runner = new GameRunner(setup, type.newGame(), (GameListener)Proxy.newProxyInstance(
                GameListener.class.getClassLoader(), new Class<?>[]{ GameListener.class }, (it, method, args) -> null));
            runner.init();
            runner.join(0, new Player(1, "ann"));
            runner.input(0, new UnsafeBuffer(order.getBytes(StandardCharsets.UTF_8)), 0, order.length());
            return runner.failure();
        }, (work) -> new GameThread(work, (entry, hasStandby, processorNs, elapsedNs) -> true).start()).join();
    }
}
