package io.muster.session;

import io.muster.codecs.AccountAcceptedDecoder;
import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.AuthenticatedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.DocumentWrittenEncoder;
import io.muster.codecs.LoadFriendsDecoder;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameCheckedEncoder;
import io.muster.codecs.PlayerReplyEncoder;
import io.muster.codecs.ReadBalancesEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.WelcomeDecoder;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Sends the slot table and the replies of world nodes to a {@link SessionFixture}, and encodes the players' side. */
public final class ScriptedWorld
{
    public static final long ACCOUNT_ID = 7_000;
    public static final int KEY_EPOCH = 4;
    public static final String TOKEN = "token-of-the-login";

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionFixture fixture;
    private long epoch;

    boolean isStale;

    public ScriptedWorld(final SessionFixture fixture)
    {
        this.fixture = fixture;
    }

    public static byte[] loginAccount(final long callId, final int attempt, final String name, final String password)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final byte[] secret = password.getBytes(StandardCharsets.UTF_8);
        return bytesOf(buffer, new LoginAccountEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(callId).attempt((short)attempt).kind(CredentialKind.EMAIL).mayCreate(BooleanType.TRUE).name(name)
            .subject("ada@example.com").putSecret(secret, 0, secret.length).limit());
    }

    public static byte[] readBalances(final long callId, final int attempt)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return bytesOf(buffer, new ReadBalancesEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(callId).attempt((short)attempt).limit());
    }

    public static byte[] documentWritten(final long callId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return bytesOf(buffer, new DocumentWrittenEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(callId).version(3).limit());
    }

    public static byte[] bytesOf(final ExpandableArrayBuffer buffer, final int length)
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Replaces the slot table. */
    public void slots(final int... nodeIds)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SlotsChangedEncoder event = new SlotsChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
        final SlotsChangedEncoder.NodesEncoder nodes = event.epoch(++epoch).storeId(1).nodesCount(nodeIds.length);
        Arrays.stream(nodeIds).forEach((nodeId) -> nodes.next().nodeId(nodeId));
        fixture.backend.enqueueEvent(buffer, event.encodedLength());
        fixture.step();
    }

    /** Returns the next packet, which must have this template. */
    public FakeBackend.SentMessage expect(final int templateId)
    {
        final FakeBackend.SentMessage packet = fixture.packet();
        assertEquals(templateId, packet.templateId());
        return packet;
    }

    public AuthenticateDecoder awaitAuthenticate()
    {
        return new AuthenticateDecoder()
            .wrapAndApplyHeader(expect(AuthenticateDecoder.TEMPLATE_ID).buffer(), 0, new MessageHeaderDecoder());
    }

    public CheckNameDecoder awaitCheckName()
    {
        return new CheckNameDecoder()
            .wrapAndApplyHeader(expect(CheckNameDecoder.TEMPLATE_ID).buffer(), 0, new MessageHeaderDecoder());
    }

    public void authenticated(final long connectionId, final long callId, final RefusalCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final byte[] token = TOKEN.getBytes(StandardCharsets.UTF_8);
        fixture.backend.enqueuePacket(buffer, new AuthenticatedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).callId(callId).accountId(ACCOUNT_ID).nameKeyHigh(11).nameKeyLow(12)
            .tokenExpiresMs(1).untilMs(99).keyEpoch(KEY_EPOCH).code(code).isCreated(BooleanType.TRUE).credentialId(5)
            .isStale(isStale ? BooleanType.TRUE : BooleanType.FALSE).name("Ada")
            .putToken(token, 0, token.length).detail("cheating").encodedLength());
        fixture.step();
    }

    public void nameChecked(final CheckNameDecoder question, final RefusalCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        fixture.backend.enqueuePacket(buffer, new NameCheckedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(question.connectionId()).nameKeyHigh(question.nameKeyHigh())
            .nameKeyLow(question.nameKeyLow()).code(code).name("").detail("").encodedLength());
        fixture.step();
    }

    public void reply(final long connectionId, final byte[] message)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        fixture.backend.enqueuePacket(buffer, new PlayerReplyEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).putMessage(message, 0, message.length).encodedLength());
        fixture.step();
    }

    /** Lets the master attach the user of the account. */
    public void entered(final long connectionId, final long userId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        fixture.backend.enqueueEvent(buffer, new UserEnteredEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).userId(userId).attachment(1).resumed(BooleanType.FALSE)
            .clusterId(ScriptedMaster.CLUSTER_ID).keyGeneration(userId + 1).accountId(ACCOUNT_ID).keyEpoch(KEY_EPOCH)
            .clientTag(0).encodedLength());
    }

    /** Logs a player in to the account, and returns its Welcome. */
    public ReceivedMessage logIn(final RawPlayer player, final long userId)
    {
        player.sendMessage(loginAccount(1, 0, "Ada", "correct horse"));
        authenticated(awaitAuthenticate().connectionId(), 1, RefusalCode.NONE);
        entered(fixture.awaitUserEnter().connectionId(), userId);
        fixture.expectMessage(player, AccountAcceptedDecoder.TEMPLATE_ID);
        expect(LoadFriendsDecoder.TEMPLATE_ID);
        return fixture.expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
    }

    /** Returns the next message to a player, which must refuse this call with this code. */
    public CallRefusedDecoder expectCallRefused(final RawPlayer player, final long callId, final RefusalCode code)
    {
        final CallRefusedDecoder refused = new CallRefusedDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(fixture.expectMessage(player, CallRefusedDecoder.TEMPLATE_ID).bytes()), 0,
            new MessageHeaderDecoder());
        assertEquals(code, refused.code());
        assertEquals(callId, refused.callId());
        return refused;
    }
}
