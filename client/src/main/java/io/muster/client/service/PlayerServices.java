package io.muster.client.service;

import io.muster.game.runner.Json;
import io.muster.game.runner.JsonValues;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The services of the game. {@code muster generate --java} writes typed methods for them.
 * <p>
 * Calls run in their order, each once, also across lost connections. A future fails with a
 * {@link io.muster.client.call.CallRefusedException}; for CALL_DECLINED its detail is the code of the author.
 */
public interface PlayerServices
{
    /**
     * Calls a method.
     *
     * @param method    such as {@code shop.buy}.
     * @param arguments a JSON object with the parameters by name.
     * @return the JSON of the result.
     */
    CompletableFuture<String> call(String method, String arguments);

    /**
     * Calls a method with records, as generated code does.
     *
     * @param result a record whose component {@code value}, if it has one, gets the result.
     */
    default <T extends Record> CompletableFuture<T> call(
        final String method, final Record arguments, final Class<T> result)
    {
        return call(method, Json.print(JsonValues.treeOf(arguments)))
            .thenApply((json) -> JsonValues.read("{\"value\":" + json + "}", result));
    }

    /**
     * Passes each notice of the account to a listener, the oldest first: those from the time offline, and each new one.
     * A notice comes again only if the client has ended just after receiving it. Null stops the watch.
     */
    void watchNotices(Consumer<ReceivedNotice> listener);
}
