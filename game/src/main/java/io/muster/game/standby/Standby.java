package io.muster.game.standby;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyStepsDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.seat.CountedCommands;
import io.muster.game.instance.Instance;
import io.muster.game.instance.Replica;
import io.muster.game.output.StepBuffer;
import io.muster.game.store.SharedAccounts;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The standby of an instance of another node: it receives and acknowledges the steps, and watches the primary. */
final class Standby
{
    /** Attachments that may arrive just before the takeover. Session nodes repeat further ones. */
    private static final int EARLY_PACKETS_MAX = 256;

    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final StepBuffer stream = new StepBuffer();
    private final MessageHandler keepCommand = this::keepCommand;

    /** The counted commands that the master may not have applied. */
    private final Queue<DirectBuffer> commands = new ArrayDeque<>();
    private final List<DirectBuffer> earlyPackets = new ArrayList<>();
    private final Long2LongHashMap attached = new Long2LongHashMap(-1);
    private final Pair pair;
    private final StandbyContext context;
    private final Follower follower;
    private long commandCount;

    /** The position up to which the steps were applied with the same results as on the primary. */
    private long verified;
    private long heardNs;
    private boolean hasFailed;

    Standby(final Pair pair, final StandbyContext context, final long nowNs)
    {
        this.pair = pair;
        this.context = context;
        follower = new Follower(pair.instanceId(), context);
        heardNs = nowNs;
    }

    void on(final StandbyStepsDecoder packet, final long nowNs)
    {
        if (packet.epoch() != pair.epoch() || hasFailed)
        {
            return;
        }
        heardNs = nowNs;
        final long known = stream.end() - packet.position();
        packet.wrapBytes(bytes);
        if (known >= 0 && known < bytes.capacity())
        {
            stream.appendBytes(bytes, (int)known, bytes.capacity() - (int)known);
        }
        applySteps();
    }

    private void applySteps()
    {
        RefusalCode code = RefusalCode.NONE;
        for (int length = stream.firstLength(); length >= 0 && code == RefusalCode.NONE && !follower.isLoading();
            length = stream.firstLength())
        {
            context.instances.startCall(pair.instanceId());
            code = follower.apply(stream.buffer(), stream.indexOf(stream.start()) + StepBuffer.PREFIX_BYTES, length);
            stream.removeUpTo(stream.start() + StepBuffer.PREFIX_BYTES + length);
            context.muted().drain(keepCommand);
        }
        verified = follower.isDiverged ? verified : stream.start();
        final SharedAccounts accounts = follower.replica == null ? null : follower.replica.accounts;
        code = code != RefusalCode.NONE ? code :
            stream.size() > StandbyContext.STREAM_BYTES_MAX ? RefusalCode.STANDBY_SILENT :
            accounts != null && accounts.isOverloaded() ? RefusalCode.STORE_BEHIND : code;
        if (code == RefusalCode.NONE)
        {
            context.messages.ack(pair, stream.end(), verified,
                follower.isHeld || follower.replica != null && (accounts == null || accounts.isComplete()),
                follower.isDiverged);
        }
        else
        {
            hasFailed = true;
            context.messages.failed(pair, code);
        }
    }

    private void keepCommand(final int typeId, final DirectBuffer command, final int index, final int length)
    {
        if (follower.isHeld && CountedCommands.instanceIdOf(command, index) != 0)
        {
            commandCount++;
            commands.add(copyOf(command, index, length));
        }
    }

    /** Forgets the commands that the master has applied. */
    void onCounted(final long count)
    {
        while (!commands.isEmpty() && commandCount - commands.size() < count)
        {
            commands.remove();
        }
    }

    /** Asks to take over while the primary is silent. @param pausedNs as in {@link Primary#poll}. */
    void poll(final long nowNs, final long pausedNs)
    {
        heardNs += Math.min(nowNs - heardNs, pausedNs);
        if (follower.isHeld && !hasFailed && nowNs - heardNs >= context.timeoutNs)
        {
            heardNs = nowNs;
            context.messages.primarySilent(pair);
        }
    }

    /** Keeps an AttachSeat, since a session node may learn of a takeover before this node does. */
    void keepForTakeover(final DirectBuffer packet, final int index, final int length)
    {
        if (earlyPackets.size() < EARLY_PACKETS_MAX &&
            FrameSchema.templateId(packet, index) == AttachSeatDecoder.TEMPLATE_ID)
        {
            earlyPackets.add(copyOf(packet, index, length));
        }
    }

    void on(final KeepSeatsDecoder event)
    {
        event.users().forEach((user) -> attached.put(user.userId(), user.isAttached() == BooleanType.TRUE ? 1 : 0));
    }

    /**
     * Continues the instance on this node. The master orders this only after StandbyReady, so the copy has all steps
     * whose results have left the primary, even if it has failed at a later step.
     */
    Instance takeOver(final long appliedCommands, final long nowNs)
    {
        final Replica replica = follower.replica;
        onCounted(appliedCommands);
        commands.forEach((command) -> context.host.master().forward(command, 0, command.capacity()));
        context.instances.startCall(pair.instanceId());
        replica.takeOver(context.host.ports(), nowNs - follower.stepNs, nowNs);
        context.instances.add(replica.instance, context.instances.wheelOf(replica.runner().setup().type().name()));
        replica.reconcile(attached, nowNs);
        earlyPackets.forEach((it) -> context.packets.apply(replica.instance, 0, it, 0, it.capacity(), nowNs));
        return replica.instance;
    }

    void drop()
    {
        follower.drop();
    }

    private static DirectBuffer copyOf(final DirectBuffer message, final int index, final int length)
    {
        final byte[] copy = new byte[length];
        message.getBytes(index, copy);
        return new UnsafeBuffer(copy);
    }
}
