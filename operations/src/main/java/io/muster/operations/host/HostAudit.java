package io.muster.operations.host;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.disk.DurableFiles;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The file in which a host agent records what was requested, refused and done: one JSON object a line. A record is on
 * the disk before its method returns. After a rotation the first record names the file that was deleted. Any thread may
 * use it.
 */
final class HostAudit
{
    private static final LogRotation ROTATION = new LogRotation(16 << 20, 9);

    private final Path file;
    private final LogRotation rotation;

    HostAudit(final Path directory)
    {
        this(directory, ROTATION);
    }

    HostAudit(final Path directory, final LogRotation rotation)
    {
        file = directory.resolve("host-audit.jsonl");
        this.rotation = rotation;
    }

    /**
     * Records a request. Without the record nothing is done.
     *
     * @param outcome accepted, or the reason of a refusal.
     * @throws IOException if the file cannot be written.
     */
    void request(final HostRequest request, final String outcome) throws IOException
    {
        write(line(request.action(), request.process())
            .put("build", request.build())
            .put("by", request.by())
            .put("reason", request.reason())
            .put("outcome", outcome));
    }

    /** Records what the agent has done. */
    void done(final String process, final String what) throws IOException
    {
        write(line("done", process).put("outcome", what));
    }

    private static ObjectNode line(final String action, final String process)
    {
        return JSON.createObjectNode().put("time", Instant.now().toString()).put("action", action)
            .put("process", process);
    }

    private synchronized void write(final ObjectNode line) throws IOException
    {
        if (rotation.isFull(file))
        {
            DurableFiles.append(file, line("done", "").put("outcome", rotation.rename(file)) + "\n");
        }
        DurableFiles.append(file, line + "\n");
    }
}
