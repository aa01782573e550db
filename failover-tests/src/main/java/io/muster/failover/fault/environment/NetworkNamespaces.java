package io.muster.failover.fault.environment;

import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network namespace for each node, joined by a bridge on which each direction of a link can be blocked by itself.
 * This process is at the bridge, in a namespace of its own, and reaches every node whatever is blocked between them.
 */
public final class NetworkNamespaces implements AutoCloseable
{
    private static final String NET = "10.79.0.";
    private static final String BRIDGE = "muster";
    private static final String NET_6 = "fd79::";
    private static final int OWN_HOST = 254;
    /** A node that gets another address keeps its host number, plus this. */
    private static final int MOVED = 100;
    private static final int MTU = 9_000;
    private static final int PORTS = 10;
    private static final int MASTERS_MAX = 5;
    private static final int[] FIRST = {10, 20, 30, 40, 50};
    private static final Pattern DROPPED = Pattern.compile("counter packets (\\d+)");

    /** Packets from one address to another: all of them, or only those to a range of ports. */
    private record BlockedPath(String from, String to, String ports)
    {
    }

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Set<BlockedPath> cuts = new LinkedHashSet<>();
    private final NetworkEmulator emulator;
    private final boolean isIpv6;
    /** Names for the masters, or null if they have addresses only. */
    private final HostNames names;
    private long dropped;

    /**
     * Creates the namespaces for all nodes of a cluster.
     *
     * @param needs PYTHON joins them by a network emulator instead of a bridge, IPV6 replaces IPv4, HOST_NAMES gives
     *     names to the masters.
     */
    public NetworkNamespaces(final Set<FaultRequirement> needs)
    {
        final boolean isEmulated = needs.contains(FaultRequirement.PYTHON);
        isIpv6 = needs.contains(FaultRequirement.IPV6);
        for (int i = 0; i < MASTERS_MAX; i++)
        {
            add("master-" + i, address(ProcessKind.MASTER, i));
        }
        for (int i = 1; i <= 2; i++)
        {
            add("session-" + i, address(ProcessKind.SESSION, i));
            add("game-" + i, address(ProcessKind.GAME, i));
            add("match-" + i, address(ProcessKind.MATCH, i));
            add("world-" + i, address(ProcessKind.WORLD, i));
        }
        emulator = isEmulated ? new NetworkEmulator(addresses) : null;
        if (!isEmulated)
        {
            SystemTool.run("ip", "link", "add", BRIDGE, "type", "bridge");
            SystemTool.run(addAddress((isIpv6 ? NET_6 : NET) + OWN_HOST, List.of("ip"), BRIDGE));
            SystemTool.run("ip", "link", "set", BRIDGE, "mtu", String.valueOf(MTU), "up");
            addresses.forEach(this::bridge);
        }
        names = needs.contains(FaultRequirement.HOST_NAMES) ? new HostNames(addresses) : null;
    }

    private void add(final String name, final String address)
    {
        SystemTool.run("ip", "netns", "add", name);
        SystemTool.run("ip", "-n", name, "link", "set", "lo", "up");
        addresses.put(name, address);
    }

    private void bridge(final String name, final String address)
    {
        final String end = "e-" + name;
        final String mtu = String.valueOf(MTU);
        SystemTool.run(
            "ip", "link", "add", end, "mtu", mtu, "type", "veth", "peer", "name", "eth0", "mtu", mtu, "netns", name);
        SystemTool.run("ip", "link", "set", end, "master", BRIDGE, "up");
        SystemTool.run(addAddress(address, List.of("ip", "-n", name), "eth0"));
        SystemTool.run("ip", "-n", name, "link", "set", "eth0", "up");
    }

    /** IPv6 addresses are used at once, without a search for duplicates. */
    private List<String> addAddress(final String address, final List<String> ip, final String device)
    {
        final List<String> command = new ArrayList<>(ip);
        command.addAll(List.of("addr", "add", address + (isIpv6 ? "/64" : "/24"), "dev", device));
        if (isIpv6)
        {
            command.add("nodad");
        }
        return command;
    }

    /** The network emulator, if there is one. */
    public NetworkEmulator emulator()
    {
        return emulator;
    }

    private String address(final ProcessKind kind, final int number)
    {
        return (isIpv6 ? NET_6 : NET) + (FIRST[kind.ordinal()] + number);
    }

    /** Returns the address of a node, or the name of a master that has one. */
    String host(final ProcessKind kind, final int number)
    {
        return names != null && kind == ProcessKind.MASTER ? kind.word() + "-" + number : address(kind, number);
    }

    /** Gives a node that is not running another address. Its name refers to the new one from now on. */
    public String changeAddress(final LocalNode node)
    {
        final String old = addresses.get(node.name());
        final int host = Integer.parseInt(old.substring(NET.length()));
        final String address = NET + (host < MOVED ? host + MOVED : host - MOVED);
        // In this order, since the kernel deletes all addresses of a subnet with the first one.
        SystemTool.run("ip", "-n", node.name(), "addr", "del", old + "/24", "dev", "eth0");
        SystemTool.run(addAddress(address, List.of("ip", "-n", node.name()), "eth0"));
        addresses.put(node.name(), address);
        names.set(addresses);
        return address;
    }

    /** Lowers the MTU between all nodes, until the limit is closed. */
    public MtuLimit limitMtu(final int mtu)
    {
        return new MtuLimit(addresses.keySet(), mtu, MTU);
    }

    /** Returns the number of UDP packets that a node has received over IPv6. */
    public long ipv6PacketsReceived(final LocalNode node)
    {
        final List<String> command = new ArrayList<>(prefix(node.name()));
        command.addAll(List.of("cat", "/proc/net/snmp6"));
        return SystemTool.run(command).lines().filter((line) -> line.startsWith("Udp6InDatagrams"))
            .mapToLong((line) -> Long.parseLong(line.replaceAll("^\\S+\\s+", "").trim())).sum();
    }

    /** The address of this process. */
    public static String ownAddress()
    {
        return NET + OWN_HOST;
    }

    static List<String> prefix(final String name)
    {
        // Not `ip netns exec`, whose mounts of its own would keep file systems busy that are to be shut down.
        return List.of("nsenter", "--net=/run/netns/" + name);
    }

    /** Blocks all packets from one node to another; the other direction is not changed. */
    public void disconnectOneWay(final LocalNode from, final LocalNode to)
    {
        cuts.add(path(from, to));
        apply();
    }

    /** Blocks requests from one node to another, but not its acknowledgements. */
    public void blockRequests(final LocalNode from, final LocalNode to)
    {
        final int first = to.spec().firstPort();
        cuts.add(new BlockedPath(from.spec().host(), to.spec().host(), " udp dport " + first + "-" + (first +
            PORTS - 1)));
        apply();
    }

    /** Blocks all packets between two nodes. */
    public void disconnect(final LocalNode one, final LocalNode other)
    {
        cuts.add(path(one, other));
        cuts.add(path(other, one));
        apply();
    }

    /** Blocks all packets between a node and the others. */
    public void isolate(final LocalNode node, final List<LocalNode> others)
    {
        others.stream().filter((other) -> other != node).forEach((other) ->
        {
            cuts.add(path(node, other));
            cuts.add(path(other, node));
        });
        apply();
    }

    /** Unblocks all packets between two nodes. */
    public void reconnect(final LocalNode one, final LocalNode other)
    {
        cuts.remove(path(one, other));
        cuts.remove(path(other, one));
        apply();
    }

    /** Unblocks all packets. Returns how many were dropped since the last call. */
    public long heal()
    {
        cuts.clear();
        apply();
        final long lost = dropped;
        dropped = 0;
        return lost;
    }

    private static BlockedPath path(final LocalNode from, final LocalNode to)
    {
        return new BlockedPath(from.spec().host(), to.spec().host(), "");
    }

    /** Replaces all rules at once, after adding up the packets that the old ones have dropped. */
    private void apply()
    {
        final String table = "table bridge " + BRIDGE;
        if (SystemTool.succeeds("nft", "list", "table", "bridge", BRIDGE))
        {
            final Matcher counters = DROPPED.matcher(SystemTool.run("nft", "list", "table", "bridge", BRIDGE));
            while (counters.find())
            {
                dropped += Long.parseLong(counters.group(1));
            }
        }
        final StringBuilder rules = new StringBuilder(table + " {}\ndelete " + table + "\n" + table + " {\n" +
            "chain forward {\ntype filter hook forward priority 0;\n");
        cuts.forEach((path) -> rules.append("ip saddr ").append(path.from).append(" ip daddr ").append(path.to)
            .append(path.ports).append(" counter drop\n"));
        SystemTool.runWithInput(rules.append("}\n}\n").toString(), "nft", "-f", "-");
    }

    /** Deletes the namespaces; the nodes' processes must have ended before. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(emulator, names);
        addresses.keySet().forEach((name) -> SystemTool.succeeds("ip", "netns", "del", name));
        SystemTool.succeeds("ip", "link", "del", BRIDGE);
        SystemTool.succeeds("nft", "delete", "table", "bridge", BRIDGE);
    }
}
