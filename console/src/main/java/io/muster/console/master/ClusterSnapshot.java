package io.muster.console.master;

import io.muster.node.Await;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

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
     * @throws io.muster.node.error.CodedException NOBODY_LEADS, RESULT_UNKNOWN.
     */
    public static ClusterSnapshot take(final MasterPages masters, final long waitMs)
    {
        final MasterPage leader = MasterPages.leaderOf(masters.readAll());
        final Optional<String> reply = masters.command(leader, "/snapshot");
        final String text = reply.orElseThrow(() -> unknown("does not confirm the snapshot", leader));
        if (!text.startsWith(PAUSED) && !text.equals(RUNNING))
        {
            throw ErrorCode.NOBODY_LEADS.exception(leader.name() + " has just stopped to lead");
        }
        final long pausedNs = text.equals(RUNNING) ? -1 : Long.parseLong(text.substring(PAUSED.length()));
        if (!Await.within(waitMs, () -> isComplete(leader.snapshotPosition(), masters.readAll())))
        {
            throw unknown("has no complete snapshot after " + TimeUnit.MILLISECONDS.toSeconds(waitMs) + " s", leader);
        }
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

    /** True if all masters that reply have the same snapshot, and it is newer than the one before the request. */
    private static boolean isComplete(final long earlier, final List<MasterPage> pages)
    {
        return !pages.isEmpty() && pages.stream().allMatch((page) -> !page.isWritingSnapshot() &&
            page.snapshotPosition() > earlier && page.snapshotPosition() == pages.get(0).snapshotPosition());
    }

    private static RuntimeException unknown(final String what, final MasterPage master)
    {
        return ErrorCode.RESULT_UNKNOWN.exception(master.name() + " " + what);
    }
}
