package io.muster.console.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.remote.AdminClient;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests of operators about accounts and the store, each with its endpoint of the admin API. */
public enum WorldCall
{
    FIND("findAccounts", "/v1/accounts/search"),
    SHOW("getAccount", "/v1/accounts/{id}"),
    DOCUMENTS("listDocuments", "/v1/accounts/{id}/documents"),
    LEDGER("listLedger", "/v1/accounts/{id}/ledger"),
    GRANT("grantAssets", "/v1/accounts/{id}/grant"),
    BAN("banAccount", "/v1/accounts/{id}/ban"),
    UNBAN("unbanAccount", "/v1/accounts/{id}/unban"),
    LOGOUT("logOutAccount", "/v1/accounts/{id}/logout"),
    PASSWORD("resetPassword", "/v1/accounts/{id}/reset-password"),
    EXPORT("exportAccount", "/v1/accounts/{id}/export"),
    DELETE("deleteAccount", "/v1/accounts/{id}/delete"),
    STATUS("getStore", "/v1/store"),
    AUDIT("auditLedger", "/v1/store/audit"),
    PARKED("listParkedOwners", "/v1/store/parked"),
    RETRY("retryParkedOwner", "/v1/store/parked/{id}/retry"),
    SKIP("skipParkedWrite", "/v1/store/parked/{id}/skip");

    private final String operationId;
    private final String path;

    WorldCall(final String operationId, final String path)
    {
        this.operationId = operationId;
        this.path = path;
    }

    /** Returns the call with an {@code operationId} of the contract, if there is one. */
    public static Optional<WorldCall> of(final String operationId)
    {
        return Stream.of(values()).filter((call) -> call.operationId.equals(operationId)).findFirst();
    }

    /** Sends this call to an admin API. @param arguments the {@code id} of the path, and the query or the body. */
    JsonNode sendTo(final AdminClient api, final ObjectNode arguments, final String key)
    {
        final String target = path.replace("{id}", arguments.path("id").asText());
        final ObjectNode others = arguments.deepCopy().without("id");
        return switch (this)
        {
            case SHOW, DOCUMENTS, STATUS, AUDIT, PARKED -> api.get(target);
            case LEDGER -> api.get(target + others.propertyStream().map((it) -> it.getKey() + "=" +
                it.getValue().asText()).collect(Collectors.joining("&", "?", "")));
            case FIND, GRANT, BAN, UNBAN, LOGOUT, PASSWORD, EXPORT, DELETE, RETRY, SKIP ->
                api.post(target, others, key);
        };
    }

    /** Returns the name in the audit and on the pages of nodes, such as {@code grant}. */
    String word()
    {
        return name().toLowerCase(Locale.ROOT);
    }
}
