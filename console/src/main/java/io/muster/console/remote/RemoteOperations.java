package io.muster.console.remote;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.OperationKind;
import io.muster.console.operate.Operation;
import io.muster.console.operate.Operations;

import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** The operations of a cluster, through its admin API. The name of the token is recorded as their operator. */
public final class RemoteOperations implements Operations
{
    private static final String PATH = "/v1/operations";

    private final AdminClient client;

    RemoteOperations(final AdminClient client)
    {
        this.client = client;
    }

    /** Returns a request, to which the options of its kind can be added. @param target empty if the kind has none. */
    public static ObjectNode request(final OperationKind kind, final String target, final String reason)
    {
        return JsonNodeFactory.instance.objectNode()
            .put("kind", kind.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .put("target", target)
            .put("reason", reason);
    }

    /** Begins an operation. @throws io.muster.node.error.CodedException the reason for which it was refused. */
    public Operation begin(final ObjectNode request)
    {
        return post(PATH, request);
    }

    /**
     * Begins an operation and waits until it is done.
     *
     * @throws io.muster.node.error.CodedException as {@link #begin}, or ENDED_OTHERWISE.
     */
    public Operation run(final ObjectNode request)
    {
        return awaitEnd(begin(request), (running) -> {}).requireDone();
    }

    @Override
    public Operation find(final long id)
    {
        return new Operation((ObjectNode)client.get(PATH + "/" + id));
    }

    @Override
    public List<Operation> find(final String where, final int rowsMax)
    {
        return client.read("operations", where, "newest", rowsMax).rows().stream().map(Operation::new).toList();
    }

    @Override
    public Operation cancel(final long id, final String by)
    {
        return post(PATH + "/" + id + "/cancel", JsonNodeFactory.instance.objectNode());
    }

    private Operation post(final String path, final ObjectNode body)
    {
        return new Operation((ObjectNode)client.post(path, body, UUID.randomUUID().toString()));
    }
}
