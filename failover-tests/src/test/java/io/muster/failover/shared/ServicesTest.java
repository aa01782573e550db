package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.ticket.TicketListener;
import io.muster.client.ticket.TicketRequest;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.node.Await;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Test;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A deployed service with each hook, as its players, its backend and its operator use it. */
@OnSharedCluster
class ServicesTest
{
    private static final String SOURCE = """
        package games;
        import io.muster.game.*;
        import io.muster.game.service.*;
        @Service class Club {
            @Saved record Card(int level) { }
            record Gone(long account) { }
            @Notice record Cheer() { }
            @On(Hook.ACCOUNT_CREATED) void created(Call call) { call.grant("created", 1); }
            @On(Hook.LOGGED_IN) void entered(Call call) { call.grant("logins", 1); }
            @On(Hook.ACCOUNT_DELETED) void deleted(Call call) { call.send(0, new Gone(call.accountId())); }
            @On(Hook.TIMER) void gone(Call call, Gone gone) { call.save(new Card(7)); }
            @On(Hook.MATCH_ENDED) void ended(Call call, MatchEnd end) { call.grant("rank", end.rank()); }
            @On(Hook.SEASON_CLOSED) void closed(Call call, SeasonRank rank) { call.grant("season", rank.value()); }
            @On(Hook.TICKET) Ticket queued(Call call, Ticket ticket) {
                return ticket.with("role", "level" + level(call));
            }
            @On(Hook.NAME) String named(Call call, String name) { return name.replace("Rude", "Kind"); }
            @On(Hook.CHAT) String said(Call call, String text) {
                call.require(!text.contains("spam"), "SPAM");
                return text;
            }
            @Callable int level(Call call) { return call.load(Card.class).level(); }
            @Callable void race(Call call) {
                call.save(new Card(1));
                call.score("laps", 40);
                call.notify(call.accountId(), new Cheer());
                call.schedule("never", Long.MAX_VALUE, new Gone(0));
            }
            @Callable Card cheer(Call call, java.util.List<Card> cards) {
                call.record(new GameEvent("cheered").with("cards", cards.size()));
                return cards.get(0);
            }
            @Notice record Count(int number) { }
            @Callable void count(Call call, long to, int from) {
                for (int i = from; i < from + 220; i++) { call.notify(to, new Count(i)); }
            }
            @Callable int grid(Call call, int side) { return new int[side][side].length; }
            @Callable void quit(Call call) { java.util.OptionalInt.of(7).ifPresent(System::exit); }
            record Fine() { }
            @Callable void fine(Call call) { call.schedule("fine", 0, new Fine()); }
            @On(Hook.TIMER) void fined(Call call, Fine fine) { call.grant("gems", -1); }
            @Callable void spin(Call call) { call.grant("spins", 1); while (call.nowMs() > 0) { } }
            @Callable(Callable.Callers.BACKEND) int redeem(Call call, String code) {
                call.claim(code);
                call.grant("gems", 5);
                return call.random().nextInt(1_000_000_000);
            }
        }
        """;

    private static final String BAZAAR = """
        package games;
        import io.muster.game.Player;
        import io.muster.game.typed.*;
        import java.util.Map;
        @Rules(name = "bazaar", seatsMax = 2, usesStore = true, requiresAccount = true)
        public final class Bazaar extends TypedGame<Bazaar.Clock> {
            static final class Clock { long nowMs; }
            @Override protected void update(long tick) { state.nowMs = stage.nowMs(); }
            @Override public void join(int seat, Player player) {
                if (seat == 1) { stage.trade(player, Map.of("gems", 2L), stage.player(0), Map.of("rank", 1L), "swap"); }
            }
        }
        """;

    /** Uses the generated stubs as a studio's program does. */
    private static final String CALLER = """
        import games.Services;
        import io.muster.client.Player;
        public class Caller implements java.util.function.Function<Player, Object> {
            public Object apply(Player player) {
                return new Services.ClubService(player.services()).cheer(java.util.List.of(new Services.Card(4)))
                    .thenApply(Services.Card::level);
            }
        }
        """;

    private final Operator operator;
    private final TestCluster players;

    ServicesTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldRunEachHookOnceAndServeTheBackendAndTheOperator() throws Exception
    {
        new StudioProject(operator.folder().resolve("club")).write("pom.xml", "<project/>")
            .write("src/main/java/games/Club.java", SOURCE).write("src/main/java/games/Bazaar.java", BAZAAR);
        operator.run("deploy club --force");
        try
        {
            players.await(() -> operator.run("services").contains("club.entered"));
            final TestPlayer ada = players.login("RudeAda", Credential.device(Credential.newDeviceSecret()));
            final Credential device = Credential.device(Credential.newDeviceSecret());
            players.login("Clubber", device);
            final TestPlayer bob = players.login("Clubber", device);
            assertEquals("KindAda", ada.player().account().name());
            players.login("RudeGuest");
            assertTrue(operator.run("users").contains("KindGuest"));
            assertEquals("SPAM", refusalOf(ada.player().chat().send(ChatChannel.named("club"), "spam")).detail());

            callAsBackend(bob.player());
            failAlone(bob.player(), ada.player());
            sendManyNotices(ada.player(), bob.player());
            correctADocument(ada.player());
            cancelFailedWork(ada.player());
            playAMatch(ada, bob);
            operator.run("leaderboard close laps --yes");
            awaitBalances(ada.player(), Map.of("created", 1L, "logins", 1L, "rank", 2L, "season", 40L));
            tradeInAGameThatMoves(ada, bob);
            callByStubs(bob.player());

            assertTrue(operator.run("account export KindAda").matches("(?s).*waitingWork.*Gone.*notices.*Cheer.*"));
            operator.run("account delete KindAda --confirm " + ada.player().account().id());
            players.await(() -> operator.run("call club.level").strip().equals("7"));
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
            players.await(() -> !operator.run("services").contains("club.entered"));
        }
    }

    private void callAsBackend(final Player bob)
    {
        final String redeem = "call club.redeem {\"code\":\"summer\"} --account Clubber --key order-";
        final String drawn = operator.run(redeem + "first").strip();
        assertEquals(drawn, operator.runRemote(redeem + "first").lines().findFirst().orElseThrow());
        assertTrue(operator.execute(redeem + "second").out().contains("KEY_CLAIMED"));
        assertEquals(RefusalCode.CALL_FAILED, refusalOf(bob.services().call("club.spin", "{}")).code());
        awaitBalances(bob, Map.of("created", 1L, "logins", 2L, "gems", 5L));
        players.await(() -> operator.run("crashes").contains(" club "));

        final JsonNode ledger = operator.awaitApi().get("/v1/accounts/" + bob.account().id() + "/ledger");
        final String callId = ledger.path("items").valueStream()
            .filter((it) -> it.path("asset").asText().equals("gems")).findFirst().orElseThrow().path("callId").asText();
        final String captures = operator.cluster().nodes(ProcessKind.GAME).stream()
            .map((node) -> " data/" + node.name()).collect(Collectors.joining());
        players.await(() -> operator.execute("replay call " + callId + captures).out().contains("result " + drawn));
    }

    private void failAlone(final Player careless, final Player other)
    {
        assertEquals(RefusalCode.CALL_FAILED, refusalOf(careless.services().call("club.quit", "{}")).code());
        assertEquals(RefusalCode.CALL_FAILED,
            refusalOf(careless.services().call("club.grid", "{\"side\":300000}")).code());
        assertEquals("3", resultOf(other.services().call("club.grid", "{\"side\":3}")));
    }

    /** They are more than the list of notices keeps. */
    private void sendManyNotices(final Player sender, final Player receiver)
    {
        final List<String> received = new ArrayList<>();
        receiver.services().watchNotices((notice) -> received.add(notice.json()));
        IntStream.range(0, 5).forEach((i) ->
            sender.services()
                .call("club.count", "{\"to\":\"" + receiver.account().id() + "\",\"from\":" + 220 * i + "}"));
        players.await(() -> received.size() >= 1_100);
        assertEquals(IntStream.range(0, 1_100).mapToObj((i) -> "{\"number\":" + i + "}").toList(), received);
    }

    private void correctADocument(final Player ada)
    {
        operator.run("leaderboard put laps");
        resultOf(ada.services().call("club.race", "{}"));
        assertTrue(operator.execute("account set-field KindAda card main level=\"high\"").err().contains("type int"));
        operator.runRemote("account set-field KindAda card main level=3 --reason ticket-81");
        assertEquals("3", resultOf(ada.services().call("club.level", "{}")));
        assertTrue(operator.run("audit").contains("ticket-81"));
    }

    private void cancelFailedWork(final Player ada)
    {
        resultOf(ada.services().call("club.fine", "{}"));
        players.await(() -> operator.run("work list").contains("WRITE_MALFORMED"));
        players.await(() -> operator.run("crashes").contains("TIMER Fine"));
        assertTrue(operator.execute("work retry KindAda --name Fine").out().contains("waiting"));
        final String export = operator.run("account export KindAda");
        assertTrue(export.contains("TIMER Fine") && !export.contains("failure"), "the key of a draw is secret");
        operator.runRemote("work cancel --name Fine --yes --reason ticket-82");

        assertEquals(List.of("Gone"),
            operator.awaitApi().get("/v1/accounts/" + ada.account().id() + "/work").findValuesAsText("name"));
        assertTrue(operator.run("audit").contains("ticket-82"));
    }

    private void playAMatch(final TestPlayer ada, final TestPlayer bob)
    {
        final Path rules = Path.of(System.getProperty("muster.root"), "docs/examples/duel.json");
        operator.run("queue put clubs " + rules + " --game " + Puppet.NAME);
        Stream.of(ada, bob).forEach((it) -> it.player().tickets().submit(
            new TicketRequest(1, "clubs", new PlayerAttributes().string("role", "level99")), new TicketListener() {}));
        players.await(() -> ada.isSeated() && bob.isSeated(), ada, bob);
        operator.run("queue delete clubs");
        ada.player().input(Puppet.bytesOf("whoami"), 0, "whoami".length());
        players.await(() -> ada.outputs() > 0, ada);
        assertTrue(ada.shown().contains("ticket={role=level3}"), ada.shown());
        final String ranks = "rank " + ada.player().userId() + "=2 " + bob.player().userId() + "=1";
        ada.player().input(Puppet.bytesOf(ranks), 0, ranks.length());
        ada.player().input(Puppet.bytesOf("end"), 0, "end".length());
        players.await(() -> !ada.isSeated(), ada);
    }

    /** The state has the time, so the replay is identical only if both nodes and the replay had the same time. */
    private void tradeInAGameThatMoves(final TestPlayer ada, final TestPlayer bob)
    {
        players.await(() -> !bob.isSeated(), bob);
        ada.player().rooms().create("bazaar");
        players.await(ada::isSeated, ada);
        final long instanceId = ada.player().instanceId();
        operator.run("move " + instanceId);
        bob.player().join(instanceId);
        awaitBalances(ada.player(), Map.of("created", 1L, "logins", 1L, "rank", 1L, "season", 40L, "gems", 2L));
        awaitBalances(bob.player(), Map.of("created", 1L, "logins", 2L, "rank", 2L, "gems", 3L));

        Stream.of(ada, bob).forEach((it) -> it.player().leave(instanceId));
        final String replay = "replay instance data/game-1 --also data/game-2 --instance " + instanceId;
        players.await(() -> !ada.isSeated() && operator.execute(replay).exitStatus() == 0, ada);
        final long nowMs = Long.parseLong(operator.run(replay).replaceFirst("(?s).*state\\.nowMs = (\\d+).*", "$1"));
        assertEquals(System.currentTimeMillis(), nowMs, Duration.ofHours(1).toMillis());
    }

    @SuppressWarnings("unchecked")
    private void callByStubs(final Player bob) throws Exception
    {
        final Path stubs = operator.folder().resolve("stubs");
        try (Stream<Path> files = Files.walk(operator.folder().resolve("club")))
        {
            operator.run("generate " + files.filter((it) -> it.endsWith("game.jar")).findFirst().orElseThrow() +
                " --java " + stubs);
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-Werror",
            stubs.resolve("games/Services.java").toString(),
            Files.writeString(stubs.resolve("Caller.java"), CALLER).toString()));
        try (URLClassLoader loader = new URLClassLoader(new URL[]{ stubs.toUri().toURL() }))
        {
            final Object caller = loader.loadClass("Caller").getConstructor().newInstance();
            assertEquals(4, resultOf(((Function<Player, CompletableFuture<Integer>>)caller).apply(bob)));
        }
        players.await(() -> EventStreamTest.linesIn(operator.folder().resolve("data/events")).stream()
            .anyMatch((it) -> it.contains("cheered") && it.contains("account/" + bob.account().id())));
    }

    private void awaitBalances(final Player player, final Map<String, Long> balances)
    {
        Await.until(Operator.COMMAND_S, () -> balances + " instead of " + resultOf(player.store().balances()),
            () -> resultOf(player.store().balances()).equals(balances));
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }

    private CallRefusedException refusalOf(final CompletableFuture<?> call)
    {
        return (CallRefusedException)assertThrows(CompletionException.class, () -> resultOf(call)).getCause();
    }
}
