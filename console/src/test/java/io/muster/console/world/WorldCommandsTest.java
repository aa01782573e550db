package io.muster.console.world;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.HostsFile.ListedNode;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands without a master, against pages that reply as the nodes do. */
class WorldCommandsTest
{
    private static final String ADA = "{'items': [{'id': 7, 'name': 'ada', 'state': 'active'}]}";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final AccessToken token = AccessToken.random();
    private final List<HttpPageServer> servers = new ArrayList<>();
    private final List<ListedNode> nodes = new ArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    @TempDir
    private Path folder;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldAskTheNextWorldNodeIfOneIsDownOrLacksItsDatabase() throws IOException
    {
        listSilent("world-1");
        serve("world-2", Map.of("/accounts/find", "{'error': 'WORLD_DATABASE_AWAY', 'sentence': 'away'}"));
        serve("world-3", Map.of("/accounts/find", ADA));

        assertEquals(0, run("account find ada@example.com"), err::toString);

        assertTrue(out.toString().matches("(?s)id +name +state.*\n7 +ada +active.*"), out::toString);
    }

    @Test
    void shouldNameTheCauseIfNoWorldNodeHasAResult() throws IOException
    {
        serve("world-1", Map.of("/accounts/find", "{'error': 'WORLD_DATABASE_AWAY', 'sentence': 'away'}"));
        listSilent("world-2");

        assertEquals(5, run("account show ada"));

        assertTrue(err.toString().startsWith("muster: M0591 away"), err::toString);
    }

    @Test
    void shouldNotChooseAmongSeveralAccounts() throws IOException
    {
        serve("world-1", Map.of("/accounts/find", "{'items': [{'id': 7}, {'id': 8}]}"));

        assertEquals(2, run("account delete 1234 --confirm 1234"));

        assertTrue(err.toString().startsWith("muster: M0592 '1234' matches several accounts"), err::toString);
    }

    @ParameterizedTest
    @CsvSource({ "42, 'write id:42 for ada, or id:50 for 42'", "id:42, --confirm 42", "name:42, --confirm 50" })
    void shouldNotTakeANameOfDigitsForAnId(final String account, final String message) throws IOException
    {
        serve("world-1", Map.of("/accounts/find", "{'items': [{'id': 42, 'name': 'ada'}, {'id': 50, 'name': '42'}]}"));

        assertEquals(2, run("account delete " + account + " --confirm no"));
        assertTrue(err.toString().contains(message), err::toString);
    }

    @Test
    void shouldNotTakeDigitsWithALeadingZeroForAnId() throws IOException
    {
        serve("world-1", Map.of("/accounts/find", ADA));

        assertEquals(2, run("account ban 007 --for 2w --reason cheating --yes"));
        assertTrue(err.toString().contains("no account matches '007'"), err::toString);
    }

    @Test
    void shouldChangeNothingWithoutAConfirmationOrAnAudit() throws IOException
    {
        serve("world-1", Map.of("/accounts/find", ADA, "/accounts/delete", "{}", "/accounts/grant", "{}"));

        assertEquals(2, run("account delete ada --confirm ada"));
        assertTrue(err.toString().contains("confirm with --confirm 7"), err::toString);
        assertEquals(3, run("account delete ada --confirm 7"));
        assertEquals(3, run("account grant ada coins=5 --key order-4711"));

        assertTrue(err.toString().contains("repeat the command with --key order-4711"), err::toString);
        assertEquals(Set.of("/accounts/find"), Set.copyOf(requests));
    }

    @Test
    void shouldKeepTheControlCharactersOfPlayersFromTheTerminal() throws IOException
    {
        serve("world-1", Map.of("/accounts/find", ADA, "/accounts/documents",
            "{'items': [{'collection': 'notes', 'name': 'a\\nb', 'text': '\\u001b[2J" + "x".repeat(99) + "'}]}"));

        assertEquals(0, run("account documents ada"), err::toString);

        assertTrue(out.toString().matches("(?s).*\nnotes +a\\\\u000ab .*\\\\u001b\\[2Jx{56}\\.\\.\\.\n"),
            out::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = { "postgresql://db/m?user=u&password=secret", "postgresql://u:secret@db/m" })
    void shouldSendAPasswordNowhere(final String url) throws IOException
    {
        serve("world-1", Map.of("/store/plan-shard", "{}"));

        assertEquals(2, run("store add-shard --yes " + url));

        assertTrue(err.toString().contains("store.passwordFile") && !err.toString().contains("secret"), err::toString);
        assertEquals(List.of(), requests);
    }

    @Test
    void shouldBeginTheStatusWithItsProblems() throws IOException
    {
        serve("world-1", Map.of("/store/status", "{'shards': [{'number': 0, 'url': 'sqlite:a.db', 'slots': 4096," +
            " 'isAway': true, 'problem': 'locked'," +
            " 'operations': [{'operation': 'write', 'results': {'stored': 3}}]}]}"));
        listSilent("world-2");
        serve("game-1",
            Map.of("/store/parked", "[{'owner': 7, 'code': 'STORE_REJECTED', 'changes': ['ADD coins 5']}," +
            " {'owner': 8, 'code': 'STORE_OLDER', 'changes': []}]"));

        assertEquals(0, run("store status"), err::toString);
        assertEquals(0, run("store parked"), err::toString);

        assertEquals(List.of("world-2 does not reply.", "world-1 cannot reach shard 0: locked",
            "game-1 has parked owners: ./muster store parked"), out.toString().lines().limit(3).toList());
        assertTrue(out.toString().matches("(?s).*\n0 +away +4096 +sqlite:a.db.* write .*stored=3\n.*" +
            "\n7 +game-1 .*STORE_REJECTED .*ADD coins 5\n.*skip drops all waiting writes.*"), out::toString);
    }

    private void listSilent(final String name)
    {
        nodes.add(new ListedNode(name, 1 + nodes.size(), "127.0.0.1", ports.port(1 + nodes.size()), 0));
    }

    private void serve(final String name, final Map<String, String> replies)
    {
        final HttpPageServer server = new HttpPageServer("127.0.0.1", 0, token)
            .getPublic("/livez", (request) -> PageReply.of(200, "live"))
            .get("/status", (request) -> PageReply.of(200, "{\"spool_parked_owners\": 1}"));
        replies.forEach((path, reply) -> server.command(path, 1_000, (request) ->
        {
            requests.add(path);
            return PageReply.of(200, reply.replace('\'', '"'));
        }));
        servers.add(server.start(() -> {}));
        nodes.add(new ListedNode(name, 1 + nodes.size(), "127.0.0.1", server.port(), 0));
    }

    private int run(final String command) throws IOException
    {
        final Path tokenFile = Files.writeString(Files.createTempFile(folder, "status", ".token"), token.value());
        final Path hosts = folder.resolve("hosts.json");
        new ObjectMapper().writeValue(hosts.toFile(), new HostsFile(tokenFile.toString(), "", Stream.concat(
            Stream.of(new ListedNode("master-0", 0, "127.0.0.1", ports.port(0), 0)), nodes.stream()).toList()));
        return Muster.run(new PrintWriter(out), new PrintWriter(err), (command + " --hosts " + hosts).split(" "));
    }
}
