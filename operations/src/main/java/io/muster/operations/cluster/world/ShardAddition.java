package io.muster.operations.cluster.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationProgress;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The operation that adds a shard. The databases record which slots have moved, and the operation has only the URL. So
 * any world node can take the next step, and any process can continue the operation.
 */
public final class ShardAddition
{
    private static final String URL = " url=";
    private static final long RETRY_MS = 500;
    /** Time without a successful step after which the operation fails. It outlasts the restart of a database. */
    private static final long SILENCE_NS = TimeUnit.MINUTES.toNanos(2);
    /** The URL goes into the log, so it must be refused before it is sent anywhere. */
    private static final Pattern SECRET = Pattern.compile("(?i).*(://[^/]*@|[?&;][^=]*(password|pwd)[^=]*=).*");

    private final WorldNodes worldNodes;
    private final OperationClient operations;
    private final JsonNode arguments;
    private final Requester requester;
    private Operation operation;
    private boolean isExecutor = true;

    ShardAddition(
        final WorldNodes worldNodes,
        final OperationClient operations,
        final JsonNode arguments,
        final Requester requester)
    {
        this.worldNodes = worldNodes;
        this.operations = operations;
        this.arguments = arguments;
        this.requester = requester;
    }

    /**
     * Begins the operation, takes over a paused one, or finds that of an earlier request with the same key.
     *
     * @throws CodedException OPTION_INVALID, OPERATION_RUNNING, OPERATION_TAKEN, KEY_REUSED, or as a world node.
     */
    public Operation begin()
    {
        final String given = arguments.path("url").asText();
        if (SECRET.matcher(given).matches())
        {
            throw ErrorCode.OPTION_INVALID.exception("the URL must not contain a password; " +
                "world nodes read it from store.passwordFile");
        }
        if (arguments.has("resume") && !given.isEmpty())
        {
            throw ErrorCode.OPTION_INVALID.exception("an addition that is resumed has its URL already");
        }
        operation = operations.find("key=" + requester.keyHash(), 1).stream().findFirst()
            .map((earlier) -> repeated(earlier, given))
            .orElseGet(() -> arguments.has("resume") ? resume(arguments.path("resume").asLong()) : begin(given));
        return operation;
    }

    private Operation repeated(final Operation earlier, final String given)
    {
        if (!isAddition(earlier) || !given.isEmpty() && !given.equals(urlOf(earlier)))
        {
            throw ErrorCode.KEY_REUSED.exception("the key belongs to " + earlier + "; nothing was changed");
        }
        isExecutor = false;
        return earlier;
    }

    /** An operation that has ended is continued by a new one with the same URL, as a roll is. */
    private Operation resume(final long id)
    {
        final Operation earlier = operations.find(id);
        if (!isAddition(earlier))
        {
            throw ErrorCode.OPTION_INVALID.exception(earlier + " is no addition of a shard");
        }
        if (earlier.state().equals("running"))
        {
            throw ErrorCode.OPERATION_TAKEN.exception(earlier + " is running; if its process has died, it is paused " +
                "within 15 s");
        }
        return earlier.isActive() ? operations.takeOver(id, requester.name()) : begin(urlOf(earlier));
    }

    private Operation begin(final String given)
    {
        final String url = worldNodes.ask("/store/plan-shard", argumentsOf(given)).path("url").asText();
        return operations.begin(OperationRequest
            .of(OperationKind.ADD_SHARD, OperationTarget.CLUSTER, arguments.path("reason").asText())
            .withBy(requester.name()).withKey(requester.keyHash()).withTimeout(OperationRequest.TIMEOUT_MAX)
            .withParameters(requester.channel() + URL + url));
    }

    /**
     * Adds the shard and moves its slots, after {@link #begin}.
     *
     * @param listener receives the progress as a line of text.
     * @return the ended operation; for a repeated request the operation as it was.
     * @throws CodedException SHARD_NOT_ADDED, OPERATION_TAKEN, or the reason why the database is refused.
     */
    public Operation run(final Consumer<String> listener)
    {
        return !isExecutor ? operation :
            operations.runWithoutNotice(operation, (begun, progress) -> addAndMove(progress, listener));
    }

    private String addAndMove(final OperationProgress progress, final Consumer<String> listener)
    {
        final Optional<JsonNode> added = step("/store/add-shard", progress, listener);
        Optional<JsonNode> moved = step("/store/move-slots", progress, listener);
        while (moved.isPresent())
        {
            final long total = moved.get().path("slotsTotal").asLong();
            final long done = total - moved.get().path("slotsLeft").asLong();
            progress.progress(done, total);
            if (done == total)
            {
                return "shard " + added.orElseThrow().path("shard") + " is added, and all slots have moved";
            }
            progress.phase("move slots");
            listener.accept("move slots, " + done + " of " + total);
            moved = step("/store/move-slots", progress, listener);
        }
        return "the slots that have moved stay on the new shard";
    }

    /** Repeats a step while world nodes or databases are away. Returns empty if the operation is cancelled. */
    private Optional<JsonNode> step(
        final String path, final OperationProgress progress, final Consumer<String> listener)
    {
        final long startNs = System.nanoTime();
        while (!progress.isCancelled())
        {
            try
            {
                return Optional.of(worldNodes.ask(path, argumentsOf(urlOf(operation))));
            }
            catch (final CodedException ex)
            {
                if (!WorldNodes.isAway(ex) && ex.error() != ErrorCode.WORLD_NODES_SILENT)
                {
                    throw ex;
                }
                if (System.nanoTime() - startNs > SILENCE_NS)
                {
                    throw ErrorCode.SHARD_NOT_ADDED.exception("op-" + operation.id() + ": " + ex.getMessage(), ex);
                }
                progress.phase("waiting: " + ex.getMessage());
                listener.accept("waiting: " + ex.getMessage());
                Await.delay(RETRY_MS);
            }
        }
        return Optional.empty();
    }

    private static boolean isAddition(final Operation operation)
    {
        return operation.kind().equals("add-shard");
    }

    private static String urlOf(final Operation addition)
    {
        final String parameters = addition.text("parameters");
        return parameters.substring(parameters.indexOf(URL) + URL.length());
    }

    private static ObjectNode argumentsOf(final String url)
    {
        return JsonNodeFactory.instance.objectNode().put("url", url);
    }
}
