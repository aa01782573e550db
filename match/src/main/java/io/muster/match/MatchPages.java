package io.muster.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.QueueState;
import io.muster.codecs.RangeAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.QueueRoute;
import io.muster.codecs.match.TicketPoints;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.queue.MatchQueue;
import io.muster.match.queue.QueueInspector;
import io.muster.match.queue.QueueRegistry;
import io.muster.match.queue.TicketInspector;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.metrics.MetricsText;
import io.muster.node.status.HttpPageServer.PageHandler;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.status.StatusPage;
import io.muster.node.time.RunTimeout;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The pages of a match node for operators. Each hands its work to the agent and waits. A reply is JSON: a result, or an
 * {@code error} with the name of its code.
 */
final class MatchPages
{
    private static final int REPLY_S = 4;
    private static final Map<String, String> GAUGES = new TreeMap<>(Map.of("tickets_waiting", "ticketsWaiting",
        "players_waiting", "playersWaiting", "wait_p50_seconds", "waitP50Ms", "wait_p95_seconds", "waitP95Ms",
        "wait_p99_seconds", "waitP99Ms", "expected_wait_error_p50_seconds", "expectedWaitErrorP50Ms", "quality",
        "quality", "epoch", "epoch"));

    private final MatchAgent agent;
    private final Runnable wake;

    /** @param wake ends the sleep of the agent's thread. */
    MatchPages(final MatchAgent agent, final Runnable wake)
    {
        this.agent = agent;
        this.wake = wake;
    }

    StatusPage addTo(final StatusPage page)
    {
        return page.metrics(this::metrics).command("/match/queues", page((request, reply) -> reply.accept(status())))
            .command("/match/explain", page(this::explain)).command("/match/put", QueueDefinition.BYTES_MAX,
            page(this::put)).command("/match/state", page(this::changeState)).command("/match/split", page(this::split))
            .command("/match/replace", page(this::replace)).command("/match/tickets", page(this::tickets));
    }

    private PageHandler page(final BiConsumer<PageRequest, Consumer<Object>> handler)
    {
        return request ->
        {
            final Object result = call((reply) -> handler.accept(request, reply));
            return result == null ? PageReply.of(503, "no result in time\n") :
                PageReply.of(200, "application/json", JSON.writeValueAsString(result));
        };
    }

    /** Returns null if the agent or the master does not reply in time. */
    private Object call(final Consumer<Consumer<Object>> task)
    {
        final CompletableFuture<Object> result = new CompletableFuture<>();
        final boolean isSubmitted = agent.isRegistered() && agent.submit(() -> run(task, result::complete));
        wake.run();
        return isSubmitted ? RunTimeout.completeAfter(result, null, REPLY_S, TimeUnit.SECONDS).join() : null;
    }

    private static void run(final Consumer<Consumer<Object>> task, final Consumer<Object> reply)
    {
        try
        {
            task.accept(reply);
        }
        catch (final CodedException ex)
        {
            reply.accept(
                Map.of("error", ex.error(), "sentence", ex.getMessage().substring(ex.error().code().length() + 1)));
        }
    }

    private List<ObjectNode> status()
    {
        return agent.queues.all().stream().map((queue) -> new QueueInspector(queue).status()).toList();
    }

    private void explain(final PageRequest request, final Consumer<Object> reply)
    {
        final long id = Long.parseLong(parameter(request, "id", "[0-9]{1,18}"));
        reply.accept(agent.queues.all().stream().map((queue) -> new QueueInspector(queue).explain(id))
            .filter((lines) -> !lines.isEmpty()).toList());
    }

    /** Replies with a list for the named queue, or for each queue if the name is empty. */
    private void tickets(final PageRequest request, final Consumer<Object> reply)
    {
        final int rowsMax = Integer.parseInt(parameter(request, "limit", "[1-9][0-9]{0,2}|1000"));
        final QueueRoute named = parameter(request, "queue", ".*").isEmpty() ? null : routeOf(request);
        reply.accept(agent.queues.all().stream().filter((queue) -> named == null || queue.route == named)
            .map((queue) -> new TicketInspector(queue).list(rowsMax)).toList());
    }

    /** Replies with the version in force. An unchanged definition makes no new one, so a request can be repeated. */
    private void put(final PageRequest request, final Consumer<Object> reply)
    {
        final long name = QueueRegistry.nameOf(parameter(request, "queue", ".*"));
        final QueueDefinition definition = QueueRegistry.read(new JsonDocument("the definition", request.body()));
        final MatchQueue present = agent.queues.get(name);
        if (present != null && Arrays.equals(present.definition.bytes(), definition.bytes()))
        {
            reply.accept(present.version);
            return;
        }
        final Consumer<RefusalCode> onResult = (code) ->
            reply.accept(code == RefusalCode.NONE ? (Object)agent.queues.versionOf(name) : code);
        agent.host.commands.putQueue(name, agent.queues.versionOf(name), definition, onResult);
    }

    private void changeState(final PageRequest request, final Consumer<Object> reply)
    {
        agent.host.commands.changeQueue(QueueRegistry.nameOf(parameter(request, "queue", ".*")),
            QueueState.valueOf(parameter(request, "state", "OPEN|PAUSED|DELETED")), reply::accept);
    }

    private void split(final PageRequest request, final Consumer<Object> reply)
    {
        final double key = Double.parseDouble(parameter(request, "at", "-?[0-9]+(\\.[0-9]+)?(E-?[0-9]+)?"));
        agent.host.commands.changeRanges(routeOf(request), RangeAction.SPLIT, TicketPoints.lowestOf(key),
            reply::accept);
    }

    private void replace(final PageRequest request, final Consumer<Object> reply)
    {
        agent.host.commands.replace(routeOf(request), Integer.parseInt(parameter(request, "node", "[0-9]{1,9}")),
            Integer.parseInt(parameter(request, "by", "[0-9]{1,9}")), reply::accept);
    }

    private QueueRoute routeOf(final PageRequest request)
    {
        final String name = parameter(request, "queue", ".*");
        final MatchQueue queue = agent.queues.get(QueueRegistry.nameOf(name));
        if (queue == null)
        {
            throw ErrorCode.MATCH_TARGET_UNKNOWN.exception("there is no queue " + name);
        }
        return queue.route;
    }

    private static String parameter(final PageRequest request, final String name, final String form)
    {
        final String value = request.parameters().getOrDefault(name, "");
        if (!value.matches(form))
        {
            throw ErrorCode.OPTION_INVALID.exception(name + " cannot be '" + value + "'");
        }
        return value;
    }

    private void metrics(final MetricsText text)
    {
        final JsonNode queues = JSON.valueToTree(call((reply) -> reply.accept(status())));
        GAUGES.forEach((name, key) -> queues.forEach((queue) ->
            text.metric("muster_queue_" + name, name.replace('_', ' ') + " of a queue on this node").add(
                queue.get(key).asDouble() / (key.endsWith("Ms") ? 1_000 : 1), "queue", queue.get("queue").asText())));
    }
}
