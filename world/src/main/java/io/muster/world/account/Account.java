package io.muster.world.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * An account as its player or an operator sees it. It contains no secret.
 *
 * @param name        empty after the deletion.
 * @param lastLoginMs the epoch time of the last login with a credential other than a token.
 * @param banUntilMs  the epoch time at which the ban ends; 0 if it has no end, or if there is no ban.
 */
public record Account(
    long id,
    String name,
    AccountState state,
    long createdMs,
    long lastLoginMs,
    String banReason,
    long banUntilMs,
    List<Credential> credentials,
    boolean isEmailVerified)
{
    public ObjectNode toJson()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", id).put("name", name)
            .put("state", state.name()).put("createdMs", createdMs).put("lastLoginMs", lastLoginMs)
            .put("banReason", banReason).put("banUntilMs", banUntilMs).put("isEmailVerified", isEmailVerified);
        final ArrayNode list = json.putArray("credentials");
        credentials.forEach((it) -> list.addObject().put("id", it.id()).put("kind", it.kind().name())
            .put("issuer", it.issuer()).put("subject", it.subject()).put("createdMs", it.createdMs()));
        return json;
    }
}
