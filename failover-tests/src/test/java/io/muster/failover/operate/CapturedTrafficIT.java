package io.muster.failover.operate;

import io.muster.client.account.Credential;
import io.muster.failover.MusterProcess;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.key.Encryption;
import io.muster.operations.host.HostClient;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.NodeStatus;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.muster.failover.operate.Operator.COMMAND_S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Searches the packets of a cluster for its secrets, before and after it turns encryption on. The cluster, its operator
 * and its player run in a network namespace, which has no other traffic.
 */
@Tag("nodes")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class CapturedTrafficIT
{
    /** A second address of the namespace. A caller that uses it seems to be on another machine. */
    private static final String ELSEWHERE = "192.0.2.1";
    private static final String NETWORK = "PATH=$PATH:/usr/sbin:/sbin; ip link set lo up && " +
        "ip address add " + ELSEWHERE + "/32 dev lo && exec \"$@\"";

    @Test
    void shouldShowNoSecretInAnyPacketOnceEncryptionIsRequired(@TempDir final Path folder)
    {
        Stream.of("unshare", "python3", "curl").forEach(MusterProcess::assumeInstalled);
        assumeTrue(MusterProcess.start(folder, List.of("unshare", "--net", "true")).awaitEnd(60).exitStatus() == 0,
            "network namespaces require root");
        try (PortBlock ports = PortBlock.claim())
        {
            final List<String> command = new ArrayList<>(List.of("unshare", "--net", "sh", "-c", NETWORK, "sh"));
            command.addAll(JvmCommandLine.command(InNamespace.class, JvmCommandLine.QUICK_START));
            command.addAll(List.of(folder.toString(), "" + ports.port(0)));

            final MusterProcess run = MusterProcess.start(folder, command).awaitEnd(4 * COMMAND_S);

            assertEquals(0, run.exitStatus(), run::text);
        }
        finally
        {
            new Operator(folder).downIfUp();
        }
    }

    /** The steps of the test. A failed assertion ends the process with an error. */
    record InNamespace(Operator operator, LocalCluster cluster, HostsFile hosts)
    {
        public static void main(final String[] args) throws IOException
        {
            final Operator operator = new Operator(Path.of(args[0]));
            operator.run(Operator.upCommand(PortBlock.at(Integer.parseInt(args[1])), Operator.PATIENT) +
                " --set accounts.hashMemory=64k --front --games " +
                SampleCopies.writeTo(operator.folder()).getFileName());
            final InNamespace test =
                new InNamespace(operator, operator.cluster(), HostsFile.read(HostsFile.in(operator.data())));

            assertEquals(Set.of("udp: password", "udp: game text", "tcp: version", "tcp: status token",
                "tcp: host token", "tcp: status"), test.foundDuringAVisitOf("Plaina"));
            test.requireEncryption();
            assertEquals(Set.of(), test.foundDuringAVisitOf("Sealina"));
            test.callWithoutTheKey();
        }

        private Set<String> foundDuringAVisitOf(final String name) throws IOException
        {
            final Map<String, String> secrets = Map.of(
                "password", "the password of " + name,
                "game text", "a line of " + name,
                "version", "file-of-" + name,
                "status token", Files.readString(Path.of(hosts.statusTokenFile())).strip(),
                "host token", Files.readString(Path.of(hosts.hostTokenFile())).strip(),
                "status", "\"healthy\":");
            // Players have TLS of their own, which is off in this cluster.
            final PacketCapture capture = new PacketCapture(operator.folder().resolve(name),
                cluster.nodes(ProcessKind.SESSION).stream().map((node) -> node.spec().tcpPort()).toList());

            play(name, secrets.get("password"), secrets.get("game text"));
            // A jar compresses the contents of a file, but not its name.
            StudioProject.in(operator.folder()).write("web/public/" + secrets.get("version"), "");
            operator.run("deploy " + StudioProject.GAME);
            operator.run("status");
            new HostClient(hosts.nodes().get(0).agent(), Path.of(hosts.hostTokenFile())).process("master-0");
            capture.stop();

            final Set<String> found = new TreeSet<>();
            for (final String protocol : List.of("tcp", "udp"))
            {
                final String packets = capture.packets(protocol);
                assertTrue(packets.length() > 10_000, () -> protocol + " has " + packets.length() + " bytes");
                secrets.keySet().stream().filter((kind) -> packets.contains(secrets.get(kind)))
                    .forEach((kind) -> found.add(protocol + ": " + kind));
            }
            return found;
        }

        private void play(final String name, final String password, final String line)
        {
            try (TestCluster players = new TestCluster(cluster))
            {
                final TestPlayer player = players.login(name, Credential.name(name, password));
                player.player().rooms().create("lobby");
                players.await(player::isSeated, player);
                player.player().input(new UnsafeBuffer(line.getBytes(StandardCharsets.UTF_8)), 0, line.length());
                players.await(() -> player.shown().contains(line), player);
                players.logOut();
            }
        }

        private void requireEncryption() throws IOException
        {
            final String secret = Files.readString(cluster.clusterKeyFile());
            for (final Encryption step : List.of(Encryption.ACCEPT, Encryption.SEND, Encryption.REQUIRE))
            {
                DurableFiles.writeSecret(cluster.clusterKeyFile(), secret + "encryption = " + step.word() + "\n");
                // A game node uses the media driver of its front node, for which the session node reports.
                cluster.nodes().stream().filter((node) -> node.spec().kind() != ProcessKind.GAME).forEach((node) ->
                    Await.until(COMMAND_S, () -> step + " on " + node, () -> cluster.status(node)
                        .filter((it) -> it.number(NodeStatus.ENCRYPTION) == step.ordinal()).isPresent()));
            }
        }

        private void callWithoutTheKey() throws IOException
        {
            final int port = hosts.nodes().get(0).statusPort();
            final String page = "http://127.0.0.1:" + port;
            final String token = hosts.statusTokenFile();
            assertEquals(200, curl(token, page + "/status"));
            assertEquals(200, curl(token, page + "/certificates --output muster.pem"));

            final String far = " --interface " + ELSEWHERE;
            assertEquals(200, curl(token, page + "/livez" + far));
            assertEquals(426, curl(token, page + "/metrics" + far));
            assertEquals(426,
                curl(hosts.hostTokenFile(), "http://" + hosts.nodes().get(0).agent() + "/processes" + far));

            final String tls = "--cacert muster.pem --connect-to muster::127.0.0.1: https://muster:" + port;
            assertEquals(200, curl(token, tls + "/metrics" + far));
            assertEquals(426, curl(token, tls + "/status" + far));
        }

        /** Returns the status of the reply. */
        private int curl(final String tokenFile, final String arguments) throws IOException
        {
            final List<String> command = new ArrayList<>(List.of("curl", "--silent", "--noproxy", "*", "--write-out",
                "%{stderr}%{http_code}", "--oauth2-bearer", Files.readString(Path.of(tokenFile)).strip()));
            command.addAll(List.of(arguments.split(" ")));
            return Integer.parseInt(MusterProcess.start(operator.folder(), command).awaitEnd(COMMAND_S).err());
        }
    }
}
