package io.muster.operations.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.RecordFinder;
import io.muster.operations.find.RecordQuery;
import io.muster.operations.find.Records;
import io.muster.operations.find.Replicas;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.progress.WaitNotice;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Begins, finds and cancels the operations of a cluster. They are entries of the log, so they survive this process.
 * <pre>
 *     final Operation backup = client.run(OperationRequest.of(OperationKind.BACKUP, OperationTarget.CLUSTER, reason),
 *         (operation, progress) -> copyAll(progress));
 * </pre>
 */
public final class OperationClient implements Operations
{
    /** The longest silence of an executor before another process may continue its operation. */
    static final int LEASE_MS = 15_000;
    /** Nothing renews this lease, which outlasts the attempts with several world nodes. */
    private static final int BRIEF_LEASE_MS = 60_000;
    static final long APPLIED_MS = 5_000;

    private final LocalCluster cluster;
    private final WaitNotice notice;
    private final RestartWatch restarts;
    private final AtomicLong executor = new AtomicLong();

    /** Creates a client for the steps of an operation and for tools. It prints nothing, and looks for no restarts. */
    public OperationClient(final LocalCluster cluster)
    {
        this.cluster = cluster;
        notice = WaitNotice.NONE;
        restarts = new RestartWatch(Map::of, notice);
    }

    /** Creates a client for an operator. @param processes returns the nodes whose restarts a result names. */
    public OperationClient(final LocalCluster cluster, final Supplier<LocalCluster> processes, final WaitNotice notice)
    {
        this.cluster = cluster;
        this.notice = notice;
        restarts = new RestartWatch(() -> ProcessRun.readAll(processes.get()), notice);
    }

    /** The work of an operation. It throws a CodedException if it fails. */
    @FunctionalInterface
    public interface OperationSteps
    {
        /** Carries out the operation. Returns its result, a short text for the audit. */
        String run(Operation operation, OperationProgress progress);
    }

    /**
     * Begins an operation, carries it out and records its end.
     *
     * @return the ended operation: done, or cancelled.
     * @throws CodedException as {@link #begin}; OPERATION_TAKEN; or the failure of the steps.
     */
    public Operation run(final OperationRequest request, final OperationSteps steps)
    {
        return run(begin(request), steps);
    }

    /** Carries out an operation that {@link #begin} has returned, and records its end. */
    public Operation run(final Operation begun, final OperationSteps steps)
    {
        final OperationExecutor execution = new OperationExecutor(this, begun);
        return notice.during(execution::toString, () -> execution.run(steps));
    }

    /**
     * Records short steps with two requests to the masters. The steps must be harmless if another process runs them for
     * the same key.
     *
     * @return the id of the operation; empty if its key has been used, or the masters refuse or do not reply.
     * @throws CodedException the failure of the steps.
     */
    public OptionalLong runBriefly(final OperationRequest request, final Supplier<String> steps)
    {
        final JsonNode begun =
            trySend("/operations?" + request.query() + "&leaseMs=" + BRIEF_LEASE_MS + "&executor=" + executor())
            .orElse(MissingNode.getInstance());
        if (!begun.path("state").asText().equals("running"))
        {
            return OptionalLong.empty();
        }

        final long id = begun.path("id").asLong();
        try
        {
            return end(id, "done", steps.get()) ? OptionalLong.of(id) : OptionalLong.empty();
        }
        catch (final RuntimeException ex)
        {
            end(id, "failed", ex.getMessage());
            throw ex;
        }
    }

    /**
     * Records a change that does not depend on the masters. Nothing is recorded while no master leads.
     *
     * @param change the parameters of the entry.
     */
    public void note(final OperationKind kind, final String change, final String by)
    {
        if (cluster.leader().isPresent())
        {
            runBriefly(
                OperationRequest.of(kind, OperationTarget.CLUSTER, "").withParameters(change).withBy(by), () -> "");
        }
    }

    private boolean end(final long id, final String state, final String result)
    {
        return report(id, "&state=" + state + "&phase=" + OperationRequest.encode(OperationExecutor.phaseOf(result)))
            .filter((reply) -> reply.path("code").asText().equals("NONE")).isPresent();
    }

    /** Does the same as {@link #run} for steps that show their progress themselves. */
    public Operation runWithoutNotice(final Operation begun, final OperationSteps steps)
    {
        return new OperationExecutor(this, begun).run(steps);
    }

    /**
     * Continues a paused operation, whose executor was lost or left the rest to another process.
     *
     * @throws CodedException as {@link #run}.
     */
    public Operation resume(final long id, final OperationSteps steps)
    {
        return run(takeOver(id, OperationRequest.operator()), steps);
    }

    /** Becomes the executor of a paused operation. @throws CodedException OPERATION_TAKEN or OPERATION_ENDED. */
    public Operation takeOver(final long id, final String by)
    {
        final Operation operation = find(id);
        requireAccepted(update(id, "&state=running&done=" + operation.number("done") + "&total=" +
            operation.number("total") + "&phase=" + OperationRequest.encode(operation.text("phase"))), id);
        note(OperationKind.START, "resume " + operation, by);
        return operation;
    }

    /**
     * Begins an operation without carrying it out. A change of the leader is carried out by the masters; for all others
     * use {@link #run}.
     *
     * @throws CodedException OPERATION_RUNNING, OPERATIONS_FULL, KEY_REUSED, NOBODY_LEADS, RESULT_UNKNOWN or
     *                        CLUSTER_TOO_OLD.
     */
    public Operation begin(final OperationRequest request)
    {
        cluster.leader().flatMap(cluster::status).ifPresent(NodeStatus::requireServedLevel);
        if (request.kind() == OperationKind.DEPLOY || request.kind() == OperationKind.ROLLBACK)
        {
            // No command continues an interrupted deployment, and its lock must not keep out a rollback.
            find("state=paused", ACTIVE_MAX).stream().filter((it) -> it.kind().matches("deploy|rollback"))
                .forEach((it) -> trySend(cancellationOf(it.id(), request.by())));
        }
        final long id = restarts.watch(request, () -> submit(request));
        // A replica that replies may not have applied the request yet.
        Await.within(APPLIED_MS, () -> !find("id=" + id, 1).isEmpty());
        final Operation operation = find(id);
        if (operation.state().equals("refused"))
        {
            throw refusalOf(operation);
        }
        return operation;
    }

    /** Returns the id of the operation. */
    private long submit(final OperationRequest request)
    {
        final JsonNode reply = send("/operations?" + switch (request.kind())
        {
            case PROMOTE, DEMOTE, DRAIN, KICK, CLOSE_INSTANCE, MOVE -> "";
            default -> "leaseMs=" + LEASE_MS + "&executor=" + executor() + "&";
        } + request.query());
        if (reply.path("code").asText().equals("OPERATION_KEY_REUSED"))
        {
            throw new CodedException(ErrorCode.KEY_REUSED,
                "the key " + request.key() + " belongs to another operation; nothing was changed");
        }
        return reply.path("id").asLong();
    }

    private CodedException refusalOf(final Operation refused)
    {
        if (refused.kind().equals("move") && !refused.text("code").matches("INSTANCE_UNKNOWN|OPERATIONS_FULL"))
        {
            return ErrorCode.MOVE_REFUSED.exception(OperationText.ofMove(refused) + "; nothing was changed");
        }
        final CodedException drain = DrainRefusal.of(refused);
        if (drain != null)
        {
            return drain;
        }
        if (refused.text("code").endsWith("_UNKNOWN"))
        {
            return new CodedException(ErrorCode.TARGET_UNKNOWN,
                "there is no such " + (refused.kind().equals("kick") ? "user" : "instance") + "; nothing was changed");
        }
        final long blockedBy = refused.number("blockedBy");
        return blockedBy == 0 ?
            new CodedException(ErrorCode.OPERATIONS_FULL, "too many operations are active; nothing was changed") :
            new CodedException(ErrorCode.OPERATION_RUNNING, OperationText.describe(find(blockedBy)) +
                " must end first; nothing was changed");
    }

    @Override
    public Operation cancel(final long id, final String by)
    {
        requireAccepted(send(cancellationOf(id, by)), id);
        return find(id);
    }

    private static String cancellationOf(final long id, final String by)
    {
        return "/operations/cancel?id=" + id + "&by=" + OperationRequest.encode(by);
    }

    @Override
    public Operation find(final long id)
    {
        return restarts.complete(find("id=" + id, 1).stream().findFirst().orElseThrow(() -> unknown(id)));
    }

    @Override
    public List<Operation> find(final String where, final int rowsMax)
    {
        return query(where, rowsMax).rows().stream().map(this::named).toList();
    }

    /** Returns the kind of a registered node, such as {@code session}, or an empty text. */
    String kindOfNode(final long nodeId)
    {
        return new Records(new Replicas(cluster, cluster.nodes(ProcessKind.MASTER))).byId("nodes", nodeId)
            .map((row) -> row.path("kind").asText()).orElse("");
    }

    @Override
    public long position()
    {
        return query("", 1).position();
    }

    private RecordFinder query(final String where, final int rowsMax)
    {
        return new RecordFinder(new Replicas(cluster, masters()))
            .find(new RecordQuery("operations", where, "newest", false), rowsMax);
    }

    @Override
    public WaitNotice notice()
    {
        return notice;
    }

    /** The log knows nodes by their ids, and operators by their names. */
    private Operation named(final ObjectNode row)
    {
        cluster.nodes().stream().filter((node) -> node.spec().kind() != ProcessKind.MASTER)
            .filter((node) -> row.path("target").asText().equals("node-" + node.spec().nodeId()))
            .findFirst().ifPresent((node) -> row.put("target", node.name()));
        return new Operation(row);
    }

    /** Sends a report of the executor. Returns the reply, or empty if no master replied. */
    Optional<JsonNode> report(final long id, final String fields)
    {
        return trySend("/operations/update?id=" + id + "&executor=" + executor() + fields);
    }

    private JsonNode update(final long id, final String fields)
    {
        return report(id, fields).orElseThrow(this::unconfirmed);
    }

    /** @throws CodedException the reason for which the leader refused a message about an operation. */
    static void requireAccepted(final JsonNode reply, final long id)
    {
        switch (reply.path("code").asText())
        {
            case "NONE" ->
            {
                // The leader has applied it.
            }
            case "OPERATION_UNKNOWN" -> throw unknown(id);
            case "OTHER_EXECUTOR" ->
                throw new CodedException(ErrorCode.OPERATION_TAKEN, "another process carries out op-" + id);
            default -> throw new CodedException(ErrorCode.OPERATION_ENDED,
                "op-" + id + " has already ended: " + reply.path("state").asText());
        }
    }

    private static CodedException unknown(final long id)
    {
        return new CodedException(ErrorCode.OPERATION_UNKNOWN, "there is no operation op-" + id);
    }

    private JsonNode send(final String path)
    {
        return notice.during(() -> "no master has confirmed the request yet", () -> trySend(path))
            .orElseThrow(this::unconfirmed);
    }

    /** The leader may have written the request into the log, even if its reply was lost. */
    private CodedException unconfirmed()
    {
        return cluster.leader().isEmpty() ?
            new CodedException(ErrorCode.NOBODY_LEADS, "no master accepted the request") :
            new CodedException(ErrorCode.RESULT_UNKNOWN, "no master has confirmed the request");
    }

    /** Every message can be repeated, so each master is tried. */
    private Optional<JsonNode> trySend(final String path)
    {
        return masters().stream().flatMap((master) -> cluster.command(master, path).stream()).findFirst()
            .map(OperationClient::parse);
    }

    private List<LocalNode> masters()
    {
        return cluster.nodes(ProcessKind.MASTER);
    }

    private static JsonNode parse(final String reply)
    {
        try
        {
            return JSON.readTree(reply);
        }
        catch (final JsonProcessingException ex)
        {
            throw new IllegalStateException("a master replied " + reply, ex);
        }
    }

    /** Returns the number of this executor. It is drawn late, since a SecureRandom delays commands that only read. */
    private long executor()
    {
        return executor.updateAndGet(
            (drawn) -> drawn != 0 ? drawn : new SecureRandom().nextLong(1, Long.MAX_VALUE / 10));
    }
}
