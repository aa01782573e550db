package io.muster.failover.endless;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.SessionNode;
import io.muster.codecs.SeatReason;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A game that does not return, on a real node: its players are notified, and new instances start on another node. */
@Tag("nodes")
class EndlessGameIT
{
    /** A player, and the events that it received. */
    private static final class SeatedPlayer implements PlayerListener
    {
        private final Player player;
        private boolean isWelcome;
        private SeatReason closed;

        private SeatedPlayer(final Client client, final String name)
        {
            player = client.player(this);
            player.login(name);
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            isWelcome = true;
        }

        @Override
        public void onSeatClosed(
            final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason,
            final String text)
        {
            closed = reason;
        }
    }

    @TempDir
    private Path dir;
    private Client client;

    @Test
    void shouldStartInstancesElsewhereAndEndTheStuckOne() throws IOException
    {
        final ClusterPlan plan = ClusterPlan.temporary().games(jar().toString())
            .with(ProcessKind.GAME, "game.stuckMax", "5s")
            .with(ProcessKind.GAME, "game.dumpDir", '"' + dir.toString() + '"');
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            final ClientSettings settings = new ClientSettings();
            settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
            client = new Client(settings);
            final SeatedPlayer ada = seated("Ada");
            final long endless = ada.player.instanceId();
            ada.player.input(new UnsafeBuffer(new byte[1]), 0, 1);
            await(() -> plan.nodes().stream()
                .anyMatch((node) -> node.kind() == ProcessKind.GAME && readiness(node).contains("instance " + endless +
                    " ")),
                ada);

            for (int i = 0; i < 3; i++)
            {
                seated("Bob" + i);
            }
            await(() -> ada.closed != null, ada);
            assertEquals(SeatReason.GAME_FAILED, ada.closed);
            try (var files = Files.list(dir))
            {
                assertEquals(1, files.filter((file) -> file.toString().contains("-threads-")).count());
            }
            client.close();
        }
    }

    private SeatedPlayer seated(final String name)
    {
        final SeatedPlayer guest = new SeatedPlayer(client, name);
        await(() -> guest.isWelcome, guest);
        guest.player.rooms().create("endless");
        await(() -> guest.player.instanceId() != 0, guest);
        return guest;
    }

    private void await(final BooleanSupplier condition, final SeatedPlayer... guests)
    {
        Await.until(30, () -> Arrays.toString(guests), () ->
        {
            client.poll(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    private static String readiness(final NodeSpec node)
    {
        try
        {
            return HttpClient.newHttpClient().send(HttpRequest.newBuilder(
                URI.create("http://" + node.host() + ":" + node.statusPort() + "/readyz")).build(),
                HttpResponse.BodyHandlers.ofString()).body();
        }
        catch (final IOException | InterruptedException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private Path jar() throws IOException
    {
        final Path jar = Files.createDirectory(dir.resolve("games")).resolve("endless.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar)))
        {
            for (final Class<?> type : new Class<?>[]{ EndlessGame.class, EndlessGame.EndlessInstance.class })
            {
                final String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (InputStream bytes = type.getClassLoader().getResourceAsStream(name))
                {
                    bytes.transferTo(out);
                }
            }
            out.putNextEntry(new JarEntry("META-INF/services/io.muster.game.GameType"));
            out.write(EndlessGame.class.getName().getBytes(StandardCharsets.US_ASCII));
        }
        return jar;
    }
}
