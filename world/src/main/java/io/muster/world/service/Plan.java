package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.game.limit.AccountLimits;
import io.muster.world.purchase.Sale;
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

    final SharedEffects shared;

    private final List<Task> tasks = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    /** By key, what replaces a timer or an offer; null if nothing does. */
    private final Map<String, Change> replaced = new TreeMap<>();
    private final ServiceParts parts;
    private final ServiceCall call;
    private final RunInput input;
    private final Books books;
    private final Run run;
    private Map<Long, Receivers.Standing> standings;

    Plan(final ServiceParts parts, final ServiceCall call, final RunInput input, final Run run)
    {
        this.parts = parts;
        this.call = call;
        this.input = input;
        this.run = run;
        books = input.books;
        shared = new SharedEffects(parts, this, call, books, run);
    }

    CompletableFuture<Void> prepare()
    {
        return parts.receivers.check(call.request, run).thenCompose((found) ->
        {
            standings = found;
            return Futures.each(run.effects(), this::add);
        }).thenRun(this::finish);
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
            case EVENT -> laterIf(
                parts.others.events().isOn(), Task.Sort.EVENT, it, it.name() + " " + call.label, it.text());
            case NOTIFY ->
                laterIf(standings.get(it.account()).takesMessages(), Task.Sort.NOTICE, it, it.name(), it.text());
            case SEND -> send(it);
            case CREATE -> later(Task.Sort.CREATE, 0, Creations.nameOf(it), it.text(), null);
            case SCHEDULE -> replaced.put("t" + it.name(), timerOf(it).put(it.amount(), "t" + it.name()));
            case CANCEL -> replaced.put("t" + it.name(), null);
            case VISIT -> soon("v", Task.Sort.VISIT, timerOf(it).name(),
                Task.textOf(new Visits.Reach(0, 0, timerOf(it).text())));
            case REQUEST -> soon("h", Task.Sort.REQUEST, it.name() + " " + it.text().split(" ")[0], timerOf(it).text());
            default ->
            {
                return switch (it.kind())
                {
                    case CLAIM -> claim(Reservations.nameOf(it.contents()));
                    case REDEEM -> redeem(it);
                    case ACCEPT -> accept(it);
                    case WITHDRAW -> withdraw(it);
                    default -> shared.add(it);
                };
            }
        }
        return shared.add(it);
    }

    /** Adds work that is due at once and may last. It counts as a timer. The keys sort in the order of the effects. */
    private void soon(final String letter, final Task.Sort kind, final String name, final String text)
    {
        final long id = parts.environment.nextId();
        final String key = letter + HexFormat.of().toHexDigits((short)replaced.size()) + Long.toHexString(id);
        replaced.put(key, new Task(kind, id, call.id, call.timeMs, 0, name, text, null, null, 0).put(call.timeMs, key));
    }

    /** Starts the work that the commit has stored beside {@link #ready}, and the work for which it has made room. */
    void startWaitingWork()
    {
        if (run.has(EffectKind.DELETE, EffectKind.GIVE) && books.waiting(DueNames.ALARM) != null)
        {
            parts.due.onDocumentsFreed(call.request.owner());
        }
        else if (run.has(EffectKind.VISIT, EffectKind.REQUEST, EffectKind.REDEEM))
        {
            parts.due.visit(call.request.owner());
        }
    }

    private void send(final Run.Effect effect)
    {
        if (!effect.name().isEmpty())
        {
            return;
        }
        final Task timer = timerOf(effect);
        final boolean arrives = effect.account() == 0 || standings.get(effect.account()).takesMessages();
        laterIf(arrives || Parcels.mayCarryGoods(call.request, run),
            arrives ? Task.Sort.SEND : Task.Sort.RETURNED, effect, timer.name(), timer.text());
    }

    Task timerOf(final Run.Effect effect)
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

    private CompletableFuture<?> redeem(final Run.Effect effect)
    {
        final Sale sale = Task.read(effect.contents(), Sale.class);
        final String name = Purchases.claimOf(sale.key());
        final Task hook =
            Task.run(parts.environment.nextId(), call.timeMs, Trigger.PURCHASED, "", Purchases.purchaseOf(sale));
        changes.add(hook.put(StoreLimits.INBOX, call.timeMs, hook.key()));
        changes.add(Inboxes.alarm(0));
        return claim(name).thenRun(() -> later(new Task(Task.Sort.PURCHASE, hook.id(), call.id, call.timeMs,
            Owners.ofService(name), "", effect.text(), null, null, 0)));
    }

    private CompletableFuture<?> claim(final String name)
    {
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

    void move(final Map<String, Long> amounts, final int sign)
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

    void later(final Task task)
    {
        tasks.add(task);
    }

    /** Returns the owner that gets the assets or documents for an account. What a shared owner owes survives a ban. */
    long receiverOf(final long account)
    {
        final Receivers.Standing standing = standings.get(account);
        final long owner = call.request.owner();
        return standing == Receivers.Standing.OPEN || Owners.isShared(owner) && standing.takesMessages() ?
            account : owner;
    }

    /** True if what an account cannot get shall wait for an operator. */
    boolean setsAside(final long account)
    {
        return receiverOf(account) != account && Gifts.isUnwatched(call.request.owner());
    }

    void later(
        final Task.Sort kind, final long account, final String name, final String text, final Task.Terms terms)
    {
        tasks.add(new Task(kind, parts.environment.nextId(), call.id, call.timeMs, account, name, text, terms, null,
            0));
    }

    /** Credits go first, so that a notice of a gift follows the gift. A gift that cannot arrive returns. */
    private void finish()
    {
        if (tasks.isEmpty() && replaced.isEmpty() && !run.has(EffectKind.TRANSFER))
        {
            return;
        }
        final int others = tasks.size();
        Receivers.transfersOf(run).forEach(this::credit);
        Collections.rotate(tasks, -others);
        // No other work shall wait for the seat of a creation, or for the shards of the index.
        tasks.sort(Comparator.comparing((it) -> it.kind() == Task.Sort.CREATE || it.kind() == Task.Sort.LIST));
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
        later(setsAside(account) ? Task.Sort.RETURNED : Task.Sort.CREDIT,
            setsAside(account) ? account : receiverOf(account),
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
        final Map<String, Long> all = input.copy.state().balances();
        final Map<String, Long> balances = new HashMap<>();
        boolean hasAllBalances = false;
        for (final Run.Effect it : run.effects())
        {
            if (it.kind() == EffectKind.READ_BALANCE)
            {
                hasAllBalances |= it.name().isEmpty();
                balances.putAll(it.name().isEmpty() ? all : Map.of(it.name(), all.getOrDefault(it.name(), 0L)));
            }
            else if (it.kind() == EffectKind.READ && input.knows(it.collection(), it.name()))
            {
                documents.addAll(it.name().isEmpty() ?
                    input.documentsOf(it.collection()) : List.of(input.documentOf(it.collection(), it.name())));
                collections.addAll(it.name().isEmpty() ? List.of(it.collection()) : List.of());
            }
        }
        return new Commit.Reads(documents, collections, balances, hasAllBalances);
    }
}
