package io.muster.failover.operate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.microsoft.playwright.Route;
import io.muster.admin.access.TokenFile;
import io.muster.bots.PlayerSimulation;
import io.muster.build.FirstStart;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.shared.TavernJar;
import io.muster.game.typed.wire.Mirror;
import io.muster.node.Await;
import io.muster.node.status.AccessToken;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.host.ClusterFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The web console in Chromium, on a cluster of {@code up}. With {@code -Dscreenshots} it renews those in docs/img. */
@Tag("browser")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WebConsoleIT
{
    private static final String HOSTILE = "\"><img src=x onerror=alert(1)>";
    /** More than one page of results. */
    private static final int PLAYERS = 54;

    private static PortBlock ports;
    private static Operator operator;
    private static Chromium browser;
    private static AdminClient api;
    private static String token;

    private final LocalCluster cluster = operator.cluster();
    private final ConsoleTab tab = newTab().signIn(token);

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws IOException
    {
        FirstStart.run(() -> browser = new Chromium());
        ports = PortBlock.claim();
        operator = new Operator(folder);
        assertTrue(operator.up(ports, Operator.PATIENT, TavernJar.writeTo(folder), SampleCopies.writeTo(folder))
            .contains(LocalAdminApi.url(operator.data())));
        token = Files.readString(LocalAdminApi.tokenFile(operator.data())).strip();
        api = operator.awaitApi();
    }

    @AfterAll
    static void stop()
    {
        if (operator != null)
        {
            CloseHelper.closeAll(browser, operator::downIfUp, ports);
        }
    }

    @AfterEach
    void closeTab()
    {
        tab.close();
    }

    private static ConsoleTab newTab()
    {
        return browser.open(LocalAdminApi.url(operator.data()));
    }

    private static void awaitRows(final String query, final int count)
    {
        Await.until(60, () -> query + ": " + api.get(query), () -> api.get(query).path("items").size() == count);
    }

    @Test
    @Order(1)
    void shouldPlayAcrossALostConnectionUntilAnOperatorIntervenes()
    {
        try (ConsoleTab ann = newTab().signIn(token); ConsoleTab bob = newTab().signIn(token))
        {
            ann.open("play").choose("game", "connect-four").enter("name", "<b>Ann").expect(".passing", "Refused");
            ann.enter("name", "Ann O'Neil").expect(".board", "Waiting for a second");
            bob.open("play").choose("game", "connect-four").enter("name", "Bob");
            // The game draws the player who begins.
            if (bob.expect(".board", "Your turn|a move").page.textContent(".board").contains("Your turn"))
            {
                bob.press("drop", "4");
            }
            ann.expect(".board", "Your turn").press("cut", "").press("drop", "3").expect(".passing", "Welcome resumed");
            bob.expect(".board", "Your turn").press("drop", "2");
            ann.expect(".facts", "1 sent, 0 unacknowledged").expect(".board", "Your turn");
            assertEquals(1, ann.inspect("play").page.locator(".board .own").count());

            tab.open("instances").click(".row-link").click("text=Watch live").expect(".seat-list", "Ann O'Neil")
                .expect(".detail", "ConnectFourMove\\(column=3\\)").expect(".detail", "GameJoined");
            shouldCancelTheDrainOf(tab.page.textContent(".detail a[href*=nodes]"));
            tab.open("instances").click(".row-link").click("[data-do=closeInstance]").expect("dialog", "for 2 players")
                .confirm();
            bob.expect(".passing", "SeatClosed CLOSED_BY_OPERATOR").choose("game", "arena").click("button:text('Join')")
                .press("move", "Left").expect(".board", "applied 1 move ");

            tab.open("users").enter("where", "name=Bob").expect(".found", "1 user\\s").click(".row-link")
                .expect(".detail", "SeatGranted").expect(".since", "^Since \\d\\d:")
                .click("[data-do=kick]").confirm();
            bob.expect(".facts", "closed");
            ann.press("logout", "");
            awaitRows("/v1/users", 0);
        }
    }

    private void shouldCancelTheDrainOf(final String node)
    {
        tab.open("nodes").expect("main", "master.grace").press("drain", node).expect("dialog", "runs 1 instance")
            .choose("force", "yes");
        assertTrue(tab.expect("dialog", "Type " + node).confirmation().isDisabled());
        tab.choose("force", "").inspect("dialog").page.fill("[name=reason]", HOSTILE);
        tab.confirmation().click();
        tab.expect(".job", "0 of 1").click(".job [data-do=cancel]").expectToast("accepted");
        awaitRows("/v1/operations?where=state=cancelled", 1);
    }

    @Test
    @Order(2)
    void shouldShowHostileTextsAsText()
    {
        tab.open("audit").expect("table", "onerror=alert").expect("table", "via=console role=admin");
        assertEquals(0, tab.page.locator("img").count());

        // Session nodes refuse such a name, so the reply is replaced.
        tab.page.route("**/v1/users?*", (route) -> route.fulfill(new Route.FulfillOptions().setBody(
            "{\"items\": [" + JsonNodeFactory.instance.objectNode().put("id", 7).put("name", HOSTILE) + "]}")));
        tab.open("users/7").enter("where", HOSTILE).expect("table", "onerror").press("kick", "7")
            .expect("dialog", "onerror");
        assertEquals(0, tab.page.locator("img").count());
    }

    @Test
    @Order(3)
    void shouldLimitAViewerAndEndItsSessionWithItsToken()
    {
        tab.open("api/createToken").click("button:text('Send')").enter("typed", "POST").expect(".json", "mst_");
        final String created = tab.page.textContent(".json").replaceAll("(?s).*\"(mst_[^\"]+)\".*", "$1");
        try (ConsoleTab viewer = newTab())
        {
            viewer.enter("token", "wrong").expect("[role=alert]", "M0314").inspect("sign-in").signIn(created);
            viewer.open("masters").page.press("[data-do=snapshot]", "Enter");
            viewer.expectToast("this needs operator").open("audit").expect(".lead", "Your role is viewer");
            viewer.open("instances/1/replay").expect("main", "Your role is viewer");
            viewer.open("api/listAudit").click("button:text('Send')").expect(".json", "M0313");

            api.post("/v1/tokens/" + TokenFile.idOf(created) + "/revoke", JsonNodeFactory.instance.objectNode(),
                "revocation");
            viewer.expect("main", "Sign in");
        }
        tab.click("[data-do=signOut]").expect("main", "Sign in");
    }

    @Test
    @Order(4)
    void shouldOperateNodesAndSettings()
    {
        final LocalNode game = cluster.node(ProcessKind.GAME, 1);
        tab.open("nodes/game-1").press("replace", "game-1").choose("graceS", "2").confirm().expect("nav", "1 down");
        assertFalse(game.isAlive());
        tab.open("nodes/game-2").press("stop", "game-2").expect("dialog .failed", "M0\\d{3}");
        assertTrue(tab.confirmation().isDisabled());
        tab.page.keyboard().press("Escape");
        tab.press("start", "game-1").confirm();
        assertTrue(cluster.isHealthy(game));

        final long pid = game.process().orElseThrow().pid();
        tab.open("nodes/game-1").press("restart", "game-1").confirm();
        assertTrue(cluster.isHealthy(game));
        assertNotEquals(pid, game.process().orElseThrow().pid());
        assertEquals(Set.of("local"), Set.copyOf(api.get("/v1/audit").findValuesAsText("by")));
        shouldForceTheDrainOfTheLastNode();

        tab.press("changeSetting", "master.grace").enter("value", "soon")
            .expect("dialog [role=alert]", "M0\\d{3}.*soon").enter("value", "37s").expectToast(": done")
            .expect("main", "37s");
        shouldStopANodeAndRestartAMaster();
        shouldDefineAnAreaAndListTheVersions();
    }

    private void shouldDefineAnAreaAndListTheVersions()
    {
        tab.open("areas").press("putArea", "").page.fill("[name=name]", "glade");
        tab.page.fill("[name=game]", "realm");
        tab.enter("capacity", "20").expectToast("op-\\d+: done").click(".row-link").expect(".detail", "Layers")
            .check("areas").press("deleteArea", "glade").enter("typed", "glade").expectToast("op-\\d+: done");
        tab.open("games").click(".row-link").expect(".detail", "game.jars").check("games");
    }

    private void shouldForceTheDrainOfTheLastNode()
    {
        tab.press("drain", "game-1").confirm().press("drain", "game-2").expect("dialog .failed", "Another node")
            .choose("force", "yes").page.fill("[name=typed]", "game-2");
        tab.confirm();
        awaitRows("/v1/nodes?where=draining=yes", 2);
        tab.press("undrain", "game-1").expectToast("accepted").press("undrain", "game-2").expectToast("accepted");
        awaitRows("/v1/nodes?where=draining=yes", 0);
    }

    private void shouldStopANodeAndRestartAMaster()
    {
        final LocalNode session = cluster.node(ProcessKind.SESSION, 2);
        tab.open("nodes/session-2").press("stop", "session-2").choose("graceS", "2").confirm();
        assertFalse(session.isAlive());
        tab.press("start", "session-2").confirm();

        final LocalNode follower = awaitFollower();
        final long pid = follower.process().orElseThrow().pid();
        tab.open("masters").press("restart", follower.name()).confirm();
        assertTrue(cluster.isHealthy(follower));
        assertNotEquals(pid, follower.process().orElseThrow().pid());
    }

    @Test
    @Order(5)
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // Checks each page twice with axe-core, while players play.
    void shouldShowEveryPageWhilePlayersPlayAndLeadersChange()
    {
        operator.whilePlayersPlay(PLAYERS, PlayerSimulation.KNOWN_GAMES, () ->
        {
            shouldSearch();
            shouldChangeTheLeader();
            tab.open("nodes/game-1").expect(".detail", "Tick lateness")
                .expect(".detail", "node.id = " + ProcessKind.GAME.idOf(1)).inspect("nodes");
            tab.open("matches").click("td >> text=Explain").expect(".lines", "match \\d+ in").inspect("matches");
            tab.open("operations").expect("table", "replace game-1").inspect("operations");
            tab.open("audit").expect("table", "cancelled by local").inspect("audit");
            tab.open("api/listMasters").click("button:text('Send')").expect(".json", "follower").inspect("api");
            tab.open("overview?span=2m").expect("h1", "Everything is up").expect(".figures", "Players\\s+" + PLAYERS)
                .expect(".figures", "to players\\s+[1-9]").expect(".readout", "p99.9 \\d").inspect("overview");
            shouldReplayAnElection();
            shouldShowHostileTextsOnEveryPage();
        });
    }

    private void shouldSearch()
    {
        tab.open("users").click("text=Next 50").expect(".found", "^4 users").click("text=First page")
            .expect(".found", "^50")
            .click(".row-link").expect(".detail", "Connection\\d").expect(".detail", "No messages|Event")
                .inspect("users");
        tab.page.keyboard().type("gi");
        tab.expect("h1", "Instances").page.keyboard().type("/type=arena ");
        tab.page.locator("option[value='type=arena tag=fresh']").textContent();
        tab.enter("where", "stat=running").expect("mark", "^stat$").click(".problem .chip").click("text=Explain")
            .expect(".explain", "\\w").open("instances?watch=yes").click("tr:has-text('fresh') .row-link")
            .expect(".detail", "ArenaState|ArenaMove|ConnectFour").inspect("instances");
    }

    private void shouldChangeTheLeader()
    {
        final LocalNode first = cluster.awaitLeader();
        tab.open("masters").press("demote", first.name()).confirm().expect("[aria-label=Elections]", "demote op-");
        assertNotEquals(first, cluster.awaitLeader());
        tab.press("snapshot", "").expectToast(": done").expect(".compare", "KiB in");
        operator.run("backup run --to backups");
        tab.expect("[aria-label=Backups] tbody tr", "\\d\\s*[KM]iB").page.keyboard().press("Control+k");
        final LocalNode next = awaitFollower();
        tab.enter("text", "promote " + next).confirm().expect(".lead", next + " leads");
        assertEquals(next, cluster.awaitLeader());

        // The host agent restarts the killed master, which may then win the election by right.
        cluster.kill(next);
        tab.expect("[aria-label=Elections]", next + " went down")
            .expect(".lead", "^master-\\d leads.*" + ProcessKind.MASTER.count() + " of").inspect("masters");
        // Only an election during which players send commands has a gap.
        assertFalse(metrics().contains("seconds NaN"), WebConsoleIT::metrics);
    }

    private LocalNode awaitFollower()
    {
        return cluster.node(ProcessKind.MASTER, operator.follower().spec().number());
    }

    private static String metrics()
    {
        return HttpClient.newHttpClient().sendAsync(
            HttpRequest.newBuilder(URI.create(LocalAdminApi.url(operator.data()) + "/metrics")).header("Authorization",
            AccessToken.read("token", operator.data().resolve("conf/status.token")).header()).build(),
            HttpResponse.BodyHandlers.ofString()).join().body();
    }

    private void shouldReplayAnElection()
    {
        // The short span is only for the picture: on a slow machine the events have left it.
        tab.open("timeline?span=2m").inspect("timeline").open("timeline?span=1h").expect(".events", "Snapshot written")
            .click(".events li:has-text('went down') a").page.waitForURL(Pattern.compile("replay\\?position=\\d+$"));
        tab.expect(".lead", "had\\s+" + PLAYERS + " users").expect("[aria-label=Records]", "seated").inspect("replay");
        final String next = tab.page.locator("[aria-label=Entries] a").first().textContent();
        tab.page.keyboard().press(".");
        tab.expect(".lead", "At position " + next);
    }

    /** Each text from the cluster gets markup, except those that select a page or the detail that is opened. */
    private void shouldShowHostileTextsOnEveryPage()
    {
        try (ConsoleTab hostile = newTab().falsify("(key, value) => typeof value !== 'string' ||" +
            " value === 'session-1' ||" +
            " /^(kind|state|role|way|of|toTime|position)$/.test(key) ? value : value + `" + HOSTILE + "`"))
        {
            hostile.signIn(token);
            for (final String page : List.of("overview", "masters", "nodes", "operations", "instances", "users",
                "accounts", "matches", "timeline", "replay", "audit", "drills"))
            {
                assertEquals(0, hostile.open(page).expect("main", "onerror").page.locator("img").count(), page);
                if (page.matches("nodes|instances|users"))
                {
                    hostile.click(".row-link").expect(".detail", "onerror");
                    assertEquals(0, hostile.page.locator("img").count(), page);
                }
            }
        }
    }

    @Test
    @Order(6)
    void shouldRunADrill()
    {
        tab.open("drills").press("drill", "session-1");
        assertTrue(tab.confirmation().isDisabled());
        tab.page.fill("[name=typed]", "session-1");
        tab.confirm().expect("[aria-label=Verdicts]", "session-1ok.*\\d+ ms").inspect("drills");
    }

    @Test
    @Order(7)
    void shouldLoadLittleAndRecoverFromABrokenStream()
    {
        final Number bytes = (Number)tab.page.evaluate(
            "() => performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)");
        assertTrue(bytes.intValue() > 50_000 && bytes.intValue() < 300_000, bytes::toString);

        tab.page.route("**/v1/events?*", (route) -> route.fulfill(
            new Route.FulfillOptions().setContentType("text/event-stream").setBody("event: monitor\ndata: {\"ti")));
        tab.open("masters").page.reload();
        tab.expect(".banner", "Not live").expect(".compare", "follower");
        assertTrue(tab.page.isDisabled("[data-do=snapshot]"));

        tab.page.unrouteAll();
        assertTrue(tab.expect(".live", "^\\s*live").page.isEnabled("[data-do=snapshot]"));

        // This cuts the connection of the stream that works.
        tab.page.waitForResponse("**/v1/events?*", () -> tab.page.evaluate("() => stop()"));
        tab.expect(".live", "^\\s*live").falsify("(key, value) => /^(leader|p50Ms)$/.test(key) ? null : value")
            .open("overview").expect(".figures", "waiting for a leader");
    }

    @Test
    @Order(8)
    void shouldFindChangeExportAndDeleteAnAccount() throws IOException
    {
        try (TestCluster players = new TestCluster(cluster))
        {
            final TestPlayer ida = players.login("Ida", Credential.email("ida@example.com", "a horse with a staple"));
            final String id = Long.toString(ida.player().account().id());
            tab.open("users/" + ida.player().userId()).click(".detail a[href*=accounts]").expect(".detail", "as user")
                .open("accounts").enter("text", "ida@example.com").expect(".detail", "i\\*+@example.com")
                .press("grant", id).page.fill("[name=asset]", "coins");
            tab.page.fill("[name=amount]", "500");
            tab.check("grant").confirm().expect("[aria-label=Ledger]", "coins\\+500")
                .expect("[aria-label=Shards]", "4,096").inspect("accounts");
            tab.press("grant", id).page.fill("[name=asset]", HOSTILE);
            tab.enter("amount", "-1").expect("dialog [role=alert]", "M0593")
                .enter("amount", "1").expectToast(": done").expect("[aria-label=Ledger]", "onerror")
                .expect(".detail", "onerror");
            assertEquals(0, tab.page.locator("img").count());
            assertFalse(tab.page.url().contains("example"));

            tab.press("ban", id).enter("reason", "cheating").expectToast(": done").expect(".detail", "cheating");
            players.await(() -> ida.player().state() == PlayerState.CLOSED, ida);
            tab.press("unban", id).confirm().expect(".detail", "active");
            assertTrue(Files.readString(tab.page.waitForDownload(() -> tab.press("export", id).confirm()).path())
                .contains("ida@example.com"));
            tab.press("delete", id).enter("typed", id).expectToast(": done").expect(".detail", "deleted");
        }
    }

    @Test
    @Order(9)
    void shouldShowThePastOfATypedGameAsEachSeatSawIt()
    {
        try (TestCluster players = new TestCluster(cluster))
        {
            final TestPlayer eva = players.login("Eva");
            final Mirror mirror = eva.mirrorStates();
            eva.player().rooms().create("tavern");
            players.await(() -> mirror.tick() > 0, eva);
            final String instance = "instances/" + eva.player().instanceId();
            play(players, eva, mirror.input("walk", Map.of("dx", 1), 0), mirror);
            play(players, eva, mirror.input("pave", Map.of("factor", 3), 0), mirror);
            play(players, eva, mirror.input("draw", Map.of(), 0), mirror);
            final DirectBuffer echo = mirror.input("echo", Map.of("text", "<img src=x>", "big", Long.MAX_VALUE), 0);
            eva.player().input(echo, 0, echo.capacity());
            players.await(() -> eva.outputs() > 0, eva);

            tab.open(instance + "?watch=yes").expect(".detail", "walk\\(dx=1\\)")
                .expect(".detail", "Echo\\(text=.<img src=x>., ratio=0.0, big=" + Long.MAX_VALUE)
                .click("text=State and moves").expect("[aria-label=Moves]", "guests\\[0].x 0 -> 1")
                .expect("[aria-label=Moves]", "1987 more changes").expect("[aria-label=Moves]", "sent Echo.text=.<img");
            assertEquals(0, tab.page.locator("img").count());
            shouldBrowseTheTicksAndTheViews();
        }
        tab.open("instances/999999/replay").expect("[role=alert]", "is in none of the captures");
    }

    private static void play(
        final TestCluster players, final TestPlayer player, final DirectBuffer input, final Mirror mirror)
    {
        final int tick = mirror.tick();
        player.player().input(input, 0, input.capacity());
        players.await(() -> mirror.tick() > tick, player);
    }

    private void shouldBrowseTheTicksAndTheViews()
    {
        tab.press("branch", "guests.0").expect(".tree", "name Eva").expect(".tree", "suit=SWORDS").inspect("instance")
            .choose("seat", "spectators").expect(".tree", "name Evax 1\\s+tiles")
            .choose("seat", "0").expect(".tree", "SWORDS")
            .press("branch", "tiles").press("branch", "tiles.:19").expect(".tree", "1999 5997")
            .click("tr:has-text('walk') .row-link").expect(".tree", "1999 0").expect(".tree", "x 1")
            .page.keyboard().press(",");
        tab.expect(".tree", "x 0").page.locator("[type=range]").press("End");
        tab.expect(".tree", "1999 5997").expect(".past", "as seen by seat 0");
    }

    @Test
    @Order(10)
    void shouldCountOperationsAndKeepTheElectionsWhenTheAdminProcessIsKilled()
    {
        final String metrics = metrics();
        Stream.of("operations_total{operation=\"close_instance\",outcome=\"done\"} 1\n", "election_gap_seconds ",
            "drain_left{target=\"game-1\"} 0").forEach((line) -> assertTrue(metrics.contains(line), metrics));

        tab.open("masters");
        ClusterFile.read(operator.data()).orElseThrow().nodes().stream().filter((it) -> it.name().equals("admin"))
            .forEach((admin) -> ProcessHandle.of(admin.pid()).orElseThrow().destroyForcibly());
        tab.expect(".banner", "Not live").expect("main", "Sign in").signIn(token)
            .expect("[aria-label=Elections]", "went down").expect("[aria-label=Elections]", "demote op-");
    }
}
