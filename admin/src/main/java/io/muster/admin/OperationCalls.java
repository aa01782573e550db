package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.admin.access.ViewedOperations;
import io.muster.codecs.OperationKind;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.cluster.OperationPlan;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.master.ClusterSnapshot;
import io.muster.operations.master.MasterPages;
import io.muster.operations.operate.DrainOptions;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.leader.LeaderChangeRequest;
import io.muster.operations.operate.node.HostedNodes;
import io.muster.operations.operate.node.NodeOperation;
import io.vertx.core.json.JsonObject;

import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Begins, shows and cancels operations. */
final class OperationCalls
{
    private static final String PATH = "/v1/operations/";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Queries accept numbers of up to 18 digits. */
    private static final long KEY_MAX = 1_000_000_000_000_000_000L;

    private static final long SNAPSHOT_MS = TimeUnit.MINUTES.toMillis(10);
    /** A roll has its plan after the parameters of the request, so that a console can resume it. */
    private static final String ROLL_PLAN = " nodes=.* sinceMs=\\d+$";
    /** A script may repeat a request of the web console. */
    private static final String VIA = "^via=\\w+";
    private static final long GRACE_MS = TimeUnit.SECONDS.toMillis(30);

    private final Set<Long> keysInUse = ConcurrentHashMap.newKeySet();
    private final LocalCluster cluster;
    private final OperationClient operations;
    private final AdminSettings settings;
    private final DirectCluster direct;

    OperationCalls(final LocalCluster cluster, final DirectCluster direct, final AdminSettings settings)
    {
        this.cluster = cluster;
        this.direct = direct;
        this.settings = settings;
        operations = direct.operations();
    }

    /**
     * Begins an operation. A repetition with the same key returns the same operation.
     *
     * @return 202 with the operation, which continues; 200 if it has ended.
     * @throws io.muster.node.error.CodedException the reason for which it was refused.
     */
    ApiReply begin(final ApiRequest request)
    {
        if (request.body().path("kind").asText().equals("drill") && !settings.areDrillsAllowed())
        {
            throw ErrorCode.API_NOT_CONFIGURED.exception("admin.drillsAllowed is false");
        }
        final long key = keyOf(request);
        if (!keysInUse.add(key))
        {
            throw ErrorCode.OPERATION_RUNNING.exception("a request with the same key is being handled");
        }
        try
        {
            final String parameters = parametersOf(request);
            final Operation operation = operations.find("key=" + key, 1).stream().findFirst()
                .map((known) -> requireSame(known, request, parameters))
                .orElseGet(() -> begin(request, (plain) ->
                    plain.withBy(request.caller().name()).withKey(key).withParameters(
                        plain.kind() == OperationKind.ROLL ? parameters + " " + plain.parameters() : parameters)));
            return replyOf(operation);
        }
        finally
        {
            keysInUse.remove(key);
        }
    }

    /** Returns 202 with an operation that continues, or 200 with one that has ended. */
    static ApiReply replyOf(final Operation operation)
    {
        return ApiReply.created(operation.isActive() ? HttpURLConnection.HTTP_ACCEPTED : HttpURLConnection.HTTP_OK,
            operation.row(), PATH + operation.id());
    }

    /** Returns the target and the options, for the audit and to recognize repetitions. */
    private static String parametersOf(final ApiRequest request)
    {
        final StringBuilder text = new StringBuilder();
        final Set<String> names = new TreeSet<>();
        request.body().fieldNames().forEachRemaining(names::add);
        names.stream().filter((name) -> !name.equals("kind") && !name.equals("reason")).forEach((name) ->
            text.append(' ').append(name).append('=').append(textOf(request.body().path(name))));
        // The plan of a roll has the same values, and there is no space for both.
        final boolean isRoll = request.body().path("kind").asText().equals("roll");
        return "via=" + request.via() + " role=" + request.caller().role().word() +
            (isRoll ? " request=" + Integer.toHexString(text.toString().hashCode()) : text);
    }

    /** The definition of a queue is too long for the log. */
    private static String textOf(final JsonNode value)
    {
        return value.isObject() ? Integer.toHexString(value.toString().hashCode()) : value.asText();
    }

    private static Operation requireSame(final Operation known, final ApiRequest request, final String parameters)
    {
        final String kind = request.body().path("kind").asText();
        if (!List.of(kind.split("-")).contains(known.kind()) ||
            !known.text("parameters").replaceFirst(ROLL_PLAN, "").replaceFirst(VIA, "")
                .equals(parameters.replaceFirst(VIA, "")))
        {
            throw ErrorCode.KEY_REUSED.exception("the key belongs to " + known + "; nothing was changed");
        }
        return known;
    }

    /** @param completion adds the operator, the parameters and the key to a request. */
    private Operation begin(final ApiRequest request, final UnaryOperator<OperationRequest> completion)
    {
        final OperationPlan plan = plan(request.caller(), request.body());
        final Operation begun = operations.begin(completion.apply(plan.request()));
        if (plan.stepsOrNull() == null)
        {
            // The processes are compared when the end is first read, and a client may ask much later.
            return begun.isActive() ? runInBackground(begun, () -> operations.awaitEnd(begun)) : begun;
        }
        return plan.withWarnings(
            plan.isLong() ? runInBackground(begun, () -> operations.run(begun, plan.stepsOrNull())) :
            operations.run(begun, plan.stepsOrNull()));
    }

    /** @throws io.muster.node.error.CodedException the precondition that does not hold. */
    private OperationPlan plan(final Caller caller, final JsonNode body)
    {
        final String reason = body.path("reason").asText();
        return switch (body.path("kind").asText())
        {
            case "snapshot" ->
            {
                final long waitMs = body.path("timeoutMs").asLong(SNAPSHOT_MS);
                yield new OperationPlan(OperationRequest.of(OperationKind.SNAPSHOT, OperationTarget.CLUSTER, reason)
                    .withTimeout(Duration.ofMillis(Math.max(waitMs, SNAPSHOT_MS))),
                    (operation, progress) ->
                        ClusterSnapshot.take(MasterPages.of(cluster), waitMs, progress::phase).result(), true);
            }
            case "start", "stop", "restart", "replace", "roll", "drill" ->
            {
                final NodeOperation change = nodeOperation(caller, body);
                yield new OperationPlan(change.request(), change.steps(), true);
            }
            case "promote", "demote" -> OperationPlan.ofMasters(
                OperationRequest.of(kindOf(body), OperationTarget.of(masterOf(body)), reason).withTimeout(TIMEOUT));
            default -> direct.plan(body);
        };
    }

    /**
     * Checks the preconditions of an operation, and changes nothing. The log makes further checks when it begins.
     *
     * @param needs the fields that each kind needs.
     */
    ApiReply check(final ApiRequest request, final JsonObject needs)
    {
        final ObjectNode body = request.arguments();
        try
        {
            OperationRules.requireFields(needs, body);
            if (kindOf(body) == OperationKind.START)
            {
                requireStopped(request.caller(), body.path("target").asText());
            }
            plan(request.caller(), body);
            final ObjectNode reply = body.objectNode().put("possible", true);
            return ApiReply.of(body.path("games").asBoolean() ? reply.set("games", direct.forecast(body)) : reply);
        }
        catch (final CodedException refusal)
        {
            return ApiReply.of(ApiProblem.of(0, refusal).toJson().retain("code", "detail").put("possible", false));
        }
    }

    private static OperationKind kindOf(final JsonNode body)
    {
        return OperationKind.valueOf(body.path("kind").asText().toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** A start would succeed without any effect. */
    private void requireStopped(final Caller caller, final String name)
    {
        final HostedNodes nodes = hostedNodes(caller.name(), "");
        if (nodes.startedMs(nodes.node(name)) != 0)
        {
            throw ErrorCode.STATE_CHANGED.exception("the process of " + name + " runs; restart it if it hangs");
        }
    }

    /** Reads the hosts file each time, so that new machines need no restart. */
    private HostedNodes hostedNodes(final String by, final String reason)
    {
        if (settings.hostsFile().isEmpty())
        {
            throw ErrorCode.API_NOT_CONFIGURED.exception("admin.hostsFile is not set, so no host agent is known");
        }
        return new HostedNodes(HostsFile.read(Path.of(settings.hostsFile())), by, reason);
    }

    private NodeOperation nodeOperation(final Caller caller, final JsonNode body)
    {
        final OperationKind kind = kindOf(body);
        final HostedNodes nodes = hostedNodes(caller.name(), body.path("reason").asText());
        final String target = body.path("target").asText();
        final String build = body.path("build").textValue();
        final Duration grace = Duration.ofMillis(body.path("graceMs").asLong(GRACE_MS));
        return switch (kind)
        {
            case START -> NodeOperation.start(nodes, nodes.node(target), build);
            case ROLL -> NodeOperation.roll(nodes, target, grace, build,
                Duration.ofMillis(body.path("settleMs").asLong(NodeOperation.SETTLE.toMillis())),
                Duration.ofMillis(body.path("timeoutMs").asLong(NodeOperation.TIMEOUT.toMillis())));
            case REPLACE -> NodeOperation.replace(
                nodes, nodes.node(target), nodes.node(body.path("by").asText()), DrainOptions.beforeStop(grace));
            case DRILL -> NodeOperation.drill(nodes, nodes.node(target));
            default -> NodeOperation.stop(kind, nodes, nodes.node(target),
                body.path("now").asBoolean() ? null : DrainOptions.beforeStop(grace), build);
        };
    }

    /** Carries out an operation on a thread of its own. The log contains its progress and its result. */
    static Operation runInBackground(final Operation begun, final Runnable execution)
    {
        final Thread thread = new Thread(() ->
        {
            try
            {
                execution.run();
            }
            catch (final CodedException ex)
            {
                System.err.println(begun + ": " + ex.report());
            }
        }, begun.toString());
        thread.setDaemon(true);
        thread.start();
        return begun;
    }

    /** @throws io.muster.node.error.CodedException the reason for which the leader cannot change now. */
    private LocalNode masterOf(final JsonNode body)
    {
        final String name = body.path("target").asText();
        final boolean isPromotion = kindOf(body) == OperationKind.PROMOTE;
        final Long expectedTerm = body.has("expectTerm") ? body.path("expectTerm").asLong() : null;
        LeaderChangeRequest.requirePossible(cluster, isPromotion ? name : null, expectedTerm);
        final LocalNode leader = cluster.leader().orElseThrow(() ->
            ErrorCode.NOBODY_LEADS.exception("no master leads at the moment"));
        if (!isPromotion && !name.isEmpty() && !leader.name().equals(name))
        {
            throw ErrorCode.STATE_CHANGED.exception(name + " does not lead; " + leader + " does");
        }
        return isPromotion ? cluster.nodes(ProcessKind.MASTER).stream()
            .filter((master) -> master.name().equals(name)).findFirst().orElseThrow() : leader;
    }

    /** @param hidden columns that the caller may not read. */
    ApiReply show(final ApiRequest request, final List<String> hidden)
    {
        final ObjectNode row = operations.find(idOf(request)).row();
        return ApiReply.of(hidden.isEmpty() ? row : ViewedOperations.hide(row));
    }

    ApiReply cancel(final ApiRequest request)
    {
        return ApiReply.of(operations.cancel(idOf(request), request.caller().name()).row());
    }

    private static long idOf(final ApiRequest request)
    {
        return Long.parseLong(request.parameter("operationId", "").replaceFirst("^op-", ""));
    }

    /** Keys of different tokens are independent. */
    private static long keyOf(final ApiRequest request)
    {
        try
        {
            final byte[] hash = MessageDigest.getInstance("SHA-256")
                .digest((request.caller().tokenId() + ":" + request.key()).getBytes(StandardCharsets.UTF_8));
            return 1 + Long.remainderUnsigned(ByteBuffer.wrap(hash).getLong(), KEY_MAX - 1);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
