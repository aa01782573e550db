package io.muster.operations.master;

import io.muster.node.Await;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A snapshot that all replicas have taken at one position.
 *
 * @param position    of the log.
 * @param pausedNs    the longest time that commands can have waited; -1 if the snapshot was running already.
 * @param replicas    pages of the masters that have read their snapshot back.
 * @param withoutPage names of the masters that have not, because they are down.
 */
public record ClusterSnapshot(long position, long pausedNs, List<MasterPage> replicas, List<String> withoutPage)
{
    private static final String PAUSED = "paused ";
    private static final String RUNNING = "running";

    /**
     * Takes a snapshot, or waits for the one that is running.
     *
     * @param phase receives the masters that are waited for.
     * @throws io.muster.node.error.CodedException NOBODY_LEADS, RESULT_UNKNOWN.
     */
    public static ClusterSnapshot take(final MasterPages masters, final long waitMs, final Consumer<String> phase)
    {
        final MasterPage leader = MasterPages.leaderOf(masters.readAll());
        phase.accept("wait until " + leader.name() + " begins the snapshot");
        final Optional<String> reply = masters.command(leader, "/snapshot");
        final String text = reply.orElseThrow(() ->
            ErrorCode.RESULT_UNKNOWN.exception(leader.name() + " does not confirm the snapshot"));
        if (!text.startsWith(PAUSED) && !text.equals(RUNNING))
        {
            throw ErrorCode.NOBODY_LEADS.exception(leader.name() + " has just stopped to lead");
        }
        final long pausedNs = text.equals(RUNNING) ? -1 : Long.parseLong(text.substring(PAUSED.length()));
        awaitAll(masters, leader.snapshotPosition(), waitMs, phase);
        final List<MasterPage> pages = masters.readAll();
        final List<String> missing = masters.members().all().stream()
            .filter((member) -> pages.stream().noneMatch((page) -> page.member().equals(member)))
            .map((member) -> "master-" + member.memberId()).toList();
        final long position = pages.stream().mapToLong(MasterPage::snapshotPosition).max().orElse(0);
        return new ClusterSnapshot(position, pausedNs, pages, missing);
    }

    /** Returns the result of the operation, for the audit. */
    public String result()
    {
        return "position " + position;
    }

    private static void awaitAll(
        final MasterPages masters, final long earlier, final long waitMs, final Consumer<String> phase)
    {
        final AtomicReference<String> problem = new AtomicReference<>();
        if (!Await.within(waitMs, () ->
        {
            final Optional<String> current = problemOf(earlier, masters.readAll());
            current.ifPresent(phase.andThen(problem::set));
            return current.isEmpty();
        }))
        {
            throw ErrorCode.RESULT_UNKNOWN.exception(
                problem.get() + " after " + TimeUnit.MILLISECONDS.toSeconds(waitMs) + " s");
        }
    }

    /** Returns empty if all masters that reply have the same snapshot, and it is newer than an earlier position. */
    private static Optional<String> problemOf(final long earlier, final List<MasterPage> pages)
    {
        final long newest = pages.stream().mapToLong(MasterPage::snapshotPosition).max().orElse(0);
        final List<String> late = pages.stream()
            .filter((page) -> page.isWritingSnapshot() || page.snapshotPosition() < Math.max(newest, earlier + 1))
            .map(MasterPage::name).toList();
        return pages.isEmpty() ? Optional.of("no master replies") : late.isEmpty() ? Optional.empty() :
            Optional.of(String.join(", ", late) + (late.size() == 1 ? " has" : " have") + " no complete snapshot");
    }
}
