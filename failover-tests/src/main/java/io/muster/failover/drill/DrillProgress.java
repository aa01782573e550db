package io.muster.failover.drill;

import io.muster.console.PlayerSimulationThread;
import io.muster.console.command.ProgressLine;
import io.muster.console.report.StatusLine;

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

    void show()
    {
        line.update(() -> fault + ": " + StatusLine.of(players.live()));
    }

    /** Reports a fault that had an effect. */
    void injected(final int number, final String evidence)
    {
        injections = number;
        line.printLine(fault + ": injection " + number + " had an effect: " + evidence);
    }

    /** Number of injections of this run that had an effect. */
    int injections()
    {
        return injections;
    }

    void print(final String sentence)
    {
        line.printLine(sentence);
    }

    void end()
    {
        line.clear();
    }
}
