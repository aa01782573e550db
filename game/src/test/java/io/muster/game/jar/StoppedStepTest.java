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
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Games from a jar, on a thread whose budget ends with the first question. */
class StoppedStepTest
{
    private static final String SOURCE = """
        package author;
        import io.muster.game.*;
        import java.math.*;
        import java.util.*;
        import java.util.regex.*;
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
            static class Quitter { static { OptionalInt.of(0).ifPresent(System::exit); } }
            static final int MOST = (int)(Runtime.getRuntime().maxMemory() / 10);
            interface Lists { java.util.function.IntFunction<Object> NEW = ArrayList::new; }
            interface Call { Object call(Object on, Object... with) throws Exception; }
            static int finished;
            static void lengthy(int n) { Object it; ARRAYS Runtime.getRuntime().exit(0); }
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
                    case "reference" -> OptionalInt.of(0).ifPresent(System::exit);
                    case "bound" -> OptionalInt.of(0).ifPresent(Runtime.getRuntime()::halt);
                    case "unbound" -> Map.of(Runtime.getRuntime(), 0).forEach(Runtime::exit);
                    case "invoke" -> System.class.getMethod("exit", int.class).invoke(null, 0);
                    case "initializer" -> new Quitter();
                    case "lengthy" -> lengthy(1);
                    case "range" -> LongStream.range(0, Long.MAX_VALUE).boxed().max(Long::compare);
                    case "draws" -> new Random(1).doubles().sum();
                    case "copies" -> Collections.nCopies(1 << 30, Collections.nCopies(1 << 30, 1)).hashCode();
                    case "regex" -> "a".repeat(99).matches("(.*a){30}b");
                    case "pattern" -> Pattern.compile("(.*a){30}b").matcher("a".repeat(99)).find();
                    case "power" -> new BigDecimal("1.05").pow(100_000_000);
                    case "nap" -> Thread.sleep(Long.MAX_VALUE);
                    case "latch" -> new java.util.concurrent.CountDownLatch(1).await();
                    case "park" -> { while (true) { java.util.concurrent.locks.LockSupport.park(); } }
                    case "grid" -> finished = new int[3_000_000][30_000].length;
                    case "cube" -> finished = new Object[1 << 22][1 << 22][1 << 22][].length;
                    case "most" -> finished = new long[MOST].length;
                    case "copy" -> Arrays.copyOf(new double[0], MOST);
                    case "repeat" -> "12345678".repeat(MOST);
                    case "capacity" -> Lists.NEW.apply(2 * MOST);
                    case "ensure" -> OptionalInt.of(2 * MOST).ifPresent(new ArrayList<Long>() { }::ensureCapacity);
                    case "handle" -> ((Call)System.class.getMethod("exit", int.class)::invoke).call(null, 0);
                    case "source" -> Stream.of(new Random(1)).flatMapToDouble(Random::doubles).sum();
                    case "length" -> String.join("x".repeat(1 << 16), Collections.nCopies(60_000, ""));
                    case "results" -> throw new Error(List.of(Arrays.deepToString(new int[1][2][3]),
                        "a1b22".replaceAll("[0-9]+", "<$0>"), "aa".replaceFirst("a", "b"), Pattern.matches("a+", "aa"),
                        List.of("a, b,,".split(", *")), BigInteger.TWO.pow(9), IntStream.range(0, 4).sum(),
                        new ArrayList<>(Collections.nCopies(70_000, 1)).size(), Stream.iterate(1, (i) -> i).findFirst(),
                        Toy.class.getDeclaredMethod("fib", int.class).invoke(null, 7)).toString());
                    default -> finished += Table.SIZE - 1;
                }
            }
        }
        """.replace("ARRAYS", "it = new int[n];".repeat(7_000));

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

    @ParameterizedTest
    @ValueSource(strings = { "reference", "bound", "unbound", "invoke", "initializer", "lengthy", "handle" })
    void shouldStopEachFormOfExit(final String order)
    {
        assertTrue(failureOf(order, false).getMessage().startsWith("the game has called exit"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "range", "draws", "copies", "regex", "pattern", "power", "nap", "latch", "park", "source" })
    void shouldStopAStepInsideTheJdk(final String order)
    {
        assertInstanceOf(StepStopped.class, failureOf(order));
    }

    @ParameterizedTest
    @ValueSource(strings = { "grid", "cube", "most", "copy", "repeat", "capacity", "ensure" })
    void shouldRefuseAnAllocationBeforeItFillsTheHeap(final String order)
    {
        assumeTrue(Runtime.getRuntime().maxMemory() / 5 < Integer.MAX_VALUE, "no array fills this heap");

        assertTrue(failureOf(order, false).getMessage().startsWith("the heap has no room"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "array", "length" })
    void shouldEndOnlyTheGameThatAsksForAnImpossibleArray(final String order)
    {
        assertInstanceOf(OutOfMemoryError.class, failureOf(order, false));
    }

    @Test
    void shouldKeepTheResultsOfGuardedCalls()
    {
        assertEquals("[[[[0, 0, 0], [0, 0, 0]]], a<1>b<22>, ba, true, [a, b], 512, 6, 70000, Optional[1], 13]",
            failureOf("results", false).getMessage());
    }

    @Test
    void shouldNotLeaveAClassWithoutItsInitializer()
    {
        failureOf("table");

        assertFalse(failureOf("table") instanceof NoClassDefFoundError);
    }

    private static Throwable failureOf(final String order)
    {
        return failureOf(order, true);
    }

    /** Returns the exception with which the runner has ended the game, or null. */
    private static Throwable failureOf(final String order, final boolean isUsedUp)
    {
        return CompletableFuture.supplyAsync(() ->
        {
            final GameSetup setup = new GameSetup(type, new AttributeSchema(type), 2, 1, GameParameters.NONE);
            final GameRunner runner = new GameRunner(setup, type.newGame(), (GameListener)Proxy.newProxyInstance(
                GameListener.class.getClassLoader(), new Class<?>[]{ GameListener.class }, (it, method, args) -> null));
            runner.init();
            runner.join(0, new Player(1, "ann"));
            runner.input(0, new UnsafeBuffer(order.getBytes(StandardCharsets.UTF_8)), 0, order.length());
            assertFalse(Thread.currentThread().isInterrupted());
            return runner.failure();
        }, (work) -> watch(new GameThread(work, (entry, hasStandby, processorNs, elapsedNs) -> isUsedUp))).join();
    }

    private static void watch(final GameThread thread)
    {
        thread.start();
        while (thread.isAlive())
        {
            LockSupport.parkNanos(10_000_000);
            thread.stopIfWaiting(0, () -> true);
        }
    }
}
