package io.muster.deploy;

import io.muster.node.Await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The API server and the controllers of Kubernetes, on loopback. There is no kubelet: a thread reports each pod as
 * ready, and notes its start.
 */
final class ControlPlane implements AutoCloseable
{
    /** The directory with etcd, the servers and kubectl. */
    static final Path PROGRAMS = Path.of(System.getenv().getOrDefault("MUSTER_TEST_KUBERNETES", "/usr/local/bin"));

    private static final int START_S = 120;

    /** The name and the image of each pod that has become ready, in their order. */
    final List<String> started = new CopyOnWriteArrayList<>();

    /** Pods with this image never become ready. */
    volatile String brokenImage = "";

    private final List<Process> processes = new ArrayList<>();
    private final Thread kubelet = new Thread(this::reportPods, "kubelet");
    private final Path folder;

    private volatile boolean isClosed;

    ControlPlane(final Path folder)
    {
        this.folder = folder;
    }

    void start() throws IOException
    {
        final String etcd = "http://127.0.0.1:" + freePort();
        final String peers = "http://127.0.0.1:" + freePort();
        final int port = freePort();
        final String token = UUID.randomUUID().toString();
        Files.writeString(folder.resolve("tokens"), token + ",admin,admin,system:masters\n");
        Execution.of("openssl", "genrsa", "-out", folder.resolve("key").toString(), "2048").requireSuccess();
        Files.writeString(folder.resolve("config"), """
            { "apiVersion": "v1", "kind": "Config", "current-context": "test",
              "clusters": [{ "name": "test", "cluster":
                { "server": "https://127.0.0.1:%d", "certificate-authority": "certificates/apiserver.crt" } }],
              "users": [{ "name": "test", "user": { "token": "%s" } }],
              "contexts": [{ "name": "test", "context": { "cluster": "test", "user": "test" } }] }
            """.replace("%d", Integer.toString(port)).replace("%s", token));
        launch("etcd --data-dir=etcd --unsafe-no-fsync --listen-client-urls=" + etcd + " --advertise-client-urls=" +
            etcd + " --listen-peer-urls=" + peers + " --initial-advertise-peer-urls=" + peers +
            " --initial-cluster=default=" + peers);
        launch("kube-apiserver --etcd-servers=" + etcd + " --bind-address=127.0.0.1 --secure-port=" + port +
            " --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --cert-dir=certificates" +
            " --token-auth-file=tokens --service-account-issuer=https://muster.invalid --service-account-key-file=key" +
            " --service-account-signing-key-file=key --service-cluster-ip-range=10.96.0.0/24");
        Await.until(START_S, () -> "the API server is ready", () -> kubectl("get", "--raw", "/readyz").status() == 0);
        launch("kube-controller-manager --kubeconfig=config --leader-elect=false --secure-port=0" +
            " --controllers=statefulset,serviceaccount");
        kubelet.start();
    }

    private static int freePort() throws IOException
    {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            return socket.getLocalPort();
        }
    }

    private void launch(final String command) throws IOException
    {
        final String[] words = command.split(" ");
        final File log = folder.resolve(words[0] + ".log").toFile();
        words[0] = PROGRAMS.resolve(words[0]).toString();
        processes.add(
            new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log).start());
    }

    private void reportPods()
    {
        while (!isClosed)
        {
            kubectl("-n", "muster", "get", "pods", "--field-selector=status.phase=Pending", "-o",
                "jsonpath={range .items[*]}{.metadata.name} {.spec.containers[0].image}{'\\n'}{end}").out().lines()
                .filter((pod) -> !pod.endsWith(" " + brokenImage)).forEach((pod) ->
                {
                    started.add(pod);
                    kubectl("-n", "muster", "patch", "pod", pod.split(" ")[0], "--subresource=status", "-p",
                        "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True'}]}}"
                        .replace('\'', '"'));
                });
            Await.delay(200);
        }
    }

    Execution kubectl(final String... arguments)
    {
        return run(Map.of(), Stream.concat(Stream.of(PROGRAMS.resolve("kubectl").toString()), Stream.of(arguments))
            .toArray(String[]::new));
    }

    /** Runs a program for which kubectl leads to this API server. */
    Execution run(final Map<String, String> variables, final String... command)
    {
        final Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(Map.of("KUBECONFIG", folder.resolve("config").toString(), "HOME", folder.toString(),
            "PATH", PROGRAMS + File.pathSeparator + System.getenv("PATH")));
        try
        {
            return Execution.of(environment, List.of(command));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        Await.until(START_S, () -> "the last report of pods", () -> !kubelet.isAlive());
        processes.forEach((process) -> process.destroyForcibly().onExit().join());
    }
}
