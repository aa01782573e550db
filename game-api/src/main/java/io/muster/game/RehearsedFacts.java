package io.muster.game;

import io.muster.game.limit.CallRules;
import io.muster.game.limit.ListingIndex;
import io.muster.game.purchase.AppStore;
import io.muster.game.purchase.Purchase;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.Json;
import io.muster.game.runner.JsonValues;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The shared owners of a {@link ServiceRehearsal} with their index, and the answers to what a call asks of others. */
final class RehearsedFacts
{
    final RehearsedPeople people = new RehearsedPeople();

    private final Map<String, ListingIndex> indexes = new HashMap<>();
    private final RehearsalStore store;
    private final Consumer<String> refunds;

    /** @param refunds takes the proof of each pretended refund. */
    RehearsedFacts(final RehearsalStore store, final Consumer<String> refunds)
    {
        this.store = store;
        this.refunds = refunds;
    }

    boolean exists(final String key)
    {
        return !key.startsWith("guild/") || !people.membersOf(key).isEmpty();
    }

    /** Applies the effect LIST. */
    void list(final long owner, final CallEffect effect)
    {
        final String text = textOf(owner, effect.collection(), Saved.MAIN);
        indexOf(effect.collection()).put(store.keyOf(owner), text.isEmpty() ? null :
            ListingIndex.fieldsOf((Map<?, ?>)Json.parse("", text), (List<?>)Json.parse("", effect.text())));
    }

    private ListingIndex indexOf(final String collection)
    {
        return indexes.computeIfAbsent(collection, (same) -> new ListingIndex());
    }

    /** @param question a word, and the JSON of its arguments if it has any. */
    String answer(final long owner, final String question)
    {
        final String[] parts = question.split(" ", 2);
        if (parts.length == 1)
        {
            return question.equals("owner") ? store.keyOf(owner) : "";
        }
        final List<?> arguments = (List<?>)Json.parse(question, parts[1]);
        final Object first = arguments.get(0);
        final Object answer = switch (parts[0])
        {
            case "balance" -> store.account(store.idOf((String)first)).balance((String)arguments.get(1));
            case "document" -> textOf(first instanceof Long id ? id : store.idOf((String)first),
                (String)arguments.get(1), (String)arguments.get(2));
            case "list" -> pageOf((String)first, (Map<?, ?>)arguments.get(1));
            case "receipt" -> verdictOn((String)first, (String)arguments.get(1));
            default -> people.answer(parts[0], arguments);
        };
        return answer == null ? "" : answer instanceof String text ? text : Json.print(answer);
    }

    private String textOf(final long owner, final String collection, final String name)
    {
        return Optional.ofNullable(store.account(owner).document(collection, name)).map(Document::text).orElse("");
    }

    private Object pageOf(final String collection, final Map<?, ?> search)
    {
        final ListingIndex.Found page = indexOf(collection).find(search);
        final Map<String, String> found = new LinkedHashMap<>();
        page.places().forEach((it) -> found.put(it.key(), textOf(store.idOf(it.key()), collection, Saved.MAIN)));
        return Map.of("found", found, "next", page.next());
    }

    private Object verdictOn(final String seller, final String proof)
    {
        if (!seller.equals(AppStore.PRETENDED.name()))
        {
            return Map.of("code", "RECEIPT_UNCHECKED", "detail", "");
        }
        Optional.ofNullable(CallRules.pretendedRefundOf(proof)).ifPresent(refunds);
        final String product = CallRules.pretendedProductOf(proof);
        return product == null ? Map.of("code", "RECEIPT_INVALID", "detail", "") : purchaseOf(proof);
    }

    /** Returns the tree of a pretended purchase. */
    static Object purchaseOf(final String proof)
    {
        return JsonValues.treeOf(new Purchase(AppStore.PRETENDED, proof, CallRules.pretendedProductOf(proof), 1, true));
    }
}
