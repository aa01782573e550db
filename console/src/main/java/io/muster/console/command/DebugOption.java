package io.muster.console.command;

import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Stack;

/** The option {@code --debug}, with which a command runs in a JVM that accepts a debugger. */
public final class DebugOption
{
    /** A debugger can run any code, so no other machine may attach. */
    private static final String HOST = "127.0.0.1";
    private static final String USUAL_PORT = "5005";
    private static final int PORT_MAX = 65_535;
    /** The time in which an IDE sends its breakpoints. */
    private static final long BREAKPOINTS_MS = 3_000;
    private static final long LOOK_MS = 50;

    @Option(names = "--debug", paramLabel = "PORT", arity = "0..1", preprocessor = PortAfterEqualsSign.class,
        fallbackValue = USUAL_PORT, description = "accept a debugger on " + HOST + ", by default at port " + USUAL_PORT)
    private Integer port;

    /** Keeps the option from taking the next argument for its port. */
    public static final class PortAfterEqualsSign implements IParameterPreprocessor
    {
        @Override
        public boolean preprocess(
            final Stack<String> rest, final CommandSpec command, final ArgSpec option, final Map<String, Object> info)
        {
            if (" ".equals(info.get("separator")))
            {
                rest.push(USUAL_PORT);
            }
            return false;
        }
    }

    public boolean isGiven()
    {
        return port != null;
    }

    public String address()
    {
        return HOST + ":" + port;
    }

    /**
     * Returns the flags of the JVM, or empty without the option.
     *
     * @param waits true if the JVM runs nothing until a debugger lets it.
     * @throws io.muster.node.error.CodedException OPTION_INVALID or PORT_IN_USE.
     */
    public Optional<List<String>> flags(final boolean waits)
    {
        if (port == null)
        {
            return Optional.empty();
        }
        if (port < 1 || port > PORT_MAX)
        {
            throw ErrorCode.OPTION_INVALID.exception("--debug takes a port from 1 to " + PORT_MAX);
        }
        Preflight.checkTcpPort(HOST, port);
        if (waits)
        {
            System.err.println("Waiting for a debugger on " + address() + " ...");
        }
        return Optional.of(List.of("--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
            "-agentlib:jdwp=transport=dt_socket,server=y,quiet=y,suspend=" + (waits ? "y" : "n") + ",address=" +
            address()));
    }

    /** Returns once a debugger is attached and has its breakpoints. On a terminal the user says when that is. */
    public void awaitDebugger(final PrintWriter err, final String place)
    {
        final boolean hasTerminal = Boolean.getBoolean(ProgressLine.TERMINAL);
        err.println("Stopped " + place + ". Attach a debugger to " + address() +
            (hasTerminal ? ", set its breakpoints, and press Enter." : "."));
        err.flush();
        if (!hasTerminal || !readsLine())
        {
            while (isListening())
            {
                Await.delay(LOOK_MS);
            }
            Await.delay(BREAKPOINTS_MS);
        }
    }

    private static boolean readsLine()
    {
        try
        {
            return System.in.read() >= 0;
        }
        catch (final IOException noInput)
        {
            return false;
        }
    }

    /** The agent of the JDK clears its address while a debugger is attached. */
    private static boolean isListening()
    {
        try
        {
            final Object agents =
                Class.forName("jdk.internal.vm.VMSupport").getMethod("getAgentProperties").invoke(null);
            return !((Properties)agents).getProperty("sun.jdwp.listenerAddress", "").isEmpty();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException("this Java does not tell if a debugger is attached", ex);
        }
    }
}
