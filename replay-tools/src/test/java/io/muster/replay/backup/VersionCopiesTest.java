package io.muster.replay.backup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.version.VersionTransfer;
import io.muster.operations.master.MasterPages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VersionCopiesTest
{
    private final AtomicInteger fetches = new AtomicInteger();
    private final List<String> lines = new ArrayList<>();
    private HttpServer master;

    @TempDir
    private Path dir;

    @BeforeEach
    void startAMasterWithoutFiles() throws IOException
    {
        master = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        master.createContext(VersionTransfer.GET, (exchange) -> reply(exchange, 404, "" + fetches.incrementAndGet()));
        master.start();
    }

    @AfterEach
    void stopTheMaster()
    {
        master.stop(0);
    }

    @Test
    void shouldFailIfTheMasterDoesNotReply()
    {
        assertEquals(ErrorCode.NOBODY_LEADS, assertThrows(CodedException.class, this::addAVersion).error());
    }

    @Test
    void shouldRetryAndThenWarnIfTheMasterLacksAFile() throws IOException
    {
        master.createContext("/replica", (exchange) -> reply(exchange, 200, "{\"is_leader\":1}"));

        addAVersion();

        assertTrue(lines.get(0).matches("warning: the backup lacks a version: .*master-0: 3"), lines::toString);
    }

    private void addAVersion() throws IOException
    {
        final int basePort = master.getAddress().getPort() - ReplicaPort.STATUS.ordinal();
        final Path settings =
            Files.writeString(dir.resolve("master.conf"), "master.members = \"0=127.0.0.1:" + basePort + "\"");
        VersionCopies.add(dir.resolve("partial"), new long[]{ 1 }, MasterPages.of(settings), lines::add);
    }

    private static void reply(final HttpExchange exchange, final int status, final String text) throws IOException
    {
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, text.length());
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }
}
