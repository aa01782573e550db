package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.runner.CallEffect.Verb;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The account as one run sees it: its input with the run's effects so far. A read of something that the input lacks
 * ends the run with the effect WANT.
 */
final class CallReads
{
    /** After so many reads, a read counts for its whole collection or for all balances, and so adds no further read. */
    private static final int NAMED_MAX = 256;

    /** Reads of a run. Only a run with hundreds of collections and facts has more, and is refused. */
    private static final int READS_MAX = 2 * NAMED_MAX;

    private final Set<List<Object>> reads = new HashSet<>();
    private final Map<String, Long> deltas = new HashMap<>();

    /** By collection and name. A null value is a document that does not exist. */
    private final Map<String, Map<String, Document>> documents = new HashMap<>();

    /** Accepted and withdrawn offers. Their terms cost a run, so they are read only before a balance. */
    private final Queue<CallEffect> trades = new ArrayDeque<>();
    private final CallInput input;
    private final RunningCall call;

    CallReads(final CallInput input, final RunningCall call)
    {
        this.input = input;
        this.call = call;
        input.account().documents().forEach((it) -> collection(it.collection()).put(it.name(),
            it.version() == Change.ABSENT ? null : it));
    }

    long balance(final String asset)
    {
        readBalances(asset);
        return input.account().balance(asset) + deltas.getOrDefault(asset, 0L);
    }

    Map<String, Long> balances()
    {
        readBalances("");
        final Map<String, Long> all = new TreeMap<>(input.account().balances());
        deltas.forEach((asset, delta) -> all.merge(asset, delta, Long::sum));
        return new Account(0, all, List.of()).balances();
    }

    private void readBalances(final String asset)
    {
        for (CallEffect it = trades.poll(); it != null; it = trades.poll())
        {
            final boolean isAccepted = it.kind() == Verb.ACCEPT;
            final String terms = fact("offer " + (isAccepted ? it.account() : call.accountId()) + " " + it.name());
            call.refuseUnless(!terms.isEmpty(), "OFFER_UNKNOWN", "");
            CallEffect.sideOf(terms, "given").forEach(this::add);
            CallEffect.sideOf(terms, "wanted").forEach((paid, amount) -> add(paid, isAccepted ? -amount : 0));
        }
        final String name = widened(asset);
        read(Verb.READ_BALANCE, "", name, input.scope().hasAsset(name));
    }

    void add(final String asset, final long delta)
    {
        deltas.merge(asset, delta, Long::sum);
    }

    /** Takes an effect ACCEPT or WITHDRAW. A world node of level 6 sends no terms. */
    void settle(final CallEffect trade)
    {
        if (input.isLarge())
        {
            trades.add(trade);
        }
    }

    /** Reads a document, or all if the name is empty. @return the known documents of the collection. */
    Map<String, Document> documents(final String collection, final String document)
    {
        final String name = widened(document);
        read(Verb.READ, collection, name,
            input.scope().hasCollection(collection) || collection(collection).containsKey(name));
        return collection(collection);
    }

    /** Returns the known documents of a collection, to change them. */
    Map<String, Document> collection(final String name)
    {
        return documents.computeIfAbsent(name, (same) -> new HashMap<>());
    }

    /** Returns the world node's answer to a question. Needs {@link CallInput#isLarge}. */
    String fact(final String question)
    {
        final String answer = input.scope().facts.apply(question);
        final String name = CallInput.nameOfFact(question);
        read(Verb.READ, CallInput.FACTS, name, answer != null, name.equals(question) ? "" : question);
        return answer;
    }

    /** Asks with a word and the JSON of its arguments. @return the tree of the answer, or null for an empty answer. */
    Object ask(final String word, final Object... arguments)
    {
        call.requireLevelSeven();
        final String answer = fact(questionOf(word, arguments));
        return answer.isEmpty() ? null : Json.parse(word, answer);
    }

    /** True if the input has the answer for {@link #ask}. */
    boolean knows(final String word, final Object... arguments)
    {
        return input.scope().facts.apply(questionOf(word, arguments)) != null;
    }

    private static String questionOf(final String word, final Object... arguments)
    {
        return word + (arguments.length == 0 ? "" : " " + Json.print(List.of(arguments)));
    }

    /** Notes the use of the random numbers, which the world node keeps after a refusal. */
    void draw()
    {
        if (input.isLarge())
        {
            read(Verb.READ, CallInput.FACTS, CallResult.RANDOM, true);
        }
    }

    private String widened(final String name)
    {
        return input.isLarge() && reads.size() >= NAMED_MAX ? "" : name;
    }

    private void read(final Verb kind, final String collection, final String name, final boolean isInInput)
    {
        read(kind, collection, name, isInInput, "");
    }

    private void read(
        final Verb kind, final String collection, final String name, final boolean isInInput, final String question)
    {
        if (reads.add(List.of(kind, collection, name)))
        {
            call.refuseUnless(reads.size() <= READS_MAX, "PAYLOAD_TOO_LARGE",
                "the call reads too many collections, offers and other accounts");
            call.add(new CallEffect(isInInput ? kind : Verb.WANT, collection, name, 0, 0, question.getBytes(UTF_8)));
        }
        call.refuseUnless(isInInput, CallResult.NONE, "");
    }
}
