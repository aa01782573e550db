package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Document;
import io.muster.world.store.Read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reads of one call. A run that lacks a document, a balance or a {@link Facts fact} ends with the effect WANT, and
 * the next run gets what it has wanted. The first run gets what the last call of its method has read. If that call's
 * arguments named its documents, the first run gets those that its own arguments name.
 */
final class Wants
{
    /** The collections of a method that are read before it wants them, and the names of documents and assets. */
    private static final int LEARNT_COLLECTIONS_MAX = 8;
    private static final int LEARNT_NAMES_MAX = 16;

    /** After so many wants a run gets all balances, or the whole collection, which is cheaper than further runs. */
    private static final int SINGLE_ASSETS_MAX = 8;
    private static final int SINGLE_DOCUMENTS_MAX = 16;

    /** Above the reads of any run. Only a call that reads other things after each conflict wants more. */
    private static final int WANTS_MAX = 1_024;

    /** Among learnt names, stands for the values in the arguments of a call. No document has this name. */
    private static final String ARGUED = "\0";

    /** A text or a number in JSON. The last group marks the name of a field. */
    private static final Pattern VALUE = Pattern.compile("(?:\"([^\"]*)\"|(\\d+))(\\s*:)?");
    private static final Pattern PLAIN_NAME = Pattern.compile("[ -~]{1," + StoreLimits.NAME_BYTES_MAX + "}");

    private final List<Document> facts = new ArrayList<>();
    private final ServiceParts parts;
    private final Request request;
    private final String label;

    private Needs needs;

    /** The values of the arguments, once some account has needed them. */
    private Set<String> argued = Set.of();
    private int wanted;

    /**
     * The names of documents by their collections, and of assets. An empty name stands for all. Never changed, since
     * calls share it.
     */
    record Needs(Map<Long, Set<String>> names, Set<String> assets)
    {
        static final Needs NONE = new Needs(Map.of(), Set.of());

        Needs with(final long collection, final String name)
        {
            final Map<Long, Set<String>> allNames = new TreeMap<>(names);
            final Set<String> more =
                new TreeSet<>(collection == Keyword.NONE ? assets : names.getOrDefault(collection, Set.of()));
            more.add(name);
            allNames.put(collection, more);
            return collection == Keyword.NONE ? new Needs(names, more) : new Needs(allNames, assets);
        }
    }

    Wants(final ServiceParts parts, final Request request, final String label)
    {
        this.parts = parts;
        this.request = request;
        this.label = label;
        needs = parts.learnt.getOrDefault(label, Needs.NONE);
        if (needs.names.values().stream().anyMatch((it) -> it.contains(ARGUED)))
        {
            argued = argued();
            final Map<Long, Set<String>> names = new TreeMap<>(needs.names);
            names.replaceAll((collection, some) -> some.stream()
                .flatMap((it) -> it.equals(ARGUED) ? argued.stream() : Stream.of(it)).collect(Collectors.toSet()));
            needs = new Needs(names, needs.assets);
        }
    }

    /** Returns the first values of the arguments that may be names. A wrong guess costs only a read. */
    private Set<String> argued()
    {
        return VALUE.matcher(request.value()).results().filter((it) -> it.group(3) == null)
            .map((it) -> it.group(it.group(1) != null ? 1 : 2)).filter(PLAIN_NAME.asMatchPredicate())
            .limit(LEARNT_NAMES_MAX).collect(Collectors.toSet());
    }

    /** Reads the input of the next run. The future fails if a draft lacks it. */
    CompletableFuture<RunInput> read(final OwnerDraft draftOrNull)
    {
        if (draftOrNull == null)
        {
            return read(parts, request.owner(), needs).thenApply(this::inputOf);
        }
        Futures.require(areMetBy(draftOrNull.copy) ? RefusalCode.NONE : RefusalCode.STORE_AWAY);
        return Futures.of(inputOf(draftOrNull.copy));
    }

    /** Reads the owner of a batch. Only a shared owner is read whole however large it is. The future never fails. */
    static CompletableFuture<OwnerCopy> readFor(final ServiceParts parts, final List<Request> batch)
    {
        final long owner = batch.getFirst().owner();
        final Set<String> names = Owners.isShared(owner) ? Set.of("") : Set.of();
        return read(parts, owner, new Needs(batch.stream()
            .flatMap((it) -> parts.learnt.getOrDefault(parts.catalog.labelOf(it), Needs.NONE).names.keySet().stream())
            .distinct().collect(Collectors.toMap((it) -> it, (it) -> names)), names));
    }

    private static CompletableFuture<OwnerCopy> read(final ServiceParts parts, final long owner, final Needs needs)
    {
        final Set<Long> collections = new HashSet<>(needs.names.keySet());
        collections.add(StoreLimits.SERVICES);
        final Map<Long, Set<String>> names = new HashMap<>(needs.names);
        names.values().removeIf((it) -> it.contains(""));
        return parts.store
            .read(new Read(owner, 0, collections, needs.assets.contains("") ? null : needs.assets, Set.of(), names))
            .thenApply((state) -> new OwnerCopy(state, collections));
    }

    /** True if a whole copy has all that the next run needs. */
    boolean areMetBy(final OwnerCopy copy)
    {
        return copy.collections().containsAll(needs.names.keySet());
    }

    RunInput inputOf(final OwnerCopy copy)
    {
        return new RunInput(request, copy, needs, facts);
    }

    /** Notes a want. The future fails if a fact cannot be read. */
    CompletableFuture<?> add(final Run.Effect want)
    {
        Futures.require(count() < WANTS_MAX ? RefusalCode.NONE : RefusalCode.RATE_LIMITED);
        if (want.collection() == StoreLimits.SERVICES)
        {
            return new Facts(parts, request.owner()).answer(want.contents().length == 0 ? want.name() : want.text())
                .thenAccept((text) -> facts.add(RunInput.factOf(want.name(), text)));
        }
        final int singleMax = want.collection() == Keyword.NONE ? SINGLE_ASSETS_MAX : SINGLE_DOCUMENTS_MAX;
        needs = needs.with(want.collection(), wanted++ < singleMax ? want.name() : "");
        return Futures.DONE;
    }

    /**
     * Lets the next call of the method begin with the collections so far, and the names that a whole run has read.
     *
     * @param isPartial true if the run got only a part of a collection.
     */
    void learn(final Run run, final boolean isPartial)
    {
        final Map<Long, Set<String>> names = new TreeMap<>();
        final Set<String> assets = new TreeSet<>();
        for (final Needs known : List.of(parts.learnt.getOrDefault(label, Needs.NONE), needs))
        {
            known.names.keySet().stream().takeWhile((it) -> names.size() < LEARNT_COLLECTIONS_MAX)
                .forEach((it) -> names.put(it, new TreeSet<>()));
        }
        argued = isPartial ? argued() : argued;
        int count = 0;
        for (final Run.Effect it : run.effects())
        {
            final Set<String> into = it.kind() == EffectKind.READ_BALANCE ? assets : names.get(it.collection());
            if ((it.kind() == EffectKind.READ || it.kind() == EffectKind.READ_BALANCE) && into != null &&
                !it.name().isEmpty() && count++ < LEARNT_NAMES_MAX)
            {
                into.add(into != assets && argued.contains(it.name()) ? ARGUED : it.name());
            }
        }
        parts.learnt.put(label, new Needs(names, assets));
    }

    int count()
    {
        return wanted + facts.size();
    }
}
