package io.muster.operations.local;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.status.AccessToken;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;

/**
 * A JSON file that lists the nodes of a cluster with their host agents, so that one console can restart all of them.
 *
 * @param statusTokenFile contains the token of the nodes' status pages.
 * @param hostTokenFile   contains the token of the host agents; empty if there are none, as under systemd.
 */
public record HostsFile(String statusTokenFile, String hostTokenFile, List<ListedNode> nodes)
{
    private static final Pattern NAME = Pattern.compile("([a-z]+)-(0|[1-9]\\d{0,5})");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]*|[0-9A-Fa-f]*:[0-9A-Fa-f:]+");
    private static final int PORT_MAX = 65_535;

    /**
     * One node.
     *
     * @param name such as {@code game-1}, as in the settings of its host agent.
     * @param id   its {@code node.id} or {@code master.memberId}.
     * @param host of the node and its host agent.
     * @param agentPort may be 0 if there are no host agents.
     */
    public record ListedNode(String name, int id, String host, int statusPort, int agentPort)
    {
        /** Returns {@code host:port} of the host agent. */
        public String agent()
        {
            return Endpoint.of(host, agentPort);
        }

        private void check(final JsonFile json, final String pointer, final boolean hasAgent)
        {
            final Matcher parts = NAME.matcher(name);
            if (!parts.matches() || ProcessKind.ofWord(parts.group(1)).isEmpty())
            {
                throw json.malformed(pointer, '"' + name + "\" is not a name such as master-0 or game-1");
            }
            if (!HOST.matcher(host).matches())
            {
                throw json.malformed(pointer, '"' + host + "\" is not a host name or an address");
            }
            if (name.startsWith("master") ? !name.equals("master-" + id) : id <= 0)
            {
                throw json.malformed(pointer, "the name of a master ends with its id, and other ids are above 0");
            }
            if (statusPort <= 0 || agentPort < (hasAgent ? 1 : 0) || Math.max(statusPort, agentPort) > PORT_MAX)
            {
                throw json.malformed(pointer, "ports are from 1 to 65535; without host agents, agentPort may be 0");
            }
        }

        private NodeSpec spec()
        {
            final String[] parts = name.split("-");
            return NodeSpec.elsewhere(
                ProcessKind.ofWord(parts[0]).orElseThrow(), Integer.parseInt(parts[1]), id, host, statusPort);
        }
    }

    /** Returns the file of the cluster that {@code up} has started in a directory. */
    public static Path in(final Path data)
    {
        return data.toAbsolutePath().resolve("conf").resolve("hosts.json");
    }

    static void write(final ClusterPlan plan) throws IOException
    {
        write(plan, plan.nodes(), plan.hostTokenFile().toString(), plan.hostPort());
    }

    /** @param hostTokenFile empty if there are no host agents. */
    static void write(
        final ClusterPlan plan, final List<NodeSpec> specs, final String hostTokenFile, final int agentPort)
        throws IOException
    {
        final List<ListedNode> nodes = specs.stream().map((spec) ->
            new ListedNode(spec.name(), spec.nodeId(), spec.host(), spec.statusPort(), agentPort)).toList();
        DurableFiles.write(in(plan.data()), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(
            new HostsFile(plan.statusTokenFile().toString(), hostTokenFile, nodes)));
    }

    /** Reads a file. @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED. */
    public static HostsFile read(final Path file)
    {
        if (!Files.isRegularFile(file))
        {
            throw ErrorCode.CONFIG_MISSING.exception("there is no hosts file " + file.toAbsolutePath());
        }
        final JsonFile json = JsonFile.read(file, TextFile.SMALL_BYTES_MAX);
        final HostsFile hosts = json.as(HostsFile.class);
        json.requireAll("", HostsFile.class);
        hosts.check(json);
        return hosts;
    }

    private void check(final JsonFile json)
    {
        final Set<String> names = new HashSet<>();
        final Set<String> addresses = new HashSet<>();
        final Set<Integer> ids = new HashSet<>();
        for (int i = 0; i < nodes.size(); i++)
        {
            final ListedNode node = nodes.get(i);
            final String pointer = "/nodes/" + i;
            json.requireAll(pointer, ListedNode.class);
            node.check(json, pointer, hasAgents());
            if (!names.add(node.name) || !addresses.add(Endpoint.of(node.host, node.statusPort)) ||
                !node.name.startsWith("master") && !ids.add(node.id))
            {
                throw json.malformed(pointer, node.name + " has the name, the id or the status page of another node");
            }
        }
        if (names.stream().noneMatch((name) -> name.startsWith("master")))
        {
            throw json.malformed("/nodes", "the file lists no master");
        }
    }

    /** True if host agents start and stop the processes. */
    public boolean hasAgents()
    {
        return !hostTokenFile.isEmpty();
    }

    /** Returns the cluster, whose status pages can be read. @throws io.muster.node.error.CodedException no token. */
    public LocalCluster cluster()
    {
        // Without this check, a missing file would look like nodes that do not reply.
        AccessToken.read("statusTokenFile", Path.of(statusTokenFile));
        return LocalCluster.elsewhere(
            nodes.stream().map(ListedNode::spec).toList(), new StatusClient(Path.of(statusTokenFile)));
    }
}
