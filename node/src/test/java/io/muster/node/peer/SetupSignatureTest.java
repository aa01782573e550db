package io.muster.node.peer;

import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SetupSignatureTest
{
    private static final byte[] OLD = new byte[32];
    private static final byte[] NEW = {1, 2, 3};
    private static final List<byte[]> SECRETS = List.of(OLD);

    private final byte[] datagram = new byte[SetupSignature.SIGNED_BYTES];
    private final UnsafeBuffer buffer = new UnsafeBuffer(datagram);

    @Test
    void shouldAcceptOnlyTheUnchangedFrame()
    {
        final SetupSignature signature = new SetupSignature(() -> SECRETS);
        new SetupFlyweight(buffer).sessionId(7).streamId(1004).activeTermId(3);
        signature.sign(datagram);

        assertTrue(signature.isValid(buffer, datagram.length));
        assertFalse(signature.isValid(buffer, SetupFlyweight.HEADER_LENGTH), "without the signature");
        for (int i = 0; i < datagram.length; i++)
        {
            datagram[i] ^= 1;
            assertFalse(signature.isValid(buffer, datagram.length), "byte " + i);
            datagram[i] ^= 1;
        }
    }

    @Test
    void shouldAcceptTheOldSecretWhileItIsInTheFile()
    {
        final List<List<byte[]>> file = new ArrayList<>(Collections.singletonList(SECRETS));
        final SetupSignature replaced = new SetupSignature(() -> file.get(0));
        final SetupSignature old = new SetupSignature(() -> SECRETS);
        final SetupSignature latest = new SetupSignature(() -> List.of(NEW));

        file.set(0, List.of(NEW, OLD));
        old.sign(datagram);
        assertTrue(replaced.isValid(buffer, datagram.length));
        replaced.sign(datagram);
        assertTrue(latest.isValid(buffer, datagram.length));

        file.set(0, List.of(NEW));
        old.sign(datagram);
        assertFalse(replaced.isValid(buffer, datagram.length));
    }
}
