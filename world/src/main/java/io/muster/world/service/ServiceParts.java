package io.muster.world.service;

import io.muster.world.link.AgentTasks;
import io.muster.world.link.Outbox;
import io.muster.world.store.AgentStore;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Store;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The objects that calls and work share. The constructor is the composition root of this package. */
final class ServiceParts
{
    final CallStatistics statistics = new CallStatistics();
    final OwnerCopies copies = new OwnerCopies();

    /** By the label of a method, what its next call reads at once. */
    final Map<String, Wants.Needs> learnt = new HashMap<>();
    final AgentTasks agent;
    final Store store;
    final Outbox outbox;
    final Services.Neighbours others;
    final ServiceEnvironment environment;
    final WorkKeys keys;
    final Catalog catalog;
    final Runners runners;
    final Reservations reservations;
    final Calls calls = new Calls(this);
    final People people = new People(this);
    final Receivers receivers = new Receivers(this);
    final Deliveries deliveries = new Deliveries(this);
    final Inboxes inboxes = new Inboxes(this);
    final Creations creations = new Creations(this);
    final Asks asks = new Asks(this);
    final Gifts gifts = new Gifts(this);
    final Listings listings = new Listings(this);
    final Purchases purchases = new Purchases(this);
    final ReceiptVerdicts verdicts = new ReceiptVerdicts(this);
    final DueWork due = new DueWork(this);
    final FailedWork failed = new FailedWork(this);
    final FaultReports faults = new FaultReports(this);

    /** The time of the last call of a player or write of a game. */
    long playedMs;

    ServiceParts(
        final Store anyThread, final Outbox outbox, final Services.Neighbours others,
        final ServiceEnvironment environment)
    {
        this.outbox = outbox;
        this.others = others;
        this.environment = environment;
        agent = new AgentTasks(outbox::wake);
        store = new AgentStore(anyThread, agent);
        keys = new WorkKeys(environment.secrets());
        catalog = new Catalog(store, outbox);
        runners = new Runners(catalog, outbox, agent, environment.clock().time());
        reservations = new Reservations(store, environment.clock(), agent);
    }

    long nowMs()
    {
        return environment.clock().time();
    }

    /** Commits changes with their own conditions. The future fails unless they are stored, or the owner is deleted. */
    CompletableFuture<Void> commit(final long owner, final Change... changes)
    {
        return store.commit(Commit.of(owner, changes))
            .thenAccept((outcome) -> Futures.requireUnlessDeleted(outcome.code()));
    }
}
