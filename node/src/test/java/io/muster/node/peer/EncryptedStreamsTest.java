package io.muster.node.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.key.Encryption;
import io.muster.node.key.KeyFile;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.CounterNames;
import io.muster.node.settings.ThreadMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two media drivers exchange messages through a relay that sees, drops and repeats their datagrams. */
class EncryptedStreamsTest
{
    private static final int STREAM = 77;
    private static final int MTU_BYTES = 1_408;
    private static final String OLD = "0a".repeat(32) + "\n";
    private static final String NEW = "0b".repeat(32) + "\n";
    private static final String REQUIRED = OLD + "encryption = require";
    private static final String PASSWORD = "correct horse battery staple";

    @TempDir
    private Path folder;
    private final int port = Preflight.resolveUdpPort("127.0.0.1", 0);
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private RecordingRelay relay;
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

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldHideThePacketsOfAnOldLogWithoutLengtheningThem(final ThreadMode mode) throws Exception
    {
        final Subscription subscription = start(mode, REQUIRED).subscribe(port, STREAM);
        final ExclusivePublication publication = publish(start(mode, REQUIRED), "|mtu=" + MTU_BYTES);

        exchange(publication, subscription);

        assertFalse(isReadable());
        assertTrue(Stream.concat(relay.toReceiver.stream(), relay.toSender.stream()).allMatch(
            (bytes) -> bytes.length <= MTU_BYTES && SealedDatagram.isSealed(new UnsafeBuffer(bytes), bytes.length)));
        assertTrue(hasHalves());
    }

    @Test
    void shouldSendTheFullPacketsOfANewStreamWhole() throws Exception
    {
        final Subscription subscription = start(ThreadMode.COMPACT, REQUIRED).subscribe(port, STREAM);

        exchange(publish(start(ThreadMode.COMPACT, REQUIRED), ""), subscription);

        assertEquals(MTU_BYTES, relay.toReceiver.stream().mapToInt((bytes) -> bytes.length).max().orElseThrow());
        assertFalse(hasHalves());
    }

    @Test
    void shouldTakeEachStepAndANewSecretInOneStream() throws Exception
    {
        final DriverProcess receiver = start(ThreadMode.COMPACT, OLD);
        final DriverProcess sender = start(ThreadMode.COMPACT, OLD);
        final Subscription subscription = receiver.subscribe(port, STREAM);
        final ExclusivePublication publication = publish(sender, "");
        exchange(publication, subscription);
        assertTrue(isReadable());

        for (final String keys : List.of(OLD + "encryption = accept", OLD + "encryption = send", REQUIRED,
            REQUIRED + "\n" + NEW, NEW + REQUIRED, NEW + "encryption = require"))
        {
            for (final DriverProcess process : List.of(sender, receiver))
            {
                final KeyFile before = process.authentication.keys();
                DurableFiles.writeSecret(process.keyFile, keys);
                Await.until(60, () -> keys, () -> process.authentication.keys() != before);
                exchange(publication, subscription);
            }
        }

        assertEquals(3, receiver.counters.value("peer_encryption"));
        relay.toReceiver.clear();
        exchange(publication, subscription);
        assertFalse(isReadable());
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldContinueAfterARestartOfTheReceiver(final ThreadMode mode) throws Exception
    {
        final DriverProcess receiver = start(mode, REQUIRED);
        final ExclusivePublication publication = publish(start(mode, REQUIRED), "");
        exchange(publication, receiver.subscribe(port, STREAM));
        receiver.close();

        final Subscription again = start(mode, REQUIRED).subscribe(port, STREAM);
        Await.until(60, () -> "the stream", again::isConnected);

        exchange(publication, again);
    }

    @Test
    void shouldOpenNoRecordedStreamAfterARestartOfTheReceiver() throws Exception
    {
        final DriverProcess receiver = start(ThreadMode.COMPACT, REQUIRED);
        final DriverProcess sender = start(ThreadMode.COMPACT, REQUIRED);
        exchange(publish(sender, ""), receiver.subscribe(port, STREAM));
        CloseHelper.closeAll(sender, receiver);
        final List<byte[]> recorded = List.copyOf(relay.toReceiver);

        final Subscription again = start(ThreadMode.COMPACT, REQUIRED).subscribe(port, STREAM);
        for (final byte[] datagram : recorded)
        {
            relay.sendToReceiver(datagram);
        }
        final ExclusivePublication live = publish(start(ThreadMode.COMPACT, REQUIRED), "");
        exchange(live, again);

        assertEquals(List.of(live.sessionId()), again.images().stream().map((image) -> image.sessionId()).toList());
    }

    @Test
    void shouldRepeatNoMessageOfALiveSenderAfterARestartOfTheReceiver() throws Exception
    {
        final DriverProcess receiver = start(ThreadMode.COMPACT, REQUIRED);
        final ExclusivePublication publication = publish(start(ThreadMode.COMPACT, REQUIRED), "");
        exchange(publication, receiver.subscribe(port, STREAM));
        final byte[] oldSetup = relay.toReceiver.get(0);
        final Predicate<byte[]> isSetup = (bytes) -> bytes.length == oldSetup.length;
        relay.isLost = isSetup;
        receiver.close();
        final Subscription again = start(ThreadMode.COMPACT, REQUIRED).subscribe(port, STREAM);
        relay.toReceiver.clear();
        Await.until(60, () -> "a new SETUP frame", () -> relay.toReceiver.stream().anyMatch(isSetup));

        relay.sendToReceiver(oldSetup);
        relay.isLost = (bytes) -> false;
        Await.until(60, () -> "the stream", again::isConnected);

        assertEquals(publication.position(), again.imageAtIndex(0).joinPosition());
        exchange(publication, again);
    }

    @ParameterizedTest
    @CsvSource({
        "0a, require, off, 'not encrypted, as the key file here requires'",
        "0b, off, send, not encrypted with the cluster",
        "0b, accept, send, not encrypted with the cluster" })
    void shouldNameWhatDoesNotFit(final String secret, final String own, final String other, final String reason)
        throws Exception
    {
        final DriverProcess receiver = start(ThreadMode.COMPACT, secret.repeat(32) + "\nencryption = " + own);
        final Subscription subscription = receiver.subscribe(port, STREAM);
        publish(start(ThreadMode.COMPACT, OLD + "encryption = " + other), "");

        Await.until(60, () -> "refusals", () -> receiver.counters.value("peers_refused_total") > 1);

        assertFalse(subscription.isConnected());
        final String line = receiver.warnings.get(0);
        assertTrue(line.startsWith("M0160 ") && line.contains(":" + port) && line.contains(reason), line);
    }

    @ParameterizedTest
    @CsvSource({ "true, true", "true, false", "false, true", "false, false" })
    void shouldEncryptARunningStreamOnceTheUpgradeIsFinalized(final boolean isKnownToSender, final boolean isExposed)
        throws Exception
    {
        final DriverProcess knowing = start(true);
        final AtomicCounter level = knowing.counters.counter("feature_level", "");
        level.set(7);
        final DriverProcess other = start(isExposed);
        final Subscription subscription = (isKnownToSender ? other : knowing).subscribe(port, STREAM);
        final ExclusivePublication publication = publish(isKnownToSender ? knowing : other, "");
        exchange(publication, subscription);
        assertTrue(isReadable());

        level.set(8);
        Await.until(60, () -> "the step", () -> knowing.authentication.encryption() == Encryption.REQUIRE);
        exchange(publication, subscription);
        relay.toReceiver.clear();
        exchange(publication, subscription);

        assertFalse(isReadable());
        assertEquals(List.of(), Stream.concat(knowing.warnings.stream(), other.warnings.stream()).toList());
    }

    @ParameterizedTest
    @CsvSource({ "true, true", "true, false", "false, true", "false, false" })
    void shouldLetANewProcessSendNoDataInClearText(final boolean isSender, final boolean isExposed) throws Exception
    {
        final DriverProcess running = start(true);
        running.counters.counter("link_feature_level", "").set(8);
        Await.until(60, () -> "the step", () -> running.counters.value("peer_encryption") == 3);
        final DriverProcess fresh = start(isExposed);

        exchange(publish(isSender ? fresh : running, ""), (isSender ? running : fresh).subscribe(port, STREAM));

        assertFalse(isReadable());
        assertEquals(0, running.counters.value("peers_refused_total") + fresh.counters.value("peers_refused_total"));
    }

    /** The log has such streams. */
    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldRepairALostHalfOfAStreamWithSeveralDestinations(final ThreadMode mode) throws Exception
    {
        final AtomicBoolean hasLost = new AtomicBoolean();
        relay.isLost = (bytes) -> isHalf(bytes) && !hasLost.getAndSet(true);
        final ExclusivePublication publication = start(mode, REQUIRED).aeron
            .addExclusivePublication("aeron:udp?control-mode=manual|mtu=" + MTU_BYTES, STREAM);
        publication.addDestination("aeron:udp?endpoint=127.0.0.1:" + relay.port());
        final DriverProcess receiver = start(mode, REQUIRED);
        final Subscription subscription = receiver.aeron.addSubscription("aeron:udp?control-mode=manual", STREAM);
        subscription.addDestination("aeron:udp?endpoint=127.0.0.1:" + port);

        exchange(publication, subscription);

        final CountersReader counters = receiver.aeron.countersReader();
        final int naks = counters.findByTypeIdAndRegistrationId(CounterNames.NAKS_TYPE_ID, 0);
        assertTrue(counters.getCounterValue(naks) > 0);
    }

    /** Sends a message that fills a packet and a short one, and expects exactly those. */
    private void exchange(final ExclusivePublication publication, final Subscription subscription)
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

    private boolean isReadable()
    {
        return relay.toReceiver.stream()
            .anyMatch((bytes) -> new String(bytes, StandardCharsets.ISO_8859_1).contains(PASSWORD));
    }

    private boolean hasHalves()
    {
        return relay.toReceiver.stream().anyMatch(EncryptedStreamsTest::isHalf);
    }

    private static boolean isHalf(final byte[] datagram)
    {
        return datagram[SealedDatagram.KIND_OFFSET] == SealedDatagram.FIRST_HALF;
    }

    private ExclusivePublication publish(final DriverProcess sender, final String more)
    {
        return sender.aeron.addExclusivePublication("aeron:udp?endpoint=127.0.0.1:" + relay.port() + more, STREAM);
    }

    private DriverProcess start(final ThreadMode mode, final String keys) throws IOException
    {
        return keep(new DriverProcess(folder, mode, keys));
    }

    private DriverProcess start(final boolean isExposed) throws IOException
    {
        return keep(new DriverProcess(folder, ThreadMode.COMPACT, OLD, isExposed));
    }

    private DriverProcess keep(final DriverProcess process)
    {
        resources.addFirst(process);
        return process;
    }
}
