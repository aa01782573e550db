package io.muster.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.command.JsonFileOption;
import io.muster.operations.local.PortBlock;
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

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MusterTest
{
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    @TempDir
    private Path folder;

    private int run(final String... args)
    {
        return Muster.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "demo", "up", "down", "status", "find", "bots", "node", "bench", "promote", "demote", "drain", "leave",
        "operations", "operation", "snapshot", "settings", "upgrade", "start", "stop", "restart", "replace", "roll",
        "host", "top", "audit", "kick", "close-instance", "move", "area", "realm",
        "token", "users", "nodes", "instances", "account", "store",
        "crashes", "events", "generate", "account grant"})
    void shouldDescribeEachCommandWithExamples(final String name)
    {
        assertEquals(0, run(("help " + name).split(" ")));

        assertTrue(out.toString().contains("Usage: muster " + name), out.toString());
        assertTrue(out.toString().contains("Examples:\n  ./muster " + name), out.toString());
    }

    @Test
    void shouldListItsCommandsAndExitStatusesWithoutArguments()
    {
        assertEquals(0, run());

        assertTrue(out.toString().matches("(?s).*  demo +See a whole cluster.*"), out.toString());
        assertTrue(out.toString().contains("Exit status:\n  0   done; a verdict is ok"), out.toString());
    }

    /** The commands that need only the masters work for clusters on other machines. */
    @ParameterizedTest
    @ValueSource(strings = {
        "operations", "operation op-3", "settings list", "settings set master.grace 3s", "upgrade status",
        "upgrade finalize 0.2.0", "snapshot --list"})
    void shouldFindTheMastersInASettingsFile(final String command) throws IOException
    {
        final Path file = folder.resolve("a master.conf");
        Files.writeString(file, "master.members = \"0=127.0.0.1:" + ports.port(0) + ",1=127.0.0.1:" + ports.port(10) +
            ",2=127.0.0.1:" + ports.port(20) + "\"\n");

        assertEquals(3, run((command + " --config " + file).split(" ", command.split(" ").length + 2)));
        assertTrue(err.toString().startsWith("muster: M0222 no master repl"), err.toString());
    }

    @Test
    void shouldImportAQueueWithItsNotesOnStandardError() throws IOException
    {
        final Path file = Files.writeString(folder.resolve("queue.json"), ("{'MinMatchSize':2,'MaxMatchSize':4," +
            "'RegionSelectionRule':{'Name':'r','Path':'Pings','MaxLatency':80}}").replace('\'', '"'));

        assertEquals(0, run("match", "import", file.toString()));

        assertEquals(80, new ObjectMapper().readTree(out.toString()).at("/rules/0/maxLatency").asInt());
        assertTrue(err.toString().startsWith("note: " + file + ":1:"), err.toString());
    }

    @ParameterizedTest
    @CsvSource({"promote, MASTER", "stop, NODE", "roll, NODE", "kick, USER"})
    void shouldRefuseAnEmptyName(final String command, final String label)
    {
        assertEquals(2, run(command, ""));
        assertTrue(err.toString().startsWith("muster: M0201 " + label + " is empty"), err.toString());
    }

    @Test
    void shouldNotSendATokenWithoutEncryption()
    {
        assertEquals(2, run("nodes", "--server", "http://admin.example.com:20090", "--token-file", "missing"));
        assertTrue(err.toString().startsWith("muster: M0375 "), err.toString());
    }

    @Test
    void shouldNotRevokeKeysOfTheLocalClusterWhenAServerIsGiven()
    {
        assertEquals(2, run("users", "--server", "https://127.0.0.1:1", "revoke", "ada"));
        assertTrue(err.toString().contains("--server needs --token-file"), err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "account grant ada coins=100 coins=50 --data DIR | M0201 coins is given twice",
        "area put a --parameter b=1 --parameter b=2 --data DIR | M0201 b is given twice",
        "area put a --parameter b=1 --parameter b=1 --data DIR | no cluster is up in DIR",
        "account grant ada coins=50 coins=50 --data DIR | M0201 coins is given twice",
        "area put a --idle 1500ms --data DIR | is not a whole number of seconds",
        "area put a --idle 4w --data DIR | not 2419200",
        "area put a --parameter b=1.5 --data DIR | M0932 b is a word for the game",
        "notify --all f\uFFFD\uFFFDr --data DIR | M0201 TEXT has characters that are not in the encoding",
        "reports --data DIR close 1 upheld | no cluster is up in DIR",
        "users --where node=11 revoke --all --data DIR | M0201 --where does not limit revoke",
        "nodes --token-file a --data DIR | M1180 --token-file has no effect without --server",
        "drain game-1 --status --cancel --data DIR | M1180 --cancel has no effect beside --status",
        "nodes --data=~/none | M0932 --data: ~ is not expanded",
        "up --set a=1 --set a=2 --first-port 1 | M0931 --set a is given twice" })
    void shouldNotSilentlyDoSomethingElse(final String line, final String message)
    {
        assertNotEquals(0, run(line.replace("DIR", folder.toString()).split(" ")));
        assertTrue(err.toString().contains(message.replace("DIR", folder.toString())), err::toString);
    }

    @Test
    void shouldNotReplaceATextByTheContentsOfAFile() throws IOException
    {
        final String text = "@" + Files.writeString(folder.resolve("ada"), "secret");

        assertEquals(text, Muster.commandLine(true, "notify").parseArgs("notify", "--all", text).subcommand()
            .matchedPositionalValue(0, ""));
    }

    @Test
    void shouldSuggestTheCorrectSpellingOfAnOption()
    {
        assertEquals(2, run("demo", "--player", "3"));

        assertTrue(err.toString().startsWith("muster: M0201 Unknown option"), err.toString());
        assertTrue(err.toString().contains("--players"), err.toString());
        assertTrue(err.toString().contains("Try 'muster demo --help'."), err.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "demo --players 1,           '--players is from 2 to 10000, not 1'",
        "demo --players many,        'Invalid value for option ''--players'': ''many'' is not a whole number'",
        "'demo --players 20,000',    '--players is from 2 to 10000, not 20000'",
        "demo --seconds 4,           '--seconds is from 5 to 3600, not 4'",
        "demo --kill-leader-at 30,   '--kill-leader-at is 0 (never) or a second of the run, 1 to 29, not 30'",
        "demo --kill-leader-at -1,   '--kill-leader-at is 0 (never) or a second of the run, 1 to 29, not -1'",
        "bots --players 0,           '--players is from 1 to 100000, not 0'",
        "bots --speed 2,             '--speed needs --from-capture'",
        "bots --from-capture . --rate 5, '--rate cannot be combined with --from-capture'",
        "bots --game connect-four --rate 5, '--rate does not apply to connect-four, whose players take turns'",
        "bots --nodes nowhere,       '--nodes: a session node is host:port, not ''nowhere'''",
        "up --first-port 80,         '--first-port is from 1024 to 65400, not 80'",
        "up --games no.jar,          'there is no no.jar'",
        "bots --games no.jar,        'there is no no.jar'",
        "new 9lives,                 'the name of a game is 1 to 16 of a-z, 0-9 and -, a letter first, not 9lives'",
        "find,                       'Missing required parameter: ''TABLE'''",
        "find Guilds,                '''Guilds'' is not a table, such as users'",
        "find users --limit 0,       '--limit is from 1 to 100000, not 0'",
        "node, 'Missing required parameter: ''KIND'''"
    })
    void shouldRejectInvalidArgumentsBeforeItStartsAnything(final String line, final String message)
    {
        assertEquals(2, run(line.split(" ")));

        assertEquals("muster: M0201 " + message, err.toString().lines().findFirst().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"demo | --players | 1,5", "demo | --players | 1.000", "bots | --rate | 1,5"})
    void shouldRejectAnAmbiguousNumber(final String command, final String option, final String value)
    {
        assertEquals(2, run(command, option, value));

        assertTrue(err.toString().contains("'" + value + "' is ambiguous: "), err.toString());
    }

    @Test
    void shouldRejectAnUnwritableJsonFileBeforeItStartsAnything()
    {
        assertEquals(3, run("demo", "--json", folder.resolve("missing/demo.json").toString()));

        assertTrue(err.toString().startsWith("muster: M0202 cannot write "), err.toString());
    }

    @Test
    void shouldCheckAFileWithoutChangingOrCreatingIt() throws Exception
    {
        final Path existing = Files.writeString(folder.resolve("old.json"), "{}");

        JsonFileOption.requireWritable(existing);
        JsonFileOption.requireWritable(folder.resolve("new.json"));

        assertEquals("{}", Files.readString(existing));
        assertFalse(Files.exists(folder.resolve("new.json")));
    }

    @Test
    void shouldShowRangeUnitAndDefaultOfNumericOptions()
    {
        assertEquals(0, run("demo", "--help"));

        assertTrue(out.toString().contains("(5 to 3600 s, default: 30)"), out.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"down", "status", "bots", "find users"})
    void shouldReportThatNoClusterIsRunning(final String name)
    {
        assertEquals(3, run((name + " --data " + folder).split(" ")));

        assertEquals(
            "muster: M0204 no cluster is up in " + folder + "\nhint: ./muster up starts one; --data names another " +
            "directory, such as my-game/.muster of dev\n", err.toString());
    }
}
