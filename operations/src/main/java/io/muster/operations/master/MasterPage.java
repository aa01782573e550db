package io.muster.operations.master;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.settings.MasterMembers.Member;

/** The counters of one master, read from its page for other replicas. */
public record MasterPage(Member member, JsonNode counters)
{
    /** Returns a counter, or 0 if this build does not have it. */
    public long number(final String name)
    {
        return counters.path(name).asLong();
    }

    /** Returns the name of the master, such as {@code master-2}. */
    public String name()
    {
        return "master-" + member.memberId();
    }

    public boolean isLeader()
    {
        return number("is_leader") == 1;
    }

    /** True while the master writes a snapshot. */
    public boolean isWritingSnapshot()
    {
        return number("snapshot_unfinished") == 1;
    }

    /** Returns the position of the newest snapshot that the master has read back. */
    public long snapshotPosition()
    {
        return number("snapshot_position");
    }

    /** Returns the position up to which a quorum has the log. */
    public long commitPosition()
    {
        return number("commit_position");
    }

    /** Returns the description of the newest snapshot. */
    public ObjectNode snapshotRow()
    {
        return JsonNodeFactory.instance.objectNode().put("name", name()).put("position", snapshotPosition())
            .put("bytes", number("snapshot_bytes")).put("tookMs", number("snapshot_ms"));
    }
}
