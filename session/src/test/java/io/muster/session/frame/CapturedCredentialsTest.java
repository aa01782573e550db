package io.muster.session.frame;

import io.muster.codecs.AccountAcceptedEncoder;
import io.muster.codecs.AccountDescribedEncoder;
import io.muster.codecs.ChangePasswordEncoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LinkCredentialEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RenameAccountEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureRing;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.ScriptedWorld;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Searches the bytes of the capture's ring for secrets. */
class CapturedCredentialsTest
{
    private static final String SECRET = "correct-horse-battery";
    private static final byte[] BYTES = SECRET.getBytes(StandardCharsets.UTF_8);

    private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CaptureRing ring = Capture.of(new CaptureSettings(Settings.of(null,
        Map.of("capture.dir", "unused", "capture.ring", "1m"))), new Counters()).createRing();
    private final FrameCapture capture = new FrameCapture(ring);

    @Test
    void shouldCaptureALoginAsAWholeMessageWithoutItsPasswordAndAddress()
    {
        final byte[] login = ScriptedWorld.loginAccount(1, 0, "Ada", SECRET.repeat(100));

        receive(new UnsafeBuffer(login), login.length, 0);

        assertCaptured(new String(ScriptedWorld.loginAccount(1, 0, "Ada", ""), StandardCharsets.ISO_8859_1)
            .replace("\u000f\0ada@example.com", "\0\0"));
    }

    @Test
    void shouldCaptureTheDescriptionOfAnAccountWithoutItsAddress()
    {
        final AccountDescribedEncoder reply = new AccountDescribedEncoder().wrapAndApplyHeader(frame, 0, header);
        reply.credentialsCount(1).next().kind(CredentialKind.EMAIL).label(SECRET);

        capture.onSent(1, 500, frame, 0, reply.name("Ada Byron").limit());

        assertCaptured("Ada Byron");
    }

    @Test
    void shouldBlankTheSecretsOfCallsAndKeys()
    {
        receive(frame, new ChangePasswordEncoder().wrapAndApplyHeader(frame, 0, header).callId(1)
            .putOldPassword(BYTES, 0, BYTES.length).putNewPassword(BYTES, 0, BYTES.length).limit(), 500);
        receive(frame, new ResumeEncoder().wrapAndApplyHeader(frame, 0, header)
            .putKey(BYTES, 0, BYTES.length).limit(), 0);
        receive(frame, new LinkCredentialEncoder().wrapAndApplyHeader(frame, 0, header).callId(2)
            .subject(SECRET).putSecret(BYTES, 0, BYTES.length).limit(), 500);
        receive(frame, new RenameAccountEncoder().wrapAndApplyHeader(frame, 0, header).name("Byron").limit(), 500);

        assertCaptured("Byron");
    }

    @Test
    void shouldBlankTheTokenAndTheKeyThatAPlayerReceives()
    {
        capture.onSent(1, 0, frame, 0, new AccountAcceptedEncoder().wrapAndApplyHeader(frame, 0, header)
            .name("Lovelace").putToken(BYTES, 0, BYTES.length).limit());
        frame.setMemory(0, frame.capacity(), (byte)0);
        final long userId = capture.onSent(1, 0, frame, 0, new WelcomeEncoder().wrapAndApplyHeader(frame, 0, header)
            .userId(500).putKey(BYTES, 0, BYTES.length).limit());

        assertEquals(500, userId);
        assertCaptured("Lovelace");
    }

    @Test
    void shouldLeaveOutWhatALaterVersionAppends()
    {
        final int length = new LoginEncoder().wrapAndApplyHeader(frame, 0, header).clientId(1).name("Lovelace").limit();
        header.version(MessageHeaderEncoder.SCHEMA_VERSION + 1);
        frame.putBytes(length, BYTES);

        receive(frame, length + BYTES.length, 0);

        assertCaptured("Lovelace");
    }

    @Test
    void shouldKeepOnlyTheHeaderOfARefusedOrMalformedLogin()
    {
        final byte[] login = ScriptedWorld.loginAccount(1, 0, "", SECRET + "!");

        capture.onRefused(1, 0, new UnsafeBuffer(login), 0, login.length);
        receive(new UnsafeBuffer(login), login.length - 1, 0);

        assertCaptured(new String(login, 0, MessageHeaderEncoder.ENCODED_LENGTH, StandardCharsets.ISO_8859_1));
    }

    private void receive(final DirectBuffer message, final int length, final long userId)
    {
        capture.onReceived(1, userId, message, 0, length);
        capture.onAccepted();
    }

    private void assertCaptured(final String expected)
    {
        final byte[] bytes = new byte[ring.buffer().capacity()];
        ring.buffer().getBytes(0, bytes);
        final String captured = new String(bytes, StandardCharsets.ISO_8859_1);
        assertTrue(captured.contains(expected), "the rest of the frame is captured");
        assertFalse(captured.contains(SECRET), "the secret is not captured");
    }
}
