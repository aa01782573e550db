package io.muster.console.local;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.node.status.AccessToken;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JSON file that lists the nodes of a cluster with their host agents, so that one console can restart all of them.
 *
 * @param statusTokenFile contains the token of the nodes' status pages.
 * @param hostTokenFile   contains the token of the host agents; empty if there are none, as under systemd.
 */
public record HostsFile(String statusTokenFile, String hostTokenFile, List<ListedNode> nodes)
{
    private static final ObjectMapper MAPPER = JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
        .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();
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

        private boolean isValid(final boolean hasAgent)
        {
            final Matcher parts = NAME.matcher(name);
            return parts.matches() && ProcessKind.ofWord(parts.group(1)).isPresent() && HOST.matcher(host).matches() &&
                (name.startsWith("master") ? name.equals("master-" + id) : id > 0) &&
                statusPort > 0 && agentPort >= (hasAgent ? 1 : 0) && Math.max(statusPort, agentPort) <= PORT_MAX;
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
        final List<ListedNode> nodes = plan.nodes().stream().map((spec) ->
            new ListedNode(spec.name(), spec.nodeId(), spec.host(), spec.statusPort(), plan.hostPort())).toList();
        DurableFiles.write(in(plan.data()), MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(
            new HostsFile(plan.statusTokenFile().toString(), plan.hostTokenFile().toString(), nodes)));
    }

    /** Reads a file. @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED. */
    public static HostsFile read(final Path file)
    {
        if (!Files.isRegularFile(file))
        {
            throw ErrorCode.CONFIG_MISSING.exception("there is no hosts file " + file.toAbsolutePath());
        }
        try
        {
            final HostsFile hosts = MAPPER.readValue(file.toFile(), HostsFile.class);
            check(file, hosts == null ? List.of() : hosts.nodes, hosts != null && hosts.hasAgents());
            return hosts;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + ": " + ex.getMessage().lines().findFirst().orElse(""));
        }
    }

    private static void check(final Path file, final List<ListedNode> nodes, final boolean hasAgents)
    {
        final Set<String> names = new HashSet<>();
        final Set<String> addresses = new HashSet<>();
        final Set<Integer> ids = new HashSet<>();
        for (final ListedNode node : nodes)
        {
            if (node == null || !node.isValid(hasAgents) || !names.add(node.name))
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(file + ": " + node + " needs a unique name such as game-1," +
                    " a host, and ports from 1 to 65535; the name of a master ends with its id");
            }
            if (!addresses.add(Endpoint.of(node.host, node.statusPort)) ||
                !node.name.startsWith("master") && !ids.add(node.id))
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(
                    file + ": " + node.name + " has the id or the status page of another node");
            }
        }
        if (names.stream().noneMatch((name) -> name.startsWith("master")))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + " lists no master");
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
        return LocalCluster.elsewhere(nodes.stream().map(ListedNode::spec).toList(), Path.of(statusTokenFile));
    }
}
