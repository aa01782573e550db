package io.muster.game.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The player tracking of Agones, through the port of a server with two seats. */
class TrackedPlayersTest
{
    private final EngineServer server = new EngineServer(FakeNode.typeOf("duel", ""), "duel-1-1", List.of(7), 0);
    private final SdkRoutes routes = new SdkRoutes(server, "host", new EngineLink(1, () -> {}));
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final SdkPort port;

    TrackedPlayersTest() throws IOException
    {
        port = new SdkPort(
            vertx, (route, body) -> routes.answer(route, body, 0), (peer) -> CompletableFuture.completedFuture(true));
    }

    @AfterEach
    void close()
    {
        client.close();
        vertx.close().await();
    }

    @Test
    void shouldTrackPlayersUpToTheCapacity() throws Exception
    {
        assertEquals("200 {'bool':true}", rest("POST", "connect", "{'playerID': 'a b+'}"));
        assertEquals("200 {'bool':true}", rest("POST", "connect", "{'playerId': 'c'}"));
        assertEquals("200 {'bool':false}", rest("POST", "connect", "{'playerID': 'c'}"));
        assertEquals("400 {'code':'ARGUMENTS_INVALID','message':'the capacity is 2 players'}",
            rest("POST", "connect", "{'playerID': 'd'}"));
        assertEquals("200 {}", rest("PUT", "capacity", "{'count': '3'}"));
        assertEquals("200 {'bool':true}", rest("POST", "connect", "{'playerID': 'd'}"));
        assertEquals("200 {'bool':true}", rest("POST", "disconnect", "{'playerID': 'c'}"));

        assertEquals("200 {'bool':true}", rest("GET", "connected/a%20b+", ""));
        assertEquals("200 {'bool':false}", rest("GET", "connected/c", ""));
        assertEquals("200 {'list':['a b+','d']}", rest("GET", "connected", ""));
        assertEquals("200 {'count':'2'}", rest("GET", "count", ""));
        final JsonNode state = JSON.readTree(send("GET", "/gameserver", "application/json", new byte[0]).body());
        assertEquals("{'count':'2','capacity':'3','ids':['a b+','d']}",
            state.at("/status/players").toString().replace('"', '\''));
        assertEquals("6", state.at("/object_meta/resource_version").asText(), "each change reaches the watchers");
    }

    @Test
    void shouldSpeakTheMessagesOfGrpc() throws Exception
    {
        assertEquals("", grpc("SetPlayerCapacity", "0809"));
        assertEquals("0809", grpc("GetPlayerCapacity", ""));
        assertEquals("0801", grpc("PlayerConnect", "0a0161"));
        assertEquals("0801", grpc("IsPlayerConnected", "0a0161"));
        assertEquals("0a0161", grpc("GetConnectedPlayers", ""));
        assertEquals("0801", grpc("GetPlayerCount", ""));
        assertEquals("0800", grpc("PlayerDisconnect", "0a0162"));
    }

    private String rest(final String method, final String path, final String body) throws Exception
    {
        final HttpResponse<byte[]> reply =
            send(method, "/alpha/player/" + path, "application/json", body.replace('\'', '"').getBytes(UTF_8));
        return reply.statusCode() + " " + new String(reply.body(), UTF_8).replace('"', '\'');
    }

    /** Both messages are in hexadecimal, without the prefix of their frames. */
    private String grpc(final String method, final String message) throws Exception
    {
        final byte[] frame = HexFormat.of().parseHex("00" + HexFormat.of().toHexDigits(message.length() / 2) + message);
        return HexFormat.of().formatHex(
            send("POST", "/agones.dev.sdk.alpha.SDK/" + method, "application/grpc", frame).body()).substring(10);
    }

    private HttpResponse<byte[]> send(final String method, final String path, final String type, final byte[] body)
        throws Exception
    {
        return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.number() + path))
            .header("Content-Type", type).method(method, HttpRequest.BodyPublishers.ofByteArray(body)).build(),
            HttpResponse.BodyHandlers.ofByteArray());
    }
}
