package io.muster.game.call;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallDecoder;
import io.muster.game.guard.GameThread;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.ServiceSet;
import io.muster.game.version.LoadedVersion;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A RunCall from its arrival to its reply. The first result counts: that of the method, or that of its time limit. */
final class PendingRun
{
    /** Periods of {@link ServiceHost#ANSWER_NS}. All end before the world node gives the call up. */
    static final int PERIODS_MAX = 3;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    final byte[] message;
    final int nodeId;
    final long requestId;
    final CallInput input;
    /** The start of the present period. */
    long periodNs;

    /** Null if no version has the method. */
    LoadedVersion version;
    ServiceSet services = ServiceSet.NONE;

    /** Null if the run has waited too long for a thread, and gets no reply. */
    CallResult result;

    private final Consumer<PendingRun> onAnswered;

    private Thread thread;
    private long startProcessorNs;
    private int periods;
    private boolean isAnswered;

    PendingRun(final byte[] message, final long nowNs, final Consumer<PendingRun> onAnswered)
    {
        final RunCallDecoder packet =
            new RunCallDecoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
        this.message = message;
        this.onAnswered = onAnswered;
        nodeId = packet.nodeId();
        requestId = packet.requestId();
        input = CallMessages.inputOf(packet);
        periodNs = nowNs;
    }

    void run()
    {
        if (begin())
        {
            GameThread.beginStep();
            answer(services.run(input));
            // The time limit may have interrupted this thread, which goes on with another run.
            Thread.interrupted();
        }
    }

    private synchronized boolean begin()
    {
        thread = Thread.currentThread();
        startProcessorNs = THREADS.getCurrentThreadCpuTime();
        return !isAnswered;
    }

    /**
     * Fails a method that is blocked, and interrupts it. A method that may only lack a processor gets more time.
     *
     * @return false if the run goes on.
     */
    synchronized boolean expire(final long nowNs)
    {
        if (thread != null && !isAnswered && ++periods < PERIODS_MAX && mayBeStarved())
        {
            periodNs = nowNs;
            return false;
        }
        if (thread != null && !isAnswered)
        {
            final Throwable blocked = new TimeoutException("the method does not return");
            blocked.setStackTrace(thread.getStackTrace());
            thread.interrupt();
            answer(new CallResult(RefusalCode.CALL_FAILED.name(), "", List.of(), blocked));
        }
        answer(null);
        return true;
    }

    /** A run that has just got its thread, or that loads classes on a busy machine, is no fault of the method. */
    private boolean mayBeStarved()
    {
        final Thread.State state = thread.getState();
        return (state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED) &&
            THREADS.getThreadCpuTime(thread.getId()) - startProcessorNs < ServiceTools.RUN_NS_MAX;
    }

    synchronized boolean isAnswered()
    {
        return isAnswered;
    }

    private synchronized void answer(final CallResult first)
    {
        if (!isAnswered)
        {
            isAnswered = true;
            result = first;
            onAnswered.accept(this);
        }
    }
}
