package io.muster.console;

import io.muster.console.command.CommandGroup;
import io.muster.console.command.CommandRegistry;
import io.muster.console.command.ForegroundProcess;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code muster} command; {@code ./muster --help} lists its subcommands. */
@Command(
    name = "muster",
    header = "The backend of instance-based online games: a replicated master, and the nodes around it.",
    exitCodeList = {
        "0:done; a verdict is ok",
        "1:a verdict is not ok, or Muster has a defect",
        "2:an option or a setting is invalid",
        "3:the environment prevents it: a port, a disk, memory, a failed node",
        "4:an operation was refused, and nothing was changed",
        "5:an operation has no result yet",
        "6:an operation had another result than requested"
    },
    footer = {
        "  ./muster new my-game              create a game with its page",
        "  ./muster dev my-game              run it, and rebuild it when you save",
        "  ./muster serve my-game            run it as a production server",
        "  ./muster deploy my-game           release a new version, while people play",
        "  ./muster demo                     three masters, 200 players, and a killed leader",
        "  ./muster help demo                describe a command"
    })
public final class Muster implements Runnable
{
    /** Set in a process that runs a single command: see {@link MusterCommand#ownJvm}. */
    private static final String IS_OWN_JVM = "muster.ownJvm";

    /** The root directory of the project, set by the launch script. */
    private static final String ROOT = "muster.root";

    @Spec
    private CommandSpec spec;

    /** Exits with a status that {@code --help} lists. */
    public static void main(final String[] args)
    {
        final CommandLine parser = commandLine(Boolean.getBoolean(IS_OWN_JVM), args);
        System.exit(runAndFlush(parser, parser.getOut(), parser.getErr(), args));
    }

    /** Runs a command in this process, and returns its exit status. */
    public static int run(final PrintWriter out, final PrintWriter err, final String... args)
    {
        return runAndFlush(commandLine(true, args), out, err, args);
    }

    /** A writer buffers text until a line is printed with println. So all subcommands get the writers flushed here. */
    private static int runAndFlush(
        final CommandLine parser, final PrintWriter out, final PrintWriter err, final String... args)
    {
        try
        {
            // The command help of picocli reads only the first word of a name such as "account grant".
            return parser.setOut(out).setErr(err).execute(args.length > 2 && args[0].equals("help") ?
                Stream.concat(Stream.of(args).skip(1), Stream.of("--help")).toArray(String[]::new) : args);
        }
        finally
        {
            out.flush();
            err.flush();
        }
    }

    /** Returns the command line that starts a JVM for one command, whose arguments are to be appended. */
    public static List<String> inOwnJvm(final List<String> flags)
    {
        final List<String> all = new ArrayList<>(flags);
        all.add("-D" + IS_OWN_JVM + "=true");
        Stream.of(ROOT, ProgressLine.TERMINAL).filter((name) -> System.getProperty(name) != null)
            .forEach((name) -> all.add("-D" + name + '=' + System.getProperty(name)));
        return JvmCommandLine.command(Muster.class, all);
    }

    /**
     * Returns a parser.
     *
     * @param isOwnJvm  true if every command runs in this process.
     * @param arguments that it will parse; without any it knows all commands.
     */
    public static CommandLine commandLine(final boolean isOwnJvm, final String... arguments)
    {
        return CommandRegistry.addTo(new CommandLine(new Muster()), arguments)
            .setResourceBundle(new KindHelp())
            .setExecutionStrategy((parsed) -> execute(parsed, isOwnJvm))
            .setParameterExceptionHandler(Muster::refuse)
            .setExecutionExceptionHandler((ex, failed, parsed) -> fail(ex, failed));
    }

    private static int execute(final ParseResult parsed, final boolean isOwnJvm)
    {
        final Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null)
        {
            return helped;
        }
        final List<CommandLine> commands = parsed.asCommandLineList();
        final Optional<List<String>> flags;
        try
        {
            commands.stream().skip(1).limit(1).forEach((first) -> CommandGroup.requireSystem(first.getCommandName()));
            flags = isOwnJvm ? Optional.empty() : commands.stream()
                .flatMap((command) -> command.getCommand() instanceof MusterCommand found ?
                    found.ownJvm().stream() : Stream.empty())
                .reduce((ofParent, own) -> Stream.concat(ofParent.stream(), own.stream()).toList());
        }
        catch (final CodedException ex)
        {
            return fail(ex, commands.get(commands.size() - 1));
        }
        if (flags.isEmpty())
        {
            return checkAndRun(parsed, commands.get(commands.size() - 1));
        }
        final List<String> command = inOwnJvm(flags.get());
        command.addAll(parsed.originalArgs());
        return ForegroundProcess.run(command);
    }

    /** Only the process that runs a command checks it, so that each warning is printed once. */
    private static int checkAndRun(final ParseResult parsed, final CommandLine command)
    {
        try
        {
            CommandRegistry.check(command);
        }
        catch (final CodedException ex)
        {
            return fail(ex, command);
        }

        return new RunLast().execute(parsed);
    }

    @Override
    public void run()
    {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    private static int refuse(final ParameterException ex, final String[] args)
    {
        final CommandLine command = ex.getCommandLine();
        final PrintWriter err = command.getErr();
        // The parser quotes an argument that it cannot place, which may be a URL with a password, or a token.
        err.println(ErrorCode.OPTION_INVALID.exception(
            ex.getMessage().replaceAll("(?i)(?<=://)\\S*(?=@)|(?<=password=|msj_)\\S*", "***")).report());
        UnmatchedArgumentException.printSuggestions(ex, err);
        err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ErrorCode.OPTION_INVALID.exitStatus();
    }

    private static int fail(final Exception ex, final CommandLine command)
    {
        command.getOut().flush();
        final PrintWriter err = command.getErr();
        if (ex instanceof CodedException known)
        {
            err.println(known.report());
            return known.error().exitStatus();
        }
        err.println(ErrorCode.COMMAND_BUG.exception(ex.toString()).report());
        ex.printStackTrace(err);
        return ErrorCode.COMMAND_BUG.exitStatus();
    }
}
