package io.muster.operations.join;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JoinSealTest
{
    private static final byte[] TEXT = "the cluster's key".getBytes(StandardCharsets.US_ASCII);

    private final JoinToken token = JoinToken.random("[fd00::1]:20091");
    private final JoinSeal machine = new JoinSeal(token, JoinSeal.newKeyPair());
    private final JoinSeal cluster = new JoinSeal(token, JoinSeal.newKeyPair());

    @Test
    void shouldLetOnlyTheRequestingMachineOpenTheReply() throws GeneralSecurityException
    {
        final byte[] request = machine.sealRequest(TEXT);
        final byte[] reply = cluster.sealReply(TEXT, request);

        assertArrayEquals(TEXT, cluster.openRequest(request).orElseThrow());
        assertArrayEquals(TEXT, machine.openReply(reply).orElseThrow());
        assertFalse(new String(reply, StandardCharsets.ISO_8859_1).contains("cluster"));
        assertTrue(new JoinSeal(token, JoinSeal.newKeyPair()).openReply(reply).isEmpty());
        assertTrue(machine.openReply(request).isEmpty());
    }

    @Test
    void shouldRefuseBothMessagesOfAnotherSecret() throws GeneralSecurityException
    {
        final JoinSeal stranger = new JoinSeal(JoinToken.random(token.address()), JoinSeal.newKeyPair());

        assertTrue(cluster.openRequest(stranger.sealRequest(TEXT)).isEmpty());
        assertTrue(machine.openReply(stranger.sealReply(TEXT, machine.sealRequest(TEXT))).isEmpty());
    }

    @Test
    void shouldRefuseAMessageThatIsChangedOrCutAtAnyByte() throws GeneralSecurityException
    {
        final byte[] request = machine.sealRequest(TEXT);
        final byte[] reply = cluster.sealReply(TEXT, request);

        for (int i = 0; i < request.length; i++)
        {
            assertTrue(cluster.openRequest(changed(request, i)).isEmpty(), "byte " + i);
            assertTrue(machine.openReply(changed(reply, i)).isEmpty(), "byte " + i);
            assertTrue(cluster.openRequest(Arrays.copyOf(request, i)).isEmpty(), "length " + i);
        }
    }

    private static byte[] changed(final byte[] message, final int index)
    {
        final byte[] copy = message.clone();
        copy[index] ^= 1;

        return copy;
    }

    @Test
    void shouldReadATokenAndNeverShowItsSecret()
    {
        assertEquals(token, JoinToken.parse(token.text() + "\n"));
        assertFalse(token.toString().contains(token.secret()));
        for (final String text : List.of(token.text().substring(1), token.text().replace("@", "0@"),
            token.text().replace("20091", "70000"), token.text() + "/path", token.text().split("@")[0]))
        {
            final CodedException refusal = assertThrows(CodedException.class, () -> JoinToken.parse(text));
            assertEquals(ErrorCode.JOIN_TOKEN_INVALID, refusal.error());
            assertFalse(refusal.report().contains(token.secret()));
        }
    }
}
