package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.NodeResources;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A machine joins a server by the steps of {@code docs/operating/joining.md}. Each has a network of its own. */
@Tag("operators")
class JoinIT
{
    private static final String HOME = "10.80.0.1";
    private static final String FAR = "10.80.0.2";

    private final NodeResources resources = new NodeResources();

    @TempDir
    private Path folder;
    private LinkedMachine home;
    private LinkedMachine far;

    @AfterEach
    void stop()
    {
        resources.close();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldJoinPlayShowACutAndRetire() throws IOException
    {
        Assumptions.assumeTrue(LinkedMachine.isPossible(), "network namespaces need root, unshare and ip");
        home = resources.add(new LinkedMachine(folder.resolve("home")));
        far = resources.add(new LinkedMachine(folder.resolve("far")));
        home.link(HOME, far, FAR);
        StudioProject.in(home.folder);
        final MusterProcess server = home.startUntilReady("serve counter --set " +
            String.join(" --set ", Operator.PATIENT) + " --set master.members=0=" + HOME + ":20000" +
            " --set node.region=eu --set session.tcpHost=127.0.0.1" +
            " --set server.backupInterval=0s --set master.lease=15s");

        final List<String> tokens = List.of(newToken(), newToken());
        final String number = joinTwoAtOnce(tokens);
        refuseWrongUses(tokens.get(0));
        final MusterProcess front =
            far.startUntilReady("join --set session.playerHost=" + FAR + " --set session.plainAllowed=true");
        awaitStatus("us +up +0 +0 +[\\d.]+ ms +[\\d.]+ % +session-" + number + " game-" + number);
        play(number);
        cut();
        far.run("leave --self --config data/front.conf");
        front.process().destroy();
        awaitStatus("\\A(?!.*(-" + number + "|Muster)).*leads");

        final String audit = home.run("audit --json --limit 100");
        assertTrue(audit.contains("create join token "), audit);
        assertTrue(audit.contains("join front-" + number + " to us from " + FAR), audit);
        assertFalse((audit + server.text() + front.text()).contains(tokens.get(0).split("[_@]")[2]));
    }

    private String newToken()
    {
        return home.run("token join us").replaceFirst("(?s).*\\./muster join (\\S+).*", "$1");
    }

    /** Returns the number of the machine in {@code data}. Both stop, since they have no address for players. */
    private String joinTwoAtOnce(final List<String> tokens)
    {
        final List<MusterProcess> joins = List.of(far.start("join " + tokens.get(0)),
            far.start("join " + tokens.get(1) + " --data second --first-port 21000"));
        joins.forEach((join) -> expectError(ErrorCode.SETTING_MISSING, join));
        final List<String> numbers =
            joins.stream().map((join) -> join.out().replaceFirst("(?s).*? as front-(\\d+).*", "$1")).toList();
        assertEquals(Set.of("101", "102"), Set.copyOf(numbers));

        return numbers.get(0);
    }

    private void refuseWrongUses(final String used) throws IOException
    {
        final String fresh = newToken();
        final Path membership = far.folder.resolve("second/joined/membership.json");
        Files.writeString(membership, Files.readString(membership).replace("\"cluster\":\"", "\"cluster\":\"f"));

        expectError(ErrorCode.JOIN_TOKEN_SPENT, far.start("join " + used + " --data third"));
        expectError(ErrorCode.JOIN_TOKEN_INVALID,
            far.start("join " + fresh.replaceFirst("\\w{64}@", "0".repeat(64) + "@") + " --data third"));
        expectError(ErrorCode.JOIN_UNREACHABLE, far.start("join " + fresh.replace(":20091", ":9") + " --data third"));
        expectError(ErrorCode.JOIN_DIRECTORY_FOREIGN, far.start("join " + fresh + " --data second"));
        // The token is still unused, and renews the secrets of the first machine.
        expectError(ErrorCode.SETTING_MISSING, far.start("join " + fresh));
    }

    private static void expectError(final ErrorCode error, final MusterProcess command)
    {
        assertEquals(error.exitStatus(), command.awaitEnd(Operator.COMMAND_S).exitStatus(), command::text);
        assertTrue(command.err().contains("muster: " + error.code()), command::text);
    }

    private void play(final String number) throws IOException
    {
        awaitOutput("status --json", "\"name\" : \"game-" + number + "\"[^}]*\"game_types\" : \"[^\"]*counter");
        far.run("bots --nodes " + FAR + ":20033 --game counter --players 4 --seconds 3");

        assertTrue(JSON.readTree(home.run("status --json")).path("nodes").valueStream().anyMatch((node) ->
            node.path("name").asText().equals("game-" + number) && node.at("/status/ticks_total").asLong() > 0));
        home.run("drain game-" + number + " --force --confirm game-" + number + " --yes");
        home.run("drain game-" + number + " --cancel");
    }

    private void cut()
    {
        far.ip("link set eth0 down");
        awaitStatus("us +cut off .*Critical alert MusterRegionCut: The region us is cut off");
        far.ip("link set eth0 up");
        awaitStatus("us +up ");
    }

    private void awaitStatus(final String pattern)
    {
        awaitOutput("status", pattern);
    }

    private void awaitOutput(final String command, final String pattern)
    {
        final AtomicReference<String> last = new AtomicReference<>("");
        final Pattern expected = Pattern.compile(pattern, Pattern.DOTALL);
        Await.until(Operator.COMMAND_S, () -> pattern + " in\n" + last.get(),
            () -> expected.matcher(last.updateAndGet((old) -> home.run(command))).find());
    }
}
