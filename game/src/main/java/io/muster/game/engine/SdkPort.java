package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.streams.WriteStream;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The port of one server's SDK, on loopback: REST, gRPC and WebSocket. The SDK sends no identity, so each server has a
 * port of its own. The event loop calls the handlers, and any thread may reply.
 */
final class SdkPort implements AutoCloseable
{
    static final String HEALTH = "POST /health";
    static final String GAME_SERVER = "GET /gameserver";

    /** A longer request is refused. */
    private static final int BODY_BYTES_MAX = 64 << 10;
    /** A further connection is closed. */
    private static final int CONNECTIONS_MAX = 512;
    /** A further stream is refused. */
    private static final int WATCHES_MAX = 32;
    private static final int GRPC_PREFIX_BYTES = 5;
    private static final String WATCH = "GET /watch/gameserver";
    private static final String SERVICE = "/agones.dev.sdk.SDK/";
    private static final Map<String, String> ROUTES_BY_METHOD = Map.of("Ready", "POST /ready",
        "Allocate", "POST /allocate", "Shutdown", "POST /shutdown", "Health", HEALTH, "Reserve", "POST /reserve",
        "GetGameServer", GAME_SERVER, "WatchGameServer", WATCH, "SetLabel", "PUT /metadata/label",
        "SetAnnotation", "PUT /metadata/annotation");
    private static final String ALPHA_SERVICE = "/agones.dev.sdk.alpha.SDK/";
    private static final Map<String, String> ALPHA_ROUTES_BY_METHOD = Map.of("PlayerConnect", TrackedPlayers.CONNECT,
        "PlayerDisconnect", TrackedPlayers.DISCONNECT, "SetPlayerCapacity", TrackedPlayers.SET_CAPACITY,
        "GetPlayerCapacity", TrackedPlayers.CAPACITY, "GetPlayerCount", TrackedPlayers.COUNT,
        "IsPlayerConnected", TrackedPlayers.IS_CONNECTED, "GetConnectedPlayers", TrackedPlayers.LIST);

    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final BiFunction<String, JsonNode, CompletableFuture<ObjectNode>> routes;
    private final IntFunction<CompletableFuture<Boolean>> isOwn;
    private final Map<HttpConnection, CompletableFuture<Boolean>> verdicts = new WeakHashMap<>();
    private final HttpServer server;
    private CompletableFuture<?> lastPing = CompletableFuture.completedFuture(null);

    /** A stream of GameServer. A stream whose reader is behind skips states. */
    private static final class Watch
    {
        WriteStream<Buffer> stream;
        Consumer<ObjectNode> writer;
        long revision;
    }

    /**
     * @param routes answers a route such as {@link #HEALTH} with its body.
     * @param isOwn  tells by the port of a client whether that is the server.
     */
    SdkPort(
        final Vertx vertx,
        final BiFunction<String, JsonNode, CompletableFuture<ObjectNode>> routes,
        final IntFunction<CompletableFuture<Boolean>> isOwn) throws IOException
    {
        this.isOwn = isOwn;
        this.routes = routes;
        server = vertx.createHttpServer(new HttpServerOptions().setHandle100ContinueAutomatically(true))
            .requestHandler(this::admit).exceptionHandler((ofClient) -> {}).connectionHandler((connection) ->
            {
                connection.closeHandler((closed) -> connections.decrementAndGet()).exceptionHandler((ofClient) -> {});
                if (connections.incrementAndGet() > CONNECTIONS_MAX)
                {
                    connection.close();
                }
            });
        try
        {
            server.listen(0, "127.0.0.1").toCompletionStage().toCompletableFuture().join();
        }
        catch (final CompletionException ex)
        {
            throw new IOException("no port for the SDK: " + ex.getCause(), ex);
        }
    }

    int number()
    {
        return server.actualPort();
    }

    /** Sends a state to the streams that lack it. Called by one thread. */
    void publish(final long revision, final Supplier<ObjectNode> gameServer)
    {
        for (final Watch watch : watches)
        {
            try
            {
                if (watch.revision != revision && !watch.stream.writeQueueFull())
                {
                    watch.revision = revision;
                    watch.writer.accept(gameServer.get());
                }
            }
            catch (final IllegalStateException closed)
            {
                watches.remove(watch);
            }
        }
    }

    private void admit(final HttpServerRequest request)
    {
        request.exceptionHandler((ofClient) -> {}).response().exceptionHandler((ofClient) -> {});
        request.pause();
        Future.fromCompletionStage(
            verdicts.computeIfAbsent(request.connection(), (it) -> isOwn.apply(it.remoteAddress().port())),
            Vertx.currentContext()).onComplete((verdict) ->
            {
                on(request, verdict.succeeded() && verdict.result());
                request.resume();
            });
    }

    private void on(final HttpServerRequest request, final boolean isOfServer)
    {
        final boolean isGrpc = String.valueOf(request.getHeader("Content-Type")).startsWith("application/grpc");
        final String route = isGrpc ? routeOfMethod(request.path()) : request.method() + " " + request.path();
        if (!isOfServer)
        {
            refuse(request, isGrpc, new SdkRefusal(RefusalCode.METHOD_FORBIDDEN, "only its server may call this port"));
        }
        else if (request.method() != HttpMethod.GET && request.headers().contains("Origin"))
        {
            // A web page in the developer's browser can reach loopback too.
            refuse(request, isGrpc, new SdkRefusal(RefusalCode.METHOD_FORBIDDEN, "a browser may not call the SDK"));
        }
        else if (route.equals(WATCH))
        {
            watch(request, isGrpc);
        }
        else if (isGrpc && route.equals(HEALTH))
        {
            request.handler((ping) -> onPing()).endHandler((ended) -> reply(request, true, JSON.createObjectNode()));
        }
        else
        {
            receive(request, isGrpc, route);
        }
    }

    private static String routeOfMethod(final String path)
    {
        return (path.startsWith(ALPHA_SERVICE) ? ALPHA_ROUTES_BY_METHOD : ROUTES_BY_METHOD)
            .getOrDefault(path.replace(SERVICE, "").replace(ALPHA_SERVICE, ""), path);
    }

    /** A stream has no replies that would slow its sender down, so the pings that overtake the last are dropped. */
    private void onPing()
    {
        if (lastPing.isDone())
        {
            lastPing = routes.apply(HEALTH, JSON.createObjectNode());
        }
    }

    private void receive(final HttpServerRequest request, final boolean isGrpc, final String route)
    {
        final Buffer body = Buffer.buffer();
        request.handler((part) -> body.appendBuffer(body.length() > BODY_BYTES_MAX ? Buffer.buffer() : part))
            .endHandler((ended) -> CompletableFuture.completedFuture(body)
            .thenCompose((bytes) -> answer(route, bytes.getBytes(), isGrpc))
            .thenAccept((result) -> reply(request, isGrpc, result))
            .exceptionally((failure) -> refuse(request, isGrpc, SdkRefusal.of(failure))));
    }

    private CompletableFuture<ObjectNode> answer(final String route, final byte[] body, final boolean isGrpc)
    {
        if (isGrpc || !route.startsWith(TrackedPlayers.IS_CONNECTED))
        {
            return routes.apply(route, bodyOf(route, body, isGrpc));
        }
        final String id = route.substring(TrackedPlayers.IS_CONNECTED.length());
        SdkRefusal.require(!id.matches(".*%(?!\\p{XDigit}{2}).*"), "a percent sign needs two hexadecimal digits");
        return routes.apply(TrackedPlayers.IS_CONNECTED, JSON.createObjectNode()
            .put(TrackedPlayers.ID, URLDecoder.decode(id.replace("+", "%2B"), StandardCharsets.UTF_8)));
    }

    private static JsonNode bodyOf(final String route, final byte[] body, final boolean isGrpc)
    {
        if (route.matches("(\\w+ /v1(alpha|beta)1|/agones\\.dev\\.sdk\\.(alpha|beta)).*"))
        {
            throw new SdkRefusal(RefusalCode.TEMPLATE_UNKNOWN,
                "Muster has no counters and lists; the annotation muster/players lists the players");
        }
        if (body.length > BODY_BYTES_MAX)
        {
            throw new SdkRefusal(RefusalCode.PAYLOAD_TOO_LARGE, "a request has at most " + BODY_BYTES_MAX + " bytes");
        }
        if (isGrpc)
        {
            SdkRefusal.require(body.length >= GRPC_PREFIX_BYTES && body[0] == 0, "expected one uncompressed message");
            return Protobuf.decode(
                ByteBuffer.wrap(body).position(GRPC_PREFIX_BYTES), route.contains(TrackedPlayers.PATH));
        }
        try
        {
            return JSON.readTree(body);
        }
        catch (final IOException ex)
        {
            throw new SdkRefusal(RefusalCode.ARGUMENTS_INVALID, "the body is no JSON");
        }
    }

    private void watch(final HttpServerRequest request, final boolean isGrpc)
    {
        final HttpServerResponse response = request.response();
        if (watches.size() >= WATCHES_MAX)
        {
            refuse(request, isGrpc, new SdkRefusal(RefusalCode.RATE_LIMITED, WATCHES_MAX + " watches are open"));
        }
        else if (request.headers().contains("Upgrade", "websocket", true))
        {
            request.toWebSocket().onSuccess((socket) -> socket.exceptionHandler((ofClient) -> {})
                .closeHandler(add(socket, (state) -> socket.writeTextMessage(lineOf(state)))));
        }
        else
        {
            response.setChunked(true).putHeader("Content-Type", isGrpc ? "application/grpc" : "application/json");
            response.closeHandler(
                add(response, (state) -> response.write(isGrpc ? frameOf(state) : Buffer.buffer(lineOf(state)))));
        }
    }

    /** Returns the handler that removes the stream. */
    private Handler<Void> add(final WriteStream<Buffer> stream, final Consumer<ObjectNode> writer)
    {
        final Watch watch = new Watch();
        watch.stream = stream;
        watch.writer = writer;
        watches.add(watch);
        // Each request is followed by a call of publish.
        routes.apply(GAME_SERVER, JSON.createObjectNode());
        return (closed) -> watches.remove(watch);
    }

    private static String lineOf(final ObjectNode state)
    {
        return "{\"result\":" + state + "}\n";
    }

    private static Buffer frameOf(final ObjectNode message)
    {
        final byte[] bytes = Protobuf.encode(message);
        return Buffer.buffer().appendByte((byte)0).appendInt(bytes.length).appendBytes(bytes);
    }

    private static void reply(final HttpServerRequest request, final boolean isGrpc, final ObjectNode result)
    {
        if (isGrpc)
        {
            request.response().putHeader("Content-Type", "application/grpc").putTrailer("grpc-status", "0")
                .end(frameOf(result));
        }
        else
        {
            request.response().putHeader("Content-Type", "application/json").end(result.toString());
        }
    }

    private static Void refuse(final HttpServerRequest request, final boolean isGrpc, final SdkRefusal refusal)
    {
        if (isGrpc)
        {
            request.response().putHeader("Content-Type", "application/grpc")
                .putHeader("grpc-status", String.valueOf(refusal.grpcStatus()))
                .putHeader("grpc-message", refusal.getMessage().replaceAll("[^ -$&-~]", "?")).end();
        }
        else
        {
            request.response().setStatusCode(refusal.httpStatus()).putHeader("Content-Type", "application/json").end(
                JSON.createObjectNode().put("code", refusal.code.name()).put("message", refusal.getMessage())
                .toString());
        }
        return null;
    }

    @Override
    public void close()
    {
        server.close();
    }
}
