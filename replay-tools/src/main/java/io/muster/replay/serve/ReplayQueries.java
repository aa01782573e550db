package io.muster.replay.serve;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.Records;
import io.muster.replay.log.EntrySearch;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.log.LogReader;
import io.muster.replay.stat.CommandRates;
import io.muster.replay.stat.LogStatistics;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.text.BatchedMessages;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.SignificantEntries;

import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;

/** The data of the replay pages, as JSON. One thread at a time may use it. */
public final class ReplayQueries
{
    private static final int ROWS_MAX = 200;
    private static final int ENTRIES_MAX = 30;

    private final ReplayedMaster master;
    private final LogStatistics statistics = new LogStatistics();
    private final String ending;

    /** Reads the whole log once, for its statistics. */
    public ReplayQueries(final ReplayedMaster master)
    {
        this.master = master;
        final LogReader reader = new LogReader(master.files()).salvage();
        statistics.read(reader);
        ending = reader.corruption() == null ? reader.tornWrite() : reader.corruption();
    }

    /** Returns the statistics of the whole log, for the timeline. */
    public ObjectNode log()
    {
        final ObjectNode root = JSON.createObjectNode()
            .put("dir", master.files().dir().toString())
            .put("ending", ending)
            .put("first", master.firstPosition())
            .put("last", master.lastPosition())
            .put("beginMs", statistics.rates().beginMs())
            .put("intervalMs", statistics.rates().intervalMs());
        final CommandRates rates = statistics.rates();
        final ArrayNode intervals = root.putArray("rates");
        for (int i = 0; i < rates.size(); i++)
        {
            intervals.addObject().put("perSecond", rates.perSecond(i)).put("position", rates.lastPosition(i));
        }
        statistics.terms().forEach((term) -> root.withArray("terms").addObject().put("term", term.termId())
            .put("leader", term.leaderId()).put("position", term.position()).put("timeMs", term.timeMs()));
        master.files().snapshots().forEach((taken) -> root.withArray("snapshots").addObject()
            .put("position", taken.position()).put("timeMs", taken.consensusModule().timestamp()));
        statistics.gaps().forEach((it) -> root.withArray("gaps").addObject()
            .put("position", it.position()).put("timeMs", it.timeMs()).put("lengthMs", it.lengthMs()));
        return root;
    }

    /** Returns the numbers and the nodes at {@code position}, by default the last one. */
    public ObjectNode at(final Map<String, String> parameters)
    {
        final Records records = seek(parameters);
        final ObjectNode root = JSON.createObjectNode()
            .put("position", master.position())
            .put("users", master.engine().users())
            .put("detached", master.engine().usersDetached())
            .put("instances", master.engine().instances())
            .put("digest", Long.toHexString(master.engine().digest()));
        root.putArray("nodes").addAll(records.all("nodes", ""));
        return root;
    }

    /** Returns the records of {@code table} at {@code position} that match {@code where}. */
    public ObjectNode find(final Map<String, String> parameters)
    {
        final Records records = seek(parameters);
        final ObjectNode root = JSON.createObjectNode().put("position", master.position());
        final String table = parameters.getOrDefault("table", "users");
        root.putArray("rows").addAll(records.find(table, parameters.getOrDefault("where", ""), null, ROWS_MAX));
        return root;
    }

    private Records seek(final Map<String, String> parameters)
    {
        final long position = Long.parseLong(parameters.getOrDefault("position", Long.toString(master.lastPosition())));
        if (position != master.position())
        {
            master.seek(position);
        }
        return master.records();
    }

    /** Returns the messages after a position, without moving the replayed master. */
    public ObjectNode next(final Map<String, String> parameters)
    {
        final LogReader reader = new LogReader(master.files()).salvage();
        reader.seek(Long.parseLong(parameters.getOrDefault("position", Long.toString(master.firstPosition()))));
        final ObjectNode root = JSON.createObjectNode();
        final ArrayNode entries = root.putArray("entries");
        final BatchedMessages batch = new BatchedMessages();
        final StringBuilder text = new StringBuilder();
        final MessagePrinter message = new MessagePrinter(text, false);
        while (entries.size() < ENTRIES_MAX && reader.next())
        {
            final boolean isBatch = reader.entry().kind() == LogEntryKind.BATCH &&
                batch.wrapEntry(reader.entry().buffer(), reader.entry().offset(), reader.entry().length());
            while (isBatch && batch.next())
            {
                text.setLength(0);
                message.print(batch.buffer(), batch.offset(), batch.length());
                add(entries, reader, batch.nodeId() == 0 ? "operator" : "node " + batch.nodeId() + " #" + batch.seq(),
                    text.toString());
            }
            if (!isBatch && reader.entry().kind() != LogEntryKind.TICK)
            {
                add(entries, reader, reader.entry().kind().label(), reader.entry().description());
            }
        }
        return root;
    }

    /** Returns the end of the previous entry that is neither a tick nor a heartbeat. */
    public ObjectNode before(final Map<String, String> parameters)
    {
        final long position = Long.parseLong(parameters.getOrDefault("position", Long.toString(master.lastPosition())));
        return JSON.createObjectNode().put("position", EntrySearch.before(
            master.files(), master.firstPosition(), position, 1, new SignificantEntries()));
    }

    private static void add(
        final ArrayNode entries, final LogReader reader, final String from, final String text)
    {
        entries.addObject().put("position", reader.entry().position()).put("timeMs", reader.entry().timestampMs())
            .put("from", from).put("text", text);
    }
}
