package io.muster.console.process;

import io.muster.console.Muster;
import io.muster.console.command.DataFolderOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.node.process.NodeProcess;
import io.muster.server.Server;
import io.muster.server.ServerOptions;
import io.muster.server.acme.AcmeSettings;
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

/** {@code muster serve}: runs a {@link Server} in this JVM, to which the launch script gives the flags of a server. */
@Command(
    name = "serve",
    header = "Run a whole server in one process, as in production.",
    description = {
        "Runs a node of each kind, the web console and SQLite, and makes backups. One port serves the page, WebSocket" +
            " and the read API: the first port plus 34, on 127.0.0.1 unless --domain or session.host is set.",
        "",
        "It prints a line that begins with `ready`, and stops on SIGTERM, SIGINT or `muster down`. Other commands" +
            " reach it with the same --data. MUSTER_JVM has further flags of its JVM." },
    footer = {
        "  ./muster serve --data /var/lib/muster my-game",
        "  ./muster serve --domain play.example.com my-game      public, with its own certificate",
        "  ./muster serve --data trial --set game.samples=true   with the sample games",
        "  ./muster serve --print-settings                       every setting with its range and purpose" })
public final class ServeCommand implements MusterCommand
{
    @Mixin
    private DataFolderOption dataOption;

    @Parameters(paramLabel = "PROJECT", arity = "0..1",
        description = "a project of `muster new`, which is built; a directory with jars; or one jar")
    private Path root;

    @Option(names = "--domain", paramLabel = "NAME",
        description = "serve https://NAME/ on all addresses, with a certificate from Let's Encrypt, whose terms this" +
            " accepts; needs the ports 80 and 443; may be repeated")
    private List<String> domains;

    @Option(names = "--first-port", paramLabel = "PORT", defaultValue = "20000",
        description = "first of 100 ports, unless master.members names it")
    @OptionRange(min = 1_024, max = 65_400)
    private int firstPort;

    @Option(names = "--config", paramLabel = "FILE",
        description = "settings, in HOCON (default: muster.conf in the data directory, if it exists)")
    private Path config;

    @Option(names = "--set", paramLabel = "NAME=VALUE",
        description = "a setting that overrides the file; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--no-page", description = "do not build the project's page, which needs Node.js, or serve it")
    private boolean isPageOff;

    @Option(names = "--print-settings", description = "print every setting and exit")
    private boolean isPrint;

    @Option(names = "--stop-with-parent", hidden = true, description = "stop when standard input is closed")
    private boolean stopsWithParent;

    @Override
    public Integer call()
    {
        if (domains != null)
        {
            if (String.join("", domains).replace(',', ' ').isBlank())
            {
                throw ErrorCode.OPTION_INVALID.exception("--domain needs a name, such as play.example.com");
            }
            settings.put(AcmeSettings.DOMAIN, String.join(",", domains));
        }
        final Path data = dataOption.data.toAbsolutePath().normalize();
        final Project project = root == null ? Project.SAMPLES : Project.of(root, data.resolve("build"), !isPageOff);
        final ServerOptions options =
            new ServerOptions(data, firstPort, project, Map.of(), System.out, Muster::inOwnJvm);
        final Path file = config == null && Files.exists(data.resolve(Project.SETTINGS)) ?
            data.resolve(Project.SETTINGS) : config;
        final List<String> arguments = options.arguments(file, settings);
        if (isPrint)
        {
            arguments.add("--print-settings");
        }
        if (stopsWithParent)
        {
            arguments.add("--stop-with-parent");
        }
        NodeProcess.run(arguments.toArray(String[]::new), (given) -> new Server(given, options));
        return 0;
    }
}
