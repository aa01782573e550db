package io.muster.game.call;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.game.Document;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepStopped;
import io.muster.game.limit.CallRules;
import io.muster.game.log.CallLog;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.GameLogs;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Hook;
import io.muster.game.version.LoadedVersion;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A RunCall from its arrival to its reply. The first result counts: that of the method, or that of its time limit. */
final class PendingRun
{
    /** Periods of {@link ServiceHost#ANSWER_NS}. All end before the world node gives the call up. */
    static final int PERIODS_MAX = 3;

    private static final Set<String> CHECKS = Set.of(Hook.NAME.name(), Hook.CHAT.name(), Hook.TICKET.name());
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    final byte[] message;
    final int nodeId;
    final long requestId;
    final boolean isFromCopy;
    final CallInput input;
    final Origin origin;
    final long arrivalNs;
    final CallLog log = new CallLog();
    /** The time at which the run got its thread. */
    long startNs;
    /** The start of the present period. */
    volatile long periodNs;

    /** Null if no version has the method. */
    LoadedVersion version;
    ServiceSet services = ServiceSet.NONE;
    private Predicate<String> isOutdated = (name) -> false;

    /** Null if the run has waited too long for a thread, and gets no reply. */
    CallResult result;
    /** True if the result is no outcome of the call, so that there is nothing to replay. */
    boolean isRefused;

    private final Consumer<PendingRun> onAnswered;

    private Thread thread;
    private long startProcessorNs;
    private int periods;
    private long budgetNs = ServiceTools.RUN_NS_MAX;
    private boolean isAnswered;
    private boolean isOverdue;

    /** The caller of a method. Visitors, jobs and the backend share the account 0, so there the arguments count too. */
    record Origin(long accountId, long digest)
    {
    }

    PendingRun(final byte[] message, final long nowNs, final Consumer<PendingRun> onAnswered)
    {
        final RunCallDecoder packet =
            new RunCallDecoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
        this.message = message;
        this.onAnswered = onAnswered;
        nodeId = packet.nodeId();
        requestId = packet.requestId();
        isFromCopy = packet.isFromCopy() == BooleanType.TRUE;
        input = CallMessages.inputOf(packet);
        origin = new Origin(input.account().id(), input.account().id() == 0 ? digest() : 0);
        arrivalNs = nowNs;
        periodNs = nowNs;
    }

    long digest()
    {
        return TextHash.of(input.arguments());
    }

    boolean isOfVisitor()
    {
        return origin.accountId == 0 && CHECKS.contains(input.trigger());
    }

    /** Has the run compare the balance data that its caller names. A replay does not, since it may have other data. */
    void compareConfigs(final List<LoadedVersion> serving)
    {
        final Document seen = input.account().document(CallInput.FACTS, CallRules.SEEN_CONFIGS);
        if (seen != null)
        {
            isOutdated = new SeenConfigs(seen.text(), version.configHashes(),
                serving.stream().map(LoadedVersion::configHashes).toList())::isOutdated;
        }
    }

    /** Starts the time of the run. @param halvings of its processor time, which keeps at least a fifth. */
    synchronized void schedule(final long nowNs, final int halvings)
    {
        startNs = nowNs;
        periodNs = nowNs;
        budgetNs = Math.max(budgetNs / 5, budgetNs >> Math.min(halvings, Integer.SIZE));
    }

    /** Fails the call without running its method. */
    synchronized void refuse(final String detail)
    {
        isRefused = true;
        answer(new CallResult(RefusalCode.CALL_FAILED.name(), detail, List.of(), null));
    }

    void run()
    {
        if (begin())
        {
            GameThread.beginStep(
                (entry, hasStandby, processorNs, elapsedNs) -> processorNs >= budgetNs || isAnswered());
            answer(GameLogs.call(log, () -> services.run(input, isOutdated)));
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
            isOverdue = true;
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
            THREADS.getThreadCpuTime(thread.threadId()) - startProcessorNs < ServiceTools.RUN_NS_MAX;
    }

    /** True if the run has failed for its time, its memory or an exit. */
    synchronized boolean isStopped()
    {
        return isOverdue || result != null && StepStopped.isCostly(result.failure());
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
            isRefused |= first != null && first.code().equals(CallResult.OUTDATED);
            onAnswered.accept(this);
        }
    }
}
