package io.muster.console.dev;

import io.muster.console.command.JarGameNames;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.create.ClientLanguage;
import io.muster.console.local.EmbeddedCluster;
import io.muster.console.local.NodeSpec;
import io.muster.console.local.PortBlock;
import io.muster.console.local.ProcessKind;
import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** {@code muster dev}: runs a game project in this JVM, and builds it again after each change. */
@Command(
    name = "dev",
    header = "Run your game and its page, and rebuild them when you save.",
    description = "All nodes run in this process until Ctrl-C, and keep their data in DIRECTORY/.muster. A saved " +
        "source ends the running instances, and writes the client types again. A match node runs if " +
        "DIRECTORY/queues exists. Settings are read from DIRECTORY/muster.conf.",
    footer = {
        "  ./muster dev my-game",
        "  ./muster dev my-game --no-page --csharp ../unity/Assets/Games"
    })
public final class DevCommand implements MusterCommand
{
    private static final long LOOK_MS = 200;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIRECTORY", description = "a project of `muster new`")
    private Path root;

    @Option(names = "--first-port", paramLabel = "PORT", defaultValue = "20200",
        description = "first of 100 ports on 127.0.0.1")
    @OptionRange(min = 1_024, max = 65_400)
    private int firstPort;

    @Option(names = "--csharp", paramLabel = "DIRECTORY", description = "where the classes for C# are written")
    private Path cSharpFolder;

    @Option(names = "--no-page", description = "do not serve the page in DIRECTORY/web, which needs Node.js")
    private boolean isPageOff;

    @Option(names = "--set", paramLabel = "NAME=VALUE",
        description = "a setting of every node that has it; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    private PrintWriter out;
    private ProjectBuild build;
    private PageServer page;
    private EmbeddedCluster cluster;
    private String builtSources;

    @Override
    public Integer call()
    {
        final PortBlock ports = PortBlock.at(firstPort);
        out = new PrintWriter(spec.commandLine().getOut(), true);
        build = new ProjectBuild(root, root.resolve("target/dev"));
        page = new PageServer(root.resolve("web"), ports.adminPort());
        final Path file = root.resolve("muster.conf");
        final Settings given = Settings.of(Files.exists(file) ? file : null, settings);
        out.println("Building " + root + " and starting its nodes ...");
        while (EmbeddedCluster.needsJar(given) && !buildJar())
        {
            awaitChange();
        }

        cluster = new EmbeddedCluster(root.resolve(".muster"), ports, build.jar(), root.resolve("queues"), given);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> CloseHelper.quietCloseAll(page, cluster), "stop-dev"));
        start();
        while (true)
        {
            awaitChange();
            final long beginMs = uptimeMs();
            if (rebuild())
            {
                cluster.awaitHealthy();
                out.println("Rebuilt after " + seconds(uptimeMs() - beginMs) + ".");
            }
        }
    }

    private void start()
    {
        final boolean servesPage = page.exists() && !isPageOff;
        final NodeSpec session = cluster.spec(ProcessKind.SESSION);
        final String sessionUrl = "ws://" + session.host() + ":" + session.webSocketPort() + "/";
        cluster.start(ProcessKind.MASTER);
        cluster.start(ProcessKind.SESSION);
        cluster.start(ProcessKind.WORLD);
        if (Files.isDirectory(root.resolve("queues")))
        {
            cluster.start(ProcessKind.MATCH);
        }
        if (servesPage)
        {
            page.install(out);
        }
        while (!rebuild())
        {
            awaitChange();
        }
        if (servesPage)
        {
            page.start(sessionUrl);
        }
        cluster.awaitHealthy();
        cluster.applyStrict();

        final String open = servesPage ? "Open " + page.awaitUrl() + " in two tabs. " : "";
        out.println("Ready after " + seconds(uptimeMs()) + " with " + String.join(", ", JarGameNames.of(build.jar())) +
            ". Clients connect to " + sessionUrl + " or tcp://" + session.host() + ":" + session.tcpPort() + ".");
        out.println(open + "A saved file is built at once. Ctrl-C stops.");
    }

    /** Returns false if the sources have a mistake. */
    private boolean buildJar()
    {
        builtSources = build.fingerprint();
        try
        {
            build.run(builtSources);
            JarGameNames.of(build.jar());
        }
        catch (final CodedException ex)
        {
            out.println(ex.getMessage() + ". Correct it and save.");
            return false;
        }

        return true;
    }

    /** Returns false if the sources have a mistake. The game node then keeps the last version. */
    private boolean rebuild()
    {
        if (!buildJar())
        {
            return false;
        }

        // A running game node would keep its instances on the old code, and refuse a changed declaration.
        cluster.start(ProcessKind.GAME);
        if (page.exists())
        {
            ClientLanguage.TYPESCRIPT.write(build.jar(), page.typesFolder());
        }
        if (cSharpFolder != null)
        {
            ClientLanguage.CSHARP.write(build.jar(), cSharpFolder);
        }
        return true;
    }

    private void awaitChange()
    {
        do
        {
            Await.delay(LOOK_MS);
            if (cluster != null)
            {
                cluster.requireRunning();
            }
        }
        while (build.fingerprint().equals(builtSources));
    }

    private static long uptimeMs()
    {
        return ManagementFactory.getRuntimeMXBean().getUptime();
    }

    private static String seconds(final long ms)
    {
        return String.format(Locale.ROOT, "%.1f s", ms / 1e3);
    }
}
