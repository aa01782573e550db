package io.muster.console.replay;

import io.muster.master.recording.ReplicaFiles;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.incident.Incident;
import io.muster.replay.incident.Incident.IncidentEntry;
import io.muster.replay.log.EntrySearch;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.state.ReplayedMaster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** The command {@code replay extract}. */
@Command(
    name = "extract",
    header = "Write a part of a log, and the state before it, to a file that a unit test can replay.",
    footer = "  ./muster replay extract data/master-0 --around 65536 --out incident.muster")
public final class ExtractCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIR", description = "directory of a replica")
    private Path dir;

    @Option(names = "--around", required = true, paramLabel = "POS", description = "a position of the log")
    private long around;

    @Option(names = "--before", paramLabel = "N", defaultValue = "1000", description = "entries before it")
    private int before;

    @Option(names = "--after", paramLabel = "N", defaultValue = "200", description = "entries after it")
    private int after;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "file to write")
    private Path out;

    @Option(
        names = "--set", paramLabel = "NAME=VALUE", description = "overrides a limit or time of the log")
    private Map<String, String> overrides = Map.of();

    @Override
    public Integer call()
    {
        if (before < 0 || after < 0)
        {
            throw ErrorCode.OPTION_INVALID.exception("--before and --after must not be negative");
        }
        final ReplicaFiles files = LogDirectory.open(dir);
        LogDirectory.rejectInside(dir, out);
        try (ReplayedMaster master = new ReplayedMaster(files, EngineSettingsParser.override(overrides)))
        {
            final Incident incident = extract(master, around, before, after);
            incident.write(out);
            spec.commandLine().getOut().printf(Locale.ROOT, "%s: %,d entries from position %,d on, %,d bytes%n",
                out, incident.entries().size(), incident.from(), Files.size(out));
            return 0;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Returns the entries around a position, and the state before them.
     *
     * @throws CodedException NOT_IN_LOG.
     */
    static Incident extract(final ReplayedMaster master, final long around, final int before, final int after)
    {
        if (around < master.firstPosition() || around > master.lastPosition())
        {
            throw ErrorCode.NOT_IN_LOG.exception("position " + around + " cannot be shown: the log has positions " +
                master.firstPosition() + " to " + master.lastPosition());
        }
        master.seek(EntrySearch.before(
            master.files(), master.firstPosition(), around, before, (entry) -> true));
        final long from = master.position();
        final List<byte[]> state = new ArrayList<>();
        if (from > 0)
        {
            master.engine().writeSnapshot((buffer, offset, length) ->
            {
                final byte[] record = new byte[length];
                buffer.getBytes(offset, record);
                state.add(record);
            });
        }
        final List<IncidentEntry> entries = new ArrayList<>();
        int behind = 0;
        while (master.stepUpTo(around))
        {
            add(entries, master.entry());
        }
        while (behind < after && master.step())
        {
            behind++;
            add(entries, master.entry());
        }
        return new Incident(
            from, state, entries, master.engine().digest(), EngineSettingsParser.initialOf(master.files().dir()), true);
    }

    private static void add(final List<IncidentEntry> entries, final LogEntry entry)
    {
        final byte[] bytes = switch (entry.kind())
        {
            case BATCH -> new byte[entry.length()];
            case TICK -> new byte[0];
            case TERM -> ByteBuffer.allocate(Integer.BYTES).putInt(entry.leaderId()).array();
            default -> null;
        };
        if (entry.kind() == LogEntryKind.BATCH)
        {
            entry.buffer().getBytes(entry.offset(), bytes);
        }
        if (bytes != null)
        {
            entries.add(new IncidentEntry(entry.kind(), entry.position(), entry.timestampMs(), bytes));
        }
    }
}
