package io.muster.console.replay;

import io.muster.console.command.MusterCommand;
import io.muster.master.recording.ReplicaFiles;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.prompt.ReplayPrinter;
import io.muster.replay.prompt.ReplayPrompt;
import io.muster.replay.state.ReplayedMaster;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The command {@code replay}. */
@Command(
    name = "replay",
    header = "Replay the log of a master's replica to any position, and inspect the state there.",
    description = {
        "Applies the log with the real engine, from the nearest snapshot, so the state is the one that the master" +
            " had. Then reads commands from a prompt, or from --command. The directory is not changed; it may be" +
            " a copy, or that of a replica that was killed or is still running."
    },
    subcommands = {
        InstanceCommand.class, ReplayServeCommand.class, VerifyCommand.class, DiffCommand.class, ExtractCommand.class,
        ReplayCallCommand.class
    },
    footer = {
        "  ./muster replay data/master-0                        the last position, and a prompt",
        "  ./muster replay data/master-0 --to 65536 --command 'find instances free>0'",
        "  ./muster replay data/master-0 --until 'type=UserSeated user=42'",
        "  ./muster replay verify data/master-0 data/master-1 data/master-2",
        "  ./muster replay instance data/game-1 --instance 42"
    })
public final class ReplayCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "DIR", description = "directory of a replica")
    private Path dir;

    @Option(names = "--to", paramLabel = "POS", description = "start at this position (default: the last)")
    private Long to;

    @Option(
        names = "--until", paramLabel = "EXPRESSION", description = "start at the first match, such as 'users>=100'")
    private String until;

    @Option(names = "--break", paramLabel = "EXPRESSION", description = "a breakpoint for run; may be repeated")
    private List<String> breaks = List.of();

    @Option(
        names = "--command", paramLabel = "LINE", description = "execute this instead of a prompt; may be repeated")
    private List<String> commands = List.of();

    @Option(names = "--json", description = "print a JSON object per line")
    private boolean isJson;

    @Option(names = "--salvage", description = "treat corrupt data as the end of the log")
    private boolean isSalvage;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "overrides a limit or time of the log, such as master.usersMax=5000")
    private Map<String, String> overrides = Map.of();

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of());
    }

    @Override
    public Integer call()
    {
        if (dir == null)
        {
            throw ErrorCode.OPTION_INVALID.exception("no log given; usage: muster replay DIR, see --help");
        }
        final ReplicaFiles files = LogDirectory.open(dir);
        final PrintWriter err = spec.commandLine().getErr();
        try (ReplayedMaster master = new ReplayedMaster(files, EngineSettingsParser.override(overrides)))
        {
            if (isSalvage)
            {
                master.salvage();
            }
            master.withCheckpoints().onProgress((position) ->
            {
                err.printf(Locale.ROOT, "replaying, position %,d of %,d\r", position, master.lastPosition());
                err.flush();
            });
            final ReplayPrompt prompt = new ReplayPrompt(master, new ReplayPrinter(spec.commandLine().getOut(),
                isJson));
            begin(master, prompt);
            master.warnings().forEach((warning) -> err.println("muster: " + warning));
            if (master.hasMetSchema1())
            {
                err.println("muster: " + ReplayedMaster.SCHEMA_1_NOTE);
            }
            if (!commands.isEmpty())
            {
                execute(prompt);
            }
            else
            {
                prompt(prompt, err);
            }
        }
        return 0;
    }

    private void begin(final ReplayedMaster master, final ReplayPrompt prompt)
    {
        breaks.forEach((it) -> prompt.execute("break " + it));
        if (to != null || until == null)
        {
            prompt.execute("goto " + (to == null ? master.lastPosition() : to));
        }
        if (until != null)
        {
            prompt.execute("until " + until);
        }
    }

    private void execute(final ReplayPrompt prompt)
    {
        for (final String command : commands)
        {
            if (!prompt.execute(command))
            {
                return;
            }
        }
    }

    /** The history of the prompt is stored in the home directory, as by other tools for developers. */
    private static void prompt(final ReplayPrompt prompt, final PrintWriter err)
    {
        try (Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).build())
        {
            final LineReader reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("muster")
                .completer(new StringsCompleter(ReplayPrompt.COMPLETIONS))
                .variable(LineReader.HISTORY_FILE, Path.of(System.getProperty("user.home"), ".muster-history"))
                .build();
            boolean isOn = true;
            while (isOn)
            {
                isOn = execute(prompt, reader.readLine("replay> "), err);
            }
        }
        catch (final EndOfFileException | UserInterruptException end)
        {
            // End of input.
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static boolean execute(final ReplayPrompt prompt, final String line, final PrintWriter err)
    {
        try
        {
            return prompt.execute(line);
        }
        catch (final CodedException refusal)
        {
            err.println(refusal.getMessage());
            err.flush();
            return true;
        }
    }
}
