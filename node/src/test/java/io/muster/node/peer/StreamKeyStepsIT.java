package io.muster.node.peer;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.key.KeyFile;
import io.muster.node.settings.ThreadMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("nodes")
@Tag("clusterless")
class StreamKeyStepsIT extends RelayedDrivers
{
    private static final String NEW = "0b".repeat(32) + "\n";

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
}
