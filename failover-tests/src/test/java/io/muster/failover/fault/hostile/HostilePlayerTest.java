package io.muster.failover.fault.hostile;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.node.Await;
import io.muster.session.frame.FrameCheck;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An attack whose messages were malformed would be refused at once, and prove nothing. */
class HostilePlayerTest
{
    private static final long INSTANCE = 70;
    private static final long WAIT_MS = 120_000;

    private final FrameCheck check = new FrameCheck();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private ServerSocket server;
    private Socket session;
    private HostilePlayer player;

    @BeforeEach
    void connect() throws IOException
    {
        server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        player = new HostilePlayer("127.0.0.1:" + server.getLocalPort(), new HostileFrames());
        session = server.accept();
    }

    @AfterEach
    void close() throws IOException
    {
        player.close();
        session.close();
        server.close();
    }

    @Test
    void shouldSendValidMessagesAndUnderstandTheReplies() throws IOException
    {
        assertFalse(session.getInetAddress().equals(server.getInetAddress()), "honest players have another address");
        expectValid();
        reply(new WelcomeEncoder().wrapAndApplyHeader(buffer, 0, header).putKey(new byte[56], 0, 56).encodedLength());
        assertTrue(Await.within(WAIT_MS, () -> pollIsIdle()));

        player.createArena(16);
        expectValid();
        assertFalse(pollIsIdle());
        reply(new SeatGrantedEncoder().wrapAndApplyHeader(buffer, 0, header).instanceId(INSTANCE).encodedLength());
        assertTrue(Await.within(WAIT_MS, () -> pollIsIdle() && player.instanceId() == INSTANCE));

        player.leave();
        expectValid();
        reply(new RefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .code(RefusalCode.RATE_LIMITED).sentence("too many").encodedLength());
        assertTrue(Await.within(WAIT_MS, () -> pollIsIdle() && player.rateLimited() == 1));

        player.join(INSTANCE);
        expectValid();
        player.send(new HostileFrames().outputAck(INSTANCE));
        expectValid();
    }

    @Test
    void shouldNoticeThatItWasDisconnected() throws IOException
    {
        session.close();
        assertTrue(Await.within(WAIT_MS, () ->
        {
            player.poll();
            return player.isDisconnected();
        }));
    }

    private boolean pollIsIdle()
    {
        player.poll();
        return player.isIdle();
    }

    private void expectValid() throws IOException
    {
        final DataInputStream in = new DataInputStream(session.getInputStream());
        final byte[] message = new byte[in.readInt() - HostileFrames.FRAMING_BYTES];
        assertEquals((short)0xEB50, in.readShort());
        in.readFully(message);
        assertEquals(RefusalCode.NONE, check.check(new UnsafeBuffer(message), 0, message.length));
    }

    /** Sends the message in the buffer in two parts. */
    private void reply(final int encodedLength) throws IOException
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encodedLength;
        final byte[] frame = ByteBuffer.allocate(HostileFrames.FRAMING_BYTES + length)
            .putInt(HostileFrames.FRAMING_BYTES + length).putShort((short)0xEB50)
            .put(buffer.byteArray(), 0, length).array();
        session.getOutputStream().write(frame, 0, 10);
        session.getOutputStream().flush();
        pollIsIdle();
        session.getOutputStream().write(frame, 10, frame.length - 10);
    }
}
