package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.game.typed.wire.Mirror;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.Await;
import io.muster.node.BuildVersion;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The base of tests that continue the frozen folder of a release, with the players that it has. */
abstract class OnFrozenFolder
{
    private static final Path FROZEN =
        Path.of(System.getProperty("muster.root"), "replay-tools/src/test/resources/releases");

    final PortBlock ports = PortBlock.claim();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;
    OperatedServer server;
    Operator operator;
    TestCluster players;
    JsonNode facts;

    /** @param mirror null in a game of bytes. */
    record Device(TestPlayer received, Mirror mirror)
    {
        Player player()
        {
            return received.player();
        }

        String state()
        {
            return mirror == null ? received.state(0) : mirror.state().toString();
        }

        void send(final DirectBuffer input)
        {
            player().input(input, 0, input.capacity());
        }
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(players, server, ports);
    }

    void unpack(final String archive) throws IOException
    {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(FROZEN.resolve(archive))))
        {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry())
            {
                final Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                // A server refuses secrets that other users can read.
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
        facts = new ObjectMapper().readTree(folder.resolve("facts/keys.json").toFile());
        server = new OperatedServer(folder);
        operator = server.operator;
    }

    /** The tokens of the recording have expired, so the player shows the secret of its device. */
    Device login(final String name)
    {
        final TestPlayer player = players.beginLogin(
            name, Credential.device(name.repeat(11).substring(0, 32).getBytes(StandardCharsets.US_ASCII)));
        final Mirror mirror = gameOf(name).equals("dice") ? null : player.mirrorStates();
        players.await(player::isWelcome, player);
        return new Device(player, mirror);
    }

    String gameOf(final String player)
    {
        return facts.path("seats").path(player).path("game").asText();
    }

    /** The start has already raised data from below level 7 to the newest level. */
    void finalizeUpgrade(final int recordedLevel)
    {
        final String before = operator.run("upgrade status");
        assertTrue(before.contains("has feature level " + (recordedLevel < 7 ? FeatureLevel.NEWEST : 7)), before);
        if (recordedLevel < 7)
        {
            return;
        }
        final String after = operator.run(
            "upgrade finalize " + BuildVersion.NAME + " --without-backup --confirm " + BuildVersion.NAME);
        assertTrue(after.contains("feature level " + FeatureLevel.NEWEST), after);
    }

    void assertWithdrawsRelics(final int count, final Map<String, Long> balances)
    {
        final Device kim = login("Kim");
        resultOf(kim.player().guild().withdraw("relic", count));

        awaitBalances(kim, balances);
        final Throwable refusal =
            assertThrows(CompletionException.class, () -> resultOf(kim.player().guild().deposit("relic", 1)));
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, ((CallRefusedException)refusal.getCause()).code());
    }

    void awaitBalances(final Device device, final Map<String, Long> balances)
    {
        Await.until(Operator.COMMAND_S, () -> balances + " instead of " + resultOf(device.player().store().balances()),
            () -> resultOf(device.player().store().balances()).equals(balances));
    }

    <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
