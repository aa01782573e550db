package io.muster.game.crash;

import io.muster.codecs.CrashKind;
import io.muster.node.ExitCall;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Names the instance of a fault that ends the node: a call of System.exit, or an error of the JVM. The instance is the
 * one whose game ran on the failed thread. If the heap is full, another game may have filled it.
 */
public final class FatalFaults
{
    /** The heap that the report and the orderly stop of the node get after an OutOfMemoryError. */
    private static final int RESERVE_BYTES = 4 << 20;

    private final AtomicReference<byte[]> reserve = new AtomicReference<>();
    private final CrashQueue crashes;
    private final ToLongFunction<Thread> instanceOf;
    private final LongConsumer endInstance;

    private CodedException first;

    /**
     * @param instanceOf  returns the instance whose game a thread is calling, or 0.
     * @param endInstance ends that instance, so that its standby does not repeat the fault.
     */
    public FatalFaults(
        final CrashQueue crashes, final ToLongFunction<Thread> instanceOf, final LongConsumer endInstance)
    {
        this.endInstance = endInstance;
        this.crashes = crashes;
        this.instanceOf = instanceOf;
        reserve.set(new byte[RESERVE_BYTES]);
    }

    /** Returns GAME_FATAL for a fatal fault, and queues its crash. Returns any other failure unchanged. */
    public synchronized Throwable explain(final Thread thread, final Throwable failure)
    {
        reserve.set(null);
        if (!(failure instanceof ExitCall || failure instanceof VirtualMachineError))
        {
            return failure;
        }
        if (first == null)
        {
            final long instanceId = instanceOf.applyAsLong(thread);
            first = ErrorCode.GAME_FATAL.exception(NodeLog.withTrace("the node ends after a fatal fault " +
                (instanceId == 0 ? "outside the calls of games" : "in the game of instance " + instanceId) +
                ", on the thread " + thread.getName(), failure));
            if (instanceId != 0)
            {
                crashes.add(Crash.of(instanceId, "", 0, CrashKind.FATAL, failure));
                endInstance.accept(instanceId);
            }
        }
        return first;
    }
}
