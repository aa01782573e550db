package io.muster.master.seed;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.settings.MasterMembers.Member;

/**
 * The status of another replica.
 *
 * @param logStart first position of its log; -1 if it is not known yet.
 * @param hasLog   true if it had a log at startup or has recorded one since.
 * @param isWritingSnapshot true if its newest snapshot is incomplete.
 * @param historyId of its log; 0 if it is not known yet.
 */
record PeerStatus(
    Member member,
    boolean isLeader,
    long term,
    long commitPosition,
    long logStart,
    boolean hasLog,
    boolean isWritingSnapshot,
    long historyId)
{
    /** Reads a status page. Earlier builds do not report has_log, so they count as having one. */
    static PeerStatus of(final Member member, final JsonNode page)
    {
        return new PeerStatus(
            member,
            page.path("is_leader").asLong() == 1,
            page.path("leadership_term").asLong(),
            page.path("commit_position").asLong(),
            page.path("log_start_position").asLong(-1),
            page.path("has_log").asLong(1) == 1 || page.path("recorded_position").asLong() > 0,
            page.path("snapshot_unfinished").asLong() == 1,
            page.path("history_id").asLong());
    }

    boolean hasSameTermAs(final PeerStatus other)
    {
        return other != null && member.memberId() == other.member.memberId() && term == other.term;
    }
}
