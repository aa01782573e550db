package io.muster.console.world;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.codecs.TargetKind;
import io.muster.console.operate.Operation;
import io.muster.console.operate.OperationClient;
import io.muster.console.operate.OperationRequest;
import io.muster.console.operate.OperationTarget;
import io.muster.console.operate.OperationText;
import io.muster.node.error.ErrorCode;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Records each change as an operation before the change is made. So nothing changes without an entry in the audit, and
 * nothing changes while no master leads. The entry names the account by its id only, since the log is never erased.
 */
final class AuditedChanges
{
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int SUMMARY_BYTES_MAX = 160;
    private static final ObjectWriter SORTED =
        new ObjectMapper().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

    private final Set<Long> keysInUse = ConcurrentHashMap.newKeySet();
    private final OperationClient operations;

    AuditedChanges(final OperationClient operations)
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
        final long key = requester.keyHash();
        if (!keysInUse.add(key))
        {
            throw ErrorCode.OPERATION_RUNNING.exception("a request with the same key is being handled");
        }
        try
        {
            final OperationRequest request = requestOf(call, arguments, requester);
            final Optional<Operation> earlier = earlier(request, key);
            // The store recognizes a repeated grant by itself, and an export changes nothing. Any other repetition
            // could undo a later change, or skip a second write.
            if (earlier.filter(Operation::isDone).isPresent() && call != WorldCall.GRANT && call != WorldCall.EXPORT)
            {
                return arguments.objectNode().put("outcome", "repeated").put("operation", earlier.get().text("name"));
            }
            return record(earlier.isPresent() ? request : request.withKey(key), change);
        }
        finally
        {
            keysInUse.remove(key);
        }
    }

    private static OperationRequest requestOf(
        final WorldCall call, final ObjectNode arguments, final Requester requester)
    {
        final OperationKind kind = switch (call)
        {
            case EXPORT -> OperationKind.EXPORT_ACCOUNT;
            case RETRY, SKIP -> OperationKind.CHANGE_SPOOL;
            default -> OperationKind.CHANGE_ACCOUNT;
        };
        final StringBuilder summary = new StringBuilder(call.word());
        arguments.path("assets").forEachEntry((asset, amount) -> summary.append(' ' + asset + '=' + amount));
        arguments.optional("untilMs")
            .ifPresent((end) -> summary.append(" until=").append(Instant.ofEpochMilli(end.asLong())));
        return OperationRequest
            .of(kind, new OperationTarget(TargetKind.ACCOUNT, arguments.path("id").asLong()), reasonOf(arguments))
            .withBy(requester.name()).withTimeout(TIMEOUT)
            .withParameters(OperationText.shorten(WorldText.printable(summary.toString()), SUMMARY_BYTES_MAX) + " " +
                requester.channel() + " request=" + digestOf(call, arguments));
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

    /** Returns the first operation with a key. @throws CodedException KEY_REUSED if it had other contents. */
    private Optional<Operation> earlier(final OperationRequest request, final long key)
    {
        final Optional<Operation> earlier = operations.find("key=" + key, 1).stream().findFirst();
        final String digest = request.parameters().substring(request.parameters().lastIndexOf(' '));
        if (earlier.isPresent() && !earlier.get().text("parameters").endsWith(digest))
        {
            throw ErrorCode.KEY_REUSED.exception("the key belongs to " + earlier.get() + "; nothing was changed");
        }
        return earlier;
    }

    private ObjectNode record(final OperationRequest request, final Supplier<ObjectNode> change)
    {
        final ObjectNode result = JsonNodeFactory.instance.objectNode();
        final Operation ended = operations.run(request,
            (operation, progress) -> result.<ObjectNode>setAll(change.get()).path("outcome").asText());
        return result.put("operation", ended.text("name"));
    }
}
