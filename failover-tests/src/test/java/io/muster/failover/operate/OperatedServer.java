package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A process of {@code muster serve} in the folder of an operator, with its data in {@code data}. */
final class OperatedServer implements AutoCloseable
{
    final Operator operator;

    private MusterProcess process;

    OperatedServer(final Path folder) throws IOException
    {
        operator = new Operator(Files.createDirectories(folder));
    }

    /** Starts the server with patient timeouts, and does not wait for it. */
    OperatedServer start(final String options)
    {
        process = operator.start(serve(options));
        return this;
    }

    /** Starts the server with a further flag of its JVM. */
    OperatedServer start(final String jvmFlag, final String options)
    {
        return startWith(List.of("JDK_JAVA_OPTIONS=" + jvmFlag), options);
    }

    /** Starts the server with further variables, each as {@code NAME=VALUE}. */
    OperatedServer startWith(final List<String> environment, final String options)
    {
        process = MusterProcess.start(operator.folder(),
            MusterProcess.inShell("export " + String.join(" ", environment), serve(options).split(" ")));
        return this;
    }

    private static String serve(final String options)
    {
        return "serve --set game.samples=true --set " + String.join(" --set ", Operator.PATIENT) + " " + options;
    }

    OperatedServer awaitReady()
    {
        Await.until(Operator.COMMAND_S, this::log,
            () -> log().contains("ready server ") || !process.process().isAlive());
        assertTrue(process.process().isAlive(), this::log);
        return this;
    }

    String log()
    {
        return process.text();
    }

    /** Waits for the end of the process, and returns its exit status. */
    int awaitEnd()
    {
        return process.awaitEnd(Operator.COMMAND_S).exitStatus();
    }

    void down()
    {
        operator.run("down");
        assertEquals(0, awaitEnd(), this::log);
    }

    void kill()
    {
        process.process().destroyForcibly().onExit().join();
    }

    @Override
    public void close()
    {
        if (process != null)
        {
            process.process().destroy();
            awaitEnd();
        }
    }
}
