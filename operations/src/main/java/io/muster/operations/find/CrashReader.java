package io.muster.operations.find;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.crash.CrashLimits;
import io.muster.codecs.world.ServiceCalls;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads crashes from the masters. A crash is a record of the table {@code crashes}, with {@code stackTrace} and, if the
 * instance has a journal, with the command {@code replay}.
 */
public final class CrashReader
{
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./,:@+-]+");

    private final Records records;

    public CrashReader(final Records records)
    {
        this.records = records;
    }

    /** Creates a reader of the masters of a local cluster. */
    public CrashReader(final LocalCluster cluster)
    {
        this(new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER))));
    }

    /**
     * Returns the latest crashes, newest first.
     *
     * @param where conditions in the format of {@code muster find}.
     * @throws io.muster.node.error.CodedException OPTION_INVALID, QUERY_REFUSED, REPLICAS_UNREACHABLE.
     */
    public List<ObjectNode> newest(final String where, final int limit)
    {
        return records.find("crashes", where, "newest", limit).stream().map(this::completed).toList();
    }

    /**
     * Returns the crash of an instance.
     *
     * @throws io.muster.node.error.CodedException TARGET_UNKNOWN, REPLICAS_UNREACHABLE.
     */
    public ObjectNode of(final long instanceId)
    {
        return records.byId("crashes", instanceId).map(this::completed).orElseThrow(() ->
            ErrorCode.TARGET_UNKNOWN.exception("instance " + instanceId + " is not among the latest " +
                CrashLimits.CRASHES_MAX + " crashes"));
    }

    private ObjectNode completed(final ObjectNode crash)
    {
        final long instanceId = crash.path("id").asLong();
        final StringBuilder trace = new StringBuilder(crash.path("exception").asText());
        records.find("traces", "instance=" + instanceId, "id", CrashLimits.LINES_MAX)
            .forEach((line) -> trace.append('\n').append(line.path("line").asText()));
        crash.put("stackTrace", trace.toString());

        final String capture = crash.path("capture").asText();
        final String jars = crash.path("jars").asText();
        if (!capture.isEmpty() && ServiceCalls.isId(instanceId))
        {
            crash.put("replay", "./muster replay call " + instanceId + " " + quoted(capture));
        }
        else if (!capture.isEmpty() && !List.of("not-loaded", "engine").contains(crash.path("kind").asText()))
        {
            crash.put("replay", "./muster replay instance " + quoted(capture) + " --instance " + instanceId +
                (jars.isEmpty() || hasVersions() ? "" : " --games " + quoted(jars)));
        }
        return crash;
    }

    /** Then the capture has the version of the instance, whatever the node's jars contain now. */
    private boolean hasVersions()
    {
        return !records.find("versions", "", null, 1).isEmpty();
    }

    private static String quoted(final String path)
    {
        return PLAIN_WORD.matcher(path).matches() ? path : "'" + path.replace("'", "'\\''") + "'";
    }
}
