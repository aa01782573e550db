package io.muster.failover.operate;

import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.failover.fault.environment.SystemTool;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A network namespace and a folder in which commands run, as on a machine of their own. It needs root. */
final class LinkedMachine implements AutoCloseable
{
    final Path folder;

    private final List<MusterProcess> processes = new ArrayList<>();
    private final String holder;

    LinkedMachine(final Path folder) throws IOException
    {
        this.folder = Files.createDirectories(folder);
        // The namespace ends with this process, whose input closes when the test ends.
        final MusterProcess waiting = MusterProcess.start(
            folder, List.of("unshare", "--net", "sh", "-c", "ip link set lo up && echo ready && exec cat"));
        processes.add(waiting);
        Await.until(Operator.COMMAND_S, waiting::text, () -> waiting.out().contains("ready"));
        holder = String.valueOf(waiting.process().pid());
    }

    static boolean isPossible()
    {
        return SystemTool.succeeds("unshare --net ip link add eth0 type veth peer name eth1".split(" "));
    }

    /** Connects two machines by their interfaces {@code eth0}. */
    void link(final String address, final LinkedMachine other, final String otherAddress)
    {
        ip("link add eth0 type veth peer name eth0 netns " + other.holder);
        ip("addr add " + address + "/24 dev eth0");
        other.ip("addr add " + otherAddress + "/24 dev eth0");
        ip("link set eth0 up");
        other.ip("link set eth0 up");
    }

    void ip(final String arguments)
    {
        SystemTool.run(("nsenter --target " + holder + " --net ip " + arguments).split(" "));
    }

    MusterProcess start(final String command)
    {
        final List<String> words = new ArrayList<>(List.of("nsenter", "--target", holder, "--net"));
        words.addAll(JvmCommandLine.command(Muster.class, JvmCommandLine.QUICK_START));
        words.addAll(List.of(command.split(" ")));
        processes.add(MusterProcess.start(folder, words));

        return processes.get(processes.size() - 1);
    }

    /** Starts a command that keeps running, and waits for its line {@code ready}. */
    MusterProcess startUntilReady(final String command)
    {
        final MusterProcess started = start(command);
        Await.until(Operator.COMMAND_S, started::text,
            () -> started.out().matches("(?ms).*^ready .*") || !started.process().isAlive());
        assertTrue(started.process().isAlive(), started::text);

        return started;
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(final String command)
    {
        final MusterProcess run = start(command).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, run.exitStatus(), run::text);

        return run.out();
    }

    @Override
    public void close()
    {
        processes.forEach((it) -> it.process().destroy());
        processes.forEach((it) -> it.awaitEnd(Operator.COMMAND_S));
    }
}
