package io.muster.failover.simulation.device;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoginAccountEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.failover.simulation.node.ConnectionListener;
import io.muster.failover.simulation.node.SimulatedConnection;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.session.ring.InboundRing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One of two clients of an account. Like an SDK, it enters with its key, and logs in if the key is refused. */
final class SimulatedDevice implements ConnectionListener
{
    static final String INVARIANT = "NewerLoginStays";

    SimulatedDevice other;
    /** The user while the device is logged in, otherwise 0. */
    long userId;
    /** The code that has ended its last connection. */
    RefusalCode ending = RefusalCode.NONE;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final SimulatedWorld world;
    private final long accountId;

    private SimulatedConnection connection;
    private byte[] key;
    private long loginId;
    /** True if this attempt began after the other device's last Welcome. */
    private boolean isNewer;
    /** The user that the other device has taken over since this device's last Welcome, or 0. */
    private long lostUserId;
    /** That user when this attempt began. An attempt that was under way may have been accepted before. */
    private long forbiddenUserId;

    SimulatedDevice(final SimulatedWorld world, final long accountId)
    {
        this.world = world;
        this.accountId = accountId;
    }

    /** The player starts the application. */
    void start(final SimulatedSessionNode node)
    {
        loginId = 0;
        connect(node);
    }

    /** Returns without the player, if the device was logged in. */
    void wake(final SimulatedSessionNode node)
    {
        if (loginId != 0)
        {
            connect(node);
        }
    }

    /** Loses the connection, and with it the notice of another login. */
    void sleep()
    {
        if (connection != null)
        {
            connection.lose();
            onLost(RefusalCode.NONE);
        }
    }

    void expireKey()
    {
        key = null;
    }

    private void connect(final SimulatedSessionNode node)
    {
        sleep();
        ending = RefusalCode.NONE;
        isNewer = loginId == 0;
        forbiddenUserId = loginId == 0 ? 0 : lostUserId;
        connection = node.connect(this);
        if (connection != null)
        {
            enter();
        }
    }

    private void enter()
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int limit = key != null ?
            new ResumeEncoder().wrapAndApplyHeader(buffer, InboundRing.FRAME_OFFSET, header).eventSeq(0)
            .isReturn(loginId == 0 ? BooleanType.FALSE : BooleanType.TRUE).putKey(key, 0, key.length).limit() :
            new LoginAccountEncoder().wrapAndApplyHeader(buffer, InboundRing.FRAME_OFFSET, header).callId(1)
            .attempt((short)0).kind(CredentialKind.TOKEN).mayCreate(BooleanType.FALSE).loginId(loginId)
            .name("owner-" + accountId).subject(Long.toString(accountId)).putSecret(new byte[0], 0, 0).limit();
        connection.send(buffer, limit - InboundRing.FRAME_OFFSET);
    }

    @Override
    public void onFrame(final DirectBuffer frame)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame, 0);
        if (header.templateId() == WelcomeDecoder.TEMPLATE_ID)
        {
            on(new WelcomeDecoder().wrapAndApplyHeader(frame, 0, header));
        }
        else if (header.templateId() == RefusedDecoder.TEMPLATE_ID)
        {
            onRefused(new RefusedDecoder().wrapAndApplyHeader(frame, 0, header).code());
        }
    }

    private void on(final WelcomeDecoder welcome)
    {
        userId = welcome.userId();
        InvariantViolation.check(userId != forbiddenUserId, INVARIANT,
            "a device of account " + accountId + " has returned, and has taken user " + userId + " from a newer login");
        key = new byte[welcome.keyLength()];
        welcome.getKey(key, 0, key.length);
        loginId = welcome.loginId();
        lostUserId = 0;
        other.isNewer = false;
        other.lostUserId = isNewer ? userId : other.lostUserId;
    }

    private void onRefused(final RefusalCode code)
    {
        if (key != null && code != RefusalCode.USER_MOVED)
        {
            key = null;
            enter();
        }
        else
        {
            connection.close();
            onLost(code);
        }
    }

    @Override
    public void onLost(final RefusalCode code)
    {
        connection = null;
        userId = 0;
        ending = code;
    }
}
