package io.muster.benchmarks.calls;

import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.world.sql.LocalPostgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures purchases through {@code muster serve} and through {@link PlainShop}, in turns; then waiting timers. */
public final class CallBenchmark
{
    static final int PLAYERS = 256;
    private static final int ROUNDS = 4;
    /** A server compiles its code for a long time. */
    private static final int WARM_UP_ROUNDS = 32;
    private static final int ACCOUNT_TIMERS = 250;
    private static final long IDLE_MS_MAX = 20_000;
    private static final long REPLY_S_MAX = 120;
    private static final String SOURCE = """
        package bench;
        import io.muster.game.Saved;
        import io.muster.game.service.*;
        import io.muster.game.shared.*;
        @Service class Shop {
            @Saved record History(int bought) { }
            record Wake() { }
            @On(Hook.ACCOUNT_CREATED) void welcome(Call call) { call.grant("coins", 1_000_000_000); }
            @Callable int buy(Call call) {
                int bought = call.load(History.class).bought() + 1;
                call.spend("coins", 1);
                call.grant("hat", 1);
                call.save(new History(bought));
                return bought;
            }
            record Order() implements Question<Integer> { }
            @Callable Answer<Integer> order(Call call) {
                return call.ask(SharedOwner.of("stall", 1), new Order()).paying("coins", 1); }
            @On(Hook.ASKED) int sell(Call call, Order order) {
                int sold = call.load(History.class).bought() + 1;
                call.grant("hat", 1);
                call.transfer(call.callerId(), "hat", 1);
                call.save(new History(sold));
                return sold; }
            @Callable long hats(Call call) { return call.balance("hat"); }
            @Callable int remind(Call call, int timers) {
                for (int i = 0; i < timers; i++) { call.schedule("t" + i, call.nowMs() + 86_400_000L + i, new Wake()); }
                return timers;
            }
            @On(Hook.TIMER) void wake(Call call, Wake wake) { }
        }
        """;

    private final long roundNs;
    private final long idleMs;
    private final int timers;
    private final ProgressLine progress;

    public CallBenchmark(final int seconds, final int timers, final ProgressLine progress)
    {
        roundNs = TimeUnit.SECONDS.toNanos(seconds) / ROUNDS;
        idleMs = Math.min(IDLE_MS_MAX, 4 * TimeUnit.SECONDS.toMillis(seconds));
        this.timers = timers;
        this.progress = progress;
    }

    /** @param folder empty. */
    public CallReport run(final Path folder) throws IOException
    {
        final List<String> settings = List.of(
            "game.jars=" + ServiceJar.write(folder, SOURCE + SendTimes.SOURCE + LargeAccountCalls.SOURCE),
            "session.callRate=100000");
        final PostgresCalls postgres = LocalPostgres.isInstalled() ? onPostgres(settings) : null;
        progress.begin("starting a server");
        try (TemporaryServer server = new TemporaryServer(); PlainShop shop = new PlainShop(folder.resolve("plain.db")))
        {
            final long pid = server.start(settings);
            final List<CallLoad> loads = compare(server.playerEndpoints(), shop, true);
            progress.begin("buying with a large account");
            final LargeAccountCalls large = LargeAccountCalls.measure(server.playerEndpoints(), roundNs);
            progress.begin("sending to one account");
            final SendTimes sends = SendTimes.measure(server.playerEndpoints());
            final CallReport.Idle before = idleOf(pid, "without timers");
            final long set = setTimers(server.playerEndpoints());
            return new CallReport(sends, large, postgres,
                loads.get(0), loads.get(1), loads.get(2), loads.get(3), loads.get(4), set, before,
                idleOf(pid, "with timers"));
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("SQLite failed: " + ex.getMessage(), ex);
        }
    }

    private PostgresCalls onPostgres(final List<String> settings) throws IOException
    {
        progress.begin("starting PostgreSQL");
        try
        {
            return PostgresCalls.measure(settings, this);
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("PostgreSQL failed: " + ex.getMessage(), ex);
        }
    }

    /** Returns the loads of all players and of one, each on both sides, and that of a shared owner. */
    List<CallLoad> compare(final List<String> endpoints, final PlainShop shop, final boolean hasShared)
        throws IOException, SQLException
    {
        try (CallingPlayers players = new CallingPlayers(endpoints, PLAYERS);
            PlainPlayers plain = new PlainPlayers(shop.address(), PLAYERS))
        {
            final List<CallLoad> loads = Stream.concat(Stream.of(PLAYERS, 1).flatMap((count) -> Stream.of(
                new CallLoad(count, (index) -> players.call(index, "shop.buy", "{}"), players::poll),
                new CallLoad(count, plain::buy, plain::poll))),
                Stream.of(new CallLoad(PLAYERS, (index) -> players.call(index, "shop.order", "{}"), players::poll)))
                .toList();
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++)
            {
                progress.update("rounds of purchases", round, WARM_UP_ROUNDS + ROUNDS);
                for (int i = 0; i < loads.size() - (hasShared ? 0 : 1); i++)
                {
                    if (round == WARM_UP_ROUNDS)
                    {
                        loads.get(i).reset();
                    }
                    loads.get(i).run(i == 0 || round >= WARM_UP_ROUNDS ? roundNs : roundNs / ROUNDS);
                }
            }
            final long hats = sumOf(players, PLAYERS, "shop.hats", (index) -> "{}");
            if (hats != loads.get(0).purchases + loads.get(2).purchases + loads.get(4).purchases ||
                shop.hats() != loads.get(1).purchases + loads.get(3).purchases)
            {
                throw ErrorCode.BENCH_LEDGER_WRONG.exception("the stored hats differ from the purchases");
            }
            return loads;
        }
    }

    static long sumOf(
        final CallingPlayers players, final int count, final String method, final IntFunction<String> arguments)
    {
        final List<CompletableFuture<String>> calls =
            IntStream.range(0, count).mapToObj((index) -> players.call(index, method, arguments.apply(index))).toList();
        players.pollUntil(REPLY_S_MAX, method + " is answered", () -> calls.stream().allMatch(Future::isDone));
        return calls.stream().map(CompletableFuture::join).mapToLong(Long::parseLong).sum();
    }

    private long setTimers(final List<String> endpoints)
    {
        long set = 0;
        while (set < timers)
        {
            progress.update("setting timers", set, timers);
            final int count = (int)Math.min(PLAYERS / 4, (timers - set + ACCOUNT_TIMERS - 1) / ACCOUNT_TIMERS);
            try (CallingPlayers players = new CallingPlayers(endpoints, count))
            {
                set += sumOf(players, count, "shop.remind", (index) -> "{\"timers\":" + ACCOUNT_TIMERS + "}");
            }
        }
        return set;
    }

    private CallReport.Idle idleOf(final long pid, final String state) throws IOException
    {
        progress.begin("measuring the idle server " + state);
        Await.delay(idleMs / 2);
        final Duration before = cpuOf(pid);
        Await.delay(idleMs);
        final double cores = cpuOf(pid).minus(before).toMillis() / (double)idleMs;
        // The histogram follows a full collection.
        final String histogram = new String(new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), "" + pid, "GC.class_histogram")
            .redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final Matcher total = Pattern.compile("Total +\\d+ +(\\d+)").matcher(histogram);
        if (!total.find())
        {
            throw ErrorCode.LOAD_ENDED.exception("jcmd cannot read the server's heap: " + histogram.strip());
        }
        return new CallReport.Idle(Long.parseLong(total.group(1)), cores);
    }

    private static Duration cpuOf(final long pid)
    {
        return ProcessHandle.of(pid).flatMap((it) -> it.info().totalCpuDuration())
            .orElseThrow(() -> ErrorCode.LOAD_ENDED.exception("the server has ended"));
    }
}
