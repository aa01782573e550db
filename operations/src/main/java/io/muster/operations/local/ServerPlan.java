package io.muster.operations.local;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.Settings;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.host.ClusterFile.ProcessEntry;
import io.muster.operations.host.ClusterFile.ServerEntry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The nodes of a server, which run in one process, with their ports and files. The files have the layout of {@code up},
 * so commands find a server as they find that cluster. Each further member of the masters is a server too.
 */
public final class ServerPlan
{
    /** The time for the stop of a server. */
    public static final int STOP_S = 30;

    private static final int MEMBER_ID_MAX = MasterMembers.MEMBERS_MAX - 1;
    /** The settings of the plan that a server may change, beyond those of {@code up}. */
    private static final Set<String> CHANGEABLE =
        Set.of("session.tcpPort", "session.webSocketPort", "readApi.host", "readApi.port");

    private final String members;
    private final int memberId;
    private final ClusterPlan plan;
    private final List<NodeSpec> all;

    /** @param members in the format of {@code master.members}. The base port of each is its server's first port. */
    public ServerPlan(final Path data, final String members, final int memberId)
    {
        final MasterMembers parsed = MasterMembers.parse(members);
        if (parsed.all().stream().anyMatch((member) -> member.memberId() > MEMBER_ID_MAX))
        {
            throw ErrorCode.SETTING_OUT_OF_RANGE.exception("master.members: ids of servers are 0 to " + MEMBER_ID_MAX);
        }
        this.members = members;
        this.memberId = memberId;
        plan = ClusterPlan.ofServer(data, parsed.member(memberId)).capturing();
        all = parsed.all().stream().flatMap((member) -> ClusterPlan.ofServer(data, member).nodes().stream())
            .sorted(Comparator.comparing(NodeSpec::kind)).toList();
    }

    /** Returns the file that a running server locks. It also marks the directory as that of a server. */
    public static Path lockFile(final Path data)
    {
        return data.resolve("server.lock");
    }

    /** Returns the settings file of the master of a server, or of the first master of {@code up}. */
    public static Path masterFile(final Path data)
    {
        final int first = IntStream.rangeClosed(0, MEMBER_ID_MAX)
            .filter((id) -> Files.exists(lockFile(data)) && Files.exists(data.resolve("master-" + id)))
            .findFirst().orElse(0);
        return data.resolve("conf").resolve("master-" + first + ".conf");
    }

    public Path data()
    {
        return plan.data();
    }

    public PortBlock ports()
    {
        return plan.ports();
    }

    /** Returns the port of the probes and the metrics of the whole server, which has no host agent. */
    public int statusPort()
    {
        return plan.hostPort();
    }

    public Path statusTokenFile()
    {
        return plan.statusTokenFile();
    }

    public Path adminTokenFile()
    {
        return statusTokenFile().resolveSibling("admin.token");
    }

    /** Returns the directory of this server's master. */
    public Path masterDir()
    {
        return data().resolve(node(ProcessKind.MASTER).name());
    }

    /** Returns the number of servers. */
    public int serverCount()
    {
        return all.size() / plan.nodes().size();
    }

    /** Returns this server's node of a kind. */
    public NodeSpec node(final ProcessKind kind)
    {
        return plan.nodes(kind).get(0);
    }

    /** Returns the settings that follow from the plan, such as the id, the ports and the files of a node. */
    public Map<String, String> settings(final ProcessKind kind)
    {
        final Map<String, String> settings = new NodeConfigWriter(plan).lines(node(kind));
        settings.replaceAll((name, value) -> unquoted(value));
        settings.put("master.members", members);
        return settings;
    }

    private static String unquoted(final String value)
    {
        try
        {
            return value.startsWith("\"") ? JSON.readValue(value, String.class) : value;
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** True if nothing relies on the value that {@link #settings} gives a setting. */
    public static boolean isChangeable(final String setting)
    {
        return CHANGEABLE.contains(setting) || NodeConfigWriter.DEFAULTS.contains(setting);
    }

    /** @throws CodedException SERVER_SECRETS_MISSING unless this is the first server, which makes the secrets. */
    public void requireSecrets()
    {
        Stream.of(plan.clusterKeyFile(), plan.keyFile(), plan.statusTokenFile())
            .filter((file) -> memberId != all.get(0).number() && !Files.exists(file)).findFirst().ifPresent((file) ->
            {
                throw ErrorCode.SERVER_SECRETS_MISSING.exception("there is no " + file);
            });
    }

    /**
     * Writes the secrets unless they exist, and the files by which commands find this process and its nodes.
     *
     * @param master the settings of the master; the next are those of the admin API.
     * @param url    at which players connect.
     */
    public void write(final Settings master, final Settings admin, final String url) throws IOException
    {
        new NodeConfigWriter(plan).writeShared(serverCount() > 1 || !Preflight.isLoopback(all.get(0).host()));
        NodeConfigWriter.writeSecret(adminTokenFile());
        write(node(ProcessKind.MASTER).config(), master);
        write(HostsFile.in(data()).resolveSibling("admin.conf"), admin);
        HostsFile.write(plan, all, "", 0);
        new ClusterFile(data().toString(), ports().port(0), null,
            plan.nodes().stream().map((node) -> ProcessEntry.of(node.name(), ProcessHandle.current())).toList(),
            new ServerEntry(members, memberId, url)).write(data());
    }

    private static void write(final Path file, final Settings settings) throws IOException
    {
        DurableFiles.write(file, settings.describe().stream().filter((setting) -> !setting.source().equals("default"))
            .map((setting) -> setting.name() + " = " + NodeConfigWriter.quoted(setting.value()) + "\n")
            .collect(Collectors.joining("", "# For commands. The server writes this file at each start.\n", "")));
    }

    /** Returns the nodes of all servers, for the process of this one. */
    public LocalCluster cluster()
    {
        return cluster((name) -> ProcessHandle.current());
    }

    /** @param processOf returns the process of the server with a member id, or null. */
    public LocalCluster clusterOnThisMachine(final IntFunction<ProcessHandle> processOf)
    {
        return new LocalCluster(plan, false, all.stream().map((node) -> new LocalNode(node,
            () -> processOf.apply(node.number() - node.kind().numbers().findFirst().orElseThrow()))).toList());
    }

    /** @param processOf returns the process of a node of this server, or null. */
    public LocalCluster cluster(final Function<String, ProcessHandle> processOf)
    {
        return new LocalCluster(plan, false, all.stream().map((node) -> plan.nodes().contains(node) ?
            new LocalNode(node, () -> processOf.apply(node.name())) : LocalNode.elsewhere(node)).toList());
    }
}
