package io.muster.game.host;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SuspendNodeEncoder;
import io.muster.codecs.seat.CountedCommands;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.saved.SaveChannel;
import io.muster.game.saved.SavedLink;
import io.muster.node.link.LinkProtocol;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The game agent's part in a planned stop. The master ends the node's pairs, and then the workers save their games.
 * Without a master they save too, and the commands that it lacks go to the disk with the games.
 */
final class NodeStop
{
    private static final long MASTER_WAIT_NS = TimeUnit.SECONDS.toNanos(3);
    /** Longer than a worker waits for its disk. */
    private static final long WORKERS_WAIT_NS = TimeUnit.SECONDS.toNanos(15);

    private enum StopStage
    {
        RUNNING, SUSPENDING, AWAITING_MASTER, PASSING_EVENTS, SAVING, STOPPED
    }

    private final UnsafeBuffer suspend =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SuspendNodeEncoder.BLOCK_LENGTH]);
    /** The counted commands for which the link had no room. */
    private final List<SavedLink.LastCommand> unsent = new ArrayList<>();
    private final WorkerPool workers;
    private final SaveChannel saves;
    private volatile boolean isRequested;
    private volatile StopStage stage = StopStage.RUNNING;
    private boolean isLinkFull;
    private long deadlineNs;

    NodeStop(final WorkerPool workers, final SaveChannel saves)
    {
        this.workers = workers;
        this.saves = saves;
        new SuspendNodeEncoder().wrapAndApplyHeader(suspend, 0, new MessageHeaderEncoder());
    }

    /** Thread-safe. */
    void request()
    {
        isRequested = true;
    }

    /** Thread-safe. */
    boolean isStopped()
    {
        return stage == StopStage.STOPPED;
    }

    boolean hasBegun()
    {
        return stage != StopStage.RUNNING;
    }

    /** Handles SaveInstances. */
    void onSuspended()
    {
        stage = stage == StopStage.AWAITING_MASTER ? StopStage.PASSING_EVENTS : stage;
    }

    /** True if the workers' commands must be taken even while the link has no room. */
    boolean takesCommands()
    {
        return stage == StopStage.PASSING_EVENTS || stage == StopStage.SAVING;
    }

    /** Sends a command. From the first that does not fit, all wait for the next start, so that their order stays. */
    void send(final MasterPort master, final DirectBuffer command, final int index, final int length)
    {
        isLinkFull = isLinkFull || !master.send(command, index, length);
        if (isLinkFull)
        {
            keep(unsent, new UnsafeBuffer(command, index, length), SavedLink.UNSENT);
        }
    }

    private static void keep(final List<SavedLink.LastCommand> kept, final DirectBuffer command, final long commandSeq)
    {
        if (CountedCommands.instanceIdOf(command, 0) != 0)
        {
            final byte[] message = new byte[command.capacity()];
            command.getBytes(0, message);
            kept.add(new SavedLink.LastCommand(commandSeq, message));
        }
    }

    /** @param maySave true if the node is registered at a master that keeps saved games. Returns the work done. */
    int poll(final MasterPort master, final boolean maySave, final long nowNs)
    {
        if (!isRequested || isStopped())
        {
            return 0;
        }
        final StopStage before = stage;
        final boolean isLate = nowNs - deadlineNs >= 0;
        if (!maySave || stage == StopStage.RUNNING && workers.instances() == 0)
        {
            stage = StopStage.STOPPED;
        }
        else if (stage == StopStage.RUNNING)
        {
            stage = StopStage.SUSPENDING;
            deadlineNs = nowNs + MASTER_WAIT_NS;
        }
        else if (stage == StopStage.SUSPENDING && master.send(suspend, 0, suspend.capacity()))
        {
            stage = StopStage.AWAITING_MASTER;
        }
        else if (stage == StopStage.PASSING_EVENTS ? !workers.hasWaiting() : stage != StopStage.SAVING && isLate)
        {
            stage = StopStage.SAVING;
            deadlineNs = nowNs + WORKERS_WAIT_NS;
            IntStream.range(0, workers.count()).forEach((i) -> workers.at(i).channel.saves().isStopDue = true);
        }
        else if (stage == StopStage.SAVING && (isLate || areWorkersStopped()))
        {
            finish(master.protocol());
        }
        return stage == before ? 0 : 1;
    }

    private boolean areWorkersStopped()
    {
        return IntStream.range(0, workers.count()).mapToObj(workers::at).allMatch((worker) ->
            worker.channel.saves().isStopped && worker.channel.commands().size() == 0 ||
            worker.isStuck && worker.instanceCount() == 0);
    }

    private void finish(final LinkProtocol link)
    {
        final List<SavedLink.LastCommand> last = new ArrayList<>();
        link.visitUnapplied((command, commandSeq) -> keep(last, command, commandSeq));
        last.addAll(unsent);
        if (!last.isEmpty() && saves.hasGames())
        {
            saves.setLink(new SavedLink(link.incarnation(), last), () -> {});
        }
        saves.log("games saved for the next start: " + saves.games());
        stage = StopStage.STOPPED;
    }
}
