package io.muster.console.process;

import io.muster.console.Muster;
import io.muster.console.command.DebugOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.game.engine.EngineHosting;
import io.muster.node.process.NodeProcess;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.PortBlock;
import io.muster.server.ServerOptions;
import io.muster.server.dev.DevServer;
import io.muster.server.page.ManualServer;
import io.muster.server.project.Project;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code muster dev}: runs a {@link DevServer} in this JVM. */
@Command(
    name = "dev",
    header = "Run your game and its page, and rebuild them when you save.",
    description = "Runs a server in this process until Ctrl-C. Other commands reach it with --data DIRECTORY/.muster." +
        " A saved file of the code, queues, areas or config is deployed. That ends the running instances, and writes" +
        " the client types again. Settings are read from DIRECTORY/muster.conf. It also serves the manual.",
    footer = {
        "  ./muster dev my-game",
        "  ./muster dev my-game --debug",
        "  ./muster dev my-game --lag 80ms --loss 5%%",
        "  ./muster dev my-game --no-page --csharp ../unity/Assets/Games"
    })
public final class DevCommand implements MusterCommand
{
    /** The ports of the second and third master, which one server does not use. */
    private static final int ENGINE_OFFSET = 10;
    private static final int ENGINE_PORTS = 20;
    private static final int MANUAL_OFFSET = 99;

    @Parameters(paramLabel = "DIRECTORY", description = "a project for Maven or Gradle; or a jar from any build," +
        " or a directory with one")
    private Path root;

    @Option(names = "--first-port", paramLabel = "PORT", defaultValue = "20200",
        description = "first of 100 ports on 127.0.0.1")
    @OptionRange(min = 1_024, max = 65_400)
    private int firstPort;

    @Option(names = "--csharp", paramLabel = "DIRECTORY", description = "where the classes for C# are written")
    private Path cSharpFolder;

    @Option(names = "--godot", paramLabel = "DIRECTORY", description = "where the scripts for Godot are written;" +
        " by default godot/generated, if the project has godot/addons/muster")
    private Path godotFolder;

    @Option(names = "--no-page", description = "do not serve the page in DIRECTORY/web, which needs Node.js")
    private boolean isPageOff;

    @Option(names = "--lag", paramLabel = "TIME",
        description = "add this time to each round trip, such as 80ms; sets session.lag")
    private String lag;

    @Option(names = "--loss", paramLabel = "PERCENT",
        description = "lose this share of packets each way, such as 5%%; sets session.lossPercent")
    private String loss;

    @Option(names = "--set", paramLabel = "NAME=VALUE",
        description = "a setting of every node that has it; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Mixin
    private DebugOption debug;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return debug.flags(false).map((flags) -> JvmCommandLine.quickStart(flags.toArray(String[]::new)));
    }

    @Override
    public Integer call()
    {
        // Another build may delete the folder of its jar.
        final Path data = Files.isRegularFile(root) ? Path.of(".muster") : root.resolve(".muster");
        final Path work = Project.hasBuildFile(root) ? root.resolve("target/dev") : data.resolve("build");
        Optional.ofNullable(lag).ifPresent((it) -> settings.put("session.lag", it));
        Optional.ofNullable(loss).ifPresent((it) -> settings.put("session.lossPercent", it.replaceFirst(" ?%$", "")));
        if (godotFolder == null && Files.isDirectory(root.resolve("godot/addons/muster")))
        {
            godotFolder = root.resolve("godot/generated");
        }
        final PortBlock ports = PortBlock.at(firstPort);
        // The script of the page has the port that the admin API has on other servers.
        final ServerOptions options = new ServerOptions(data, firstPort,
            Project.of(root, work.toAbsolutePath().normalize(), false),
            Map.of("server.backupInterval", "0s",
            "game.workers", "1", "match.queueDir", "", "admin.port", String.valueOf(ports.adminPort() + 1),
            "mail.url", "print", "services.pretendedStore", "true",
            EngineHosting.TRUSTED, String.valueOf(!EngineHosting.canIsolate()),
            EngineHosting.PORTS, ports.port(ENGINE_OFFSET) + "-" + ports.port(ENGINE_OFFSET + ENGINE_PORTS - 1)),
            System.out, Muster::inOwnJvm);
        NodeProcess.run(options.arguments(null, settings).toArray(String[]::new), (given) -> new DevServer(
            given, options,
            new DevServer.Clients(root.resolve("web"), isPageOff ? 0 : ports.adminPort(), cSharpFolder,
            godotFolder, debug.isGiven() ? debug.address() : null),
            new ManualServer(Path.of(System.getProperty("muster.root", ".")), ports.port(MANUAL_OFFSET))));
        return 0;
    }
}
