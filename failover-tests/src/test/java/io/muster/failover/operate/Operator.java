package io.muster.failover.operate;

import io.muster.client.SessionNode;
import io.muster.client.simulation.PlayerSimulationSettings;
import io.muster.console.Muster;
import io.muster.console.PlayerSimulationThread;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.remote.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs commands on a cluster of {@code up}. Most run in this process, since a JVM takes longer to start than they take.
 *
 * @param folder in which it was started, and against which relative paths are resolved.
 */
record Operator(Path folder)
{
    static final int COMMAND_S = 240;

    private static final int PLAYERS = 20;
    /** Commands that get a process of their own. */
    private static final Pattern AS_PROCESS = Pattern.compile("(up|down|bots|roll|leave|backup|match rerun)\\b.*");

    Path data()
    {
        return folder.resolve("data");
    }

    LocalCluster cluster()
    {
        return BackgroundCluster.find(data());
    }

    /** Runs a command that must succeed, and returns its output. @param command words, separated by spaces. */
    String run(final String command)
    {
        return expect(0, command).out();
    }

    /** Runs a command that must fail with an error that begins with a text. Returns the error. */
    String expectError(final int exitStatus, final String beginning, final String command)
    {
        final CommandOutput output = expect(exitStatus, command);
        assertTrue(output.err().startsWith("muster: " + beginning), output::toString);
        return output.err();
    }

    /** Runs a command as on another machine. */
    String runRemote(final String command)
    {
        return run(remote(command));
    }

    /** Adds the options of the admin API to a command. */
    String remote(final String command)
    {
        return command + " --server " + LocalAdminApi.url(data()) +
            " --token-file " + folder.relativize(LocalAdminApi.tokenFile(data()));
    }

    MusterProcess start(final String command)
    {
        return MusterProcess.start(folder, command.split(" "));
    }

    private record CommandOutput(int exitStatus, String out, String err)
    {
    }

    private CommandOutput expect(final int exitStatus, final String command)
    {
        final CommandOutput output = AS_PROCESS.matcher(command).matches() ? runProcess(command) :
            assertTimeoutPreemptively(Duration.ofSeconds(COMMAND_S), () -> runHere(command), command);
        assertEquals(exitStatus, output.exitStatus(), () -> command + ": " + output);
        return output;
    }

    private CommandOutput runProcess(final String command)
    {
        final MusterProcess run = start(command).awaitEnd(COMMAND_S);
        return new CommandOutput(run.exitStatus(), run.out(), run.err());
    }

    private CommandOutput runHere(final String command)
    {
        final String[] words = command.split(" ");
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitStatus = Muster.commandLine(true, words).registerConverter(Path.class, folder::resolve)
            .setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(words);
        return new CommandOutput(exitStatus, out.toString(), err.toString());
    }

    /** Carries out steps while simulated players play. They must lose nothing, and receive nothing twice. */
    void whilePlayersPlay(final Runnable steps)
    {
        whilePlayersPlay(PLAYERS, List.of(), steps);
    }

    /** @param queues of the games that the players enter by tickets. */
    void whilePlayersPlay(final int count, final List<String> queues, final Runnable steps)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster().playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = count;
        settings.queues = queues;
        settings.seed = System.nanoTime();
        settings.finishMaxNs = TimeUnit.SECONDS.toNanos(2);
        try (PlayerSimulationThread players = new PlayerSimulationThread(settings))
        {
            players.start();
            steps.run();
            players.stopPlaying();
            Await.until(COMMAND_S, () -> "the players' end: " + players.live(), players::isDone);
            assertTrue(players.result().passed(), () -> players.result().verdict());
        }
    }
}
