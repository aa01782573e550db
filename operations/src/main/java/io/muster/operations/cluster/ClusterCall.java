package io.muster.operations.cluster;

import io.muster.codecs.OperationKind;

/**
 * The requests that are neither a search, an operation nor about accounts. The constants are generated from the
 * contract of the admin API.
 */
public enum ClusterCall
{
    SUMMARY("GET /v1/cluster", null),
    MASTERS("GET /v1/masters", null),
    CRASH("GET /v1/crashes/{id}", null),
    SETTINGS("GET /v1/settings", null),
    PROCESSES("GET /v1/processes", null),
    GAMES("GET /v1/games", null),
    ENGINE_SERVERS("GET /v1/engine-servers", null),
    ENGINE_SERVER("GET /v1/engine-servers/{server}", null),
    SNAPSHOTS("GET /v1/snapshots", null),
    UPGRADE("GET /v1/upgrade", null),
    CHECK_UPGRADE("GET /v1/upgrade/{version}", null),
    REVOKE_KEYS("POST /v1/users/{user}/revoke-keys", OperationKind.CHANGE_TOKEN),
    REVOKE_ALL_KEYS("POST /v1/keys/revoke", OperationKind.CHANGE_TOKEN),
    PUT_AREA("POST /v1/areas/{area}/define", OperationKind.CHANGE_SETTING),
    DELETE_AREA("POST /v1/areas/{area}/delete", OperationKind.CHANGE_SETTING),
    VERSIONS("GET /v1/versions", null),
    VERSION_CHANGES("GET /v1/versions/changes", null),
    SAVED_RECORDS("GET /v1/versions/records/{collection}", null),
    QUEUES("GET /v1/queues", null),
    TICKETS("GET /v1/tickets", null),
    EXPLAIN("GET /v1/matches/{id}", null);

    private final String route;
    private final OperationKind auditOrNull;

    ClusterCall(final String route, final OperationKind auditOrNull)
    {
        this.route = route;
        this.auditOrNull = auditOrNull;
    }

    /** Returns the method and the path. */
    public String route()
    {
        return route;
    }

    /** Returns the kind of the operation that records the call. */
    OperationKind auditOrNull()
    {
        return auditOrNull;
    }
}
