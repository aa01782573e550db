package io.muster.console.world;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.Cluster;
import picocli.CommandLine.Parameters;

/** The parked owner that a command names. */
final class OwnerArgument
{
    @Parameters(paramLabel = "OWNER", description = "id of the account, as in ./muster store parked")
    private long id;

    /** Returns arguments with the id. */
    ObjectNode arguments()
    {
        if (id <= 0)
        {
            throw ErrorCode.OPTION_INVALID.exception(id + " is not the id of an account");
        }
        return Cluster.arguments().put("id", id);
    }
}
