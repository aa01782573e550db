package io.muster.failover.conversation.runner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The clock and the session nodes of a conversation. By themselves the nodes only answer CheckIn and keep up
 * heartbeats. Each action of the client goes to an observer.
 */
final class ScriptedNodes
{
    private static final int PORT_BASE = 7_000;
    private static final int HEARTBEAT_MS = 1_000;
    private static final int NODES_WITHOUT_REGIONS = 3;

    private final Map<String, NodeSocket> byId = new LinkedHashMap<>();
    private final Map<String, NodeSocket> byName = new HashMap<>();
    private final Queue<NodeSocket> unnamed = new ArrayDeque<>();
    private final Map<Integer, Integer> lagsMs = new HashMap<>();
    private final Queue<LateReply> late = new PriorityQueue<>(Comparator.comparingLong(LateReply::dueMs));
    private final DriverProcess driver;
    private final WireCodec codec;
    private final Consumer<Phrase> observer;
    /** The region of each node, from the node 1 on. */
    private List<String> regions = List.of();
    private long nowMs;

    private record LateReply(long dueMs, NodeSocket socket, Phrase message)
    {
    }

    private static final class NodeSocket
    {
        String id;
        int nodeId;
        String name = "?";
        boolean isOpen;
        boolean isEnded;
        boolean isHanging;
        long sentMs;
        long receivedMs;
        /** 0 before Welcome. */
        long heartbeatMs;
    }

    ScriptedNodes(final DriverProcess driver, final WireCodec codec, final Consumer<Phrase> observer)
    {
        this.driver = driver;
        this.codec = codec;
        this.observer = observer;
    }

    long nowMs()
    {
        return nowMs;
    }

    /** Returns the longest step of the clock that skips no late reply. */
    long stepMaxMs()
    {
        return late.isEmpty() ? Long.MAX_VALUE : late.element().dueMs - nowMs;
    }

    /** Replaces the nodes, and sends the new list to each player. */
    void locate(final List<String> newRegions)
    {
        regions = newRegions;
        List.copyOf(byId.values()).stream().filter((it) -> it.heartbeatMs > 0).forEach((it) -> answer(it, listFor(it)));
    }

    private Phrase listFor(final NodeSocket socket)
    {
        final StringBuilder text = new StringBuilder("SessionNodes senderNodeId=" + socket.nodeId + " nodes=");
        for (int id = 1; id <= (regions.isEmpty() ? NODES_WITHOUT_REGIONS : regions.size()); id++)
        {
            text.append("[nodeId=# tcpPort=700# webSocketPort=700# host=127.0.0.1]".replace("#", "" + id));
        }
        for (int id = 1; id <= regions.size(); id++)
        {
            text.append(id == 1 ? " regions=" : "").append("[nodeId=" + id + " region=" + regions.get(id - 1) + "]");
        }
        return Phrase.parse(text.toString());
    }

    void lag(final int nodeId, final int ms)
    {
        lagsMs.put(nodeId, ms);
    }

    /** Names the oldest socket without a name. */
    void name(final String name)
    {
        unnamed.element().name = name;
        byName.put(name, unnamed.remove());
    }

    void open(final String name)
    {
        final NodeSocket socket = byName.get(name);
        socket.isOpen = true;
        socket.sentMs = nowMs;
        execute("opened " + socket.id);
    }

    void hang(final String name)
    {
        byName.get(name).isHanging = true;
    }

    void drop(final String name)
    {
        final NodeSocket socket = byName.get(name);
        socket.isEnded = true;
        if (byId.containsKey(socket.id))
        {
            execute("closed " + socket.id);
        }
    }

    /** After Closing the node closes the connection. */
    void send(final String name, final Phrase message, final boolean isLater, final Variables variables)
    {
        final NodeSocket socket = byName.get(name);
        Phrase.require(socket.isOpen && !socket.isEnded, name + " is not open");
        socket.isEnded = message.word(0).equals("Closing");
        if (message.fields().get("heartbeatMs") instanceof String interval)
        {
            socket.heartbeatMs = Long.parseLong(interval);
            socket.receivedMs = nowMs;
        }
        deliver(socket, codec.encode(message, isLater, variables::resolve));
        if (socket.isEnded)
        {
            drop(name);
        }
    }

    void advance(final long ms)
    {
        nowMs += ms;
        execute("advance " + ms);
        while (stepMaxMs() <= 0)
        {
            final LateReply reply = late.remove();
            answer(reply.socket, reply.message);
        }
        for (final NodeSocket socket : List.copyOf(byId.values()))
        {
            if (!socket.isEnded && socket.heartbeatMs > 0 && nowMs - socket.receivedMs > socket.heartbeatMs)
            {
                throw new IllegalArgumentException(
                    "expected a message on " + socket.name + " every " + socket.heartbeatMs + " ms, but none came");
            }
            if (nowMs - socket.sentMs >= HEARTBEAT_MS)
            {
                answer(socket, Phrase.of("SessionHeartbeat"));
            }
        }
    }

    void execute(final String command)
    {
        final List<Runnable> answers = new ArrayList<>();
        for (final String line : driver.execute(command))
        {
            try
            {
                onLine(Phrase.of(line.split(" +")), answers);
            }
            catch (final IllegalArgumentException ex)
            {
                throw new IllegalArgumentException("the driver wrote '" + line + "', but " + ex.getMessage(), ex);
            }
        }
        answers.forEach(Runnable::run);
    }

    private void onLine(final Phrase line, final List<Runnable> answers)
    {
        final NodeSocket socket = byId.get(line.word(1));
        switch (line.word(0))
        {
            case "sees" -> observer.accept(line);
            case "connect" ->
            {
                Phrase.require(socket == null && line.word(2).matches("\\d{1,5}"), "it needs a new socket and a port");
                final NodeSocket added = new NodeSocket();
                added.id = line.word(1);
                added.nodeId = Integer.parseInt(line.word(2)) - PORT_BASE;
                byId.put(added.id, added);
                unnamed.add(added);
                observer.accept(Phrase.of("?", "connects", "" + added.nodeId));
            }
            case "close" ->
            {
                if (byId.remove(line.word(1)) != null && !socket.isEnded)
                {
                    socket.isEnded = true;
                    observer.accept(Phrase.of(socket.name, "closes"));
                }
            }
            case "send" ->
            {
                Phrase.require(socket != null && socket.isOpen, "that socket is not open");
                Phrase.require(line.word(2).matches("\\p{XDigit}+"), "a message is one word of hexadecimal digits");
                Phrase.require(!line.word(2).matches("(?i).{8}eb50.*"), "a driver leaves out the six bytes of TCP");
                onMessage(socket, codec.decode(HexFormat.of().parseHex(line.word(2))), answers);
            }
            default -> Phrase.require(line.word(0).isEmpty(),
                "a line begins with connect, send, close, sees or done; write logs to standard error");
        }
    }

    private void onMessage(final NodeSocket socket, final Phrase message, final List<Runnable> answers)
    {
        socket.receivedMs = nowMs;
        if (!socket.isEnded)
        {
            observer.accept(new Phrase(List.of(socket.name, ">", message.word(0)), message.fields()));
        }
        if (message.word(0).equals("CheckIn"))
        {
            answers.add(() -> answer(socket, listFor(socket)));
        }
        else if (message.word(0).equals("PlayerHeartbeat"))
        {
            final Phrase reply = new Phrase(List.of("SessionHeartbeat"), message.fields());
            final int lagMs = lagsMs.getOrDefault(socket.nodeId, 0);
            answers.add(lagMs == 0 ? () -> answer(socket, reply) :
                () -> late.add(new LateReply(nowMs + lagMs, socket, reply)));
        }
    }

    private void answer(final NodeSocket socket, final Phrase message)
    {
        if (socket.isOpen && !socket.isEnded && !socket.isHanging)
        {
            deliver(socket, codec.encode(message, false, UnaryOperator.identity()));
        }
    }

    private void deliver(final NodeSocket socket, final byte[] message)
    {
        socket.sentMs = nowMs;
        execute("receive " + socket.id + " " + HexFormat.of().formatHex(message));
    }
}
