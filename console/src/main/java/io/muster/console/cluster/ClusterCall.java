package io.muster.console.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/** The requests that are neither a search, an operation nor about accounts, each with its endpoint of the admin API. */
public enum ClusterCall
{
    SUMMARY("getCluster", "GET /v1/cluster"),
    MASTERS("listMasters", "GET /v1/masters"),
    PROCESSES("listProcesses", "GET /v1/processes"),
    GAMES("listGames", "GET /v1/games"),
    VERSIONS("listVersions", "GET /v1/versions"),
    SNAPSHOTS("listSnapshots", "GET /v1/snapshots"),
    SETTINGS("listSettings", "GET /v1/settings"),
    CRASH("getCrash", "GET /v1/crashes/{id}"),
    QUEUES("listQueues", "GET /v1/queues"),
    TICKETS("listTickets", "GET /v1/tickets"),
    EXPLAIN("explainMatch", "GET /v1/matches/{id}"),
    UPGRADE("getUpgrade", "GET /v1/upgrade"),
    CHECK_UPGRADE("checkUpgrade", "GET /v1/upgrade/{version}"),
    REVOKE_KEYS("revokeKeys", "POST /v1/users/{user}/revoke-keys"),
    REVOKE_ALL_KEYS("revokeAllKeys", "POST /v1/keys/revoke"),
    PUT_AREA("putArea", "POST /v1/areas/{area}/define"),
    DELETE_AREA("deleteArea", "POST /v1/areas/{area}/delete");

    private final String operationId;
    private final String route;

    ClusterCall(final String operationId, final String route)
    {
        this.operationId = operationId;
        this.route = route;
    }

    /** Returns the call with an {@code operationId} of the contract, if there is one. */
    public static Optional<ClusterCall> of(final String operationId)
    {
        return Stream.of(values()).filter((call) -> call.operationId.equals(operationId)).findFirst();
    }

    /** Returns the method and the path. */
    public String route()
    {
        return route;
    }
}
