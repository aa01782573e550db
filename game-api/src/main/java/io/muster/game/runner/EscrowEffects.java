package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.limit.CallRules;
import io.muster.game.runner.CallEffect.Verb;
import io.muster.game.service.Call;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Question;
import io.muster.game.shared.SharedOwner;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The effects of one run that pass through escrow: a question with its goods, those of its answer, and documents. */
final class EscrowEffects
{
    /** The goods of a question or an answer. Its documents have at most {@link Call#VALUE_BYTES_MAX} together. */
    private static final int ASSETS_MAX = 16;
    private static final int DOCUMENTS_MAX = 64;
    private static final Set<Verb> OF_QUESTION = Set.of(Verb.READ, Verb.READ_BALANCE, Verb.ASK, Verb.PAY, Verb.GIVE);

    private final Map<String, Long> paid = new TreeMap<>();
    private final Map<String, List<String>> receivedNames = new HashMap<>();
    private final Set<String> packedAssets = new HashSet<>();
    private final RunningCall call;
    private final CallReads reads;

    /** The fact {@code question}, in a method that answers. */
    private Map<?, ?> question;
    private boolean isAsking;
    private int packedDocuments;
    private int packedBytes;

    EscrowEffects(final RunningCall call, final CallReads reads)
    {
        this.call = call;
        this.reads = reads;
    }

    <R> Answer<R> ask(final SharedOwner owner, final Question<R> asked)
    {
        if (isAsking || call.isShared() || !(asked instanceof Record value))
        {
            throw new IllegalStateException("a call of an account asks at most once, and its question is a record");
        }
        isAsking = true;
        call.add(Verb.ASK, call.keyOf(owner), 0, 0, call.messageOf(value));
        return new Answer<>()
        {
            @Override
            public Answer<R> paying(final String asset, final long amount)
            {
                pay(asset, amount);
                return this;
            }

            @Override
            public Answer<R> giving(final Class<? extends Record> record, final String name)
            {
                give(0, record, name);
                return this;
            }
        };
    }

    boolean isAsking()
    {
        return isAsking;
    }

    /** A refusal by the shared owner must leave the account as it was. */
    void requireOnlyQuestion(final List<CallEffect> effects)
    {
        effects.stream().filter((it) -> isAsking && (!OF_QUESTION.contains(it.kind()) || it.account() != 0))
            .findFirst().ifPresent((it) ->
            {
                throw new IllegalStateException("a call that asks has no other effects, but this one has: " + it +
                    ". Pay with the question, and let the shared owner send a record back");
            });
    }

    /** Adds to the goods of the question or of the answer. */
    void pay(final String asset, final long amount)
    {
        if (call.amountOf(amount, 0) > 0)
        {
            packedAssets.add(call.named(asset));
            requireRoom();
            call.add(Verb.PAY, asset, 0, amount, "");
            reads.add(asset, -amount);
        }
    }

    /** The document moves as it is stored, with the fields of later versions. @param receiver 0 for the goods. */
    void give(final long receiver, final Class<? extends Record> record, final String name)
    {
        final String collection = SavedDocuments.collectionOf(record);
        final Document document = call.document(collection, name);
        call.refuseUnless(document != null, "DOCUMENT_UNKNOWN", "there is no such " + collection + " to give");
        SavedDocuments.read(record, document);
        final byte[] contents = call.within(document.text()).getBytes(UTF_8);
        packedDocuments += receiver == 0 ? 1 : 0;
        packedBytes += receiver == 0 ? contents.length : 0;
        requireRoom();
        call.add(new CallEffect(Verb.GIVE, collection, name, receiver, 0, contents));
        reads.collection(collection).put(name, null);
        call.relist(record, name);
    }

    private void requireRoom()
    {
        call.refuseUnless(packedAssets.size() <= ASSETS_MAX && packedDocuments <= DOCUMENTS_MAX &&
            packedBytes <= Call.VALUE_BYTES_MAX, "PAYLOAD_TOO_LARGE", "a question or an answer has at most " +
            ASSETS_MAX + " assets, and " + DOCUMENTS_MAX + " documents with " + Call.VALUE_BYTES_MAX + " bytes");
    }

    /** Begins a method that answers: the goods of the question become the owner's. */
    void receive()
    {
        question = (Map<?, ?>)reads.ask("question");
        ((Map<?, ?>)question.get("assets")).forEach((asset, amount) -> paid.put((String)asset, (Long)amount));
        paid.forEach((asset, amount) ->
        {
            call.add(Verb.RECEIVE, asset, 0, amount, "");
            reads.add(asset, amount);
        });
        for (final Object it : (List<?>)question.get("documents"))
        {
            final Map<?, ?> document = (Map<?, ?>)it;
            final String collection = (String)document.get("collection");
            final String name =
                CallRules.freeNameOf((String)document.get("name"), (tried) -> call.document(collection, tried) != null);
            call.store(collection, name, new UnsafeBuffer(((String)document.get("text")).getBytes(UTF_8)));
            call.add(new CallEffect(Verb.RECEIVE, collection, name, 0, 0, new byte[0]));
            receivedNames.computeIfAbsent(collection, (same) -> new ArrayList<>()).add(name);
        }
    }

    /** True if an account waits for this run's answer, which so carries its goods. */
    boolean answers(final long accountId)
    {
        return question != null && accountId == callerId();
    }

    boolean answersPlayer()
    {
        return question != null && !(Boolean)question.get("isOfBackend");
    }

    long callerId()
    {
        return question == null ? call.accountId() : (Long)question.get("callerId");
    }

    long paid(final String asset)
    {
        return paid.getOrDefault(asset, 0L);
    }

    <T extends Record> Map<String, T> received(final Class<T> record)
    {
        final Map<String, T> values = new TreeMap<>();
        receivedNames.getOrDefault(SavedDocuments.collectionOf(record), List.of())
            .forEach((name) -> values.put(name, call.load(record, name)));
        values.keySet().forEach((name) -> call.relist(record, name));
        return values;
    }
}
