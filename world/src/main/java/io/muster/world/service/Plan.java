package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.AccountLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Turns the effects of one run into the reads and changes of a commit. A step refuses by failing its future. */
final class Plan
{
    /** Beyond so many tasks of an owner that wait for their delivery, a call with further tasks waits too. */
    private static final int UNDELIVERED_MAX = 512;
    /** The node of a commit does its work at once. Other nodes find the work after this time. */
    static final long GRACE_MS = 3_000;

    /** The owners at which the call has reserved something. */
    final Set<Long> reserved = new TreeSet<>();

    /** The work that can be done at once. */
    final List<Change> ready = new ArrayList<>();

    private final List<Task> tasks = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    /** By key, what replaces a timer or an offer; null if nothing does. */
    private final Map<String, Change> replaced = new TreeMap<>();
    private final Map<Long, Receivers.Standing> standings = new HashMap<>();
    private final ServiceParts parts;
    private final Execution call;
    private final RunInput input;
    private final Books books;
    private final Run run;

    Plan(final ServiceParts parts, final Execution call, final RunInput input, final Run run)
    {
        this.parts = parts;
        this.call = call;
        this.input = input;
        this.run = run;
        books = Books.of(input.state);
    }

    CompletableFuture<Void> prepare()
    {
        return parts.receivers.check(call.request, run).thenAccept(standings::putAll)
            .thenCompose((ignored) -> Futures.each(run.effects(), this::add)).thenRun(this::finish);
    }

    private CompletableFuture<?> add(final Run.Effect it)
    {
        switch (it.kind())
        {
            case PUT -> changes.add(Change.put(it.collection(), it.name(), StoreLimits.ANY_VERSION, it.contents()));
            case DELETE -> changes.add(Change.delete(it.collection(), it.name(), StoreLimits.ANY_VERSION));
            case ADD -> changes.add(Change.add(it.name(), it.amount(), call.label));
            case TRANSFER -> move(Map.of(it.name(), it.amount()), -1);
            case OFFER -> offer(it);
            case SCORE -> later(Task.Sort.SCORE, 0, Keyword.text(it.collection()), Long.toString(it.amount()), null);
            case EVENT -> laterIf(parts.events.isOn(), Task.Sort.EVENT, it, it.name() + " " + call.label, it.text());
            case NOTIFY ->
                laterIf(standings.get(it.account()).takesMessages(), Task.Sort.NOTICE, it, it.name(), it.text());
            case SEND -> send(it);
            case CREATE -> later(Task.Sort.CREATE, 0, Creations.nameOf(it), it.text(), null);
            case SCHEDULE -> replaced.put("t" + it.name(), timerOf(it).put(it.amount(), "t" + it.name()));
            case CANCEL -> replaced.put("t" + it.name(), null);
            default ->
            {
                return it.kind() == EffectKind.CLAIM ? claim(it) : it.kind() == EffectKind.ACCEPT ? accept(it) :
                    it.kind() == EffectKind.WITHDRAW ? withdraw(it) : Futures.DONE;
            }
        }
        return Futures.DONE;
    }

    private void send(final Run.Effect effect)
    {
        final Task timer = timerOf(effect);
        final boolean arrives = effect.account() == 0 || standings.get(effect.account()).takesMessages();
        laterIf(arrives || parts.keepsWork() && Parcels.mayCarryGoods(call.request, run),
            arrives ? Task.Sort.SEND : Task.Sort.RETURNED, effect, timer.name(), timer.text());
    }

    private Task timerOf(final Run.Effect effect)
    {
        final String[] typeAndValue = effect.text().split(" ", 2);
        return Task.run(parts.environment.nextId(), effect.amount(), Trigger.TIMER, typeAndValue[0], typeAndValue[1]);
    }

    private void offer(final Run.Effect effect)
    {
        final Task.Terms terms = Task.read(effect.contents(), Task.Terms.class);
        final String key = Reservations.offerKey(effect.name());
        move(terms.given(), -1);
        replaced.put(key, new Task(Task.Sort.OFFER, parts.environment.nextId(), call.id, effect.amount(),
            effect.account(), effect.name(), call.label, terms, null, 0).put(effect.amount(), key));
    }

    private CompletableFuture<?> claim(final Run.Effect effect)
    {
        final String name = Reservations.nameOf(effect.contents());
        reserved.add(Owners.ofService(name));
        return parts.reservations.reserveKey(name, call.hold())
            .thenRun(() -> later(Task.Sort.CONFIRM, Owners.ofService(name), name, "", null));
    }

    private CompletableFuture<?> accept(final Run.Effect effect)
    {
        reserved.add(effect.account());
        return parts.reservations.reserveOffer(effect.account(), effect.name(), call.hold()).thenAccept((offer) ->
        {
            final Task.Terms terms = Task.of(offer).terms();
            move(terms.wanted(), -1);
            move(terms.given(), 1);
            later(Task.Sort.SETTLE, effect.account(), effect.name(), call.label, terms);
        });
    }

    private CompletableFuture<?> withdraw(final Run.Effect effect)
    {
        final Document offer = books.waiting(Reservations.offerKey(effect.name()));
        Futures.require(offer == null ? RefusalCode.OFFER_UNKNOWN : RefusalCode.NONE);
        return parts.reservations.stateOf(Task.of(offer).hold(), RefusalCode.OFFER_UNKNOWN).thenAccept((state) ->
        {
            Futures.require(state);
            replaced.put(Reservations.offerKey(effect.name()), null);
            move(Task.of(offer).terms().given(), 1);
        });
    }

    private void move(final Map<String, Long> amounts, final int sign)
    {
        amounts.forEach((asset, amount) -> changes.add(Change.move(asset, sign * amount, call.label)));
    }

    private void laterIf(
        final boolean isWanted, final Task.Sort kind, final Run.Effect effect, final String name, final String text)
    {
        if (isWanted)
        {
            later(kind, effect.account(), name, text, null);
        }
    }

    private void later(
        final Task.Sort kind, final long account, final String name, final String text, final Task.Terms terms)
    {
        tasks.add(new Task(kind, parts.environment.nextId(), call.id, call.timeMs, account, name, text, terms, null,
            0));
    }

    /** Credits go first, so that a notice of a gift follows the gift. A gift that cannot arrive returns. */
    private void finish()
    {
        final int others = tasks.size();
        Receivers.transfersOf(run).forEach(this::credit);
        Collections.rotate(tasks, -others);
        // A creation lasts until the player has its seat, and no other work shall wait for that.
        tasks.sort(Comparator.comparing((it) -> it.kind() == Task.Sort.CREATE));
        // The names sort in this order, which so holds also if another node does the work.
        tasks.forEach((it) -> ready.add(it.put(call.timeMs + GRACE_MS,
            "w" + HexFormat.of().toHexDigits((short)ready.size()) + Long.toHexString(it.id()))));
        changes.addAll(ready);
        final List<Document> waiting = books.waiting();
        Futures.require(!ready.isEmpty() && waiting.size() > UNDELIVERED_MAX && waiting.stream().map(Task::of)
            .filter((it) -> !it.waits()).count() > UNDELIVERED_MAX ?
            RefusalCode.VERSION_CONFLICT : RefusalCode.NONE);

        final Document own = call.request.work();
        final List<Document> removed = replaced.keySet().stream().map(books::waiting).filter(Objects::nonNull).toList();
        removed.stream().filter((it) -> own == null || !it.name().equals(own.name())).map(Books::delete)
            .forEach(changes::add);
        final List<Change> added = replaced.values().stream().filter(Objects::nonNull).toList();
        // A timer that fires makes room for its successor.
        final List<String> named = waiting.stream().filter((it) -> own == null || !it.name().equals(own.name()))
            .map((it) -> DueNames.keyOf(it.name())).filter((key) -> !key.startsWith("w")).toList();
        final long kept = named.stream().filter((key) -> !replaced.containsKey(key)).count();
        Futures.require(AccountLimits.hasTooManyTimers(named.size(), kept + added.size()) ?
            RefusalCode.OWNER_FULL : RefusalCode.NONE);
        changes.addAll(added);
        if (!added.isEmpty())
        {
            // Two calls that set a timer of the same name side by side must not both succeed.
            changes.add(Books.touch(Books.FENCE));
        }
    }

    /** A credit is one write of its receiver, so many assets need several credits. */
    private void credit(final long account, final SortedMap<String, Long> amounts)
    {
        final String next = amounts.keySet().stream().skip(StoreLimits.CHANGES_MAX).findFirst().orElse(null);
        later(Task.Sort.CREDIT, standings.get(account) == Receivers.Standing.OPEN ? account : call.request.owner(),
            "", call.label, new Task.Terms(next == null ? amounts : amounts.headMap(next), null));
        if (next != null)
        {
            credit(account, amounts.tailMap(next));
        }
    }

    List<Change> changes()
    {
        return changes;
    }

    /** Returns what the run has read, and the fence. */
    Commit.Reads reads()
    {
        final List<Document> documents = new ArrayList<>(List.of(books.get(Books.FENCE)));
        final Set<Long> collections = new HashSet<>();
        for (final Run.Effect read :
            run.all(EffectKind.READ).stream().filter((it) -> input.has(it.collection())).toList())
        {
            documents.addAll(read.name().isEmpty() ? input.documentsOf(read.collection()) :
                List.of(input.documentOf(read.collection(), read.name())));
            collections.addAll(read.name().isEmpty() ? List.of(read.collection()) : List.of());
        }
        final Set<String> assets = run.all(EffectKind.READ_BALANCE).stream().map(Run.Effect::name)
            .collect(Collectors.toCollection(HashSet::new));
        final boolean hasAll = assets.remove("");
        final Map<String, Long> balances = new HashMap<>(hasAll ? input.state.balances() : Map.of());
        assets.forEach((it) -> balances.put(it, input.state.balances().getOrDefault(it, 0L)));
        return new Commit.Reads(documents, collections, balances, hasAll);
    }
}
