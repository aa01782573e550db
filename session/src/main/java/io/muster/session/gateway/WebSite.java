package io.muster.session.gateway;

import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The replies to plain HTTP requests on the WebSocket port, so that a page and its game need only one port. */
public interface WebSite
{
    /**
     * Begins the reply to a request. Called on an event loop of the gateway, so it must not block.
     *
     * @param caller the address of the browser, also behind a trusted proxy.
     * @param out    sends the parts of the reply, up to a {@code LastHttpContent}. Any thread may call it.
     */
    void reply(HttpRequest request, InetAddress caller, Function<HttpObject, ChannelFuture> out);

    /** Returns the time for which a connection stays open after a reply. It must exceed that of a load balancer. */
    default long idleNs()
    {
        return TimeUnit.SECONDS.toNanos(75);
    }
}
