package io.muster.benchmarks.calls;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.benchmarks.idle.TemporaryServer;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.progress.ProgressLine;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures grants through the admin API of {@code muster serve} and purchases through {@link PlainShop}, in turns. */
public final class GrantBenchmark
{
    /** Requests in flight, each for an account of its own. */
    private static final int BACKENDS = 32;
    private static final int ROUNDS = 4;
    /** The server's compiler takes a third of two cores during the first two minutes of grants. */
    private static final int WARM_UP_ROUNDS = 24;

    private final Queue<Runnable> replies = new ConcurrentLinkedQueue<>();
    private final long roundNs;
    private final ProgressLine progress;
    private long orders;

    /** @param seconds of each round. */
    public GrantBenchmark(final int seconds, final ProgressLine progress)
    {
        roundNs = TimeUnit.SECONDS.toNanos(seconds);
        this.progress = progress;
    }

    /** Prints the result, and returns it as JSON. @param folder empty. */
    public ObjectNode run(final Path folder, final PrintStream out) throws IOException
    {
        progress.begin("starting a server");
        final ExecutorService threads = Executors.newFixedThreadPool(BACKENDS);
        try (TemporaryServer server = new TemporaryServer(); PlainShop shop = new PlainShop(folder.resolve("plain.db"));
            PlainPlayers buyers = new PlainPlayers(shop.address(), BACKENDS))
        {
            server.start(List.of("admin.changesPerMinute=60000"));
            final AdminClient api = server.api();
            final List<String> accounts = accountsOn(server);
            final CallLoad grants =
                new CallLoad(BACKENDS, (index) -> grant(api, accounts.get(index), threads), this::poll);
            final CallLoad plain = new CallLoad(BACKENDS, buyers::buy, buyers::poll);
            measure(grants, plain);
            if (accounts.stream().mapToLong((it) -> api.get(it).at("/balances/0/amount").asLong()).sum() != orders)
            {
                throw ErrorCode.BENCH_LEDGER_WRONG.exception("the stored coins differ from the grants");
            }

            progress.clear();
            out.printf(Locale.ROOT, "%n%d requests in flight, on SQLite.%n%n%-30s %10s %10s %10s%n", BACKENDS, "",
                "a second", "p50, ms", "p99, ms");
            CallReport.row(out, "grants, muster serve", grants);
            CallReport.row(out, "purchases, plain handler", plain);
            return JsonNodeFactory.instance.objectNode().put("inFlight", BACKENDS)
                .put("perSecond", Math.round(grants.perSecond())).put("plainPerSecond", Math.round(plain.perSecond()))
                .put("p50Ms", grants.ms(50)).put("p99Ms", grants.ms(99))
                .put("plainP50Ms", plain.ms(50)).put("plainP99Ms", plain.ms(99))
                .put("processors", Runtime.getRuntime().availableProcessors());
        }
        catch (final SQLException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("SQLite failed: " + ex.getMessage(), ex);
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    /** Creates accounts, and returns their paths in the API. */
    private static List<String> accountsOn(final TemporaryServer server)
    {
        try (CallingPlayers players = new CallingPlayers(server.playerEndpoints(), BACKENDS))
        {
            return IntStream.range(0, BACKENDS).mapToObj((it) -> "/v1/accounts/" + players.accountId(it)).toList();
        }
    }

    private void measure(final CallLoad grants, final CallLoad plain)
    {
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++)
        {
            progress.update("rounds of grants", round, WARM_UP_ROUNDS + ROUNDS);
            if (round == WARM_UP_ROUNDS)
            {
                grants.reset();
                plain.reset();
            }
            grants.run(roundNs);
            plain.run(round >= WARM_UP_ROUNDS ? roundNs : roundNs / ROUNDS);
        }
    }

    /** The result completes in {@link #poll}. */
    private CompletableFuture<?> grant(final AdminClient api, final String account, final Executor threads)
    {
        final String key = "order-number-" + ++orders;
        final ObjectNode body = JsonNodeFactory.instance.objectNode().put("reason", key);
        body.putObject("assets").put("coins", 1);
        return CompletableFuture.supplyAsync(() -> api.post(account + "/grant", body, key), threads)
            .whenCompleteAsync((reply, failure) -> {}, replies::add);
    }

    private void poll()
    {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        Stream.generate(replies::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
    }
}
