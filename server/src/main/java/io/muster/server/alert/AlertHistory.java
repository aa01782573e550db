package io.muster.server.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The alerts of which one receiver knows, or has yet to learn. It reads no clock: time is the sum of the intervals
 * between checks, so that a pause or a step of the clock neither begins nor ends an alert.
 * <p>
 * The end of an alert is sent after a quiet time. An alert that returns within a day needs a longer quiet time, so a
 * condition that comes and goes soon counts as one long alert.
 */
final class AlertHistory
{
    /** Most alerts from counters also appear for a moment while a node starts, or after a pause. */
    private static final long HOLD_MS = 30_000;
    /** A server that was off for a while makes its overdue backup soon after the start. */
    private static final long BACKUP_HOLD_MS = TimeUnit.MINUTES.toMillis(15);
    private static final long QUIET_MS_MIN = TimeUnit.MINUTES.toMillis(1);
    private static final long QUIET_MS_MAX = TimeUnit.HOURS.toMillis(12);
    private static final int QUIET_FACTOR = 10;
    private static final long FORGET_MS = TimeUnit.DAYS.toMillis(1);

    private final Map<String, AlertCourse> byKey = new LinkedHashMap<>();

    private enum AlertPhase
    {
        /** The receiver knows of no such alert. */
        IDLE,
        /** The beginning must be sent, even if the alert has ended meanwhile. */
        DUE,
        SENT
    }

    private static final class AlertCourse
    {
        JsonNode alert;
        AlertPhase phase = AlertPhase.IDLE;
        /** The quiet time of the latest beginning, or 0. */
        long quietMs;
        long raisedMs;
        long absentMs;
    }

    /** @param saved the result of {@link #toJson} before the start, or a missing node. */
    AlertHistory(final JsonNode saved)
    {
        for (final JsonNode entry : saved)
        {
            final AlertCourse course = courseOf(entry.path("alert"));
            course.quietMs = entry.path("quietMs").asLong();
            course.phase = switch (entry.path("phase").asText())
            {
                case "DUE" -> AlertPhase.DUE;
                case "SENT" -> AlertPhase.SENT;
                default -> AlertPhase.IDLE;
            };
        }
    }

    /**
     * Takes the alerts that are raised now.
     *
     * @param mayBegin false while another server sends the new alerts.
     * @param mayEnd   false for an alert whose absence proves nothing at present.
     */
    void onCheck(
        final List<JsonNode> raised, final long intervalMs, final boolean mayBegin, final Predicate<JsonNode> mayEnd)
    {
        final List<AlertCourse> present = raised.stream().map(this::courseOf).toList();
        for (final AlertCourse course : byKey.values())
        {
            final boolean isRaised = present.contains(course);
            course.absentMs = isRaised || !mayEnd.test(course.alert) ? 0 : course.absentMs + intervalMs;
            course.raisedMs = isRaised && mayBegin ? course.raisedMs + intervalMs : 0;
            if (course.phase == AlertPhase.IDLE && course.raisedMs > holdMsOf(course.alert))
            {
                course.phase = AlertPhase.DUE;
                course.quietMs = Math.max(QUIET_MS_MIN, Math.min(QUIET_MS_MAX, QUIET_FACTOR * course.quietMs));
            }
        }
        byKey.values().removeIf((course) -> course.phase == AlertPhase.IDLE && !present.contains(course) &&
            (course.quietMs == 0 || course.absentMs > FORGET_MS));
    }

    /** Returns the entry of an alert, with the latest advice. */
    private AlertCourse courseOf(final JsonNode alert)
    {
        final AlertCourse course = byKey.computeIfAbsent(
            alert.path("target").asText() + " " + alert.path("text").asText(), (key) -> new AlertCourse());
        course.alert = alert;
        return course;
    }

    private static long holdMsOf(final JsonNode alert)
    {
        return AlertKind.ofRule(alert.path("name").asText()).filter(AlertKind::isReported)
            .map((kind) -> kind == AlertKind.BACKUP_OLD ? BACKUP_HOLD_MS : 0).orElse(HOLD_MS);
    }

    /** Sends all that is due. @throws IOException at the first failure; the next call continues there. */
    void deliver(final String server, final AlertChannel channel) throws IOException
    {
        for (final AlertCourse course : byKey.values())
        {
            if (course.phase == AlertPhase.DUE)
            {
                channel.send(new Notification(server, course.alert, false));
                course.phase = AlertPhase.SENT;
            }
            if (course.phase == AlertPhase.SENT && course.absentMs >= Math.max(QUIET_MS_MIN, course.quietMs))
            {
                channel.send(new Notification(server, course.alert, true));
                course.phase = AlertPhase.IDLE;
            }
        }
    }

    /** Returns what must outlive a restart. It lacks the advice of sent alerts, whose numbers change all the time. */
    JsonNode toJson()
    {
        final ArrayNode entries = JSON.createArrayNode();
        byKey.values().stream().filter((course) -> course.quietMs > 0).forEach((course) ->
        {
            final ObjectNode alert = entries.addObject().put("phase", course.phase.name())
                .put("quietMs", course.quietMs).putObject("alert");
            course.alert.forEachEntry(alert::set);
            if (course.phase != AlertPhase.DUE)
            {
                alert.remove("advice");
            }
        });
        return entries;
    }
}
