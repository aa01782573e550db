package io.muster.operations.master;

import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.AccessToken;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The HTTP pages of all masters of one cluster, which may run on other machines. */
public final class MasterPages
{
    private final MasterMembers members;
    private final LocalCluster cluster;

    private MasterPages(final MasterMembers members, final LocalCluster cluster)
    {
        this.members = members;
        this.cluster = cluster;
    }

    /** Reads the addresses of the masters, and the secrets of their pages, from a settings file. */
    public static MasterPages of(final Path settingsFile)
    {
        final Settings settings = Settings.of(settingsFile, Map.of());
        final Path keyFile = NodeSettings.clusterKeyFileOf(settings);
        final MasterMembers members = MasterMembers.of(settings);
        final String tokenFile = StatusSettings.tokenFileOf(settings);
        return keyFile == null ? of(members, tokenFile) : of(members, tokenFile, PageKey.of(keyFile));
    }

    /** @param tokenFile with the token of the pages; empty if there is none. */
    public static MasterPages of(final MasterMembers members, final String tokenFile)
    {
        return of(members, tokenFile, PageKey.beside(Path.of(tokenFile)));
    }

    private static MasterPages of(final MasterMembers members, final String tokenFile, final PageKey key)
    {
        if (!tokenFile.isEmpty())
        {
            // Without this check, a missing file would look like masters that do not reply.
            AccessToken.read("node.statusTokenFile", Path.of(tokenFile));
        }
        return new MasterPages(members, LocalCluster.ofMasters(members, Path.of(tokenFile), key));
    }

    /** Returns the pages of the masters among the processes of a cluster. */
    public static MasterPages of(final LocalCluster cluster)
    {
        return new MasterPages(MasterMembers.parse(cluster.members()), cluster);
    }

    /** Returns the pages of masters that may not exist, without a token. */
    public static MasterPages of(final MasterMembers members)
    {
        return of(members, "");
    }

    public MasterMembers members()
    {
        return members;
    }

    /** Returns the masters as a cluster, which can carry out operations. */
    public LocalCluster cluster()
    {
        return cluster;
    }

    /** Returns the pages of all masters that reply. */
    public List<MasterPage> readAll()
    {
        return members.all().stream().flatMap((member) ->
            cluster.page(nodeOf(member), "/replica").map((counters) -> new MasterPage(member, counters)).stream())
            .toList();
    }

    private LocalNode nodeOf(final Member member)
    {
        return cluster.node(ProcessKind.MASTER, member.memberId());
    }

    /**
     * Returns the leader among pages that were read.
     *
     * @throws io.muster.node.error.CodedException NOBODY_LEADS.
     */
    public static MasterPage leaderOf(final List<MasterPage> pages)
    {
        return pages.stream().filter(MasterPage::isLeader)
            .max(Comparator.comparingLong((page) -> page.number("leadership_term")))
            .orElseThrow(() -> ErrorCode.NOBODY_LEADS.exception(pages.isEmpty() ?
                "no master replies" : "none of the " + pages.size() + " masters that reply leads"));
    }

    /** Sends a command to a master. Returns its reply, or empty if the result is not known. */
    public Optional<String> command(final MasterPage master, final String path)
    {
        return cluster.command(nodeOf(master.member()), path);
    }
}
