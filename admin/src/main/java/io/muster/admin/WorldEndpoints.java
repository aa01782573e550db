package io.muster.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.world.ShardAddition;
import io.muster.operations.cluster.world.WorldCall;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.operate.Operation;

import java.util.function.Function;
import java.util.stream.Stream;

/** The endpoints of accounts and the store. */
record WorldEndpoints(WorldCalls calls)
{
    Function<ApiRequest, ApiReply> handlerOf(final WorldCall call)
    {
        return (request) -> ApiReply.of(calls.call(call, argumentsOf(request), request.requester()));
    }

    /** Replies when the operation has begun. A thread of its own moves the slots. */
    ApiReply addShard(final ApiRequest request)
    {
        final ShardAddition addition = calls.shardAddition(request.body(), request.requester());
        final Operation begun = addition.begin();
        OperationCalls.runInBackground(begun, () -> addition.run((line) -> {}));
        return OperationCalls.replyOf(begun);
    }

    /** Returns the body with the parameters, of which world nodes expect some as numbers. */
    private static ObjectNode argumentsOf(final ApiRequest request)
    {
        final ObjectNode arguments = request.arguments();
        Stream.of("id", "season", "around", "limit", "after").filter(request.parameters()::containsKey)
            .forEach((name) -> arguments.put(name, numberOf(request, name)));
        return arguments;
    }

    private static long numberOf(final ApiRequest request, final String name)
    {
        final String text = request.parameter(name, "");
        if (!text.matches("[0-9]{1,18}"))
        {
            throw ErrorCode.API_REQUEST_INVALID.exception(name + " must be a whole number");
        }
        return Long.parseLong(text);
    }
}
