package io.muster.world.outside;

import com.fasterxml.jackson.annotation.JsonIgnore;

import java.util.concurrent.CompletableFuture;

/** Sends the requests of services. Any thread may call the methods. */
public interface Hosts
{
    /** @param target the encoded path and query. */
    record HostRequest(String method, String target, String type, String body)
    {
    }

    /** The fields of the game API's {@code WebResponse}, and the wait that the host asks for. */
    record HostResponse(int status, String body, String failure, @JsonIgnore long retryAfterMs)
    {
        public HostResponse(final int status, final String body, final String failure)
        {
            this(status, body, failure, 0);
        }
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
