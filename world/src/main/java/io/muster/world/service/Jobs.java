package io.muster.world.service;

import io.muster.codecs.Trigger;
import io.muster.codecs.leaderboard.ScheduleSpellings;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Keeps one timer of the cluster for each job. The call of a job stores the next timer with its own effects. */
final class Jobs
{
    private static final long CHECK_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final ServiceParts parts;

    private List<Catalog.Method> checked = List.of();
    private CompletableFuture<Void> check = Futures.DONE;
    private long checkNs;

    Jobs(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /** Returns the change that stores the next timer of a job. Its value is the schedule, which shows a change. */
    static Change next(final Catalog.Method job, final ServiceEnvironment environment, final long afterMs)
    {
        final long dueMs = ScheduleSpellings.parse(job.schedule(), job.zone()).nextAfter(afterMs);
        return Task.run(environment.nextId(), dueMs, Trigger.JOB, job.name(), scheduleOf(job)).put(dueMs, keyOf(job));
    }

    private static String scheduleOf(final Catalog.Method job)
    {
        return job.schedule() + " " + job.zone();
    }

    private static String keyOf(final Catalog.Method job)
    {
        return "j" + TextHash.of(job.name());
    }

    void poll(final long nowNs)
    {
        if (check.isDone() && Math.abs(nowNs - checkNs) >= RETRY_NS)
        {
            final List<Catalog.Method> jobs =
                parts.catalog.methods().stream().filter((it) -> it.trigger() == Trigger.JOB).toList();
            if (!jobs.isEmpty() &&
                (!jobs.equals(checked) || check.isCompletedExceptionally() || nowNs - checkNs >= CHECK_NS))
            {
                checked = jobs;
                checkNs = nowNs;
                check = Books.read(parts.store, Books.CLUSTER).thenCompose((books) -> addMissing(jobs, books));
            }
        }
    }

    private CompletableFuture<Void> addMissing(final List<Catalog.Method> jobs, final Books books)
    {
        final List<Change> changes = new ArrayList<>();
        for (final Catalog.Method job : jobs)
        {
            final Document timer = books.waiting(keyOf(job));
            // A run whose time has come is owed, and its commit stores the timer of the new schedule.
            if (timer == null || Task.of(timer).timeMs() > parts.nowMs() &&
                !Task.of(timer).text().equals(scheduleOf(job)))
            {
                changes.addAll(timer == null ? List.of() : List.of(Books.delete(timer)));
                changes.add(next(job, parts.environment, parts.nowMs()));
            }
        }
        changes.add(Change.put(StoreLimits.SERVICES, Books.FENCE, books.get(Books.FENCE).version(), new byte[0]));
        return changes.size() == 1 ? Futures.DONE :
            parts.commit(Books.CLUSTER, changes.toArray(Change[]::new));
    }
}
