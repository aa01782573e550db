package io.muster.console.cache;

import io.muster.console.Muster;
import io.muster.console.command.MusterCommand;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.ClassCache;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Runs a cluster for a moment to learn which classes the programs load, and creates their {@link ClassCache}. */
@Command(
    name = "cache-classes",
    header = "Let commands and local nodes start faster.",
    description = {
        "Runs a temporary cluster, and stores the classes that it loads in a form that the JVM can map. This takes" +
            " about a minute and 300 MB. The cache is used until Muster is built again, or Java is updated."
    },
    footer = "  ./muster cache-classes && ./muster up")
public final class CacheClassesCommand implements MusterCommand
{
    private static final long POLL_INTERVAL_MS = 100;
    private static final long STOP_MS = 20_000;

    @Spec
    private CommandSpec spec;

    private ProgressLine progress;
    private Path work;

    @Override
    public Integer call()
    {
        final ClassCache cache = ClassCache.ofThisProcess().orElseThrow(() -> new CodedException(
            ErrorCode.OPTION_INVALID, "the system property " + ClassCache.PROPERTY + " is not set; ./muster sets it"));
        final PrintWriter out = spec.commandLine().getOut();
        progress = new ProgressLine(out);
        try (PortBlock ports = PortBlock.claim())
        {
            if (!Files.isWritable(Files.createDirectories(cache.directory())))
            {
                throw new AccessDeniedException(cache.directory().toString());
            }
            work = Files.createTempDirectory("muster-classes-");
            Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp, "clean-up"));
            run("starting a cluster", "up", "--first-port", Integer.toString(ports.port(0)));
            run("playing", "bots", "--players", "4", "--seconds", "3", "--game", "connect-four", "--match");
            run("stopping the cluster", "down");
            await("storing the classes", CompletableFuture.runAsync(() -> store(cache)));
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot write " + ex.getMessage());
        }
        finally
        {
            progress.clear();
        }
        out.println("The classes are cached in " + cache.directory() + ".");

        return 0;
    }

    /** Runs a command whose processes list their classes. The verdict of the players does not matter here. */
    private void run(final String step, final String... arguments) throws IOException
    {
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of(arguments));
        final Path log = work.resolve("command.log");
        final ProcessBuilder builder = new ProcessBuilder(command).directory(work.toFile()).redirectErrorStream(true)
            .redirectOutput(log.toFile());
        // The nodes inherit the variable.
        builder.environment().merge("JAVA_TOOL_OPTIONS", '"' + ClassCache.listFlag(work) + '"',
            (present, added) -> present + " " + added);
        final Process process = builder.start();
        await(step, process.onExit());
        if (process.exitValue() > 1)
        {
            throw new CodedException(ErrorCode.NODE_FAILED, step + " failed:\n" + Files.readString(log).strip());
        }
    }

    /** A command loads a small part of its classes, and those of all nodes if it is {@code serve} or {@code dev}. */
    private void store(final ClassCache cache)
    {
        final ClassCache.Program[] nodes =
            Stream.of(ProcessKind.values()).map(JvmCommandLine::program).toArray(ClassCache.Program[]::new);
        final List<String> linking = JvmCommandLine.java(JvmCommandLine.quickStart(ClassCache.LINKED));
        final Stream<Runnable> ofCommands = Stream.of(() -> cache.create(
            JvmCommandLine.program(Muster.class), JvmCommandLine.java(JvmCommandLine.QUICK_START), work, nodes));
        final Stream<Runnable> ofNodes = Stream.of(nodes).map((node) -> () -> cache.create(node, linking, work));
        Stream.concat(ofCommands, ofNodes).toList().parallelStream().forEach(Runnable::run);
    }

    /** Stops the cluster and deletes its files, also after Ctrl-C. A command that is starting it does so itself. */
    private void cleanUp()
    {
        final List<ProcessHandle> children = ProcessHandle.current().children().toList();
        children.forEach(ProcessHandle::destroy);
        Await.within(STOP_MS, () -> children.stream().noneMatch(ProcessHandle::isAlive));
        try
        {
            BackgroundCluster.stop(work.resolve("data"));
        }
        catch (final CodedException ex)
        {
            // It was stopped before.
        }
        FileTrees.delete(work);
    }

    private void await(final String step, final CompletableFuture<?> result)
    {
        while (!result.isDone())
        {
            progress.update(() -> step);
            Await.delay(POLL_INTERVAL_MS);
        }
        try
        {
            result.join();
        }
        catch (final CompletionException ex)
        {
            throw ex.getCause() instanceof CodedException known ? known : ex;
        }
    }
}
