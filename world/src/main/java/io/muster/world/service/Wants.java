package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Document;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reads of one call. A run that lacks a document, a balance or a {@link Facts fact} ends with the effect WANT, and
 * the next run gets what it has wanted.
 */
final class Wants
{
    /** Collections, and balances, that are read for a method before it wants them. */
    private static final int LEARNT_MAX = 8;

    /** After so many wants a run gets the whole collection or all balances, which is cheaper than further runs. */
    private static final int SINGLE_MAX = 8;

    /** Above the reads of any run. Only a call that reads other things after each conflict wants more. */
    private static final int WANTS_MAX = 1_024;

    private final List<Run.Effect> wanted = new ArrayList<>();
    private final List<Document> facts = new ArrayList<>();
    private final ServiceParts parts;
    private final Request request;
    private final String label;

    Wants(final ServiceParts parts, final Request request, final String label)
    {
        this.parts = parts;
        this.request = request;
        this.label = label;
    }

    /** Reads the input of the next run, with the owner's {@link Books}. The future never fails. */
    CompletableFuture<RunInput> read(final OwnerDraft draftOrNull)
    {
        final Map<Long, Set<String>> names = new TreeMap<>();
        parts.collections.getOrDefault(label, Set.of()).forEach((it) -> names.put(it, new TreeSet<>()));
        names.put(Keyword.NONE, new TreeSet<>(parts.assets.getOrDefault(label, Set.of())));
        for (int i = 0; i < wanted.size(); i++)
        {
            names.computeIfAbsent(wanted.get(i).collection(), (same) -> new TreeSet<>())
                .add(i >= SINGLE_MAX ? "" : wanted.get(i).name());
        }
        final Set<String> assets = names.remove(Keyword.NONE);
        final Set<Long> withBooks = new HashSet<>(names.keySet());
        withBooks.add(StoreLimits.SERVICES);
        return (draftOrNull != null ? Futures.of(draftOrNull.state()) :
            parts.store.read(request.owner(), 0, withBooks, !assets.contains("") ? assets : null))
            .thenApply((state) -> new RunInput(state, names, assets, Stream.concat(facts.stream(),
            request.factsIn(Books.of(state)).entrySet().stream().map((it) -> factOf(it.getKey(), it.getValue())))
            .toList()));
    }

    private static Document factOf(final String name, final String text)
    {
        return new Document(StoreLimits.SERVICES, name, 1, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Notes a want. The future fails if a fact cannot be read. */
    CompletableFuture<?> add(final Run.Effect want)
    {
        Futures.require(count() < WANTS_MAX ? RefusalCode.NONE : RefusalCode.RATE_LIMITED);
        if (want.collection() == StoreLimits.SERVICES)
        {
            return new Facts(parts, request.owner()).answer(want.contents().length == 0 ? want.name() : want.text())
                .thenAccept((text) -> facts.add(factOf(want.name(), text)));
        }
        wanted.add(want);
        if (want.collection() != Keyword.NONE)
        {
            parts.collections.merge(label, Set.of(want.collection()), (known, added) ->
                Stream.concat(known.stream(), added.stream()).distinct().limit(LEARNT_MAX).collect(Collectors.toSet()));
        }
        return Futures.DONE;
    }

    /** Lets the next call of the method begin with the first balances that a complete run has read. */
    void learn(final Run run)
    {
        parts.assets.put(label, run.all(EffectKind.READ_BALANCE).stream().map(Run.Effect::name)
            .filter((it) -> !it.isEmpty()).limit(LEARNT_MAX).collect(Collectors.toSet()));
    }

    int count()
    {
        return wanted.size() + facts.size();
    }
}
