package io.muster.master.seed;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.PageCaller;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the status pages of the other replicas, each at the last of the replica's eight ports. */
final class PeerStatusReader
{
    private static final int TIMEOUT_MS = 300;

    private final ObjectMapper json = new ObjectMapper();
    private final List<Member> members;
    private final PageCaller caller;

    PeerStatusReader(final List<Member> members, final PageKey key)
    {
        this.members = members;
        caller = new PageCaller(HttpCaller.of(TIMEOUT_MS), key);
    }

    int count()
    {
        return members.size();
    }

    /** Returns the status of each replica that responds. */
    List<PeerStatus> readAll()
    {
        final List<PeerStatus> pages = new ArrayList<>();
        for (final Member member : members)
        {
            try
            {
                final HttpReply reply = caller.send(member.statusPage("/replica"), Map.of(), null);
                if (reply.isOk())
                {
                    pages.add(PeerStatus.of(member, json.readTree(reply.body())));
                }
            }
            catch (final IOException ex)
            {
                // The replica is down or unreachable, and the caller retries.
            }
        }
        return pages;
    }
}
