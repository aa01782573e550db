package io.muster.game.standby;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.StandbyStepsDecoder;
import io.muster.game.output.StepBuffer;
import io.muster.game.store.SharedAccounts;
import org.agrona.concurrent.UnsafeBuffer;

/** The standby of an instance of another node: it receives and acknowledges the steps, and watches the primary. */
final class Standby
{
    final InstanceCopy copy;

    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final StepBuffer stream;
    private final Pair pair;
    private final StandbyContext context;
    private final Follower follower;
    /** The position up to which the steps were applied with the same results as on the primary. */
    private long verified;
    private long heardNs;
    /** True if this standby has asked to take over since the last packet. It asks again only after the timeout. */
    private boolean hasAsked;
    private boolean hasFailed;

    Standby(final Pair pair, final StandbyContext context, final long nowNs)
    {
        this.pair = pair;
        this.context = context;
        copy = new InstanceCopy(pair.instanceId(), context, false);
        stream = copy.stream;
        follower = copy.follower;
        heardNs = nowNs;
    }

    void on(final StandbyStepsDecoder packet, final long nowNs)
    {
        if (packet.epoch() != pair.epoch() || hasFailed)
        {
            return;
        }
        heardNs = nowNs;
        hasAsked = false;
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
        RefusalCode code = copy.applySteps(Integer.MAX_VALUE);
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

    /** Asks to take over while the primary is silent. @param pausedNs as in {@link Primary#poll}. */
    void poll(final long nowNs, final long pausedNs)
    {
        heardNs += Math.min(nowNs - heardNs, pausedNs);
        if (follower.isHeld && !hasFailed &&
            (nowNs - heardNs >= context.timeoutNs || !hasAsked && context.isPeerDead(pair, nowNs - heardNs)))
        {
            hasAsked = true;
            heardNs = nowNs;
            context.messages.primarySilent(pair);
        }
    }

    /**
     * Continues the instance on this node. The master orders this only after StandbyReady, so the copy has all steps
     * whose results have left the primary, even if it has failed at a later step.
     */
    void takeOver(final long appliedCommands, final long nowNs)
    {
        context.disks.onStarted(copy.takeOver(nowNs));
        copy.reconcile(appliedCommands, nowNs);
    }
}
