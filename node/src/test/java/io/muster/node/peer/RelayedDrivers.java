package io.muster.node.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.machine.Preflight;
import io.muster.node.settings.ThreadMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Two media drivers exchange messages through a relay that sees, drops and repeats their datagrams. */
abstract class RelayedDrivers
{
    static final int STREAM = 77;
    static final String OLD = "0a".repeat(32) + "\n";
    static final String REQUIRED = OLD + "encryption = require";
    private static final String PASSWORD = "correct horse battery staple";

    @TempDir
    private Path folder;
    final int port = Preflight.resolveUdpPort("127.0.0.1", 0);
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    RecordingRelay relay;
    private int sent;

    @BeforeEach
    void openRelay() throws IOException
    {
        relay = new RecordingRelay(port);
        resources.add(relay);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(resources);
    }

    /** Sends a message that fills a packet and a short one, and expects exactly those. */
    void exchange(final ExclusivePublication publication, final Subscription subscription)
    {
        final String first = (++sent + PASSWORD.repeat(100)).substring(0, publication.maxPayloadLength());
        final List<String> messages = List.of(first, sent + PASSWORD);
        for (final String message : messages)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(message.getBytes(StandardCharsets.US_ASCII));
            Await.until(60, () -> "room", () -> publication.offer(buffer) > 0);
        }
        final List<String> received = new ArrayList<>();
        Await.until(60, received::toString, () ->
        {
            subscription.poll((from, at, size, header) -> received.add(from.getStringWithoutLengthAscii(at, size)), 9);
            return received.size() >= messages.size();
        });
        assertEquals(messages, received);
    }

    boolean isReadable()
    {
        return relay.toReceiver.stream()
            .anyMatch((bytes) -> new String(bytes, StandardCharsets.ISO_8859_1).contains(PASSWORD));
    }

    ExclusivePublication publish(final DriverProcess sender, final String more)
    {
        return sender.aeron.addExclusivePublication("aeron:udp?endpoint=127.0.0.1:" + relay.port() + more, STREAM);
    }

    DriverProcess start(final ThreadMode mode, final String keys) throws IOException
    {
        return keep(new DriverProcess(folder, mode, keys));
    }

    DriverProcess start(final boolean isExposed) throws IOException
    {
        return keep(new DriverProcess(folder, ThreadMode.COMPACT, OLD, isExposed));
    }

    private DriverProcess keep(final DriverProcess process)
    {
        resources.addFirst(process);
        return process;
    }
}
