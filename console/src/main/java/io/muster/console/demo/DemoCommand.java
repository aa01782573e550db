package io.muster.console.demo;

import io.muster.console.command.GameJarsOption;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.load.ReportOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a temporary cluster with simulated players and kills its leader. */
@Command(
    name = "demo",
    header = "See a whole cluster, 200 players, the failover of a killed leader and a promotion.",
    description = {
        "Starts ${bundle:kinds.counts}, as processes on this machine." +
            " Simulated players log in to accounts, form guilds and parties, chat, and earn coins and points on a" +
            " leaderboard in Connect Four and a 20 Hz arena. A world node, a game node" +
            " and the leading master are killed and restarted. Then another master is promoted, as an operator does" +
            " before maintenance. At the end the command prints what the players observed, adds up the ledger, and" +
            " removes all files."
    },
    exitCodeList = {
        "0:the verdict is ok",
        "1:the verdict is not ok; the directory of the logs is printed",
        "2:an option was rejected, nothing was started",
        "3:the cluster failed to start"
    },
    footer = {
        "  ./muster demo",
        "  ./muster demo --players 500 --seconds 60 --kill-leader-at 20",
        "  ./muster demo --kill-leader-at 0 --json demo.json        without a failover"
    })
public final class DemoCommand implements MusterCommand
{
    private static final int PLAYERS_MIN = 2;
    private static final int PLAYERS_MAX = 10_000;
    private static final int SECONDS_MIN = 5;
    private static final int SECONDS_MAX = 3_600;
    /** Its lease expires before the leader is killed, so that the wait for the master is measured alone. */
    private static final int KILL_WORLD_AT = 3;
    /** After the failover, and once the leader that was killed has started again. */
    private static final int KILL_GAME_AT = 25;
    private static final int PROMOTE_AT = 20;

    @Spec
    private CommandSpec spec;

    @Option(
        names = "--players",
        paramLabel = "N",
        defaultValue = "200",
        description = "number of simulated players")
    @OptionRange(min = PLAYERS_MIN, max = PLAYERS_MAX)
    private int players;

    @Option(
        names = "--seconds",
        paramLabel = "S",
        defaultValue = "30",
        description = "time during which they start new games")
    @OptionRange(min = SECONDS_MIN, max = SECONDS_MAX, unit = "s")
    private int seconds;

    @Option(
        names = "--kill-leader-at",
        paramLabel = "S",
        description = "second at which the leader is killed; 0: never (default: 10, or half of a shorter run)")
    private Integer killAt;

    @Option(
        names = "--kill-world-at",
        paramLabel = "S",
        description = "second at which a world node is killed; 0: never (default: 3 if the leader is killed)")
    private Integer killWorldAt;

    @Option(
        names = "--kill-game-at",
        paramLabel = "S",
        description = "second at which a game node is killed; 0: never (default: 25 if the run is longer and the" +
            " leader is killed)")
    private Integer killGameAt;

    @Option(
        names = "--promote-at",
        paramLabel = "S",
        description = "second at which another master is promoted; 0: never (default: 20 if the run is longer)")
    private Integer promoteAt;

    @Option(names = "--console", description = "serve the web console, and keep running until Ctrl-C")
    private boolean hasConsole;

    @Mixin
    private GameJarsOption games;

    @Mixin
    private JsonFileOption json;

    @Mixin
    private ReportOption report;

    @Override
    public Integer call()
    {
        final int kill = killAt == null ? Math.min(10, seconds / 2) : killAt;
        final int promote = promoteAt == null ? seconds > PROMOTE_AT ? PROMOTE_AT : 0 : promoteAt;
        final int killWorld = killWorldAt == null ? kill == 0 ? 0 : KILL_WORLD_AT : killWorldAt;
        final int killGame = killGameAt == null ? kill == 0 || seconds <= KILL_GAME_AT ? 0 : KILL_GAME_AT : killGameAt;
        requireSecond("--kill-leader-at", kill);
        requireSecond("--kill-game-at", killGame);
        requireSecond("--kill-world-at", killWorld);
        requireSecond("--promote-at", promote);
        report.check(json);
        final DemoSettings settings =
            new DemoSettings(players, seconds, kill, killWorld, killGame, promote, games.setting());
        final Demo demo = new Demo(spec.commandLine().getOut(), settings, report);
        return (hasConsole ? demo.runWithConsole(json) : demo.run(json)) ? 0 : 1;
    }

    private void requireSecond(final String option, final int second)
    {
        if (second < 0 || second >= seconds)
        {
            throw new ParameterException(spec.commandLine(), option + " is 0 (never) or a second of the run, 1 to " +
                (seconds - 1) + ", not " + second);
        }
    }
}
