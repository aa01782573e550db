package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.admin.access.RetryLaterException;
import io.muster.admin.access.StreamLimit;
import io.muster.admin.access.ViewedOperations;
import io.muster.admin.monitor.ClusterMonitor;
import io.muster.node.error.CodedException;
import io.muster.operations.find.Records;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.report.ClusterReport;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Server-sent events. Once a second the state of each topic is read, and sent as a whole if it has changed. The id of
 * an event is the log position or, if that has not grown, the next number. So a client that reconnects gets the topics
 * that have changed since its last one. Owned by the event loop.
 */
final class EventStreams
{
    private static final int INTERVAL_MS = 1_000;
    private static final int COMMENT_INTERVAL = 15;
    private static final int OPERATIONS = 20;
    private static final String MONITOR = "monitor";

    private final Map<String, Event> latest = new LinkedHashMap<>();
    private final List<Stream> streams = new ArrayList<>();
    private final Vertx vertx;
    private final ClusterMonitor monitor;
    private final ClusterReport report;
    private long lastId;
    private long ticks;
    private boolean isReading;

    private record Event(long id, String topic, JsonNode state)
    {
        String text()
        {
            return "id: " + id + "\nevent: " + topic + "\ndata: " + state + "\n\n";
        }
    }

    private record Stream(HttpServerResponse response, Set<String> topics, Caller owner, Supplier<Caller> check)
    {
        /** A client that reads too slowly is disconnected. It reconnects, and gets the present state. */
        void send(final String text)
        {
            if (response.writeQueueFull())
            {
                response.reset();
            }
            else if (!response.ended() && !response.closed())
            {
                response.write(text);
            }
        }
    }

    EventStreams(final Vertx vertx, final LocalCluster cluster, final ClusterMonitor monitor)
    {
        this.vertx = vertx;
        this.monitor = monitor;
        report = new ClusterReport(cluster);
        vertx.setPeriodic(INTERVAL_MS, (timer) -> tick());
    }

    /** Begins a stream. The response has its headers. @param check throws when the owner's access has ended. */
    void open(final RoutingContext context, final Caller owner, final Supplier<Caller> check)
    {
        if (context.response().closed())
        {
            // The client left while its token was checked, so no close handler would remove the stream.
            return;
        }
        StreamLimit.check(owner, streams.stream().map(Stream::owner).toList());
        final String topics = context.request().getParam("topics", "cluster,masters,nodes,operations");
        final Stream stream = new Stream(context.response(), new HashSet<>(List.of(topics.split(","))), owner, check);
        // It is only read while a stream has the topic, so it may be old. The next one comes within a second.
        latest.remove(MONITOR);
        streams.add(stream);
        context.response().closeHandler((closed) -> streams.remove(stream));
        // Without the second header, nginx keeps events back until its buffer is full.
        context.response().setChunked(true).putHeader("Content-Type", "text/event-stream")
            .putHeader("X-Accel-Buffering", "no").write("retry: 2000\n\n");
        final String last = context.request().getHeader("Last-Event-ID");
        long after = last != null && last.matches("\\d{1,18}") ? Long.parseLong(last) : -1;
        if (lastId > 0 && after > lastId)
        {
            stream.send("event: reset\ndata: {}\n\n");
            after = -1;
        }
        for (final Event event : latest.values())
        {
            if (event.id > after && stream.topics.contains(event.topic))
            {
                stream.send(event.text());
            }
        }
    }

    private void tick()
    {
        ticks++;
        if (ticks % COMMENT_INTERVAL == 0)
        {
            List.copyOf(streams).forEach((stream) -> stream.send(": \n\n"));
        }
        if (streams.stream().anyMatch((stream) -> stream.topics.contains(MONITOR)))
        {
            // It needs no worker, so that a slow master does not delay it.
            publish(JsonNodeFactory.instance.objectNode().set(MONITOR, monitor.state()));
        }
        if (!streams.isEmpty() && !isReading)
        {
            isReading = true;
            final List<Stream> present = List.copyOf(streams);
            vertx.executeBlocking(() -> read(present), false).onComplete((result) ->
            {
                isReading = false;
                if (result.succeeded())
                {
                    publish(result.result());
                }
            });
        }
    }

    /** Runs on a worker thread, since the masters may be slow. */
    private ObjectNode read(final List<Stream> present)
    {
        present.stream().filter((stream) -> !isPermitted(stream)).forEach((stream) -> stream.response.reset());
        final ObjectNode state = JsonNodeFactory.instance.objectNode();
        if (present.stream().anyMatch((stream) -> !stream.topics.equals(Set.of(MONITOR))))
        {
            readMasters(state);
        }
        return state;
    }

    private void readMasters(final ObjectNode state)
    {
        state.set("cluster", report.summary());
        state.set("masters", report.masters().path("items"));
        try
        {
            final Records records = new Records(monitor.replicas());
            state.set("nodes", array(records.all("nodes", "")));
            final List<ObjectNode> operations = records.find("operations", "", "newest", OPERATIONS);
            operations.forEach(ViewedOperations::hide);
            state.set("operations", array(operations));
        }
        catch (final CodedException ignore)
        {
            // No master replies, as the first two topics show.
        }
    }

    /** A revoked token ends its streams. */
    private static boolean isPermitted(final Stream stream)
    {
        try
        {
            stream.check.get();
            return true;
        }
        catch (final CodedException | RetryLaterException ex)
        {
            return false;
        }
    }

    private static ArrayNode array(final List<ObjectNode> rows)
    {
        return JsonNodeFactory.instance.arrayNode().addAll(rows);
    }

    private void publish(final ObjectNode state)
    {
        final long position = state.path("cluster").path("position").asLong();
        state.properties().forEach((topic) ->
        {
            final Event previous = latest.get(topic.getKey());
            if (previous == null || !previous.state.equals(topic.getValue()))
            {
                lastId = Math.max(lastId + 1, position);
                final Event event = new Event(lastId, topic.getKey(), topic.getValue());
                latest.put(event.topic, event);
                List.copyOf(streams).stream().filter((stream) -> stream.topics.contains(event.topic))
                    .forEach((stream) -> stream.send(event.text()));
            }
        });
    }
}
