package io.muster.node.time;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides if a debugger holds a lone server. A breakpoint may hold only one thread, and each step lets all threads run
 * for a moment. So the hold begins with a suspended thread or a pause, and ends once all threads have run for a while.
 */
public final class DebuggerHold
{
    /** Longer than a step of a debugger lets the threads run. */
    static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final BooleanSupplier isAnySuspended;
    private boolean isHeld;
    private long quietNs;

    /** Marks the threads that run an author's code. They never wait for the end of a hold, so that steps are quick. */
    public interface Exempt
    {
    }

    DebuggerHold(final BooleanSupplier isAnySuspended)
    {
        this.isAnySuspended = isAnySuspended;
    }

    /** Returns null unless this JVM accepts a debugger. */
    static DebuggerHold ofThisProcess()
    {
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return !isPossible() ? null : new DebuggerHold(() -> Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
            .anyMatch((it) -> it != null && it.isSuspended()));
    }

    /** True if this JVM accepts a debugger. */
    public static boolean isPossible()
    {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(DebuggerHold::isAgentFlag);
    }

    /** True if a flag makes a JVM accept a debugger. */
    public static boolean isAgentFlag(final String flag)
    {
        return flag.startsWith("-agentlib:jdwp") || flag.startsWith("-Xrunjdwp");
    }

    /** Returns true while the hold lasts. @param delayNs by which the watch has woken late. */
    boolean onBeat(final long delayNs)
    {
        final boolean isDisturbed =
            delayNs >= (isHeld ? PauseWatch.BEAT_NS : RunClock.LEAD_NS) || isAnySuspended.getAsBoolean();
        quietNs = isDisturbed ? 0 : quietNs + PauseWatch.BEAT_NS;
        isHeld = isDisturbed || isHeld && quietNs < QUIET_NS;
        return isHeld;
    }
}
