package io.muster.node.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.metrics.CounterNames;
import io.muster.node.settings.ThreadMode;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EncryptedStreamsTest extends RelayedDrivers
{
    private static final int MTU_BYTES = 1_408;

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

    private boolean hasHalves()
    {
        return relay.toReceiver.stream().anyMatch(EncryptedStreamsTest::isHalf);
    }

    private static boolean isHalf(final byte[] datagram)
    {
        return datagram[SealedDatagram.KIND_OFFSET] == SealedDatagram.FIRST_HALF;
    }
}
