package io.muster.failover.operate;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.failover.fault.environment.Interposer;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Searches the files of a server, and a new backup, for what a deleted player has left. */
@Tag("operators")
@Tag("server")
class DeletedPlayerIT
{
    private static final String ADDRESS = "zebulon@example.com";
    private static final String NAME = "Zebulonia";
    private static final String TEXT = "xylophone marmalade";
    private static final ChatChannel TAVERN = ChatChannel.named("tavern");
    /** With the defaults, the log of an idle master is purged only after hours. */
    private static final String SHORT_LOG =
        " --set master.logTerm=64k --set master.segment=64k --set master.snapshotInterval=2s";
    /** The longest time for which the docs let a file keep something of a player. */
    private static final Duration RETENTION = Duration.ofDays(90);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void shouldLoseTheAddressAtOnceAndTheRestAfterTheRetention() throws IOException
    {
        try (PortBlock ports = PortBlock.claim();
            Interposer clock = new Interposer();
            OperatedServer server = new OperatedServer(folder))
        {
            final String options = "--first-port " + ports.port(0) + SHORT_LOG;
            server.start(options).awaitReady();
            playAndDelete(server.operator);
            expectGone(server, "soon", ADDRESS);
            assertFalse(filesWith("data", NAME).isEmpty() || filesWith("data", TEXT).isEmpty());
            server.down();

            clock.shiftClock("server", RETENTION.plusDays(1).toMillis());
            final List<String> environment = new ArrayList<>(clock.prefix("server").subList(1, 3));
            environment.add("JDK_JAVA_OPTIONS=-Dmuster.purgesAllSlots=true");
            server.startWith(environment, options).awaitReady();

            expectGone(server, "later", ADDRESS, NAME, TEXT);
        }
    }

    private static void playAndDelete(final Operator operator)
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer deleted = players.login(NAME, Credential.email(ADDRESS, "tangerine-lighthouse-41"));
            final Player player = deleted.player();
            final Player friend = players.login("Friend", Credential.device(Credential.newDeviceSecret())).player();
            final CompletableFuture<?> sent = player.chat().join(TAVERN, (message) -> {})
                .thenCompose((joined) -> player.chat().send(TAVERN, TEXT))
                .thenCompose((number) -> player.chat().sendPrivate(friend.account().id(), TEXT + " in private"));
            players.await(sent::isDone);
            sent.join();
            player.rooms().create("lobby");
            players.await(deleted::isSeated, deleted);
            operator.run("snapshot");
            operator.run("account delete " + NAME + " --confirm " + player.account().id());
            players.await(() -> player.state() == PlayerState.CLOSED);
        }
    }

    private void expectGone(final OperatedServer server, final String backups, final String... texts)
    {
        Await.until(Operator.COMMAND_S / 2, () -> filesWith("data", texts).toString(),
            () -> filesWith("data", texts).isEmpty());
        server.operator.run("backup run --to " + backups);
        assertEquals(List.of(), filesWith(backups, texts));
    }

    /** Leaves out the server's own backups, which are not rewritten. */
    private List<String> filesWith(final String directory, final String... texts)
    {
        final String search = "find " + directory + " -path data/backups -prune -o -type f -size +0 -print0 | " +
            "xargs -0 zgrep -laiF -e '" + String.join("' -e '", texts) + "'";
        return assertDoesNotThrow(() -> new ProcessBuilder("sh", "-c", search).directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD).start().inputReader().readAllLines());
    }
}
