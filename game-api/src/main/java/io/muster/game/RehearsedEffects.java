package io.muster.game;

import io.muster.game.limit.AccountLimits;
import io.muster.game.limit.CallRules;
import io.muster.game.purchase.Purchase;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallEffect.Verb;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.InstanceEffects;
import io.muster.game.runner.Json;
import io.muster.game.runner.JsonValues;
import io.muster.game.service.Hook;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Applies the effects of rehearsed calls, all or none, with the rules of a world node. */
final class RehearsedEffects
{
    private static final String REASON = "rehearsal";

    final RehearsalStore store;
    final RehearsedFacts facts;
    /** The requests without a response, the oldest first. */
    final Queue<Due> requests = new ArrayDeque<>();

    private final Set<String> keys = new HashSet<>();
    /** The buyers by the proofs of their purchases; 0 after a refund. */
    private final Map<String, Long> buyers = new HashMap<>();
    private final List<Due> waiting = new ArrayList<>();
    private final List<Due> delivered = new ArrayList<>();
    private final LongSupplier clockMs;

    /** An effect for an account: a timer, an offer, or something that was delivered. */
    record Due(long accountId, long dueMs, CallEffect effect)
    {
    }

    RehearsedEffects(final RehearsalStore store, final LongSupplier clockMs)
    {
        this.store = store;
        this.clockMs = clockMs;
        facts = new RehearsedFacts(store, this::refund);
    }

    /**
     * Returns NONE, or the code of the refusal.
     *
     * @param hasCaller false for a timer or a hook, whose full receiver is owed its assets.
     */
    String apply(final long accountId, final List<CallEffect> effects, final boolean hasCaller)
    {
        if (hasCaller && !haveReceiversRoom(effects))
        {
            return "RECEIVER_FULL";
        }
        final List<Change> changes = new ArrayList<>();
        for (final CallEffect it : effects)
        {
            final Due offer = offerOf(accountId, it);
            if (offer == null && (it.kind() == Verb.ACCEPT || it.kind() == Verb.WITHDRAW))
            {
                return "OFFER_UNKNOWN";
            }
            if (it.kind() == Verb.CLAIM && keys.contains(it.text()) ||
                it.kind() == Verb.REDEEM && buyers.containsKey(proofOf(it)))
            {
                return "KEY_CLAIMED";
            }
            if (hasCaller && (it.kind() == Verb.ASK || it.kind() == Verb.SEND) && !facts.exists(it.name()))
            {
                return "RECEIVER_UNKNOWN";
            }
            changes.addAll(changesOf(it, offer));
        }
        final String code = hasTooManyTimers(accountId, effects) ? "OWNER_FULL" : store.commit(accountId, changes);
        if (code.equals(CallResult.NONE))
        {
            effects.forEach((it) -> deliver(accountId, it));
        }
        return code;
    }

    private boolean haveReceiversRoom(final List<CallEffect> effects)
    {
        return effects.stream().filter((it) -> it.kind() == Verb.TRANSFER).collect(Collectors.groupingBy(
            CallEffect::account, Collectors.toMap(CallEffect::name, CallEffect::amount, Long::sum)))
            .entrySet().stream().allMatch((it) -> store.canTake(it.getKey(), it.getValue()));
    }

    private boolean hasTooManyTimers(final long accountId, final List<CallEffect> effects)
    {
        final List<CallEffect> before =
            waiting.stream().filter((it) -> it.accountId == accountId).map(Due::effect).toList();
        return AccountLimits.hasTooManyTimers(
            timersAfter(before.stream()), timersAfter(Stream.concat(before.stream(), effects.stream())));
    }

    private static int timersAfter(final Stream<CallEffect> effects)
    {
        final Set<List<Object>> timers = new HashSet<>();
        effects.forEach((it) ->
        {
            if (it.kind() == Verb.SCHEDULE || it.kind() == Verb.OFFER)
            {
                timers.add(List.of(it.kind(), it.name()));
            }
            else if (it.kind() == Verb.CANCEL || it.kind() == Verb.WITHDRAW)
            {
                timers.remove(List.of(it.kind() == Verb.CANCEL ? Verb.SCHEDULE : Verb.OFFER, it.name()));
            }
        });
        return timers.size();
    }

    /** Answers a question of a call as a world node does. */
    String fact(final long accountId, final String question)
    {
        if (!question.startsWith("offer ") && !question.startsWith("obstacle "))
        {
            return facts.answer(accountId, question);
        }
        return waiting.stream().filter((it) -> it.effect.kind() == Verb.OFFER &&
            question.equals("offer " + it.accountId + " " + it.effect.name()) &&
            (it.accountId == accountId || mayAccept(accountId, it)))
            .map((it) -> it.effect.text()).findFirst().orElse("");
    }

    private Due offerOf(final long accountId, final CallEffect effect)
    {
        final boolean isAccept = effect.kind() == Verb.ACCEPT;
        return waiting.stream()
            .filter((it) -> it.effect.kind() == Verb.OFFER && it.effect.name().equals(effect.name()) &&
            (isAccept ? it.accountId == effect.account() && mayAccept(accountId, it) :
                it.accountId == accountId))
            .findFirst().orElse(null);
    }

    private boolean mayAccept(final long accountId, final Due offer)
    {
        return CallRules.mayAccept(accountId, clockMs.getAsLong(), offer.effect.account(), offer.dueMs);
    }

    private static List<Change> changesOf(final CallEffect it, final Due offer)
    {
        return switch (it.kind())
        {
            case PUT -> List.of(
                Change.store(it.collection(), it.name(), new UnsafeBuffer(it.contents()), 0, it.contents().length));
            case DELETE, GIVE -> List.of(Change.delete(it.collection(), it.name()));
            case ADD -> List.of(add(it.name(), it.amount()));
            case RECEIVE -> it.collection().isEmpty() ? List.of(add(it.name(), it.amount())) : List.of();
            case TRANSFER, PAY -> List.of(add(it.name(), -it.amount()));
            case OFFER -> side(it, "given", -1);
            case WITHDRAW -> side(offer.effect, "given", 1);
            case ACCEPT ->
                Stream.concat(side(offer.effect, "wanted", -1).stream(), side(offer.effect, "given", 1).stream())
                    .toList();
            default -> List.of();
        };
    }

    private static List<Change> side(final CallEffect offer, final String name, final int sign)
    {
        return CallEffect.sideOf(offer.text(), name).entrySet().stream()
            .map((it) -> add(it.getKey(), sign * it.getValue())).toList();
    }

    private static Change add(final String asset, final long delta)
    {
        return delta > 0 ? Change.grant(asset, delta, REASON) : Change.spend(asset, -delta, REASON);
    }

    private void deliver(final long accountId, final CallEffect it)
    {
        if (it.kind() == Verb.SCHEDULE || it.kind() == Verb.CANCEL)
        {
            waiting.removeIf((due) ->
                due.accountId == accountId && due.effect.kind() == Verb.SCHEDULE &&
                due.effect.name().equals(it.name()));
        }
        switch (it.kind())
        {
            case TRANSFER -> hand(it.account(), it);
            case GIVE -> Optional.of(it.account()).filter((id) -> id != 0).ifPresent((id) -> hand(id, it));
            case OFFER, SCHEDULE -> waiting.add(new Due(accountId, it.amount(), it));
            case SEND -> waiting.add(new Due(it.name().isEmpty() ? it.account() : store.idOf(it.name()), 0, it));
            case VISIT -> store.accountIds().forEach((id) -> waiting.add(new Due(id, 0, it)));
            case LIST -> facts.list(accountId, it);
            case REQUEST -> requests.add(new Due(accountId, 0, it));
            case REDEEM ->
            {
                buyers.put(proofOf(it), accountId);
                hook(accountId, Hook.PURCHASED, it.text());
            }
            case WITHDRAW -> waiting.remove(offerOf(accountId, it));
            case ACCEPT ->
            {
                store.pay(it.account(), side(offerOf(accountId, it).effect, "wanted", 1));
                waiting.remove(offerOf(accountId, it));
            }
            case CLAIM -> keys.add(it.text());
            case NOTIFY -> delivered.add(new Due(it.account(), 0, it));
            default -> delivered.add(new Due(accountId, 0, it));
        }
    }

    /** Gives an account the assets or the document of an effect, now or when it can take them. */
    void hand(final long accountId, final CallEffect it)
    {
        if (it.kind() == Verb.GIVE)
        {
            waiting.add(new Due(accountId, 0, it));
        }
        else
        {
            store.pay(accountId, List.of(add(it.name(), it.amount())));
        }
    }

    /** Stores a document that has waited. Returns NONE, or the code of the refusal. */
    String unpack(final Due gift)
    {
        final CallEffect it = gift.effect;
        final String name = CallRules.freeNameOf(
            it.name(), (tried) -> store.account(gift.accountId).document(it.collection(), tried) != null);
        return store.commit(gift.accountId,
            changesOf(new CallEffect(Verb.PUT, it.collection(), name, 0, 0, it.contents()), null));
    }

    private static String proofOf(final CallEffect redeem)
    {
        return JsonValues.read(redeem.text(), Purchase.class).id();
    }

    private void refund(final String proof)
    {
        if (buyers.getOrDefault(proof, 0L) != 0)
        {
            hook(buyers.put(proof, 0L), Hook.REFUNDED, Json.print(RehearsedFacts.purchaseOf(proof)));
        }
    }

    /** Adds the hook of a purchase, as an effect REDEEM with the hook as its name. */
    private void hook(final long accountId, final Hook hook, final String purchase)
    {
        waiting.add(
            new Due(accountId, 0, new CallEffect(Verb.REDEEM, "", hook.name(), 0, 0, purchase.getBytes(UTF_8))));
    }

    /** Removes and returns the first timer or offer that is due at a time and has not been tried, or returns null. */
    Due takeDue(final long nowMs, final Set<Due> tried)
    {
        final Due first = waiting.stream().filter((it) -> it.dueMs <= nowMs && !tried.contains(it))
            .min(Comparator.comparingLong(Due::dueMs)).orElse(null);
        waiting.remove(first);
        return first;
    }

    void keep(final Due due)
    {
        waiting.add(due);
    }

    void refund(final Due offer)
    {
        store.pay(offer.accountId, side(offer.effect, "given", 1));
    }

    /** Returns the creations of an account that have not failed. */
    List<Due> creationsOf(final long accountId)
    {
        return delivered.stream().filter((it) -> it.accountId == accountId && it.effect.kind() == Verb.CREATE).toList();
    }

    void fail(final Due creation)
    {
        delivered.remove(creation);
        deliver(creation.accountId, InstanceEffects.failureOf(creation.effect, creation.accountId));
    }

    List<String> textsOf(final Verb kind, final long accountId, final Function<CallEffect, String> text)
    {
        return delivered.stream().filter((it) -> it.accountId == accountId && it.effect.kind() == kind)
            .map((it) -> text.apply(it.effect)).toList();
    }
}
