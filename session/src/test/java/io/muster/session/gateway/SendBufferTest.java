package io.muster.session.gateway;

import io.muster.session.SessionFixture;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

class SendBufferTest
{
    @Test
    void shouldLimitTheBufferOfAPlayerButNotThatOfADownload() throws IOException
    {
        final CompletableFuture<Channel> replied = new CompletableFuture<>();
        final SessionFixture fixture = new SessionFixture((request, caller, out) -> replied.complete(
            out.apply(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT)).channel()));
        try (Socket socket = new Socket("127.0.0.1", fixture.gateway.webSocketPort()))
        {
            send(socket, "");
            fixture.await(replied::isDone);
            assertNotEquals(Gateway.SEND_BYTES, bufferOf(replied.join()));

            send(socket, "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n" +
                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n");

            fixture.await(() -> bufferOf(replied.join()) == Gateway.SEND_BYTES);
        }
        finally
        {
            fixture.close();
        }
    }

    private static void send(final Socket socket, final String headers) throws IOException
    {
        socket.getOutputStream().write(("GET / HTTP/1.1\r\n" + headers + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static int bufferOf(final Channel channel)
    {
        return channel.config().getOption(ChannelOption.SO_SNDBUF);
    }
}
