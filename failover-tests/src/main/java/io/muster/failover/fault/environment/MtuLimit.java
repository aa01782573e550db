package io.muster.failover.fault.environment;

import io.muster.operations.local.LocalNode;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A lower MTU between all nodes, with a firewall that drops fragments. It ends when this object is closed. */
public final class MtuLimit implements AutoCloseable
{
    private static final String TABLE = "muster-mtu";
    private static final int UNUSED_PORT = 9;
    private static final Pattern DROPPED = Pattern.compile("counter packets (\\d+)");

    private final Collection<String> names;
    private final int usualMtu;

    /** @param names of the network namespaces, each with an interface {@code eth0}. */
    MtuLimit(final Collection<String> names, final int mtu, final int usualMtu)
    {
        this.names = names;
        this.usualMtu = usualMtu;
        setMtu(mtu);
        SystemTool.runWithInput("table bridge " + TABLE + " {\nchain forward {\n" +
            "type filter hook forward priority 1;\nip frag-off & 0x3fff != 0 counter drop\n}\n}\n", "nft", "-f", "-");
    }

    private void setMtu(final int mtu)
    {
        names.forEach((name) -> SystemTool.run("ip", "-n", name, "link", "set", "eth0", "mtu", String.valueOf(mtu)));
    }

    /** Returns the number of fragments that were dropped. */
    public long fragmentsDropped()
    {
        final Matcher counter = DROPPED.matcher(SystemTool.run("nft", "list", "table", "bridge", TABLE));
        return counter.find() ? Long.parseLong(counter.group(1)) : 0;
    }

    /** Sends one UDP packet between two nodes, to a port that is not used. */
    public void sendProbe(final LocalNode from, final LocalNode to, final int bytes)
    {
        final int port = to.spec().firstPort() + UNUSED_PORT;
        final List<String> command = NetworkNamespaces.prefix(from.name());
        SystemTool.run(command.get(0), command.get(1), "bash", "-c",
            "head -c " + bytes + " /dev/zero > /dev/udp/" + to.spec().host() + "/" + port);
    }

    @Override
    public void close()
    {
        SystemTool.run("nft", "delete", "table", "bridge", TABLE);
        setMtu(usualMtu);
    }
}
