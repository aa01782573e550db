package io.muster.node.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.key.Encryption;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The key files say nothing about encryption. */
@Tag("nodes")
@Tag("clusterless")
class StreamDefaultsIT extends RelayedDrivers
{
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
}
