package io.muster.operations.local;

import io.muster.node.machine.Endpoint;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The identity of a node in a local cluster: its number within its kind, its address, its ports and its files.
 *
 * @param number    from 0 for masters, where it is the member id; from 1 for others.
 * @param nodeId    the member id for masters.
 * @param host      the address on which the node listens.
 * @param firstPort a master has eight, see {@code master.members}. Other nodes have five: for events, play, status, TCP
 *                  and WebSocket.
 */
public record NodeSpec(
    ProcessKind kind, int number, int nodeId, String host, int firstPort, Path config, Path log, Path aeron)
{
    private static final int MASTER_STATUS = 7;
    private static final int EVENTS = 0;
    private static final int PLAY = 1;
    private static final int STATUS = 2;
    private static final int TCP = 3;
    private static final int WEB_SOCKET = 4;

    /** Returns a node whose files are on another machine. Unless it is a master, only the status port is known. */
    static NodeSpec elsewhere(
        final ProcessKind kind, final int number, final int nodeId, final String host, final int statusPort)
    {
        return new NodeSpec(kind, number, nodeId, host, statusPort - statusOffset(kind), null, null, null);
    }

    private static int statusOffset(final ProcessKind kind)
    {
        return kind == ProcessKind.MASTER ? MASTER_STATUS : STATUS;
    }

    /** Returns the name, such as {@code master-0}. */
    public String name()
    {
        return kind.word() + "-" + number;
    }

    /** Returns the name of the node's process, which a node shares with another in a {@link FrontProcess}. */
    public String processName()
    {
        return isOfFront() ? FrontProcess.nameOf(number) : name();
    }

    /** True if the node has the settings file of a {@link FrontProcess}. */
    public boolean isOfFront()
    {
        return config != null && config.endsWith(FrontProcess.nameOf(number) + ".conf");
    }

    /** Returns the word by which {@code muster node} starts the process. */
    String program()
    {
        return isOfFront() ? FrontProcess.WORD : kind.word();
    }

    List<String> jvmFlags()
    {
        return isOfFront() ? FrontProcess.jvmFlags() : kind.jvmFlags();
    }

    /** Returns every port that the node binds. */
    IntStream ports()
    {
        return IntStream.rangeClosed(firstPort, firstPort + (kind == ProcessKind.MASTER ? MASTER_STATUS : WEB_SOCKET));
    }

    public int statusPort()
    {
        return firstPort + statusOffset(kind);
    }

    public int eventPort()
    {
        return firstPort + EVENTS;
    }

    public int playPort()
    {
        return firstPort + PLAY;
    }

    /** Returns the port for players' TCP connections to a session node. */
    public int tcpPort()
    {
        return firstPort + TCP;
    }

    /** Returns the port of the read API of a world node, which has no players. */
    public int readApiPort()
    {
        return firstPort + TCP;
    }

    /** Returns the address of the read API of a world node. */
    public String readApiUrl()
    {
        return "http://" + Endpoint.of(host, readApiPort());
    }

    /** Returns the port for players' WebSocket connections to a session node. */
    public int webSocketPort()
    {
        return firstPort + WEB_SOCKET;
    }
}
