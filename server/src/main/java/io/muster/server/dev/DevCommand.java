package io.muster.server.dev;

import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.console.local.PortBlock;
import io.muster.node.NodeProcess;
import io.muster.server.ServerOptions;
import io.muster.server.project.Project;
import io.muster.server.project.ProjectBuild;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code muster dev}: runs a {@link DevServer} in this JVM. */
@Command(
    name = "dev",
    header = "Run your game and its page, and rebuild them when you save.",
    description = "Runs a server in this process until Ctrl-C. Other commands reach it with --data DIRECTORY/.muster." +
        " A saved source ends the running instances, and writes the client types again. Settings are read from" +
        " DIRECTORY/muster.conf, and queues from DIRECTORY/queues.",
    footer = {
        "  ./muster dev my-game",
        "  ./muster dev my-game --no-page --csharp ../unity/Assets/Games"
    })
public final class DevCommand implements MusterCommand
{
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

    @Override
    public Integer call()
    {
        final Path work = root.toAbsolutePath().normalize().resolve("target/dev");
        final ProjectBuild build = new ProjectBuild(root, work);
        final PortBlock ports = PortBlock.at(firstPort);
        // The script of the page has the port that the admin API has on other servers.
        final ServerOptions options = new ServerOptions(root.resolve(".muster"), firstPort,
            Project.of(root, work, false), Map.of("master.strict", "false", "server.backupInterval", "0s",
            "game.workers", "1", "admin.port", String.valueOf(ports.adminPort() + 1)), System.out);
        NodeProcess.run(options.arguments(null, settings).toArray(String[]::new), (given) -> new DevServer(
            given, options, build,
            new DevServer.Clients(root.resolve("web"), isPageOff ? 0 : ports.adminPort(), cSharpFolder)));
        return 0;
    }
}
