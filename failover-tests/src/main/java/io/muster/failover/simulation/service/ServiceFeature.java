package io.muster.failover.simulation.service;

import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Player;
import io.muster.game.Saved;
import io.muster.game.Stage;
import io.muster.game.runner.JsonValues;
import io.muster.game.runner.ServiceSet;
import io.muster.world.store.Document;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Players that call a service, and games that trade between their accounts, under the faults of the store.
 * <p>
 * CallOnce: all replies to a call are equal; the call is stored once with that result, or not at all if it was
 * refused; a key is claimed once. TimerOnce: each timer and each hook of a new account is applied exactly once,
 * and a job once in its minute.
 * AssetsConserved: when no work waits, the accounts have exactly what was granted to them.
 */
public final class ServiceFeature implements SimulatedFeature
{
    static final String CALL_ONCE = "CallOnce";
    private static final String TIMER_ONCE = "TimerOnce";
    private static final String CONSERVED = "AssetsConserved";
    private static final long SETTLE_MAX_MS = 120_000;
    /** The trades end by the game's own time. */
    private static final int TRADING_TICKS = 50;
    private static final ServiceSet SERVICES = ServiceSet.load(Bank.class.getClassLoader(),
        List.of(Bank.class.getName(), Bank.class.getName() + " act number action other",
        Bank.class.getName() + " ask number action other", Bank.class.getName() + " tip"));

    final List<CallerFacet> facets = new ArrayList<>();
    private final StoreFeature store;
    private SimulatedWorld world;

    /** @param store must join the world before this feature. */
    public ServiceFeature(final StoreFeature store)
    {
        this.store = store;
        store.addToGame(ServiceFeature::trade);
    }

    private static void trade(final Stage stage)
    {
        final Player first = stage.player(0);
        final Player second = stage.player(1);
        if (stage.tick() <= TRADING_TICKS && stage.tick() % 5 == 0 &&
            first != null && first.hasAccount() && second != null && second.hasAccount())
        {
            stage.trade(first, Map.of(Bank.SILVER, 3L), second, Map.of(Bank.GOLD, stage.tick() / 2), "barter");
        }
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of(CALL_ONCE, TIMER_ONCE, CONSERVED);
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .forEach((node) -> ((SimulatedGameNode)node).serve(SERVICES));
        world.players().addFacet((player) ->
        {
            facets.add(new CallerFacet(player, store.accountOf(player), this));
            return facets.get(player.index());
        });
    }

    @Override
    public void settle()
    {
        world.await(TIMER_ONCE, SETTLE_MAX_MS, () ->
        {
            final boolean isQuiet = store.rows().dueOwners(Long.MAX_VALUE - 1, 2).join().stream()
                .noneMatch(Owners::isAccount);
            return isQuiet && sumOf(Bank.GOLD) + sumOf(Bank.SILVER) >= 2 * Bank.START_AMOUNT * sumOf(Bank.WELCOME);
        }, "work still waits, or assets are missing, " + SETTLE_MAX_MS + " ms after the last fault");
        Stream.of(Bank.GOLD, Bank.SILVER).forEach((asset) -> InvariantViolation.check(
            sumOf(asset) == Bank.START_AMOUNT * sumOf(Bank.WELCOME), CONSERVED,
            sumOf(Bank.WELCOME) + " accounts have " + sumOf(asset) + " " + asset));
        IntStream.range(0, Bank.VOUCHERS).forEach((i) ->
            InvariantViolation.check(sumOf("voucher-" + i) <= 1, CALL_ONCE, "voucher " + i + " was redeemed twice"));
        facets.stream().filter((it) -> it.accountId != 0).forEach(this::checkBook);
        final Supplier<List<Long>> minutes = () ->
            load(Owners.ofService("services"), "rounds", Saved.MAIN, Bank.Rounds.class)
            .map(Bank.Rounds::minutes).orElse(List.of());
        world.await(TIMER_ONCE, SETTLE_MAX_MS, () -> !minutes.get().isEmpty(), "the job never runs");
        InvariantViolation.check(Set.copyOf(minutes.get()).size() == minutes.get().size(), TIMER_ONCE,
            "the job has run in the minutes " + minutes.get());
    }

    /** Returns the number of calls that were answered with a result. */
    public long appliedCalls()
    {
        return facets.stream().flatMap((it) -> it.calls.stream())
            .filter((it) -> it.reply != null && it.reply.matches("[0-9]+")).count();
    }

    private long sumOf(final String asset)
    {
        return facets.stream().filter((it) -> it.accountId != 0).mapToLong((it) -> amountOf(it, asset)).sum();
    }

    private long amountOf(final CallerFacet facet, final String asset)
    {
        return store.rows().peek(facet.accountId).balances().getOrDefault(asset, 0L);
    }

    private <T extends Record> Optional<T> load(
        final long owner, final String collection, final String name, final Class<T> record)
    {
        return store.rows().peek(owner).documents().stream()
            .filter((it) -> it.collection() == Keyword.of(collection) && it.name().equals(name))
            .map(Document::contents).findFirst()
            .map((json) -> JsonValues.read(new String(json, StandardCharsets.UTF_8), record));
    }

    private void checkBook(final CallerFacet facet)
    {
        final Bank.Book book =
            load(facet.accountId, "book", Saved.MAIN, Bank.Book.class).orElse(new Bank.Book(List.of(), List.of(), 0));
        final List<Bank.Line> asked =
            load(Owners.ofShared(Bank.TILL.toString()), "book", "of-" + facet.accountId, Bank.Book.class)
            .map(Bank.Book::calls).orElse(List.of());
        InvariantViolation.check(amountOf(facet, Bank.WELCOME) <= 1, TIMER_ONCE, "an account was welcomed twice");
        for (int i = 0; i < facet.calls.size(); i++)
        {
            final long number = i;
            final CallerFacet.Sent call = facet.calls.get(i);
            final List<String> stored = Stream.concat(book.calls().stream(), asked.stream())
                .filter((it) -> it.number() == number)
                .map((it) -> Integer.toString(it.drawn())).toList();
            final String what = "call " + i + " of account " + facet.accountId + ", " + call.action;
            InvariantViolation.check(call.reply == null ? stored.size() <= 1 :
                stored.equals(call.reply.matches("[0-9]+") ? List.of(call.reply) : List.of()),
                CALL_ONCE, what + ", has the reply " + call.reply + " and is stored with " + stored);
            final int fired = Collections.frequency(book.reminders(), number);
            InvariantViolation.check(fired == (call.action == Bank.Action.REMIND ? stored.size() : 0),
                TIMER_ONCE, "the timer of " + what + ", has fired " + fired + " times");
        }
    }
}
