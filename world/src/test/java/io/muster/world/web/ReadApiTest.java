package io.muster.world.web;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CollectionDeclaredDecoder;
import io.muster.codecs.CollectionDeclaredEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.document.DeclaredCollections;
import io.muster.world.link.Outbox;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Change;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReadApiTest implements Profiles
{
    private static final long SECOND_NS = 1_000_000_000L;

    private final MemoryStore store = new MemoryStore(() -> 0);
    private final DeclaredCollections collections = new DeclaredCollections();
    private final Map<Long, Profile> accounts = new HashMap<>(Map.of(7L, new Profile(7, "<b>\"ada", 1)));

    private CompletableFuture<Void> database = CompletableFuture.completedFuture(null);
    private ReadApi api = apiWith(Map.of());
    private long nowNs;

    @Test
    void shouldReplyWith304UntilTheResultChanges()
    {
        final ReadReply first = get("/v1/profiles/7");
        final String tag = first.headers().get("ETag");
        assertEquals("{\"id\":\"7\",\"name\":\"<b>\\\"ada\",\"createdMs\":1}\n", textOf(first));

        accounts.put(7L, new Profile(7, "eve", 1));
        assertEquals(304, send("GET", "/v1/profiles/7", "", "\"other\", W/" + tag, 1).status());
        nowNs += SECOND_NS;
        assertEquals(200, send("GET", "/v1/profiles/7", "", tag, 1).status());
    }

    @Test
    void shouldRefuseBadRequestsWithTheirCodes()
    {
        Stream.of("/v1/profiles/0", "/v1/profiles/99999999999999999999", "/v1/profiles", "/v1/rooms", "/v1/counts?a=1",
            "/v1/profiles?name=%zz", "/v1/rooms?game=a&limit=101", "/v1/rooms?game=a&cursor=x",
            "/v1/rooms?game=a&game=b").forEach((target) -> assertProblem(400, "M1020", get(target)));
        assertProblem(404, "M1021", get("/v2"));
        assertProblem(405, "M1021", send("POST", "/v1/counts", "", "", 1));
        assertProblem(404, "M1022", get("/v1/profiles/8"));
    }

    @Test
    void shouldNotTellAPrivateCollectionFromAnUnknownOne()
    {
        final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
        new CollectionDeclaredEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
            .collection(Keyword.of("saves")).isPublic(BooleanType.FALSE);
        collections.on(new CollectionDeclaredDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()));

        assertProblem(404, "M1022", get("/v1/profiles/7/documents/saves"));
        assertEquals(textOf(get("/v1/profiles/7/documents/other/a")), textOf(get("/v1/profiles/7/documents/saves/a")));
        assertEquals("{\"items\":[],\"next\":null}\n", textOf(get("/v1/profiles/7/documents/ratings")));
        assertProblem(404, "M1022", get("/v1/profiles/8/documents/ratings"));
    }

    @Test
    void shouldHideTheDocumentsOfABannedAccountAndKeepItsProfile()
    {
        store.write(new Write(7, Writers.ofOperator(1), 1, 0, 0, false,
            List.of(Change.put(Keyword.of("ratings"), "duel", StoreLimits.ABSENT, new byte[1])))).join();
        final String profile = textOf(get("/v1/profiles/7"));
        assertEquals(200, get("/v1/profiles/7/documents/ratings/duel").status());

        accounts.put(7L, new Profile(7, accounts.get(7L).name(), 1, true));
        nowNs += SECOND_NS;
        assertProblem(404, "M1022", get("/v1/profiles/7/documents/ratings/duel"));
        assertEquals(profile, textOf(get("/v1/profiles/7")));
    }

    @Test
    void shouldShowNoProfileAndNoDocumentOfADeletedAccount()
    {
        store.write(new Write(7, Writers.ofOperator(1), 1, 0, 0, false,
            List.of(Change.put(Keyword.of("ratings"), "duel", StoreLimits.ABSENT, new byte[1])))).join();
        final List<String> paths = List.of("/v1/profiles/7", "/v1/profiles/7/documents/ratings/duel");
        paths.forEach((path) -> assertEquals(200, get(path).status()));

        accounts.remove(7L);
        store.erase(7).join();
        nowNs += SECOND_NS;
        paths.forEach((path) -> assertEquals(404, get(path).status()));
    }

    @Test
    void shouldLimitEachAddressByItself()
    {
        api = apiWith(Map.of("readApi.addressRate", "1", "readApi.addressBurst", "2"));
        assertEquals(List.of(200, 200), List.of(get("/").status(), get("/").status()));

        assertProblem(429, "M1023", get("/"));
        assertEquals("1", get("/").headers().get("Retry-After"));
        assertEquals(200, send("GET", "/", "", "", 2).status());
        nowNs += SECOND_NS;
        assertEquals(200, get("/").status());
    }

    @Test
    void shouldAllowOnlyTheOriginsOfTheSetting()
    {
        final String header = "Access-Control-Allow-Origin";
        assertNull(send("GET", "/", "https://a.example", "", 1).headers().get(header));
        api = apiWith(Map.of("readApi.corsOrigins", "https://a.example"));

        assertEquals("https://a.example", send("OPTIONS", "/", "https://a.example", "", 1).headers().get(header));
        assertNull(send("GET", "/", "https://b.example", "", 1).headers().get(header));
        assertThrows(CodedException.class, () -> apiWith(Map.of("readApi.corsOrigins", "https://a.example/")));
    }

    @Test
    void shouldRefuseReadsBeyondTheLimitAndWhileADatabaseIsAway()
    {
        database = new CompletableFuture<>();
        final List<CompletableFuture<ReadReply>> running = IntStream.rangeClosed(1, ReadApi.READS_MAX)
            .mapToObj((id) -> api.replyTo(new ReadRequest("GET", "/v1/profiles/" + id, "", "", id), 0)).toList();
        assertProblem(503, "M1024", get("/v1/profiles/999"));

        database.completeExceptionally(new ReadRefusal(RefusalCode.ACCOUNTS_AWAY));
        assertProblem(503, "M1024", running.get(6).join());
        database = CompletableFuture.completedFuture(null);
        assertEquals(200, get("/v1/profiles/7").status());
    }

    private ReadApi apiWith(final Map<String, String> settings)
    {
        final ReadSources sources =
            new ReadSources(this, store, collections, new Outbox(Thread::yield).queries());
        return new ReadApi(new ReadApiSettings(Settings.of(null, settings)), sources, () -> true, new Counters());
    }

    private ReadReply get(final String target)
    {
        return send("GET", target, "", "", 1);
    }

    private ReadReply send(
        final String method, final String target, final String origin, final String tag, final long network)
    {
        return api.replyTo(new ReadRequest(method, target, origin, tag, network), nowNs).join();
    }

    private static void assertProblem(final int status, final String code, final ReadReply reply)
    {
        assertEquals(status, reply.status(), textOf(reply));
        assertTrue(textOf(reply).contains("\"code\":\"" + code + "\""), textOf(reply));
    }

    private static String textOf(final ReadReply reply)
    {
        return new String(reply.body(), StandardCharsets.UTF_8);
    }

    @Override
    public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
    {
        return database.thenApply((ignored) ->
            accountIds.stream().filter(accounts::containsKey).collect(Collectors.toMap((id) -> id, accounts::get)));
    }

    @Override
    public CompletableFuture<Optional<Profile>> byName(final String name)
    {
        return Profiles.NONE.byName(name);
    }
}
