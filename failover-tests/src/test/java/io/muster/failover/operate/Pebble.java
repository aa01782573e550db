package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.status.HttpCaller;
import io.muster.node.tls.PemFile;
import io.muster.operations.local.PortBlock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Pebble, an ACME authority for tests, with a DNS server of its own. Both listen and connect only on loopback. */
final class Pebble implements AutoCloseable
{
    private static final int DIRECTORY = 0;
    private static final int MANAGEMENT = 1;
    private static final int DNS = 2;
    private static final int DNS_MANAGEMENT = 3;
    private static final int CHALLENGE = 4;
    private static final HttpCaller HTTP = HttpCaller.of(30_000);

    private final PortBlock ports = PortBlock.claim();
    private final Path folder;

    private MusterProcess dns;
    private MusterProcess authority;

    Pebble(final Path folder)
    {
        this.folder = folder;
    }

    /** Starts an authority with a new root and without accounts. @param lifeS of its certificates. */
    void start(final int lifeS) throws IOException
    {
        if (dns == null)
        {
            Stream.of("openssl", "pebble", "pebble-challtestsrv").forEach(MusterProcess::assumeInstalled);
            assertEquals(0, run("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext " +
                "subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.pem").awaitEnd(60).exitStatus());
            dns = run("pebble-challtestsrv -http01= -https01= -tlsalpn01= -defaultIPv6= -dns01 " + address(DNS) +
                " -management " + address(DNS_MANAGEMENT));
            awaitReply(dns, HTTP, "http://" + address(DNS_MANAGEMENT));
        }
        Files.writeString(folder.resolve("pebble.json"), ("{'pebble':{'listenAddress':'" + address(DIRECTORY) +
            "','managementListenAddress':'" + address(MANAGEMENT) + "','httpPort':" + challengePort() +
            ",'certificate':'pebble.pem','privateKey':'pebble.key','certificateValidityPeriod':" + lifeS + "}}")
            .replace('\'', '"'));
        authority =
            run("env PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver " +
            address(DNS));
        final HttpCaller https = HTTP.withTrust(PemFile.trusting("test", folder.resolve("pebble.pem")));
        awaitReply(authority, https, "https://" + address(DIRECTORY));
        awaitReply(authority, https, "https://" + address(MANAGEMENT));
        Files.write(rootFile(), https.send("https://" + address(MANAGEMENT) + "/roots/0", Map.of(), null).body());
    }

    private MusterProcess run(final String command)
    {
        return MusterProcess.start(folder, List.of(command.split(" ")));
    }

    private static void awaitReply(final MusterProcess process, final HttpCaller caller, final String url)
    {
        Await.until(Operator.COMMAND_S, process::text, () ->
        {
            assertTrue(process.process().isAlive(), process::text);
            try
            {
                return caller.send(url, Map.of(), null).status() > 0;
            }
            catch (final IOException notYet)
            {
                return false;
            }
        });
    }

    /** Returns the options of {@code serve} that select this authority, and keep the server on loopback. */
    String options()
    {
        return "--set server.acmeUrl=https://" + address(DIRECTORY) + "/dir --set server.acmeTrustFile=pebble.pem" +
            " --set server.httpPort=" + challengePort() + " --set session.host=127.0.0.1";
    }

    /** Returns the port that takes the place of port 80. */
    int challengePort()
    {
        return ports.port(CHALLENGE);
    }

    /** Returns the file with the root of the issued certificates. */
    Path rootFile()
    {
        return folder.resolve("root.pem");
    }

    /** Lets all names point to loopback, as they do at first, or to nothing. */
    void resolveNames(final boolean isResolving) throws IOException
    {
        assertTrue(HTTP.send("http://" + address(DNS_MANAGEMENT) + "/set-default-ipv4", Map.of(),
            ("{\"ip\":\"" + (isResolving ? "127.0.0.1" : "") + "\"}").getBytes(StandardCharsets.UTF_8)).isOk());
    }

    long orders()
    {
        return authority.text().lines().filter((line) -> line.contains("Added order ")).count();
    }

    void stop()
    {
        end(authority);
    }

    private String address(final int offset)
    {
        return "127.0.0.1:" + ports.port(offset);
    }

    @Override
    public void close()
    {
        end(authority);
        end(dns);
        ports.close();
    }

    private static void end(final MusterProcess processOrNull)
    {
        if (processOrNull != null)
        {
            processOrNull.process().destroyForcibly().onExit().join();
        }
    }
}
