package io.muster.operations.cluster.world;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.TargetKind;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.operate.Operation;
import io.muster.operations.operate.OperationClient;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.operate.OperationText;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Records each change as an operation before the change is made. So nothing changes without an entry in the audit, and
 * nothing changes while no master leads. The entry names the account by its id only, since the log is never erased.
 */
public final class AuditedChanges
{
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long SAME_KEY_MS = 20_000;
    private static final int SUMMARY_BYTES_MAX = 160;
    /** Attempts with one key that can be found again. Later ones are recorded with random keys. */
    private static final int ATTEMPTS_MAX = 16;
    private static final ObjectWriter SORTED =
        JSON.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

    private final Set<Long> keysInUse = ConcurrentHashMap.newKeySet();
    private final OperationClient operations;

    public AuditedChanges(final OperationClient operations)
    {
        this.operations = operations;
    }

    /**
     * Makes a change, unless an operation with the same key has made it.
     *
     * @param change returns the result, whose {@code outcome}, if it has one, goes into the audit.
     * @return the result with the name of its {@code operation}.
     * @throws CodedException KEY_REUSED, OPERATION_RUNNING, or the failure of the change or of its recording.
     */
    ObjectNode run(
        final WorldCall call, final ObjectNode arguments, final Requester requester, final Supplier<ObjectNode> change)
    {
        if (call == WorldCall.CALL || call == WorldCall.CLUSTER_CALL)
        {
            return recordAttempt(requestOf(call, arguments, requester), change);
        }

        final long key = requester.keyHash();
        // A backend may repeat a request before its reply, and would take a refusal for the result.
        if (!Await.within(SAME_KEY_MS, () -> keysInUse.add(key)))
        {
            throw ErrorCode.OPERATION_RUNNING.exception("a request with the same key is being handled; retry");
        }
        try
        {
            final OperationRequest request = requestOf(call, arguments, requester);
            final ObjectNode granted = JsonNodeFactory.instance.objectNode();
            if (call == WorldCall.GRANT)
            {
                // A backend sends many grants, nearly all with new keys, and the store applies each key once.
                final OptionalLong id = operations.runBriefly(request.withKey(key), () -> outcomeOf(granted, change));
                if (id.isPresent())
                {
                    return granted.put("operation", "op-" + id.getAsLong());
                }
            }

            final List<Operation> earlier = attemptsOf(request, key);
            final Optional<Operation> done = earlier.stream().filter(Operation::isDone).findFirst();
            // The store recognizes a repeated grant by itself, and an export changes nothing. Any other repetition
            // could undo a later change, or skip a second write.
            if (done.isPresent() && call != WorldCall.GRANT && call != WorldCall.EXPORT)
            {
                return arguments.objectNode().put("outcome", "repeated").put("operation", done.get().text("name"));
            }
            if (!earlier.isEmpty() && call == WorldCall.SKIP)
            {
                throw ErrorCode.ENDED_OTHERWISE.exception(earlier.get(0) + " has this key and may have skipped a " +
                    "write; list the parked owners, and use a new key");
            }
            return record(earlier.size() < ATTEMPTS_MAX ? request.withKey(key + earlier.size()) : request,
                granted.isEmpty() ? change : () -> granted);
        }
        finally
        {
            keysInUse.remove(key);
        }
    }

    /** Records each attempt of a call, since the store alone knows whether its key is still free. */
    private ObjectNode recordAttempt(final OperationRequest request, final Supplier<ObjectNode> call)
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        final Supplier<String> once = () -> outcomeOf(result, result.isEmpty() ? call : () -> result) +
            (result.path("isRepeat").asBoolean() ? " earlier" : "");
        if (operations.runBriefly(request, once).isEmpty())
        {
            operations.run(request.withKey(request.key() + 1), (operation, progress) -> once.get());
        }
        return result;
    }

    private static OperationRequest requestOf(
        final WorldCall call, final ObjectNode arguments, final Requester requester)
    {
        final OperationKind kind = call.auditOrNull();
        final StringBuilder summary = new StringBuilder(call.word());
        arguments.optional("method").ifPresent((method) -> summary.append(' ').append(method.asText()));
        arguments.optional("board").ifPresent((board) -> summary.append(' ').append(board.asText()));
        arguments.optional("collection").ifPresent((collection) -> summary.append(' ').append(collection.asText()));
        arguments.optional("work").ifPresent((work) -> summary.append(' ').append(work.asText()));
        arguments.optional("asset").ifPresent((asset) -> summary.append(' ').append(asset.asText()));
        arguments.path("assets").forEachEntry((asset, amount) -> summary.append(' ' + asset + '=' + amount));
        arguments.optional("channel").ifPresent((channel) -> summary.append(' ').append(channel.asText()));
        arguments.optional("number").ifPresent((number) -> summary.append(' ').append(number.asLong()));
        if (call == WorldCall.CLOSE_REPORT)
        {
            summary.append(' ').append(arguments.path("id").asLong());
        }
        arguments.optional("credentialId").ifPresent((id) -> summary.append(" credential=").append(id.asLong()));
        arguments.optional("untilMs")
            .ifPresent((end) -> summary.append(" until=").append(Instant.ofEpochMilli(end.asLong())));
        return OperationRequest
            .of(kind, targetOf(kind, arguments), reasonOf(arguments))
            .withBy(requester.name()).withTimeout(TIMEOUT)
            .withParameters(OperationText.shorten(OperationText.printable(summary.toString()), SUMMARY_BYTES_MAX) +
                " " + requester.channel() + " request=" + digestOf(call, arguments));
    }

    private static OperationTarget targetOf(final OperationKind kind, final ObjectNode arguments)
    {
        if (kind == OperationKind.CHANGE_GUILD)
        {
            return new OperationTarget(TargetKind.GUILD, arguments.path("id").asLong());
        }
        return switch (kind)
        {
            case CHANGE_LEADERBOARD, CHANGE_SETTING, MODERATE -> OperationTarget.CLUSTER;
            default -> arguments.has("id") ?
                new OperationTarget(TargetKind.ACCOUNT, arguments.path("id").asLong()) : OperationTarget.CLUSTER;
        };
    }

    private static String reasonOf(final ObjectNode arguments)
    {
        return arguments.path("reason").asText();
    }

    private static String digestOf(final WorldCall call, final ObjectNode arguments)
    {
        try
        {
            final CRC32C digest = new CRC32C();
            digest.update((call + SORTED.writeValueAsString(arguments)).getBytes(StandardCharsets.UTF_8));
            return Long.toHexString(digest.getValue());
        }
        catch (final JsonProcessingException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Returns the operations of earlier requests with a key. Their own keys count up from that key.
     *
     * @throws CodedException KEY_REUSED if they had other contents.
     */
    private List<Operation> attemptsOf(final OperationRequest request, final long key)
    {
        final List<Operation> earlier = LongStream.range(key, key + ATTEMPTS_MAX)
            .mapToObj((attempt) -> operations.find("key=" + attempt, 1)).takeWhile((found) -> !found.isEmpty())
            .map((found) -> found.get(0)).toList();
        final String digest = request.parameters().substring(request.parameters().lastIndexOf(' '));
        if (!earlier.isEmpty() && !earlier.get(0).text("parameters").endsWith(digest))
        {
            throw ErrorCode.KEY_REUSED.exception(
                "the key belongs to op-" + earlier.get(0).id() + ", a request with other values; nothing was changed");
        }
        return earlier;
    }

    /** Makes a change, whatever came before, and returns its result with the name of its {@code operation}. */
    public ObjectNode record(final OperationRequest request, final Supplier<ObjectNode> change)
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        final Operation ended = operations.run(request, (operation, progress) -> outcomeOf(result, change));
        return result.put("operation", ended.text("name"));
    }

    private static String outcomeOf(final ObjectNode result, final Supplier<ObjectNode> change)
    {
        return result.<ObjectNode>setAll(change.get()).path("outcome").asText();
    }
}
