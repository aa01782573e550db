package io.muster.master.seed;

import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;

import java.io.File;
import java.nio.file.Path;
import java.util.List;

/**
 * The location of the files, and the replicas from which a log can be copied.
 *
 * @param isPossible     true if the other replicas have status pages at their default ports.
 * @param canvassNs      time that a new cluster waits for a replica that does not respond.
 * @param leaderCommitNs time for which a leader must have committed without this replica.
 */
public record SeedSettings(
    MasterMembers members, int memberId, Path dir, boolean isPossible, long canvassNs, long leaderCommitNs, PageKey key)
{
    File archiveDir()
    {
        return dir.resolve("archive").toFile();
    }

    File clusterDir()
    {
        return dir.resolve("cluster").toFile();
    }

    List<Member> others()
    {
        return members.all().stream().filter((it) -> it.memberId() != memberId).toList();
    }

    int quorum()
    {
        return members.all().size() / 2 + 1;
    }
}
