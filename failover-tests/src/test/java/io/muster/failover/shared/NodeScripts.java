package io.muster.failover.shared;

import io.muster.failover.MusterProcess;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;

import java.io.IOException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Attends the tests that run in Node.js. A line of their output that begins with "muster " is a command. */
final class NodeScripts
{
    private static final String COMMAND = "muster ";

    private NodeScripts()
    {
    }

    /** Runs the commands of a script until it ends, and asserts that its tests have passed. */
    static void serve(final MusterProcess script, final Operator operator) throws IOException
    {
        try
        {
            runCommandsOf(script, operator);
            assertPassed(script);
        }
        finally
        {
            script.process().destroy();
        }
    }

    private static void runCommandsOf(final MusterProcess script, final Operator operator) throws IOException
    {
        for (int index = 0; awaitCommand(script, index); index++)
        {
            operator.run(commandsOf(script).get(index));
            script.process().getOutputStream().write('\n');
            script.process().getOutputStream().flush();
        }
    }

    /** Returns false if the script has ended instead. */
    private static boolean awaitCommand(final MusterProcess script, final int index)
    {
        Await.until(Operator.COMMAND_S, () -> "the end of the script:\n" + script.text(),
            () -> !script.process().isAlive() || commandsOf(script).size() > index);
        return script.process().isAlive();
    }

    private static List<String> commandsOf(final MusterProcess script)
    {
        return script.out().lines().filter((line) -> line.startsWith(COMMAND))
            .map((line) -> line.substring(COMMAND.length())).toList();
    }

    static void assertPassed(final MusterProcess script)
    {
        script.awaitEnd(Operator.COMMAND_S);
        assertEquals(0, script.exitStatus(), script::text);
        assertTrue(script.out().lines().anyMatch((line) -> line.matches("# pass [1-9]\\d*")), script::text);
    }
}
