package io.muster.console.rules;

import io.muster.match.json.JsonDocument;
import io.muster.match.json.Notes;
import io.muster.match.language.QueueDefinition;
import io.muster.match.offline.CapturedQueues;
import io.muster.match.offline.OfflineRun;
import io.muster.match.offline.RecordedTicket;
import io.muster.match.offline.TicketFile;
import io.muster.match.ticket.AttributeUsage;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the inputs of commands, and prints their notes to standard error. */
public final class RuleFiles
{
    /** A smaller file is read without a line of progress. */
    private static final int QUIET_TICKETS_MAX = 1_000;

    private RuleFiles()
    {
    }

    /** Reads a file of rules. {@code FILE#NAME} selects one of several rule sets. */
    public static QueueDefinition read(final Path file, final CommandSpec spec)
    {
        final String path = file.toString();
        final int mark = Files.exists(file) ? -1 : path.lastIndexOf('#');
        final QueueDefinition definition = mark <= 0 ? new QueueDefinition(JsonDocument.of(file)) :
            new QueueDefinition(JsonDocument.of(Path.of(path.substring(0, mark))), path.substring(mark + 1));
        note(definition.notes, spec);
        return definition;
    }

    /** Reads a file of tickets, and adds the notes about it and about its attributes to a list. */
    static List<RecordedTicket> readTickets(final Path file, final QueueDefinition definition,
        final List<String> allNotes, final CommandSpec spec)
    {
        final ProgressLine progress = new ProgressLine(spec.commandLine().getErr());
        final Notes notes = new Notes();
        final List<RecordedTicket> tickets = TicketFile.read(file, definition.rules, Runtime.getRuntime().maxMemory(),
            notes, (done) ->
            {
                if (done >= QUIET_TICKETS_MAX)
                {
                    progress.update(() -> done + " tickets read");
                }
            });
        progress.clear();
        final AttributeUsage usage = new AttributeUsage(definition.rules.attributesRead);
        tickets.forEach((ticket) -> ticket.players().forEach((player) -> usage.count(player.attributes())));
        final List<String> lines = Stream.concat(notes.lines().stream(), usage.notes().stream()).toList();
        note(lines, spec);
        allNotes.addAll(lines);
        return tickets;
    }

    /** Reads the capture of a match node, or those in the subdirectories {@code match-*}. */
    public static CapturedQueues readCaptures(final Path directory, final long explainedId, final CommandSpec spec)
    {
        final CapturedQueues captured = new CapturedQueues(explainedId);
        try (Stream<Path> children = Files.list(directory))
        {
            Stream.concat(Stream.of(directory), children.filter((it) -> it.getFileName().toString().startsWith("match"))
                .sorted()).filter(CaptureReader::isCapture).forEach(captured::read);
        }
        catch (final IOException ex)
        {
            throw ErrorCode.OPTION_INVALID.exception("cannot read the directory " + directory);
        }
        if (captured.queues.isEmpty())
        {
            throw ErrorCode.MATCH_TARGET_UNKNOWN.exception(directory + " has no capture with tickets");
        }
        note(captured.dropped() == 0 ? List.of() : List.of("the capture lacks " + captured.dropped() + " messages"),
            spec);
        return captured;
    }

    static void note(final List<String> notes, final CommandSpec spec)
    {
        notes.stream().distinct().forEach((note) -> spec.commandLine().getErr().println("note: " + note));
    }

    static OfflineRun run(final QueueDefinition definition, final List<RecordedTicket> tickets, final int explainedMax,
        final CommandSpec spec)
    {
        final ProgressLine progress = new ProgressLine(spec.commandLine().getErr());
        final OfflineRun run = new OfflineRun(definition, explainedMax).run(tickets,
            (done) -> progress.update(() -> done + " of " + tickets.size() + " tickets"));
        progress.clear();
        return run;
    }
}
