package io.muster.operations.host;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.log.NodeLog;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.machine.ProcessIds;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.operations.host.ClusterFile.ProcessEntry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Starts, stops and restarts the processes that its settings file lists. Processes that run already are adopted, and
 * they continue when the agent ends. It ends by itself when {@code cluster.json} is deleted.
 */
public final class HostAgent
{
    /** The name of the agent that {@code up} starts, and of its log. */
    public static final String SUPERVISOR = "supervisor";

    private static final int POLL_MS = 200;

    private final HostSettings settings;
    private final Path directory;
    private final HostAudit audit;
    private final Map<String, HostedProcess> processes = new TreeMap<>();
    private boolean isStopping;

    /** @throws CodedException FILE_UNWRITABLE. */
    public HostAgent(final HostSettings settings)
    {
        this.settings = settings;
        directory = Path.of(settings.directory());
        audit = new HostAudit(directory);
        try
        {
            DurableFiles.createDirectories(directory);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.FILE_UNWRITABLE, "cannot create " + ex.getMessage());
        }
        if (!ClusterFile.exists(directory))
        {
            new ClusterFile(settings.logs(), 0, null, List.of()).write(directory);
        }
        final ClusterFile file = ClusterFile.read(directory).orElseThrow();
        settings.processes().keySet().forEach((name) -> processes.put(name, process(file, name)));
    }

    private HostedProcess process(final ClusterFile file, final String name)
    {
        final Optional<ProcessEntry> entry =
            file.nodes().stream().filter((node) -> node.name().equals(name)).findFirst();
        final HostedProcess process =
            new HostedProcess(settings, entry.orElseGet(() -> ProcessEntry.unstarted(name)), nowMs());
        if (entry.isEmpty())
        {
            process.start(null, nowMs());
        }
        return process;
    }

    /** Runs the agent of {@code up}. @param args the settings file. */
    public static void main(final String[] args)
    {
        try
        {
            new HostAgent(HostSettings.read(Path.of(args[0]))).run(List.of(SUPERVISOR), NodeLog::withTime);
        }
        catch (final CodedException ex)
        {
            log(ex.report());
            System.exit(ex.error().exitStatus());
        }
    }

    /** Runs until the process receives a signal, or {@code cluster.json} is deleted. */
    public void run()
    {
        run(List.of(), UnaryOperator.identity());
    }

    /**
     * @param ownLogs   names of further logs to rotate.
     * @param startLine formats each message of the start.
     */
    private void run(final List<String> ownLogs, final UnaryOperator<String> startLine)
    {
        // The nodes of this host inherit the limit.
        OpenFileLimit.ofThisProcess().warn(OpenFileLimit.OF_NODES, (text) -> System.err.println(startLine.apply(text)));
        final List<String> logNames = Stream.concat(processes.keySet().stream(), ownLogs.stream()).toList();
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-agent"));
        try (HostLogs logs = new HostLogs(settings, logNames, audit);
            HttpPageServer server = new HttpPageServer(settings.host(), settings.port(),
                AccessToken.read("tokenFile", Path.of(settings.tokenFile()))))
        {
            server.encryptedBy(PageKey.beside(Path.of(settings.tokenFile())));
            server.get("/processes", (request) -> PageReply.of(200, "application/json", list()));
            server.get("/build", (request) -> settings.buildProblem(request.parameters().getOrDefault("name", ""))
                .map((problem) -> PageReply.of(404, problem + "\n")).orElseGet(() -> PageReply.of(200, "found\n")));
            List.of("start", "stop", "restart", "kill").forEach((action) ->
                server.command("/" + action, (request) -> accept(action, request)));
            server.start(() ->
            {
            });
            logs.start();
            System.out.println(startLine.apply("ready host " + settings.host() + ":" + server.port() + " processes=" +
                String.join(",", processes.keySet())));
            while (poll())
            {
                Await.delay(POLL_MS);
            }
        }
    }

    private static void log(final String text)
    {
        System.out.println(NodeLog.withTime(text));
    }

    private static long nowMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private synchronized boolean poll()
    {
        if (isStopping || !ClusterFile.exists(directory))
        {
            return false;
        }
        processes.values().forEach(this::poll);
        return true;
    }

    private void poll(final HostedProcess process)
    {
        final String name = process.entry().name();
        try
        {
            final String done = process.poll(nowMs());
            if (done != null)
            {
                save(process.entry());
                audit.done(name, done);
                log(name + " " + done);
            }
        }
        catch (final IOException | UncheckedIOException | CodedException ex)
        {
            log("could not start " + name + " and will retry: " + ex.getMessage());
        }
    }

    private void save(final ProcessEntry entry)
    {
        ClusterFile.update(directory, (file) -> file.withNode(entry));
    }

    /** Waits for a start that has begun: its process must be in the file, so that {@code down} finds it. */
    private synchronized void stop()
    {
        isStopping = true;
    }

    synchronized PageReply accept(final String action, final PageRequest parameters) throws IOException
    {
        final HostRequest request = HostRequest.of(action, parameters.parameters());
        final HostedProcess process = processes.get(request.process());
        final Optional<String> refusal = process == null ?
            Optional.of("this host has no process '" + request.process() + "'; it has " +
                String.join(", ", processes.keySet())) :
            isOtherBuild(request) ? settings.buildProblem(request.build()) : Optional.empty();
        audit.request(request, refusal.map((reason) -> "refused: " + reason).orElse("accepted"));
        if (refusal.isPresent())
        {
            return PageReply.of(403, refusal.get() + "\n");
        }
        final String build = request.build() == null ? process.entry().build() :
            isOtherBuild(request) ? request.build() : null;
        if (action.equals("stop"))
        {
            process.stop(nowMs());
            save(process.entry());
        }
        else if (action.equals("kill"))
        {
            process.kill();
        }
        else if (action.equals("restart") || process.phase() != HostedProcess.Phase.RUNNING)
        {
            process.start(build, nowMs());
        }
        return PageReply.of(200, "accepted\n");
    }

    private static boolean isOtherBuild(final HostRequest request)
    {
        return request.build() != null && !request.build().equals(HostRequest.DEFAULT_BUILD);
    }

    private synchronized String list()
    {
        final ArrayNode all = JSON.createArrayNode();
        processes.values().forEach((process) -> all.addObject()
            .put("name", process.entry().name())
            .put("state", process.phase().name().toLowerCase(Locale.ROOT))
            .put("pid", process.entry().pid())
            .put("ageMs", System.currentTimeMillis() -
                process.entry().process().map(ProcessIds::startMs).orElse(process.entry().beganMs()))
            .put("build", process.entry().build() == null ? HostRequest.DEFAULT_BUILD : process.entry().build())
            .put("restarts", process.entry().restarts())
            .put("lastError", ProcessFiles.lastError(settings.log(process.entry().name()))));
        return all + "\n";
    }
}
