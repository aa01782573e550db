package io.muster.failover.fault.environment;

import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The environment of a cluster under test: the loopback interface, and whatever else the fault requires. */
public final class FaultEnvironment implements ClusterPlan.NodePlacement, AutoCloseable
{
    /** Gives a process 64 MiB in a {@code /dev/shm} of its own, which is what a container has by default. */
    private static final List<String> SMALL_SHARED_MEMORY = List.of(
        "unshare", "--mount", "--propagation", "private",
        "sh", "-c", "mount -t tmpfs -o size=64m none /dev/shm && exec \"$@\"", "sh");

    private final Set<FaultRequirement> needs;
    private final NetworkNamespaces network;
    private final Interposer interposer;
    private MasterDisks disks;
    private AutoCloseable storeDisk;

    /** Creates the network and the interposed library, if they are required. */
    public FaultEnvironment(final Set<FaultRequirement> needs)
    {
        this.needs = needs;
        network = needs.contains(FaultRequirement.NAMESPACES) ?
            new NetworkNamespaces(needs) : null;
        interposer = needs.contains(FaultRequirement.COMPILER) ? new Interposer() : null;
    }

    /** Mounts the disks, if they are required, and adds the settings that follow from the environment. */
    public void prepare(final ClusterPlan plan)
    {
        disks = needs.contains(FaultRequirement.MOUNTS) ? new MasterDisks(plan, ProcessKind.MASTER) :
            needs.contains(FaultRequirement.SPOOL_MOUNTS) ? new MasterDisks(plan, ProcessKind.GAME) :
            needs.contains(FaultRequirement.SERVER_MOUNT) ? serverDisk(plan) : null;
        storeDisk = needs.contains(FaultRequirement.SMALL_STORE_DISK) ?
            mountSmall(plan.storeFolder().toString(), "256m") :
            needs.contains(FaultRequirement.SMALL_SERVER_DISK) ? mountSmall(plan.data().toString(), "416m") : null;
        if (network != null)
        {
            // Players are in another network namespace than the session nodes, which only they can reach.
            final String any = needs.contains(FaultRequirement.IPV6) ? "\"::\"" : "\"0.0.0.0\"";
            plan.with(ProcessKind.SESSION, "session.host", any).with(ProcessKind.SESSION,
                "session.plainAllowed", "true");
        }
    }

    private static MasterDisks serverDisk(final ClusterPlan plan)
    {
        return new MasterDisks(plan.data().resolveSibling("disks"), List.of(plan.data()));
    }

    private static AutoCloseable mountSmall(final String folder, final String size)
    {
        SystemTool.run("mkdir", "-p", folder);
        SystemTool.run("mount", "-t", "tmpfs", "-o", "size=" + size, "none", folder);
        return () -> SystemTool.succeeds("umount", "--lazy", folder);
    }

    NetworkNamespaces network()
    {
        return there(network, FaultRequirement.NAMESPACES);
    }

    MasterDisks disks()
    {
        return there(disks, FaultRequirement.MOUNTS);
    }

    Interposer interposer()
    {
        return there(interposer, FaultRequirement.COMPILER);
    }

    private static <T> T there(final T made, final FaultRequirement need)
    {
        if (made == null)
        {
            throw new IllegalStateException("the fault does not list the requirement " + need);
        }
        return made;
    }

    @Override
    public String host(final ProcessKind kind, final int number)
    {
        return network == null ? ClusterPlan.NodePlacement.LOOPBACK.host(kind, number) :
            network.host(kind, number);
    }

    @Override
    public List<String> prefix(final String name)
    {
        final List<String> prefix = new ArrayList<>();
        if (network != null)
        {
            prefix.addAll(NetworkNamespaces.prefix(name));
        }
        if (needs.contains(FaultRequirement.SMALL_SHARED_MEMORY) && !name.startsWith(ProcessKind.MASTER.word()))
        {
            prefix.addAll(SMALL_SHARED_MEMORY);
        }
        // All nodes look up the names of the masters.
        if (interposer != null &&
            (name.startsWith(ProcessKind.MASTER.word()) || needs.contains(FaultRequirement.HOST_NAMES)))
        {
            prefix.addAll(interposer.prefix(name));
        }
        return prefix;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(disks, storeDisk, interposer, network);
    }
}
