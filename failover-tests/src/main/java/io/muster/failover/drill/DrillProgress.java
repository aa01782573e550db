package io.muster.failover.drill;

import io.muster.console.load.PlayerSimulationThread;
import io.muster.console.report.StatusLine;
import io.muster.operations.progress.ProgressLine;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Shows the progress of a drill: the players' numbers, and a permanent line for each injected fault. */
final class DrillProgress
{
    private final ProgressLine line = new ProgressLine();
    private String fault;
    private PlayerSimulationThread players;
    private int injections;

    void begin(final String name, final String step)
    {
        fault = name;
        injections = 0;
        line.begin(name + ": " + step + " ...");
    }

    void showPlayers(final PlayerSimulationThread players)
    {
        this.players = players;
    }

    synchronized void show()
    {
        line.update(() -> fault + ": " + StatusLine.of(players.live()));
    }

    /** Runs an injection, which can take a minute, and shows the players meanwhile. Then reports its effect. */
    void inject(final int number, final Supplier<String> injection)
    {
        final String evidence = during(this::show, injection);
        injections = number;
        print(fault + ": injection " + number + " had an effect: " + evidence);
    }

    /** Runs the last checks of a fault, which take minutes after a soak, and prints their evidence. */
    void check(final Supplier<String> checks)
    {
        during(this::showChecking, checks).lines().forEach(this::print);
    }

    private synchronized void showChecking()
    {
        line.update(() -> fault + ": checking the results ...");
    }

    private static String during(final Runnable everySecond, final Supplier<String> work)
    {
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try
        {
            timer.scheduleWithFixedDelay(everySecond, 1, 1, TimeUnit.SECONDS);
            return work.get();
        }
        finally
        {
            timer.shutdown();
        }
    }

    /** Number of injections of this run that had an effect. */
    int injections()
    {
        return injections;
    }

    synchronized void print(final String sentence)
    {
        line.printLine(sentence);
    }

    void end()
    {
        line.clear();
    }
}
