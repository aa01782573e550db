package io.muster.game.instance;

import io.muster.game.GameType;
import io.muster.game.guard.GameThread;
import io.muster.game.guard.StepBudget;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.RestoreCheck;
import io.muster.node.error.ErrorCode;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;

import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Lets a worker of {@code muster dev} try restores now and then. Of each game one instance at a time has a copy, so the
 * cost does not grow with the instances. The first finding ends the checks of that version of the game. Thread-safe.
 */
public final class RestoreChecks
{
    private static final int COPY_S = 3;
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(4);

    /** A copy that has lost a value may loop for ever, also where a step of the game itself may take longer. */
    private static final StepBudget BUDGET =
        (entry, hasStandby, processorNs, elapsedNs) -> processorNs > TimeUnit.SECONDS.toNanos(2);

    private final Map<GameType, OfGame> byType = new WeakHashMap<>();
    private final NanoClock clock;
    private final Executor loader;
    private final ErrorHandler findings;

    /** @param findings gets RESTORE_DIFFERS once for each version of a game. */
    public RestoreChecks(final NanoClock clock, final Executor loader, final ErrorHandler findings)
    {
        this.clock = clock;
        this.loader = loader;
        this.findings = findings;
    }

    synchronized void add(final GameRunner runner)
    {
        runner.checkRestores(
            byType.computeIfAbsent(runner.setup().type(), (type) -> new OfGame(COPY_S * type.ticksPerSecond())));
    }

    private final class OfGame implements RestoreCheck.Host
    {
        private final int ticksPerCopy;
        private long dueNs = clock.nanoTime();
        private boolean hasFinding;

        OfGame(final int ticksPerCopy)
        {
            this.ticksPerCopy = ticksPerCopy;
        }

        @Override
        public int ticksPerCopy()
        {
            return ticksPerCopy;
        }

        @Override
        public synchronized boolean isDue()
        {
            final long nowNs = clock.nanoTime();
            final boolean isDue = !hasFinding && nowNs - dueNs >= 0;
            dueNs = isDue ? nowNs + INTERVAL_NS : dueNs;
            return isDue;
        }

        @Override
        public synchronized void onFinding(final String text)
        {
            if (!hasFinding)
            {
                hasFinding = true;
                findings.onError(ErrorCode.RESTORE_DIFFERS.exception(text));
            }
        }

        @Override
        public void load(final Runnable work)
        {
            loader.execute(work);
        }

        @Override
        public void runApart(final Runnable work)
        {
            GameThread.runApart(BUDGET, work);
        }
    }
}
