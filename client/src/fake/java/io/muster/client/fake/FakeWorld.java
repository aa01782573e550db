package io.muster.client.fake;

import io.muster.client.call.PendingCalls;
import io.muster.codecs.AccountAcceptedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedEncoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.MusterFrames;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** The fake world nodes: they accept logins by themselves, and record calls for the test to answer. */
public final class FakeWorld
{
    public static final long ACCOUNT_ID = 7_000;

    /** Logins to accounts, in the order of their arrival. */
    public final List<FakeCall> logins = new ArrayList<>();

    /** Other calls, in the order of their arrival. */
    public final List<FakeCall> calls = new ArrayList<>();

    /** The reply to logins; null for none. A refusal has the end 99 and the detail "cheating". */
    public RefusalCode loginCode = RefusalCode.NONE;

    private final FakeServers servers;
    private final FakeReplies replies;

    /** A received message that begins with {@code callId} and {@code attempt}. */
    public record FakeCall(FakeConnection connection, UnsafeBuffer frame)
    {
        public long callId()
        {
            return frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH);
        }

        public int attempt()
        {
            return frame.getByte(MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES);
        }

        public CredentialKind loginKind()
        {
            return new LoginAccountDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).kind();
        }

        /** Sends a reply with the number of this call. */
        public void reply(final PendingCalls.Encoding message)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final int length = message.encode(buffer, new MessageHeaderEncoder());
            buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, callId());
            connection.send(buffer, length);
        }

        public void refuse(final RefusalCode code, final long untilMs)
        {
            reply((buffer, header) -> new CallRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .untilMs(untilMs).code(code).detail("cheating").limit());
        }
    }

    FakeWorld(final FakeServers servers, final FakeReplies replies)
    {
        this.servers = servers;
        this.replies = replies;
    }

    public FakeCall lastLogin()
    {
        return logins.get(logins.size() - 1);
    }

    void onLogin(final FakeConnection connection, final DirectBuffer frame)
    {
        final FakeCall login = copy(connection, frame);
        logins.add(login);
        if (loginCode == RefusalCode.NONE)
        {
            login.reply((buffer, header) -> new AccountAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .accountId(ACCOUNT_ID).isCreated(logins.size() == 1 ? BooleanType.TRUE : BooleanType.FALSE).name("Ada")
                .putToken(new byte[]{ 1, 2, 3 }, 0, 3).limit());
            replies.welcome(connection, servers.users.computeIfAbsent(
                ACCOUNT_ID, (id) -> new FakeUser(logins.size(), id)), false, 0);
        }
        else if (loginCode != null)
        {
            login.refuse(loginCode, 99);
        }
    }

    void onCall(final FakeConnection connection, final int templateId, final DirectBuffer frame)
    {
        if (!Flow.of("player>world").admits(MusterFrames.FRAMES.flowOf(templateId)))
        {
            throw new IllegalStateException("unexpected template " + templateId);
        }
        calls.add(copy(connection, frame));
    }

    private static FakeCall copy(final FakeConnection connection, final DirectBuffer frame)
    {
        final byte[] bytes = new byte[frame.capacity()];
        frame.getBytes(0, bytes);
        return new FakeCall(connection, new UnsafeBuffer(bytes));
    }
}
