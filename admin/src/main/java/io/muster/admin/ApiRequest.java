package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.world.Requester;

import java.util.Map;

/**
 * A request that matches the contract.
 *
 * @param via        {@code console} or {@code api}.
 * @param parameters of the path and the query.
 * @param key        the header Idempotency-Key, or null.
 * @param body       a missing node if there is none.
 */
record ApiRequest(Caller caller, String via, Map<String, String> parameters, String key, JsonNode body)
{
    /** Returns a parameter, or a default value if it is not given. */
    String parameter(final String name, final String otherwise)
    {
        return parameters.getOrDefault(name, otherwise);
    }

    boolean flag(final String name)
    {
        return Boolean.parseBoolean(parameters.get(name));
    }

    Requester requester()
    {
        return new Requester(caller.name(), "via=" + via + " role=" + caller.role().word(), key);
    }

    /** Returns the id in the path. */
    long id()
    {
        return Long.parseLong(parameters.get("id"));
    }

    /** Returns the body with the parameters, which are texts. */
    ObjectNode arguments()
    {
        final ObjectNode arguments = Cluster.arguments();
        parameters.forEach(arguments::put);
        return body instanceof ObjectNode fields ? arguments.setAll(fields) : arguments;
    }
}
