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
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        final String evidence;
        try
        {
            timer.scheduleWithFixedDelay(this::show, 1, 1, TimeUnit.SECONDS);
            evidence = injection.get();
        }
        finally
        {
            timer.shutdown();
        }
        injections = number;
        print(fault + ": injection " + number + " had an effect: " + evidence);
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
