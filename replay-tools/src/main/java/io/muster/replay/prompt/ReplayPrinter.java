package io.muster.replay.prompt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.operations.find.TextTable;
import io.muster.replay.log.LogEntry;
import io.muster.replay.state.ReplayedMaster;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

import static io.muster.node.text.PlainJson.JSON;

/** Prints the output of the prompt, as text or as a JSON object per line. */
public final class ReplayPrinter
{
    private final PrintWriter out;
    private final boolean isJson;

    public ReplayPrinter(final PrintWriter out, final boolean isJson)
    {
        this.out = out;
        this.isJson = isJson;
    }

    boolean isJson()
    {
        return isJson;
    }

    /** Prints a sentence. */
    void println(final String sentence)
    {
        out.println(isJson ? JSON.createObjectNode().put("sentence", sentence).toString() : sentence);
        out.flush();
    }

    /** Prints the position of the replay, and the size and digest of the state there. */
    void printPosition(final ReplayedMaster master)
    {
        final LogEntry entry = master.entry();
        if (isJson)
        {
            out.println(JSON.createObjectNode()
                .put("position", master.position())
                .put("users", master.engine().users())
                .put("instances", master.engine().instances())
                .put("digest", Long.toHexString(master.engine().digest())));
        }
        else
        {
            out.printf(Locale.ROOT, "position %,d of %,d%s: %,d users, %,d instances, digest %s%n", master.position(),
                master.lastPosition(), entry.termId() < 0 || entry.position() != master.position() ? "" :
                    ", " + Instant.ofEpochMilli(entry.timestampMs()) + ", term " + entry.termId(),
                master.engine().users(), master.engine().instances(), Long.toHexString(master.engine().digest()));
        }
        out.flush();
    }

    /** Prints the entry that was applied last, with its commands and events. */
    void printStep(final ReplayStep step)
    {
        final LogEntry entry = step.master().entry();
        if (isJson)
        {
            final ObjectNode root = JSON.createObjectNode()
                .put("position", entry.position())
                .put("timeMs", entry.timestampMs())
                .put("term", entry.termId())
                .put("kind", entry.kind().label())
                .put("outcome", String.valueOf(step.master().outcome()));
            step.messages().forEach((message) -> root.withArray(message.isEvent() ? "events" : "commands").addObject()
                .put("node", message.nodeId()).put("number", message.number())
                .set("message", parsed(message.text())));
            out.println(root);
        }
        else
        {
            out.printf(Locale.ROOT, "%,13d  %s  t%d  %s %s%s%n", entry.position(),
                Instant.ofEpochMilli(entry.timestampMs()), entry.termId(), entry.kind().label(), entry.description(),
                outcome(step));
            step.messages().forEach((message) -> out.printf(Locale.ROOT, "    %s node %d #%d  %s%n",
                message.isEvent() ? "to  " : "from", message.nodeId(), message.number(), message.text()));
        }
        out.flush();
    }

    /** Describes a batch that was refused or skipped, since it looks like any other. */
    private static String outcome(final ReplayStep step)
    {
        final ApplyResult outcome = step.master().outcome();
        return outcome == null || outcome == ApplyResult.APPLIED ? "" : outcome.isRefused() ?
            "refused: " + outcome.code() : outcome.name().toLowerCase(Locale.ROOT) + ", nothing applied";
    }

    private static JsonNode parsed(final String json)
    {
        try
        {
            return JSON.readTree(json);
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Prints a table of records. */
    void printRows(final List<ObjectNode> rows)
    {
        if (isJson)
        {
            out.println(JSON.createArrayNode().addAll(rows));
        }
        else if (rows.isEmpty())
        {
            out.println("no record matches at this position");
        }
        else
        {
            new TextTable(rows).print(out);
        }
        out.flush();
    }
}
