package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.world.account.AccountDifference.Event;
import io.muster.world.account.AccountRows.PendingEvent;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.EventType;
import org.agrona.concurrent.EpochClock;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Stores the events of an account in the transaction of its change, and removes them once the store has them. The node
 * that has made the change passes them on. If it dies first, any node does so a little later.
 */
final class AccountEvents
{
    /** Events that are older belong to a node that has died, or wait for the store. */
    static final long ORPHANED_MS = 10_000;

    /** Accounts whose events wait in memory, and those of one sweep. Further events wait in the database. */
    private static final int WAITING_MAX = 10_000;
    private static final int SWEPT_MAX = 256;
    /** The creation has this number, so that most accounts need no counter. */
    private static final long FIRST = 1;

    /** For each account, the last event that the publisher has. */
    private final Map<Long, Long> waiting = new HashMap<>();
    private final AccountDatabase database;
    private final EventPublisher publisher;
    private final EpochClock clock;

    AccountEvents(final AccountDatabase database, final EventPublisher publisher, final EpochClock clock)
    {
        this.database = database;
        this.publisher = publisher;
        this.clock = clock;
    }

    /** Stores the events of a locked account. Returns the step that follows the commit. */
    Runnable record(final AccountRows rows, final long id, final List<Event> events)
    {
        if (events.isEmpty() || !publisher.isOn() || !rows.hasNumbersAndEvents())
        {
            return () -> events.forEach((it) -> publisher.emit(it.type(), keyOf(id), it.values().toArray()));
        }

        long number = Math.max(FIRST, AccountNumber.LAST_EVENT.in(rows.numbers(id)));
        for (final Event event : events)
        {
            rows.addEvent(id, rowOf(id, ++number, clock.time(), event));
        }
        rows.setNumbers(id, Map.of(AccountNumber.LAST_EVENT, number));

        // Earlier events must not be overtaken.
        final List<PendingEvent> all = rows.events(id);
        return () -> send(id, all);
    }

    /** Stores the event of a new account. {@link #onCreated} follows the commit. */
    void recordCreation(final AccountRows rows, final AccountRow account, final CredentialKind kind)
    {
        if (publisher.isOn() && rows.hasNumbersAndEvents())
        {
            rows.addEvent(account.id(), creationOf(account, kind));
        }
    }

    void onCreated(final AccountRow account, final CredentialKind kind)
    {
        if (publisher.isOn())
        {
            send(account.id(), List.of(creationOf(account, kind)));
        }
    }

    private static PendingEvent creationOf(final AccountRow account, final CredentialKind kind)
    {
        return rowOf(account.id(), FIRST, account.createdMs(),
            Event.of(EventType.ACCOUNT_CREATED, account.id(), AccountDifference.wordOf(kind)));
    }

    private static PendingEvent rowOf(final long id, final long number, final long timeMs, final Event event)
    {
        return new PendingEvent(number, timeMs, EventPublisher.lineOf(
            "/muster/" + keyOf(id), number, timeMs, event.type(), keyOf(id), event.values().toArray()));
    }

    private static String keyOf(final long id)
    {
        return "account/" + id;
    }

    /** Passes on the events that other nodes have left. */
    CompletableFuture<Void> sendOrphans()
    {
        return !publisher.isOn() ? CompletableFuture.completedFuture(null) : database.read((rows) ->
        {
            final Map<Long, List<PendingEvent>> found = new HashMap<>();
            if (rows.hasNumbersAndEvents())
            {
                rows.withEvents(clock.time() - ORPHANED_MS, SWEPT_MAX).forEach((id) -> found.put(id, rows.events(id)));
            }
            return found;
        }).thenAccept((found) -> found.forEach(this::send));
    }

    private synchronized void send(final long id, final List<PendingEvent> events)
    {
        final long sent = waiting.getOrDefault(id, 0L);
        if (events.isEmpty() || events.getLast().number() <= sent || sent == 0 && waiting.size() >= WAITING_MAX)
        {
            return;
        }

        final long last = events.getLast().number();
        waiting.put(id, last);
        publisher.emitLines(events.stream().filter((it) -> it.number() > sent).map(PendingEvent::line).toList())
            .thenCompose((stored) -> database.change((rows) -> remove(rows, id, last)))
            .whenComplete((removed, error) -> forget(id, last));
    }

    private static void remove(final AccountRows rows, final long id, final long last)
    {
        if (rows.hasNumbersAndEvents())
        {
            rows.removeEvents(id, last);
        }
    }

    private synchronized void forget(final long id, final long last)
    {
        waiting.remove(id, last);
    }
}
