package io.muster.world.service;

import io.muster.world.debt.Debts;
import io.muster.world.leaderboard.LeaderboardChanges;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The objects that the steps of calls share. The constructor is the composition root of this package. */
final class ServiceParts
{
    final Pauses pauses = new Pauses();
    final CallStatistics statistics = new CallStatistics();

    /** By the label of a method, the collections that it has wanted. Its next call reads them at once. */
    final Map<String, Set<Long>> collections = new ConcurrentHashMap<>();

    /** By the label of a method, some balances that its last call has read. */
    final Map<String, Set<String>> assets = new ConcurrentHashMap<>();
    final Store store;
    final Outbox outbox;
    final EventPublisher events;
    final ServiceEnvironment environment;
    final Catalog catalog;
    final Runners runners;
    final Receivers receivers;
    final People people;
    final Reservations reservations;
    final Deliveries deliveries;
    final CallLanes lanes = new CallLanes(this);
    final Inboxes inboxes = new Inboxes(this);
    final Creations creations = new Creations(this);
    final Asks asks = new Asks(this);
    final Gifts gifts = new Gifts(this);
    final Listings listings = new Listings(this);
    final Purchases purchases = new Purchases(this);
    final DueWork due = new DueWork(this);
    final FailedWork failed = new FailedWork(this);
    final FaultReports faults = new FaultReports(this);

    ServiceParts(
        final Store store,
        final Outbox outbox,
        final Profiles profiles,
        final EventPublisher events,
        final Debts debts,
        final LeaderboardChanges scores,
        final ServiceEnvironment environment)
    {
        this.store = store;
        this.outbox = outbox;
        this.events = events;
        this.environment = environment;
        catalog = new Catalog(store, outbox);
        runners = new Runners(catalog, outbox, pauses, environment.clock().time());
        receivers = new Receivers(store, profiles);
        people = new People(this, profiles);
        reservations = new Reservations(store, environment.clock(), pauses);
        deliveries = new Deliveries(this, debts, scores);
    }

    long nowMs()
    {
        return environment.clock().time();
    }
}
