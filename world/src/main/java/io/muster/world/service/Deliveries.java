package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportScoreEncoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.ReadRefusal;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;
import io.muster.world.stream.EventType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Does the {@link Task} of each kind, and deletes its document. A future fails if the work must be done again. */
final class Deliveries
{
    private static final long SCORE_WAIT_MS = 5_000;

    /** The commits of one owner whose work is done together, and then deleted by one commit. */
    private static final int COMMITS_MAX = 16;

    private final OwnerLanes<List<Change>, Void> lanes = new OwnerLanes<>(COMMITS_MAX, this::serve);
    private final Set<String> underWay = new HashSet<>();
    private final ServiceParts parts;

    Deliveries(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /**
     * Does the work that a commit has just stored, in its order, and after that of the owner's earlier commits. If that
     * fails, later work fails too, and the search finds both.
     */
    CompletableFuture<Void> deliverAll(final long owner, final List<Change> stored)
    {
        if (stored.isEmpty())
        {
            return Futures.DONE;
        }
        stored.forEach((it) -> underWay.add(it.name()));
        return lanes.add(owner, stored)
            .whenComplete((ignored, error) -> stored.forEach((it) -> underWay.remove(it.name())));
    }

    /** Credits that follow each other are paid side by side. The store keeps the order of those for one account. */
    private CompletableFuture<List<Void>> serve(final long owner, final List<List<Change>> commits)
    {
        final List<Change> stored = commits.stream().flatMap(List::stream).toList();
        final List<List<Task>> steps = new ArrayList<>();
        for (final Task task : stored.stream().map(Deliveries::taskOf).toList())
        {
            if (steps.isEmpty() || task.kind() != Task.Sort.CREDIT || steps.getLast().getLast().kind() != task.kind())
            {
                steps.add(new ArrayList<>());
            }
            steps.getLast().add(task);
        }
        return Futures.each(steps, (step) -> Futures.all(step, (it) -> send(owner, it)))
            .thenCompose((ignored) -> parts.commit(owner, stored.stream()
            .map((it) -> Change.delete(it.collection(), it.name(), StoreLimits.ANY_VERSION)).toArray(Change[]::new)))
            .thenApply((ignored) -> Collections.nCopies(commits.size(), null));
    }

    /** Returns the work that another node has stored and not finished. New work of the owner must follow it. */
    List<Change> unfinished(final Books books)
    {
        return books.waiting().stream()
            .filter((it) -> Books.isDelivery(it) && !underWay.contains(it.name()))
            .map(StoredTask::of)
            .filter((it) -> !it.task().waits() && (it.task().delays() == 0 || it.task().kind() == Task.Sort.SEND))
            .sorted(StoredTask.ORDER).map(StoredTask::document)
            .map((it) -> Change.put(it.collection(), it.name(), it.version(), it.contents())).toList();
    }

    /** Does new work after the {@link #unfinished} work. A send that was put off holds up only its own receiver. */
    void deliverAfter(final long owner, final List<Change> unfinished, final List<Change> stored)
    {
        if (stored.isEmpty())
        {
            return;
        }
        final Set<Long> receivers = unfinished.isEmpty() ? Set.of() : stored.stream().map(Deliveries::taskOf)
            .filter((it) -> it.kind() == Task.Sort.SEND).map(Task::account).collect(Collectors.toSet());
        final Stream<Change> earlier =
            unfinished.stream().filter((it) -> taskOf(it).delays() == 0 || receivers.contains(taskOf(it).account()));
        deliverAll(owner, Stream.concat(earlier, stored.stream()).toList());
    }

    private static Task taskOf(final Change put)
    {
        return Task.read(put.contents(), Task.class);
    }

    /** Returns the work without that which {@link #deliverAll} has, and the work that must follow that. */
    List<StoredTask> idle(final Books books)
    {
        final List<StoredTask> idle = new ArrayList<>();
        boolean isBehind = false;
        for (final StoredTask work : books.work())
        {
            isBehind |= underWay.contains(work.document().name());
            if (!isBehind || work.task().waits() || work.isInInbox())
            {
                idle.add(work);
            }
        }

        return idle;
    }

    /** Does stored work that is no call. */
    CompletableFuture<?> deliver(final long owner, final Document document)
    {
        final Task work = Task.of(document);
        return work.kind() == Task.Sort.OFFER ? refund(owner, document, work) :
            (work.kind() == Task.Sort.CREDIT && work.account() != owner ? payLate(owner, work) : send(owner, work))
            .thenCompose((ignored) -> parts.commit(owner, Books.delete(document)));
    }

    /** The receiver was checked before the commit, but may have been erased since. */
    private CompletableFuture<?> payLate(final long owner, final Task credit)
    {
        return parts.store.read(credit.account(), 0, Set.of(), Set.of()).thenCompose((receiver) ->
        {
            Futures.requireUnlessDeleted(receiver.code());
            return receiver.code() == RefusalCode.NONE ? send(owner, credit).thenApply((ignored) -> null) :
                parts.inboxes.giveBack(owner, credit.account(), credit);
        });
    }

    private CompletableFuture<?> send(final long owner, final Task work)
    {
        return switch (work.kind())
        {
            case CREDIT -> pay(work.account(), work, work.terms().given());
            case TRADE -> trade(owner, work);
            case SETTLE -> pay(work.account(), work, work.terms().wanted())
                .thenCompose((ignored) -> Books.read(parts.store, work.account()))
                .thenApply((books) -> books.waiting(Reservations.offerKey(work.name())))
                .thenCompose((offer) -> offer == null ?
                    Futures.DONE : parts.commit(work.account(), Books.delete(offer)));
            case CONFIRM -> parts.commit(work.account(), Books.touch(work.name()));
            case NOTICE -> Notices.send(parts, Books.accountOf(owner), work);
            case SCORE -> score(owner, work);
            case CREATE -> parts.creations.create(owner, work);
            case EVENT -> emit(Books.accountOf(owner), work);
            case GIFT -> parts.gifts.send(owner, work);
            case LIST -> parts.listings.update(work);
            case PURCHASE -> parts.purchases.keep(owner, work);
            case RETURNED -> parts.inboxes.giveBack(owner, work.account(), work);
            default -> parts.inboxes.send(owner, work);
        };
    }

    private CompletableFuture<Void> emit(final long accountId, final Task event)
    {
        final String[] nameAndMethod = event.name().split(" ");
        return parts.agent.adopt(parts.others.events().emitOnce("/muster/call/" + event.id(), event.timeMs(),
            EventType.SERVICE_RECORDED, "account/" + accountId, nameAndMethod[0], nameAndMethod[1], event.callId(),
            EventType.unlessZero(accountId), Task.read(event.text(), JsonNode.class)));
    }

    private CompletableFuture<Void> pay(final long accountId, final Task work, final Map<String, Long> amounts)
    {
        return amounts.isEmpty() ? Futures.DONE : parts.agent.adopt(
            parts.others.debts().release(accountId, work.writer(), amounts, work.text(), work.callId()));
    }

    /** The store keeps the result of the other account's write, also a refusal. So each attempt pays the same side. */
    private CompletableFuture<Void> trade(final long owner, final Task work)
    {
        final List<Change> both = new ArrayList<>();
        work.terms().wanted().forEach((asset, amount) -> both.add(Change.move(asset, -amount, work.text())));
        work.terms().given().forEach((asset, amount) -> both.add(Change.move(asset, amount, work.text())));
        final Write exchange = new Write(work.account(), work.writer(), 1, 0, 0, false, both);
        // An empty write takes the id of the exchange, which then diverges, unless an earlier attempt has stored it.
        final CompletableFuture<Void> vetoed = parts.receivers.allowsTrade(owner, work).thenCompose((isAllowed) ->
            isAllowed ? Futures.DONE :
            parts.store.write(new Write(work.account(), work.writer(), 1, 0, 0, false, List.of()))
                .thenAccept(Deliveries::requireDecided));
        return vetoed.thenCompose((ignored) -> parts.store.write(exchange)).thenCompose((outcome) ->
        {
            requireDecided(outcome);
            return pay(owner, work, outcome.isApplied() ? work.terms().wanted() : work.terms().given());
        });
    }

    private static void requireDecided(final WriteOutcome outcome)
    {
        Futures.require(outcome.result() == WriteResult.UNKNOWN || outcome.code() == RefusalCode.STORE_REJECTED ?
            RefusalCode.STORE_AWAY : RefusalCode.NONE);
    }

    /** The master announces a score that it refuses, as for a game. */
    private CompletableFuture<?> score(final long accountId, final Task work)
    {
        final CompletableFuture<?> reply = parts.others.scores().send(work.id(), (buffer, header) ->
            new ReportScoreEncoder()
            .wrapAndApplyHeader(buffer, 0, header).key(work.id()).board(Keyword.of(work.name())).accountId(accountId)
            .value(Long.parseLong(work.text())).instanceId(0).tick(0).subValue(0).isOfService(BooleanType.TRUE)
            .limit());
        parts.agent.pause(SCORE_WAIT_MS)
            .thenRun(() -> reply.completeExceptionally(new ReadRefusal(RefusalCode.STORE_AWAY)));
        return parts.agent.adopt(reply).exceptionally((error) ->
        {
            Futures.require(ReadRefusal.codeOf(error, RefusalCode.NONE) == RefusalCode.STORE_AWAY ?
                RefusalCode.STORE_AWAY : RefusalCode.NONE);
            return null;
        });
    }

    /** One commit replaces the offer by its refund, so no call can accept it any more. */
    private CompletableFuture<?> refund(final long owner, final Document document, final Task offer)
    {
        final Change credit = offer.credit(owner, offer.terms().given()).put(parts.nowMs() + Plan.GRACE_MS);
        return parts.reservations.stateOf(offer.hold(), RefusalCode.OFFER_UNKNOWN).thenAccept(Futures::require)
            .thenCompose((ignored) -> parts.commit(owner, Books.delete(document), credit))
            .thenCompose((ignored) -> deliverAll(owner, List.of(credit)));
    }
}
