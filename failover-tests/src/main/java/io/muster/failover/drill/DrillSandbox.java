package io.muster.failover.drill;

import io.muster.console.Muster;
import io.muster.console.command.ForegroundProcess;
import io.muster.failover.fault.Fault;
import io.muster.failover.fault.environment.FaultRequirement;
import io.muster.failover.fault.environment.SystemTool;
import io.muster.operations.local.JvmCommandLine;
import io.muster.world.sql.LocalPostgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Provides what faults need of this machine. For faults with network namespaces and mounts, the drill runs itself again
 * in namespaces of its own: nothing that it creates there is visible outside, and all of it ends with the last process.
 */
final class DrillSandbox
{
    /** The players run in the JVM of the drill, and would count a long collection as a delay of the cluster. */
    static final String SHORT_PAUSES = "-Xmn16m";

    private static final Path IPV6 = Path.of("/proc/net/if_inet6");
    private static final String INSIDE = "muster.drill.inside";
    private static final List<String> CORNER = List.of("unshare", "--net", "--mount", "--propagation", "private");

    /** Requirements that only namespaces of the drill's own can meet. */
    private static final Set<FaultRequirement> NAMESPACES = Set.of(
        FaultRequirement.NAMESPACES, FaultRequirement.MOUNTS, FaultRequirement.SPOOL_MOUNTS,
        FaultRequirement.SERVER_MOUNT, FaultRequirement.SMALL_SHARED_MEMORY,
        FaultRequirement.SMALL_STORE_DISK, FaultRequirement.SMALL_SERVER_DISK);

    private final boolean isInside = Boolean.getBoolean(INSIDE);

    /** True if one of the faults requires namespaces of the drill's own, and this machine can create them. */
    boolean isNeeded(final List<Fault> faults)
    {
        return !isInside && faults.stream()
            .anyMatch((fault) -> !Collections.disjoint(fault.requirements(), NAMESPACES)) && canUnshare();
    }

    private static boolean canUnshare()
    {
        final List<String> nothing = new ArrayList<>(CORNER);
        nothing.addAll(List.of("ip", "link", "set", "lo", "up"));
        return SystemTool.succeeds(nothing.toArray(String[]::new));
    }

    /** Runs the drill again in namespaces of its own, in this terminal. Returns its exit status. */
    int rerunInside(final List<String> arguments)
    {
        final List<String> command = new ArrayList<>(CORNER);
        // A JVM that starts without any IPv6 address does not use IPv6 later.
        command.addAll(List.of("sh", "-c", "ip link set lo up && exec \"$@\"", "sh"));
        command.addAll(Muster.inOwnJvm(
            JvmCommandLine.quickStart(SHORT_PAUSES, "-D" + INSIDE + "=true", "-Dsun.net.inetaddr.ttl=1")));
        command.addAll(arguments);
        return ForegroundProcess.run(command);
    }

    /** Prepares the new namespaces: a loopback interface, and a directory for the names of network namespaces. */
    void prepare()
    {
        if (isInside)
        {
            SystemTool.run("ip", "link", "set", "lo", "up");
            try
            {
                Files.createDirectories(Path.of("/run/netns"));
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
            SystemTool.run("mount", "-t", "tmpfs", "none", "/run/netns");
        }
    }

    /** Describes why this machine cannot inject a fault, or empty. */
    Optional<String> missingFor(final Fault fault)
    {
        return fault.requirements().stream().sorted().flatMap((need) -> lack(need).stream()).findFirst();
    }

    private Optional<String> lack(final FaultRequirement need)
    {
        return switch (need)
        {
            case NAMESPACES -> isInside ? tool("nft", "nftables", "--version") :
                Optional.of("network namespaces require root, unshare (util-linux) and ip (iproute2)");
            case MOUNTS, SPOOL_MOUNTS, SERVER_MOUNT -> isInside ? tool("mkfs.ext4", "e2fsprogs", "-V") :
                Optional.of("mounting file systems requires root, and unshare (util-linux)");
            case HOST_NAMES, SMALL_SHARED_MEMORY, SMALL_STORE_DISK, SMALL_SERVER_DISK -> isInside ? Optional.empty() :
                Optional.of("mounting files requires root, and unshare (util-linux)");
            case IPV6 -> Files.exists(IPV6) ? Optional.empty() : Optional.of("the kernel does not support IPv6");
            case COMPILER -> tool("gcc", "gcc and libc6-dev", "--version");
            case POSTGRESQL -> LocalPostgres.isInstalled() ? Optional.empty() :
                Optional.of("requires a PostgreSQL server; install postgresql");
            case PYTHON -> tool("python3", "python3", "--version");
        };
    }

    private static Optional<String> tool(final String name, final String bring, final String harmless)
    {
        return SystemTool.succeeds(name, harmless) ? Optional.empty() : Optional.of("requires " + name + "; install " +
            bring);
    }
}
