package io.muster.replay.backup;

import com.sun.net.httpserver.HttpServer;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BackupRunTest
{
    @Test
    void shouldGiveACodeIfTheOnlyMasterEndsAfterItsFirstReply(@TempDir final Path dir) throws IOException
    {
        final AtomicInteger requests = new AtomicInteger();
        final HttpServer master = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        master.createContext("/replica", (exchange) ->
        {
            if (requests.incrementAndGet() == 1)
            {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"is_leader\":1}".getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        master.start();
        try
        {
            final int basePort = master.getAddress().getPort() - ReplicaPort.STATUS.ordinal();
            final Path settings =
                Files.writeString(dir.resolve("master.conf"), "master.members = \"0=127.0.0.1:" + basePort + "\"");

            assertEquals(ErrorCode.NOBODY_LEADS,
                assertThrows(CodedException.class, () -> BackupRun.run(settings, dir.resolve("backups"))).error());
            assertTrue(requests.get() > 1);
        }
        finally
        {
            master.stop(0);
        }
    }
}
