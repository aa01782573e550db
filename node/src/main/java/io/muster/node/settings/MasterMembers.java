package io.muster.node.settings;

import io.muster.node.error.CodedException;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.name.HostAddresses;

import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import static io.muster.node.error.ErrorCode.SETTING_MALFORMED;

/**
 * The replicas of the master and their addresses, as in {@code master.members}:
 * {@code 0=127.0.0.1:20000,1=127.0.0.1:20010,2=127.0.0.1:20020}, or with an IPv6 address {@code 0=[::1]:20000}. Ordered
 * by member id; at most {@link #MEMBERS_MAX}.
 */
public final class MasterMembers
{
    /** The ports of a replica: base port + {@link #ordinal()}. */
    public enum ReplicaPort
    {
        INGRESS, CONSENSUS, LOG, CATCH_UP, ARCHIVE, QUERIES, WITNESS, STATUS
    }

    /** One replica. */
    public record Member(int memberId, String host, int basePort)
    {
        /** Returns {@code host:port} for one of the replica's ports, with an IPv6 address in brackets. */
        public String endpoint(final ReplicaPort port)
        {
            return Endpoint.of(host, port(port));
        }

        /** Returns the URL of a status page, with the last known address of the host. */
        public String statusPage(final String path) throws UnknownHostException
        {
            return "http://" + Endpoint.resolved(host, port(ReplicaPort.STATUS)) + path;
        }

        public int port(final ReplicaPort port)
        {
            return basePort + port.ordinal();
        }
    }

    /** Three replicas on this machine. */
    public static final String DEFAULT = "0=127.0.0.1:20000,1=127.0.0.1:20010,2=127.0.0.1:20020";

    /** Description of the setting {@code master.members}. */
    public static final String SENTENCE = "id=host:basePort of each replica of the master";

    /** Replicas of one master. */
    public static final int MEMBERS_MAX = 7;

    private final List<Member> members;

    private MasterMembers(final List<Member> members)
    {
        this.members = members;
    }

    /** Reads the setting {@code master.members}. */
    public static MasterMembers of(final Settings settings)
    {
        return parse(settings.commaSeparated("master.members", DEFAULT, SENTENCE));
    }

    /**
     * @param text the value of the setting.
     * @throws CodedException that names the part which is not {@code id=host:basePort}.
     */
    public static MasterMembers parse(final String text)
    {
        final List<Member> members = new ArrayList<>();
        final Set<Integer> ids = new HashSet<>();
        for (final String part : text.split(",", -1))
        {
            final Member member = parseMember(part.trim());
            check(ids.add(member.memberId), "master.members: member " + member.memberId + " is given twice");
            members.add(member);
        }
        check(members.size() <= MEMBERS_MAX, "master.members: at most " + MEMBERS_MAX + " members");
        members.sort(Comparator.comparingInt(Member::memberId));
        return new MasterMembers(List.copyOf(members));
    }

    private static Member parseMember(final String part)
    {
        final String malformed =
            "master.members: '" + part + "' is not id=host:basePort with a port from 1024 to 65500; an IPv6 address" +
            " needs brackets, such as [::1]";
        check(part.matches("\\d{1,4}=([^:=\\s\\[\\]]+|\\[[0-9a-fA-F:.]+\\]):\\d{1,5}"), malformed);

        final int equals = part.indexOf('=');
        final int colon = part.lastIndexOf(':');
        final int basePort = Integer.parseInt(part.substring(colon + 1));
        check(basePort >= 1024 && basePort <= 65_500, malformed);
        final String host = Endpoint.withoutBrackets(part.substring(equals + 1, colon));
        Preflight.checkReachable("master.members", host);
        return new Member(Integer.parseInt(part.substring(0, equals)), host, basePort);
    }

    public List<Member> all()
    {
        return members;
    }

    /** Looks up the names of all replicas, and keeps their addresses fresh. Blocks, so it belongs to a start. */
    public void keepAddressesFresh()
    {
        HostAddresses.SYSTEM.keepFresh(members.stream().map(Member::host).toList());
    }

    /** @throws CodedException if there is no such member. */
    public Member member(final int memberId)
    {
        for (final Member member : members)
        {
            if (member.memberId == memberId)
            {
                return member;
            }
        }
        throw new CodedException(SETTING_MALFORMED, "master.members: there is no member " + memberId);
    }

    /** Returns the ingress endpoints for Aeron Cluster's clients: {@code 0=host:port,1=host:port}. */
    public String ingressEndpoints()
    {
        final StringBuilder endpoints = new StringBuilder();
        for (final Member member : members)
        {
            endpoints.append(endpoints.length() == 0 ? "" : ",")
                .append(member.memberId).append('=').append(member.endpoint(ReplicaPort.INGRESS));
        }
        return endpoints.toString();
    }

    /** Returns {@code id,ingress,consensus,log,catch-up,archive|...}, the format of Aeron's clusterMembers. */
    public String clusterMembers()
    {
        final StringBuilder text = new StringBuilder();
        for (final Member member : members)
        {
            text.append(text.isEmpty() ? "" : "|").append(member.memberId());
            for (final ReplicaPort port : new ReplicaPort[]{ReplicaPort.INGRESS, ReplicaPort.CONSENSUS,
                ReplicaPort.LOG, ReplicaPort.CATCH_UP, ReplicaPort.ARCHIVE})
            {
                text.append(',').append(member.endpoint(port));
            }
        }
        return text.toString();
    }

    private static void check(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new CodedException(SETTING_MALFORMED, otherwise);
        }
    }
}
