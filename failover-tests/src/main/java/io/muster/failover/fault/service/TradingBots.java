package io.muster.failover.fault.service;

import io.muster.benchmarks.calls.CallingPlayers;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.game.runner.JsonValues;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Players that buy, give and trade on a thread of their own, and then compare their replies with their accounts. */
public final class TradingBots implements AutoCloseable
{
    private static final int BOTS = 16;
    private static final long START_AMOUNT = 100;
    /** The list of a bot's calls must fit into a reply. */
    private static final int CALLS_MAX = 2_500;
    private static final long PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long SETTLE_S = 120;

    private final List<Bot> bots = new ArrayList<>();
    private final Random random = new Random(1);
    private final CallingPlayers players;
    private final CompletableFuture<Void> trading;
    private final long pauseNs;
    private volatile boolean isStopped;

    private record Audit(List<Integer> calls, long gold, long silver, long stamps, double lostMarks)
    {
        /** Each fourth call sets a timer that grants as many stamps as the call's number. */
        long owedStamps()
        {
            return calls.stream().filter((number) -> number % 4 == 0).mapToLong((number) -> number).sum() - stamps;
        }
    }

    private static final class Bot
    {
        final List<Integer> applied = new ArrayList<>();
        final Set<Integer> unknown = new HashSet<>();
        final Set<RefusalCode> refusals = EnumSet.noneOf(RefusalCode.class);
        CompletableFuture<?> call = CompletableFuture.completedFuture(null);
        int sent;
        long sentNs = System.nanoTime();
    }

    /** @param seconds over which the bots spread their calls at least. */
    public TradingBots(final List<String> endpoints, final int seconds)
    {
        pauseNs = Math.max(PAUSE_MIN_NS, TimeUnit.SECONDS.toNanos(seconds) / CALLS_MAX);
        players = new CallingPlayers(endpoints, BOTS);
        IntStream.range(0, BOTS).forEach((index) -> bots.add(new Bot()));
        trading = CompletableFuture.runAsync(this::trade, (work) -> new Thread(work, "trading-bots").start());
    }

    private void trade()
    {
        while (!isStopped)
        {
            IntStream.range(0, BOTS).forEach(this::act);
            players.poll();
        }
    }

    private void act(final int index)
    {
        final Bot bot = bots.get(index);
        if (bot.call.isDone() && bot.sent < CALLS_MAX && System.nanoTime() - bot.sentNs >= pauseNs)
        {
            final int number = bot.sent++;
            final long other = players.accountId((index + 1 + random.nextInt(BOTS - 1)) % BOTS);
            bot.sentNs = System.nanoTime();
            bot.call = players.call(index, "market.act", "{\"number\":" + number + ",\"other\":\"" + other + "\"}")
                .handle((result, error) -> error == null ? bot.applied.add(number) :
                refusalOf(error).isOutcomeUnknown() ? bot.unknown.add(number) :
                bot.refusals.add(refusalOf(error).code()));
        }
    }

    private static CallRefusedException refusalOf(final Throwable error)
    {
        return (CallRefusedException)(error instanceof CompletionException ? error.getCause() : error);
    }

    /** Ends the trading, and waits until no asset is in escrow and no timer waits. @return evidence. */
    public String check(final Consumer<String> violations)
    {
        isStopped = true;
        trading.join();
        players.pollUntil(SETTLE_S, "all calls end", () -> bots.stream().allMatch((bot) -> bot.call.isDone()));
        bots.forEach((bot) -> bot.call.join());
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLE_S);
        final List<Long> granted = List.of(BOTS * START_AMOUNT, BOTS * START_AMOUNT);
        List<Audit> audits = audit();
        while ((!sumsOf(audits).equals(granted) || audits.stream().anyMatch((it) -> it.owedStamps() != 0)) &&
            System.nanoTime() - deadlineNs < 0)
        {
            audits = audit();
        }
        if (!sumsOf(audits).equals(granted))
        {
            violations.accept("the bots have " + sumsOf(audits) + " gold and silver instead of " + granted);
        }
        for (int i = 0; i < BOTS; i++)
        {
            final Bot bot = bots.get(i);
            final List<Integer> stored = new ArrayList<>(audits.get(i).calls);
            bot.unknown.forEach(stored::remove);
            if (!stored.equals(bot.applied))
            {
                violations.accept("bot " + i + " has replies for " + bot.applied + ", but " + stored + " are stored");
            }
            if (audits.get(i).owedStamps() != 0 || audits.get(i).lostMarks != 0)
            {
                violations.accept("bot " + i + " lacks " + audits.get(i).owedStamps() + " stamps of its timers, and " +
                    audits.get(i).lostMarks + " marks in its document");
            }
            if (!Collections.disjoint(bot.refusals, Set.of(RefusalCode.METHOD_UNKNOWN, RefusalCode.ARGUMENTS_INVALID)))
            {
                violations.accept("a release has locked out bot " + i + ", whose refusals are " + bot.refusals);
            }
        }
        final int applied = bots.stream().mapToInt((bot) -> bot.applied.size()).sum();
        IneffectiveFaultException.unless(applied > BOTS, "hardly a call was applied");
        return applied + " of " + bots.stream().mapToInt((bot) -> bot.sent).sum() + " calls were applied, each once; " +
            bots.stream().mapToInt((bot) -> bot.unknown.size()).sum() + " had no outcome; all sums are right";
    }

    private static List<Long> sumsOf(final List<Audit> audits)
    {
        return List.of(audits.stream().mapToLong(Audit::gold).sum(), audits.stream().mapToLong(Audit::silver).sum());
    }

    /** Begins with a pause that is longer than the life of an offer. */
    private List<Audit> audit()
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(4);
        players.pollUntil(SETTLE_S, "the offers expire", () -> System.nanoTime() - endNs >= 0);
        final List<CompletableFuture<String>> calls =
            IntStream.range(0, BOTS).mapToObj((index) -> players.call(index, "market.audit", "{}")).toList();
        players.pollUntil(SETTLE_S, "the audits end", () -> calls.stream().allMatch(Future::isDone));
        return calls.stream().map((call) -> JsonValues.read(call.join(), Audit.class)).toList();
    }

    @Override
    public void close()
    {
        isStopped = true;
        trading.exceptionally((error) -> null).join();
        players.close();
    }
}
