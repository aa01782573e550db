package io.muster.failover.operate;

import com.sun.net.httpserver.HttpServer;
import io.muster.failover.MusterProcess;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.Scenario;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** All scenarios, also those that kill nodes, with all SDKs. TypeScript also runs in a browser, and C# on Mono. */
@Tag("browser")
class SdkScenariosIT
{
    /** Three heartbeats are shorter than the pause of a scenario. */
    static final List<String> SETTINGS =
        Stream.concat(Operator.PATIENT.stream().filter((it) -> !it.contains("heartbeat")),
        Stream.of("session.heartbeat=3s", "mail.url=print", "session.datagrams=true")).toList();

    @TempDir
    private Path folder;

    @Test
    void shouldPlayEachScenario() throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        MusterProcess.assumeInstalled("dotnet");
        Sdks.assumeMono();
        final Operator operator = new Operator(folder);
        final HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        final List<Driver> drivers = new ArrayList<>();
        try (Chromium browser = new Chromium(); PortBlock ports = PortBlock.claim())
        {
            final Path jar = TavernJar.writeTo(folder);
            final Sdks sdks = new Sdks(folder, operator, List.of(jar), "npm", "dotnet", "mono");
            assertTrue(sdks.isBuilt("npm") && sdks.isBuilt("dotnet"));
            operator.up(ports, SETTINGS, jar, TavernJar.writeSquareTo(folder), SampleCopies.writeTo(folder));
            drivers.addAll(sdks.drivers(operator.cluster()));
            drivers.add(sdks.mono("csmo", "tcp://" + operator.cluster().playerEndpoints().get(0)));
            drivers.add(sdks.mono("csmws", Sdks.webSocketUrl(operator.cluster())));
            final String url = serve(site, sdks.app()) + "/page.html#" + Sdks.webSocketUrl(operator.cluster());
            drivers.add(new PageDriver(browser.open(url).expect("main", "ready")));
            for (final Scenario scenario : Scenario.all())
            {
                scenario.play(drivers, operator);
            }
            CloseHelper.closeAll(drivers);
        }
        finally
        {
            // The check of a tab for errors would hide the failure of a scenario, and the tab ends with its browser.
            drivers.removeIf(PageDriver.class::isInstance);
            CloseHelper.quietCloseAll(drivers);
            site.stop(0);
            operator.downIfUp();
        }
    }

    private record PageDriver(ConsoleTab tab) implements Driver
    {
        @Override
        public String name()
        {
            return "tsweb";
        }

        @Override
        public String execute(final String step)
        {
            return (String)tab.page.evaluate("step => execute(step)", step);
        }

        @Override
        public void close()
        {
            tab.close();
        }
    }

    private static String serve(final HttpServer site, final Path root)
    {
        site.createContext("/", (exchange) ->
        {
            final Path file = root.resolve(exchange.getRequestURI().getPath().substring(1));
            final byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
            exchange.getResponseHeaders()
                .add("Content-Type", file.toString().endsWith("js") ? "text/javascript" : "text/html");
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        site.start();
        return "http://127.0.0.1:" + site.getAddress().getPort();
    }
}
