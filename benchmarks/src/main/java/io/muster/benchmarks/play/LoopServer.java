package io.muster.benchmarks.play;

import io.muster.codecs.NodeKind;
import io.muster.node.capture.CaptureRing;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureThread;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The arena on one loop with plain sockets. Rooms tick in groups, and the loop wakes only when a group is due: it reads
 * the group's sockets, runs the ticks, and writes each connection once. The process prints its port, and ends when its
 * standard input is closed.
 */
public final class LoopServer
{
    private static final int GROUPS = 10;
    private static final int REQUEST_BYTES_MAX = 4_096;
    private static final Pattern REQUEST = Pattern.compile("(?is)GET /(\\d+)/.*Sec-WebSocket-Key: *(\\S+).*\r\n\r\n");

    private final List<List<LoopRoom>> groups = Stream.<List<LoopRoom>>generate(ArrayList::new).limit(GROUPS).toList();
    private final Map<Integer, LoopRoom> rooms = new HashMap<>();
    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final Selector selector = Selector.open();
    private final Thread loop = Thread.currentThread();
    private final Thread worker = new Thread(this::work, "worker");
    private final PlayServer server;
    private final CaptureRing capture;

    /** The group that the worker shall tick; null once it has. */
    private volatile List<LoopRoom> handed;

    private LoopServer(final PlayServer server, final String captureDir) throws IOException
    {
        this.server = server;
        final Map<String, String> settings = Map.of("capture.dir", server.has(PlayServer.CAPTURED) ? captureDir : "");
        capture = new CaptureThread(new CaptureSettings(Settings.of(null, settings)), NodeKind.SESSION, 1,
            new Counters(), (error) -> System.exit(1)).capture().createRing();
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_024).configureBlocking(false);
    }

    /** @param args the name of a {@link PlayServer}, and a directory for its capture. */
    public static void main(final String[] args) throws Exception
    {
        final LoopServer server = new LoopServer(PlayServer.valueOf(args[0]), args[1]);
        System.out.println(server.listener.socket().getLocalPort());
        new Thread(() ->
        {
            new Scanner(System.in, StandardCharsets.UTF_8).forEachRemaining((ignored) -> {});
            System.exit(0);
        }).start();
        server.worker.start();
        server.run();
    }

    /** Returns the command for a JVM with the flags of a session node. */
    static ProcessBuilder command(final PlayServer server, final Path captureDir)
    {
        final List<String> command =
            new ArrayList<>(JvmCommandLine.command(LoopServer.class, ProcessKind.SESSION.jvmFlags()));
        command.addAll(List.of(server.name(), captureDir.toString()));
        return new ProcessBuilder(command);
    }

    private void run() throws IOException, NoSuchAlgorithmException
    {
        final Consumer<SelectionKey> reader = (key) -> ((LoopSeat)key.attachment()).read();
        final long startNs = System.nanoTime();
        for (long turn = 0; true; turn++)
        {
            final long dueNs = startNs + turn * ArenaLoad.TICK_NS / GROUPS;
            for (long leftNs = dueNs - System.nanoTime(); leftNs > 0; leftNs = dueNs - System.nanoTime())
            {
                LockSupport.parkNanos(leftNs);
            }
            final List<LoopRoom> group = groups.get((int)(turn % GROUPS));
            for (SocketChannel socket = listener.accept(); socket != null; socket = listener.accept())
            {
                seat(socket);
            }
            capture.beginBatch();
            if (server.has(PlayServer.SELECTED))
            {
                selector.selectNow(reader);
            }
            else
            {
                group.forEach(LoopRoom::read);
            }
            tick(group);
            group.forEach(LoopRoom::write);
        }
    }

    /** The loop waits for the request, which delays ticks only while rooms open. */
    private void seat(final SocketChannel socket) throws IOException, NoSuchAlgorithmException
    {
        final ByteBuffer bytes = ByteBuffer.allocate(REQUEST_BYTES_MAX);
        final Matcher request = REQUEST.matcher("");
        while (!request.reset(new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII)).matches())
        {
            if (socket.read(bytes) <= 0)
            {
                socket.close();
                return;
            }
        }
        final String accept = Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(
            (request.group(2) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.US_ASCII)));
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).write(StandardCharsets.US_ASCII.encode(
            "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
            "Sec-WebSocket-Accept: " + accept + "\r\n\r\n"));
        socket.write(ByteBuffer.wrap(new byte[]{ LoopSeat.FINAL_BINARY, 1, ReferenceArenaClient.JOIN_ROOM }));
        socket.configureBlocking(false);

        final int number = Integer.parseInt(request.group(1));
        if (!rooms.containsKey(number))
        {
            rooms.put(number, new LoopRoom(server, capture));
            groups.get(number % GROUPS).add(rooms.get(number));
        }
        final LoopSeat seat = rooms.get(number).add(socket);
        if (server.has(PlayServer.SELECTED))
        {
            socket.register(selector, SelectionKey.OP_READ, seat);
        }
    }

    private void tick(final List<LoopRoom> group)
    {
        if (!server.has(PlayServer.HANDED))
        {
            group.forEach(LoopRoom::tick);
            return;
        }
        handed = group;
        LockSupport.unpark(worker);
        while (handed != null)
        {
            LockSupport.park();
        }
    }

    private void work()
    {
        while (true)
        {
            LockSupport.park();
            if (handed != null)
            {
                handed.forEach(LoopRoom::tick);
                handed = null;
                LockSupport.unpark(loop);
            }
        }
    }
}
