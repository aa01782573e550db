package io.muster.world.service;

import io.muster.codecs.CallFaultedEncoder;
import io.muster.codecs.Trigger;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Has a game node log the faults that throw nothing, and list them as crashes. */
final class FaultReports
{
    /** The least time between two equal faults of one release, whose repeats would push other crashes out. */
    private static final long PAUSE_MS = TimeUnit.MINUTES.toMillis(10);

    private final Map<String, Long> reportedMs = new HashMap<>();
    private final ServiceParts parts;

    FaultReports(final ServiceParts parts)
    {
        this.parts = parts;
    }

    /**
     * Reports the fault of a hook, a timer or a job. Other calls have a caller, which gets the refusal.
     *
     * @param runnerId of the game node whose capture has the call, or 0.
     */
    void report(final ServiceCall call, final Reply reply, final int runnerId)
    {
        final Request request = call.request;
        final int nodeId = runnerId > 0 ? runnerId : parts.catalog.anyNode();
        if (request.isCheck() || Catalog.Method.isCallable(request.trigger()) ||
            request.trigger() == Trigger.ASKED || nodeId == 0)
        {
            return;
        }
        final String subject = (request.trigger() + " " + request.name()).strip();
        final String label = call.label.contains(".") ? call.label : call.label + ".method";
        reportedMs.values().removeIf((it) -> Math.abs(parts.nowMs() - it) >= PAUSE_MS);
        if (reportedMs.putIfAbsent(subject + reply.code() + parts.catalog.release(), parts.nowMs()) == null)
        {
            parts.outbox.send(nodeId, (buffer, header) -> new CallFaultedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(call.id).code(reply.code()).label(label).detail(subject + " of account " +
                Books.accountOf(request.owner()) + " waits, see ./muster work list: " + reply.explanation()).limit());
        }
    }
}
