package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers.Member;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of a local cluster with their ports, files and settings. */
public final class ClusterPlan
{
    /** Determines where the processes of a cluster run: the address of each, and a prefix of its command line. */
    public interface NodePlacement
    {
        /** All nodes on loopback, started directly. */
        NodePlacement LOOPBACK = new NodePlacement()
        {
            @Override
            public String host(final ProcessKind kind, final int number)
            {
                return "127.0.0.1";
            }

            @Override
            public List<String> prefix(final String name)
            {
                return List.of();
            }
        };

        /** Returns the address of the node, on this machine or in a network namespace. */
        String host(ProcessKind kind, int number);

        /**
         * Returns a command that starts the node in its environment. It must replace itself by the command that follows
         * (exec), so that the process keeps its id.
         *
         * @param name of the node, such as {@code master-0}.
         */
        List<String> prefix(String name);
    }

    private static final Path MEMORY_DISK = Path.of("/dev/shm");
    private static final long MEMORY_DISK_MIN = 1L << 30;
    private static final List<Integer> FURTHER_MASTER_SLOTS = List.of(15, 17);

    private final Path data;
    private final Path logs;
    private final PortBlock ports;
    private final Path temporary;
    private final NodePlacement placement;
    private final List<NodeSpec> nodes = new ArrayList<>();
    private final Map<ProcessKind, Map<String, String>> settings = new EnumMap<>(ProcessKind.class);
    private boolean isCapturing;
    private boolean isEncrypting;
    private List<String> regions = List.of();
    private List<String> frontFlags = List.of();

    /**
     * Plans the nodes of the kinds that are {@link ProcessKind#isRequired required} for play.
     *
     * @param data directory of the nodes' persistent data and configuration files.
     * @param logs directory of the nodes' output.
     */
    public ClusterPlan(final Path data, final Path logs, final PortBlock ports)
    {
        this(data, logs, ports, null, NodePlacement.LOOPBACK);
    }

    private ClusterPlan(
        final Path data, final Path logs, final PortBlock ports, final Path temporary, final NodePlacement placement)
    {
        this.temporary = temporary;
        this.placement = placement;
        this.data = data.toAbsolutePath().normalize();
        this.logs = logs.toAbsolutePath().normalize();
        this.ports = ports;
        for (final ProcessKind kind : ProcessKind.values())
        {
            settings.put(kind, new LinkedHashMap<>());
            if (kind.isRequired())
            {
                add(kind);
            }
        }
    }

    /**
     * Plans a cluster with free ports and a new temporary directory. Closing the cluster releases both.
     *
     * @throws CodedException PORTS_TAKEN.
     */
    public static ClusterPlan temporary()
    {
        return temporary(NodePlacement.LOOPBACK);
    }

    /** Plans the same with another placement. Its ports are free on loopback, and assumed to be free there. */
    public static ClusterPlan temporary(final NodePlacement placement)
    {
        try
        {
            final Path folder = Files.createTempDirectory("muster-");
            return new ClusterPlan(folder.resolve("data"), folder.resolve("logs"), PortBlock.claim(), folder,
                placement);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot create a directory: " + ex.getMessage());
        }
    }

    /**
     * Plans the nodes of one server: one of each kind, at the ports of the first ones of {@code up}. The server's
     * member id gives them their numbers, so that the nodes of several servers differ.
     */
    static ClusterPlan ofServer(final Path data, final Member member)
    {
        final ClusterPlan plan = new ClusterPlan(data, data, PortBlock.at(member.basePort()));
        plan.nodes.clear();
        for (final ProcessKind kind : ProcessKind.values())
        {
            final int first = kind.numbers().findFirst().orElseThrow();
            plan.nodes.add(plan.spec(kind, first + member.memberId(), member.host(), kind.portSlotOf(first)));
        }
        return plan;
    }

    /** Returns a text such as {@code 3 masters, 2 session nodes} about a plan {@link #withAllKinds}. */
    public static String describeAllKinds()
    {
        return Stream.of(ProcessKind.values()).map((kind) -> kind.count() + " " + kind.plural())
            .collect(Collectors.joining(", "));
    }

    private void add(final ProcessKind kind)
    {
        if (nodes(kind).isEmpty())
        {
            kind.numbers().forEach((number) ->
                nodes.add(spec(kind, number, placement.host(kind, number), kind.portSlotOf(number))));
        }
    }

    private NodeSpec spec(final ProcessKind kind, final int number, final String host, final int portSlot)
    {
        final int firstPort = ports.firstPortOf(portSlot);
        final String name = kind.word() + "-" + number;
        return new NodeSpec(
            kind,
            number,
            kind.idOf(number),
            host,
            firstPort,
            data.resolve("conf").resolve(name + ".conf"),
            logs.resolve(name + ".log"),
            bufferFolder(MEMORY_DISK).resolve("muster-" + firstPort + "-" + name));
    }

    /**
     * Returns the folder for the buffers of the media drivers: the given one, or the folder for temporary files if it
     * is too small. A container has 64 MiB of shared memory by default, which is not enough for a whole cluster.
     */
    static Path bufferFolder(final Path memoryDisk)
    {
        try
        {
            if (Files.isWritable(memoryDisk) && Files.getFileStore(memoryDisk).getTotalSpace() >= MEMORY_DISK_MIN)
            {
                return memoryDisk;
            }
        }
        catch (final IOException ex)
        {
            // Without its size it cannot be used.
        }
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** Adds a setting for every node of a kind. The value is written as HOCON, so a text must be quoted. */
    public ClusterPlan with(final ProcessKind kind, final String setting, final String value)
    {
        settings.get(kind).put(setting, value);
        return this;
    }

    /** Adds games to the game nodes. @param jars in the format of the setting {@code game.jars}; may be empty. */
    public ClusterPlan games(final String jars)
    {
        return jars.isEmpty() ? this : with(ProcessKind.GAME, "game.jars", NodeConfigWriter.quoted(jars));
    }

    /** Enables capture on all nodes that have it, each in a directory of its name, and the files of events. */
    public ClusterPlan capturing()
    {
        isCapturing = true;
        return this;
    }

    /** Requires encryption in the key file of a new cluster. */
    public ClusterPlan encrypting()
    {
        isEncrypting = true;
        return this;
    }

    public boolean isEncrypting()
    {
        return isEncrypting;
    }

    /** Writes the files that the nodes share, unless they exist. A server keeps the files that it finds. */
    public void writeSecrets() throws IOException
    {
        new NodeConfigWriter(this).writeShared(isEncrypting);
    }

    /** Puts each session node and the game node with the same number into a region: the first pair, the second pair. */
    public ClusterPlan inRegions(final String... names)
    {
        regions = List.of(names);
        return this;
    }

    /** Returns the region of a node, or an empty text. */
    String regionOf(final NodeSpec spec)
    {
        return FrontProcess.runs(spec.kind()) && spec.number() <= regions.size() ? regions.get(spec.number() - 1) : "";
    }

    /** Adds the fourth and the fifth master. They take the ports of four further nodes. */
    public ClusterPlan withFiveMasters()
    {
        for (final int slot : FURTHER_MASTER_SLOTS)
        {
            final int number = nodes(ProcessKind.MASTER).size();
            nodes.add(number, spec(ProcessKind.MASTER, number, placement.host(ProcessKind.MASTER, number), slot));
        }
        return this;
    }

    /** Adds the match nodes, with a queue for Connect Four and one for the arena. */
    public ClusterPlan matching()
    {
        add(ProcessKind.MATCH);
        return this;
    }

    /** Adds the world nodes, with SQLite databases in {@link #storeFolder}. */
    public ClusterPlan storing()
    {
        add(ProcessKind.WORLD);
        return this;
    }

    /** Adds the nodes of all further kinds, as {@code up} starts them. */
    public ClusterPlan withAllKinds()
    {
        Stream.of(ProcessKind.values()).forEach(this::add);
        return this;
    }

    /** Lets each session node and the game node with the same number run in a {@link FrontProcess}. */
    public ClusterPlan withFronts()
    {
        final List<NodeSpec> sessions = nodes(ProcessKind.SESSION);
        nodes.replaceAll((spec) -> FrontProcess.runs(spec.kind()) ? inFront(spec, sessions.get(spec.number() - 1)) :
            spec);
        return this;
    }

    /** Gives front processes the optimizing compiler, as in production. It makes their first minutes more costly. */
    public ClusterPlan optimizingFronts()
    {
        frontFlags = List.of("-XX:TieredStopAtLevel=4", "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=500");
        return this;
    }

    /** Returns the JVM flags that follow those of a node's kind. */
    List<String> furtherFlags(final NodeSpec spec)
    {
        return spec.isOfFront() ? frontFlags : List.of();
    }

    private NodeSpec inFront(final NodeSpec spec, final NodeSpec session)
    {
        final String name = FrontProcess.nameOf(spec.number());
        return new NodeSpec(spec.kind(), spec.number(), spec.nodeId(), session.host(), spec.firstPort(),
            spec.config().resolveSibling(name + ".conf"), logs.resolve(name + ".log"), session.aeron());
    }

    /** Removes all nodes but those of the processes with the names. */
    ClusterPlan only(final Collection<String> names)
    {
        nodes.removeIf((spec) -> !names.contains(spec.processName()));
        return this;
    }

    /** Removes all nodes but the masters. */
    public ClusterPlan mastersOnly()
    {
        nodes.removeIf((spec) -> spec.kind() != ProcessKind.MASTER);

        return this;
    }

    boolean isCapturing()
    {
        return isCapturing;
    }

    public List<NodeSpec> nodes()
    {
        return List.copyOf(nodes);
    }

    List<NodeSpec> nodes(final ProcessKind kind)
    {
        return nodes.stream().filter((spec) -> spec.kind() == kind).toList();
    }

    NodePlacement placement()
    {
        return placement;
    }

    /** Returns the directory of persistent data, with one subdirectory per node. */
    public Path data()
    {
        return data;
    }

    public Path logs()
    {
        return logs;
    }

    /** Returns the temporary directory that is deleted at the end, if any. */
    Optional<Path> folder()
    {
        return Optional.ofNullable(temporary);
    }

    public PortBlock ports()
    {
        return ports;
    }

    Path keyFile()
    {
        return data.resolve("conf").resolve("session.key");
    }

    Path queueFolder()
    {
        return data.resolve("conf").resolve("queues");
    }

    /** Returns the directory of the SQLite databases, which all world nodes share. */
    public Path storeFolder()
    {
        return data.resolve("store");
    }

    /** Returns the file with the secret that all processes of the cluster share. */
    Path clusterKeyFile()
    {
        return data.resolve("conf").resolve("cluster.key");
    }

    /** Returns the file with the token of all status pages. */
    public Path statusTokenFile()
    {
        return data.resolve("conf").resolve("status.token");
    }

    /** Returns the settings file of the host agent that {@code up} starts. */
    Path hostFile()
    {
        return data.resolve("conf").resolve("host.json");
    }

    /** Returns the file with the token of the host agent. */
    Path hostTokenFile()
    {
        return data.resolve("conf").resolve("host.token");
    }

    int hostPort()
    {
        return ports.hostAgentPort();
    }

    public Map<String, String> settings(final ProcessKind kind)
    {
        return settings.get(kind);
    }
}
