package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.request.InstanceOptions;
import io.muster.client.store.PlayerStore;
import io.muster.codecs.GuildAdmission;
import io.muster.failover.node.TestPlayer;
import io.muster.game.samples.HeroHall;
import io.muster.operations.local.ProcessKind;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The read API of a world node, as a web site uses it. Each reply is validated against the served contract. */
@OnSharedCluster
class WebSiteTest
{
    private final HttpClient http = HttpClient.newHttpClient();
    private final SharedCluster cluster;
    private final String url;
    private final JsonObject contract;

    WebSiteTest(final SharedCluster cluster)
    {
        this.cluster = cluster;
        url = cluster.operator.cluster().nodes(ProcessKind.WORLD).get(0).spec().readApiUrl();
        contract = new JsonObject(send(request("/v1/openapi.json")).body());
    }

    @Test
    void shouldServePublicDataOnly()
    {
        final TestPlayer hero = cluster.players.login("Webster", Credential.device(Credential.newDeviceSecret()));
        final Player player = hero.player();
        final long id = player.account().id();
        player.rooms().create("hero-hall", InstanceOptions.DEFAULT.joinData("Sonja".getBytes(StandardCharsets.UTF_8)));
        cluster.players.await(() -> hero.shown().equals("Sonja has level 1"), hero);
        player.input(new UnsafeBuffer("train".getBytes(StandardCharsets.UTF_8)), 0, "train".length());
        cluster.players.await(() -> hero.shown().startsWith("Sonja has level 2"), hero);
        resultOf(player.store().write(HeroHall.NOTES, "diary", PlayerStore.ABSENT, new byte[1]));

        assertEquals(Set.of(id), resultOf(player.profiles().byIds(List.of(id, 1L))).keySet());
        assertEquals(id, resultOf(player.profiles().byName("WEBSTER")).orElseThrow().accountId());
        assertEquals(get("/v1/profiles/" + id, "Profile"), first(get("/v1/profiles?name=webster", "Profiles")));
        assertEquals(Long.toString(player.instanceId()),
            first(get("/v1/rooms?game=hero-hall&full=true&cursor=" + (player.instanceId() - 1), "RoomPage"))
            .getString("id"));
        assertTrue(get("/v1/counts", "Counts").getLong("players") > 0);
        assertFalse(get("/v1/leaderboards", "Leaderboards").getJsonArray("items").isEmpty());
        assertEquals(1, get("/v1/leaderboards/arena/entries", "EntryPage").getInteger("season"));
        assertTrue(get("/v1/leaderboards/arena/seasons", "Seasons").getJsonArray("items").isEmpty());
        assertEquals(1, get("/v1/leaderboards/arena/entries?season=1&around=" + id, "EntryPage").getInteger("season"));
        assertEquals("M1022", get("/v1/leaderboards/arena/entries?season=9&around=" + id, "Problem").getString("code"));
        assertEquals("M1022", get("/v1/leaderboards/none/entries", "Problem").getString("code"));
        resultOf(player.guild().create("Web Weavers", GuildAdmission.OPEN));
        final JsonObject guild = first(get("/v1/guilds?name=web+w", "GuildPage"));
        assertEquals(guild, get("/v1/guilds/" + guild.getString("id"), "Guild"));
        assertEquals("Webster",
            first(get("/v1/guilds/" + guild.getString("id") + "/members", "MemberPage")).getString("name"));
        cluster.players.logOut();

        final String documents = "/v1/profiles/" + id + "/documents/";
        final String sonja = documents + HeroHall.HEROES + "/Sonja";
        cluster.players.await(() -> send(request(sonja)).statusCode() == 200, hero);
        assertEquals("Sonja", get(sonja, "Document").getString("name"));
        assertEquals("Sonja", first(get(documents + HeroHall.HEROES, "DocumentPage")).getString("name"));
        assertEquals("M1022", get(documents + HeroHall.NOTES + "/diary", "Problem").getString("code"));
        final String tag = send(request("/")).headers().firstValue("ETag").orElseThrow();
        assertEquals(304, send(request("/").header("If-None-Match", tag)).statusCode());
    }

    private JsonObject get(final String path, final String schema)
    {
        final JsonObject reply = new JsonObject(send(request(path)).body());
        final JsonObject root = new JsonObject().put("$ref", "#/$defs/" + schema).put("$defs", new JsonObject(contract
            .getJsonObject("components").getJsonObject("schemas").encode().replace("components/schemas", "$defs")));
        final OutputUnit result = Validator.create(JsonSchema.of(root),
            new JsonSchemaOptions().setDraft(Draft.DRAFT202012).setBaseUri("app://muster")).validate(reply);
        assertTrue(result.getValid(), () -> path + " is no " + schema + ": " + reply);
        return reply;
    }

    private static JsonObject first(final JsonObject page)
    {
        return page.getJsonArray("items").getJsonObject(0);
    }

    private HttpRequest.Builder request(final String path)
    {
        return HttpRequest.newBuilder(URI.create(url + path));
    }

    private HttpResponse<String> send(final HttpRequest.Builder request)
    {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private <T> T resultOf(final CompletableFuture<T> result)
    {
        cluster.players.await(result::isDone);
        return result.join();
    }
}
