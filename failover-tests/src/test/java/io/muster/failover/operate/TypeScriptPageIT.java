package io.muster.failover.operate;

import com.sun.net.httpserver.HttpServer;
import io.muster.console.local.LocalNode;
import io.muster.console.local.PortBlock;
import io.muster.console.local.ProcessKind;
import io.muster.failover.shared.TavernJar;
import io.muster.failover.shared.TypeScriptApp;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two tabs play a typed game with the packed SDK for TypeScript. */
@Tag("browser")
class TypeScriptPageIT
{
    @TempDir
    private Path folder;

    @Test
    void shouldPlayOnAfterAReloadAndTheDeathOfEachGameNodeAndTheLeader() throws IOException
    {
        final Operator operator = new Operator(folder);
        final HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (Chromium browser = new Chromium(); PortBlock ports = PortBlock.claim())
        {
            final Path jar = TavernJar.writeTo(folder);
            operator.up(ports, Operator.PATIENT, jar);
            final TypeScriptApp app = TypeScriptApp.install(folder, operator, jar);
            final String url = serve(site, app.folder()) + "/page.html#" + app.sessionUrl();
            try (ConsoleTab first = browser.open(url).expect("main", "^0:0$"); ConsoleTab second = browser.open(url))
            {
                play(operator, first, second.expect("main", "^0:0 1:0$"));
            }
        }
        finally
        {
            site.stop(0);
            operator.downIfUp();
        }
    }

    private static void play(final Operator operator, final ConsoleTab first, final ConsoleTab second)
    {
        int x = 0;
        second.page.reload();
        second.expect("main", "^0:0 1:0$");
        for (final LocalNode node : operator.cluster().nodes(ProcessKind.GAME))
        {
            Await.until(Operator.COMMAND_S, () -> "a ready standby: " + operator.run("find standbys"),
                () -> operator.run("find standbys").matches("(?is).*\\bready\\b.*"));
            kill(operator, node, second);
            first.expect("main", "^0:0 1:" + ++x + "$");
        }
        kill(operator, operator.cluster().awaitLeader(), second);
        first.expect("main", "^0:0 1:" + ++x + "$");
    }

    /** The player takes a step while the node is dead. */
    private static void kill(final Operator operator, final LocalNode node, final ConsoleTab player)
    {
        final int restarts = operator.restarts(node.name());
        assertTrue(node.process().orElseThrow().destroyForcibly());
        player.click("button");
        Await.until(Operator.COMMAND_S, () -> "a new process of " + node,
            () -> operator.restarts(node.name()) > restarts);
        operator.awaitReady();
    }

    private static String serve(final HttpServer site, final Path root)
    {
        site.createContext("/", (exchange) ->
        {
            final Path file = root.resolve(exchange.getRequestURI().getPath().substring(1));
            final byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
            exchange.getResponseHeaders()
                .add("Content-Type", file.toString().endsWith(".js") ? "text/javascript" : "text/html");
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        site.start();
        return "http://127.0.0.1:" + site.getAddress().getPort();
    }
}
