package io.muster.failover.shared;

import io.muster.client.account.Credential;
import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The event stream from the master, the ledger and an operator to the files of {@code muster up}. */
@OnSharedCluster
class EventStreamTest
{
    @Test
    void shouldWriteALoginAGrantAndABanToTheFiles(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        final long id =
            cluster.players.login("Evi", Credential.device(Credential.newDeviceSecret())).player().account().id();

        operator.awaitApi();
        operator.runRemote("account grant Evi coins=5");
        operator.runRemote("account ban Evi --reason cheating --for 1h --yes");

        final Path files = operator.folder().resolve("data/events");
        Await.until(Operator.COMMAND_S, () -> "three events of " + id + " in " + linesIn(files), () ->
            Stream.of("player.logged-in", "ledger.posted", "moderation.banned").allMatch((type) ->
                linesIn(files).stream().anyMatch((line) -> line.contains(type) && line.contains("account/" + id))));
        final String status = operator.runRemote("events");
        assertTrue(status.matches("(?s).*file +\\S+events .*Shipped by world-.*"), status);
    }

    static List<String> linesIn(final Path folder)
    {
        final List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty())
        {
            for (final Path file : files.toList())
            {
                lines.addAll(Files.readAllLines(file));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }

        return lines;
    }
}
