package io.muster.world.outside;

import java.util.concurrent.CompletableFuture;

/** Sends the requests of services. Any thread may call the methods. */
public interface Hosts
{
    /** @param target the encoded path and query. */
    record HostRequest(String method, String target, String type, String body)
    {
    }

    /** The fields of the game API's {@code WebResponse}. */
    record HostResponse(int status, String body, String failure)
    {
    }

    /** True if the operator has listed a host. */
    boolean has(String host);

    /**
     * Makes one attempt. The future fails if it has not begun by an epoch time.
     *
     * @param key equal in all attempts of the request.
     */
    CompletableFuture<HostResponse> send(String host, HostRequest request, String key, long beginByMs);
}
