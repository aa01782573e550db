package io.muster.game.standby;

import io.muster.codecs.AttachSeatDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.seat.CountedCommands;
import io.muster.game.instance.Instance;
import io.muster.game.instance.Replica;
import io.muster.game.output.StepBuffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The copy of an instance that runs elsewhere or has run earlier, with all that it needs to take over. */
final class InstanceCopy
{
    /** Attachments that may arrive just before the takeover. Session nodes repeat further ones. */
    private static final int EARLY_PACKETS_MAX = 256;

    final StepBuffer stream = new StepBuffer();
    final Follower follower;
    /** For each user that the master has in the instance, 1 if it has a connection and else 0. */
    final Long2LongHashMap attached = new Long2LongHashMap(-1);

    private final MessageHandler keepCommand = this::keepCommand;
    /** The counted commands that the master may not have applied. */
    private final Queue<DirectBuffer> commands = new ArrayDeque<>();
    private final List<DirectBuffer> earlyPackets = new ArrayList<>();
    private final long instanceId;
    private final StandbyContext context;
    private long commandCount;

    InstanceCopy(final long instanceId, final StandbyContext context, final boolean isSaved)
    {
        this.instanceId = instanceId;
        this.context = context;
        follower = new Follower(instanceId, context, isSaved);
    }

    /** Applies complete steps of the stream, unless the game is loading. Returns NONE or the reason of a failure. */
    RefusalCode applySteps(final int stepsMax)
    {
        RefusalCode code = RefusalCode.NONE;
        for (int i = 0; i < stepsMax && code == RefusalCode.NONE && !follower.isLoading(); i++)
        {
            final int length = stream.firstLength();
            if (length < 0)
            {
                break;
            }
            context.instances.startCall(instanceId);
            code = follower.apply(stream.buffer(), stream.indexOf(stream.start()) + StepBuffer.PREFIX_BYTES, length);
            stream.removeUpTo(stream.start() + StepBuffer.PREFIX_BYTES + length);
            context.muted().drain(keepCommand);
        }
        return code;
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
        while (!commands.isEmpty() && follower.commandsBeforeHold + commandCount - commands.size() < count)
        {
            commands.remove();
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

    /** Makes the copy an instance of this worker. {@link #reconcile} follows, unless the instance is stopped. */
    Instance takeOver(final long nowNs)
    {
        context.instances.startCall(instanceId);
        follower.replica.takeOver(context.host.ports(), nowNs - follower.stepNs, nowNs);
        context.instances.add(follower.replica.instance, follower.wheel);
        follower.releaseWheel();
        return follower.replica.instance;
    }

    /** Repeats the commands that the master has not applied, and applies what the former primary may have missed. */
    void reconcile(final long appliedCommands, final long nowNs)
    {
        final Replica replica = follower.replica;
        onCounted(appliedCommands);
        commands.forEach((command) -> replica.ports().master().forward(command, 0, command.capacity()));
        replica.reconcile(attached, nowNs);
        earlyPackets.forEach((it) -> context.packets.apply(replica.instance, 0, it, 0, it.capacity(), nowNs));
        if (replica.instance.isClosed())
        {
            context.instances.remove(replica.instance);
        }
    }

    static DirectBuffer copyOf(final DirectBuffer message, final int index, final int length)
    {
        final byte[] copy = new byte[length];
        message.getBytes(index, copy);
        return new UnsafeBuffer(copy);
    }
}
