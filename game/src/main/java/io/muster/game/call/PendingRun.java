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

import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** A RunCall from its arrival to its reply. The first result counts: that of the method, or that of its time limit. */
final class PendingRun
{
    final byte[] message;
    final int nodeId;
    final long requestId;
    final CallInput input;
    final long arrivedNs;

    /** Null if no version has the method. */
    LoadedVersion version;
    ServiceSet services = ServiceSet.NONE;

    /** Null if the run has waited too long for a thread, and gets no reply. */
    CallResult result;

    private final Consumer<PendingRun> onAnswered;

    private Thread thread;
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
        arrivedNs = nowNs;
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
        return !isAnswered;
    }

    /** Fails a method that is blocked, and interrupts it. */
    synchronized void expire()
    {
        if (thread != null && !isAnswered)
        {
            final Throwable blocked = new TimeoutException("the method does not return");
            blocked.setStackTrace(thread.getStackTrace());
            thread.interrupt();
            answer(new CallResult(RefusalCode.CALL_FAILED.name(), "", List.of(), blocked));
        }
        answer(null);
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
