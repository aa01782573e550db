package io.muster.console.replay;

import io.muster.master.recording.ReplicaFiles;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.IdOrName;
import io.muster.replay.capture.CaptureDump;
import io.muster.replay.capture.CaptureFilter;
import io.muster.replay.capture.CaptureUser;
import io.muster.replay.dump.LogDump;
import io.muster.replay.dump.LogFilter;
import io.muster.replay.dump.UserIdLookup;
import io.muster.replay.log.LogComparison;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import io.muster.replay.text.MessageNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** The command {@code log dump}. */
@Command(
    name = "dump",
    header = "Print the log of a replica, or the capture of a node, a line per message, oldest first.",
    description = {
        "Reads the directory of a replica that is stopped, was killed or is still running, or a copy of it, and" +
            " changes nothing there. Each line has the position after the message, the leader's time (UTC), the" +
            " leadership term, the node, and the message as the schema names it. The end of one replica's log may" +
            " never have been committed: with --with and the other replicas, that part is marked.",
        "For the capture of another kind of node, a line has the log position known at that time, the time of" +
            " the machine, the direction, the connection or instance, the user and the message."
    },
    footer = {
        "  ./muster log dump data/master-0",
        "  ./muster log dump data/master-0 --from 4096 --type UserRequest --json",
        "  ./muster log dump data/master-0 --user 17 --with data/master-1",
        "  ./muster log dump data/session-1 --user Ada"
    })
public final class DumpCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "DIR", description = "directory of a replica, or of a node's capture")
    private Path dir;

    @Option(names = "--from", paramLabel = "POS", description = "only entries that end after this position; of a" +
        " capture, messages at a known log position of POS or higher")
    private Long from;

    @Option(names = "--to", paramLabel = "POS", description = "only entries that end at or before this position; of" +
        " a capture, messages at a known log position of POS or lower")
    private Long to;

    @Option(names = "--user", paramLabel = "U", description = "only messages about this user: an id, or a player's" +
        " name, which needs a first pass over all messages; name:42 for a name of digits")
    private String user;

    @Option(names = "--instance", paramLabel = "I", description = "only messages that name this instance")
    private long instanceId;

    @Option(names = "--node", paramLabel = "N", description = "only messages that this node sent; of a capture," +
        " that name it")
    private int nodeId;

    @Option(names = "--type", paramLabel = "T", description = "only this message, such as UserRequest, or one of:" +
        " tick, term, session-open, session-close, action; of a capture player-came, player-went, heartbeat," +
        " malformed, unknown")
    private String type;

    @Option(names = "--all", description = "ticks, heartbeats and probes too")
    private boolean isAll;

    @Option(names = "--with", paramLabel = "DIR", description = "another replica of the same cluster; may be repeated")
    private List<Path> others = List.of();

    @Option(names = "--salvage", description = "continue after corrupt data, as far as possible")
    private boolean isSalvage;

    @Option(names = "--json", description = "print a JSON object per line")
    private boolean isJson;

    @Override
    public Integer call()
    {
        if (LogDirectory.isCapture(dir))
        {
            dumpCapture();
            return 0;
        }
        final ReplicaFiles files = open();
        final LogReader reader = new LogReader(files);
        if (isSalvage)
        {
            reader.salvage();
        }
        if (from != null)
        {
            reader.seek(from);
        }
        final PrintWriter out = spec.commandLine().getOut();
        final LogDump dump = new LogDump(out, filter(files), isJson, committed(files));
        dump.run(reader, to == null ? Long.MAX_VALUE : to);
        out.flush();
        final PrintWriter err = spec.commandLine().getErr();
        err.printf(Locale.ROOT, "%,d lines of %,d entries with %,d commands%s%n", dump.shown(), dump.entries(),
            dump.commands(), isAll ? "" : "; --all shows ticks and heartbeats too");
        if (reader.tornWrite() != null)
        {
            err.println(reader.tornWrite());
        }
        if (reader.corruption() != null)
        {
            throw ErrorCode.LOG_CORRUPT.exception(reader.corruption());
        }
        return 0;
    }

    private ReplicaFiles open()
    {
        if (!Files.isDirectory(dir.resolve("archive")))
        {
            throw ErrorCode.NO_LOG.exception(dir + " is neither the directory of a master, which has an archive," +
                " nor the capture of a node, which has files *.cq4");
        }
        return LogDirectory.open(dir);
    }

    private void dumpCapture()
    {
        if (!others.isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception("--with is for logs, and " + dir + " is the capture of a node");
        }
        final PrintWriter err = spec.commandLine().getErr();
        try
        {
            final String typeIs = CaptureFilter.typeNamed(type);
            final CaptureUser captureUser = user == null ? null : CaptureUser.of(dir, user);
            if (captureUser != null && captureUser.isUnknown())
            {
                err.println("no user in " + dir + " had the name " + user +
                    "; a player that has logged in on another machine is found by its id");
            }
            new CaptureDump(spec.commandLine().getOut(), new CaptureFilter(from == null ? Long.MIN_VALUE : from,
                to == null ? Long.MAX_VALUE : to, captureUser, instanceId, nodeId, typeIs, isAll), isJson)
                .print(dir, isSalvage, err);
        }
        catch (final UncheckedIOException ex)
        {
            throw ErrorCode.LOG_CORRUPT.exception(dir + " cannot be read: " + ex.getCause() +
                " (a running node deletes its oldest files; try again)");
        }
    }

    private LogFilter filter(final ReplicaFiles files)
    {
        final IdOrName given = IdOrName.of(user == null ? "" : user);
        final Set<Long> ids = user == null ? null :
            given.mayBeId() ? Set.of(given.id()) : UserIdLookup.named(user, files);

        return new LogFilter(ids, given.mayBeId() ? null : given.text(), instanceId, nodeId, typeNamed(type), isAll);
    }

    private static String typeNamed(final String type)
    {
        if (type == null)
        {
            return null;
        }
        final boolean isWord = Stream.of(LogEntryKind.values())
            .anyMatch((kind) -> kind != LogEntryKind.BATCH && kind.label().equals(type));
        return isWord ? type : MessageNames.find(type).orElseThrow(() -> ErrorCode.OPTION_INVALID.exception(
            "--type: " + type + " is neither a message of the schema nor a kind of entry"));
    }

    /** Returns the position up to which a quorum of the given replicas has the same log as this one. */
    private long committed(final ReplicaFiles files)
    {
        if (others.isEmpty())
        {
            return Long.MAX_VALUE;
        }
        final List<Long> ends = new ArrayList<>();
        ends.add(files.log().stopPosition());
        others.forEach((other) -> ends.add(new LogComparison(files,
            LogDirectory.open(other)).findFirstDifference().commonEnd()));
        ends.sort(Comparator.reverseOrder());
        return ends.get(ends.size() / 2);
    }
}
