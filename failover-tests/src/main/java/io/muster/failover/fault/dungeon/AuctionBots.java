package io.muster.failover.fault.dungeon;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.benchmarks.calls.CallingPlayers;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.game.runner.Json;
import io.muster.node.Await;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Players that forge, list, bid, buy and cancel on a thread of their own, and keep books from the replies. In each
 * round the first player also lists a rune that all others buy at once.
 */
final class AuctionBots implements AutoCloseable
{
    static final int START_GOLD = 1_000_000;

    private static final int BUYERS = 50;
    private static final long WAIT_S = 180;
    /** Keeps each player below its rate of calls. */
    private static final long WAVE_NS_MIN = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<Trader> traders = new ArrayList<>();
    private final List<OpenLot> lots = new ArrayList<>();
    private final Set<String> forged = new HashSet<>();
    private final Map<String, Integer> refusals = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final Random random = new Random(1);
    private final CallingPlayers players;
    private final CompletableFuture<Void> trading;
    private final int runePrice;
    private volatile boolean isStopped;
    /** When a lot was last taken back. A long run leaves thousands of lots, and a page lists six. */
    private long progressNs;
    private int sales;
    private int rushes;
    private int unknown;

    private static final class Trader
    {
        final Queue<String> runes = new ArrayDeque<>();
        long gold = START_GOLD;
        /** False once a call that could change its gold had no outcome. */
        boolean isSure = true;
    }

    private record OpenLot(String id, int seller, String rune, int price)
    {
    }

    AuctionBots(final List<String> endpoints, final int runePrice)
    {
        this.runePrice = runePrice;
        players = new CallingPlayers(endpoints, BUYERS + 1);
        IntStream.rangeClosed(0, BUYERS).forEach((index) -> traders.add(new Trader()));
        trading = CompletableFuture.runAsync(this::trade, (work) -> new Thread(work, "auction-bots").start());
    }

    private void trade()
    {
        while (!isStopped)
        {
            wave(0, (index) -> index == 0 ? forge(0) : act(index));
            wave(0, (index) -> index == 0 ? sell(0) : act(index));
            lots.stream().filter((it) -> it.seller == 0).findFirst().ifPresent(this::rush);
            rounds.incrementAndGet();
        }
    }

    private void rush(final OpenLot lot)
    {
        final int salesBefore = sales;
        final int goneBefore = refusals.getOrDefault("GONE", 0);
        wave(1, (index) -> bid(index, lot, lot.price));
        lots.remove(lot);
        rushes += sales - salesBefore == 1 && refusals.getOrDefault("GONE", 0) - goneBefore == BUYERS - 1 ? 1 : 0;
        if (sales - salesBefore > 1)
        {
            problems.add(sales - salesBefore + " buyers got the lot " + lot.id);
        }
    }

    /** Lets each player from a number on make one call. */
    private <T> List<T> wave(final int first, final IntFunction<CompletableFuture<T>> call)
    {
        final long endNs = System.nanoTime() + WAVE_NS_MIN;
        final List<CompletableFuture<T>> calls = IntStream.rangeClosed(first, BUYERS).mapToObj(call).toList();
        players.pollUntil(WAIT_S, "all calls end",
            () -> calls.stream().allMatch(Future::isDone) && System.nanoTime() - endNs >= 0);
        return calls.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<JsonNode> act(final int index)
    {
        final List<OpenLot> open = lots.stream().filter((it) -> it.seller != 0).toList();
        final OpenLot lot = open.isEmpty() ? null : open.get(random.nextInt(Math.min(open.size(), 20)));
        if (lot == null || random.nextInt(3) == 0)
        {
            return traders.get(index).runes.isEmpty() ? forge(index) : sell(index);
        }
        return lot.seller == index ? cancel(index, lot.id).whenComplete((ignored, error) -> lots.remove(lot)) :
            bid(index, lot, random.nextBoolean() ? lot.price : 1 + random.nextInt(lot.price - 1));
    }

    private CompletableFuture<JsonNode> forge(final int index)
    {
        return call(index, "camp.forge", Map.of(), index, (name) ->
        {
            traders.get(index).gold -= runePrice;
            traders.get(index).runes.add(name.asText());
            forged.add(name.asText());
        });
    }

    private CompletableFuture<JsonNode> sell(final int index)
    {
        final String rune = Objects.requireNonNullElse(traders.get(index).runes.poll(), "none");
        final int price = 10 + random.nextInt(90);
        return call(index, "auctions.sell", Map.of("rune", rune, "price", price), -1,
            (id) -> lots.add(new OpenLot(id.asText(), index, rune, price)));
    }

    /** A lower bid returns in the end, since no lot lives to its expiry. */
    private CompletableFuture<JsonNode> bid(final int index, final OpenLot lot, final int gold)
    {
        return call(index, "auctions.bid", Map.of("lot", lot.id, "gold", gold), gold < lot.price ? -1 : lot.seller,
            (isSold) ->
            {
                if (isSold.asBoolean())
                {
                    sales++;
                    lots.remove(lot);
                    traders.get(index).runes.add(lot.rune);
                    traders.get(index).gold -= gold;
                    traders.get(lot.seller).gold += gold;
                }
            });
    }

    private CompletableFuture<JsonNode> cancel(final int index, final String lot)
    {
        return call(index, "auctions.cancel", Map.of("lot", lot), -1, (ignored) -> progressNs = System.nanoTime());
    }

    /** @param other whose gold the call may change beside the caller's; -1 if it changes no gold for good. */
    private CompletableFuture<JsonNode> call(
        final int index, final String method, final Map<String, Object> arguments, final int other,
        final Consumer<JsonNode> onApplied)
    {
        return players.call(index, method, JSON.valueToTree(arguments).toString()).handle((result, error) ->
        {
            if (error == null)
            {
                final JsonNode tree = JSON.valueToTree(Json.parse(method, result));
                onApplied.accept(tree);
                return tree;
            }
            final CallRefusedException refusal =
                (CallRefusedException)(error instanceof CompletionException ? error.getCause() : error);
            refusals.merge(refusal.code() == RefusalCode.CALL_DECLINED ? refusal.detail() : refusal.code().name(), 1,
                Integer::sum);
            if (refusal.isOutcomeUnknown() && other >= 0)
            {
                unknown++;
                traders.get(index).isSure = false;
                traders.get(other).isSure = false;
            }
            return JSON.missingNode();
        });
    }

    /** Returns after a whole round. */
    void awaitRound()
    {
        final int before = rounds.get();
        IneffectiveFaultException.unless(Await.within(TimeUnit.SECONDS.toMillis(WAIT_S),
            () -> rounds.get() > before + 1 || trading.isDone()), "the bots made no round");
    }

    /** Ends the trading, takes back each lot that the index lists, and counts. @return evidence. */
    String check(final Consumer<String> violations)
    {
        isStopped = true;
        trading.join();
        progressNs = System.nanoTime();
        List<String> wrong = audit();
        while (!wrong.isEmpty() && System.nanoTime() - progressNs < TimeUnit.SECONDS.toNanos(WAIT_S / 2))
        {
            wrong = audit();
        }
        Stream.concat(problems.stream(), wrong.stream()).forEach(violations);
        IneffectiveFaultException.unless(rushes > 0, "no lot had one buyer and " + (BUYERS - 1) + " refusals");
        return forged.size() + " runes exist once after " + sales + " sales; " + rushes + " times one of " + BUYERS +
            " buyers got the last rune; the sum of all gold is right, and that of each of " +
            traders.stream().filter((it) -> it.isSure).count() + " players whose calls all had an outcome; " + unknown +
            " calls had none; refusals: " + refusals;
    }

    private List<String> audit()
    {
        final List<JsonNode> page = wave(BUYERS, (index) -> read(index, "auctions.browse", Map.of("after", "")));
        final List<JsonNode> listed = page.get(0).path("lots").valueStream().toList();
        if (!listed.isEmpty())
        {
            wave(0, (index) -> CompletableFuture.allOf(listed.stream()
                .filter((it) -> it.at("/lot/seller").asLong() == players.accountId(index))
                .map((it) -> cancel(index, it.path("id").asText())).toArray(CompletableFuture<?>[]::new))
                .thenApply((ignored) -> true));
            return List.of("lots are still listed");
        }
        final List<String> runes = new ArrayList<>();
        wave(0, (index) -> read(index, "camp.runes", Map.of()))
            .forEach((it) -> it.fieldNames().forEachRemaining(runes::add));
        final List<Long> gold = wave(0, (index) -> players.balance(index, "gold"));
        final List<String> wrong = new ArrayList<>();
        if (Set.copyOf(runes).size() != runes.size() || !runes.containsAll(forged) ||
            runes.stream().anyMatch((it) -> it.contains("~")))
        {
            wrong.add("of " + forged.size() + " runes the players have " + runes.size() + ", some twice or not at all");
        }
        final long total = gold.stream().mapToLong(Long::longValue).sum() + (long)runePrice * runes.size();
        if (total != (long)START_GOLD * traders.size())
        {
            wrong.add("the gold and the runes of the players are worth " + total);
        }
        IntStream.rangeClosed(0, BUYERS).filter((i) -> traders.get(i).isSure && traders.get(i).gold != gold.get(i))
            .forEach((i) -> wrong.add("bot " + i + " has " + gold.get(i) + " gold instead of " + traders.get(i).gold));
        return wrong;
    }

    private CompletableFuture<JsonNode> read(final int index, final String method, final Map<String, Object> arguments)
    {
        return call(index, method, arguments, -1, (ignored) -> {});
    }

    @Override
    public void close()
    {
        isStopped = true;
        trading.exceptionally((error) -> null).join();
        players.close();
    }
}
