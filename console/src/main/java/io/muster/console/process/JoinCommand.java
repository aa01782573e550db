package io.muster.console.process;

import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.DataFolderOption;
import io.muster.console.command.ForegroundProcess;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.operations.join.JoinClient;
import io.muster.operations.join.JoinGrant;
import io.muster.operations.join.JoinToken;
import io.muster.operations.join.JoinedDirectory;
import io.muster.operations.join.JoinedDirectory.Membership;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.JvmCommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Joins this machine to a cluster, and runs its front node in the foreground. */
@Command(
    name = "join",
    header = "Join this machine to a cluster as a front node of a region, and run it.",
    description = {
        "`muster token join REGION` prints this command with its token. The machine receives the secrets, the" +
            " settings and the games of the cluster. Without a token the command starts a machine that has joined.",
        "",
        "The node runs in the foreground, prints a line that begins with `ready`, and stops on SIGTERM or SIGINT."
    },
    footer = {
        "  ./muster join TOKEN --set session.playerHost=eu.example.com",
        "  ./muster join                            start again, with the files in ./data",
        "  ./muster join TOKEN --replace front-101  take the place of a lost machine"
    })
public final class JoinCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private DataFolderOption dataOption;

    @Parameters(paramLabel = "TOKEN", arity = "0..1", description = "from `muster token join`; it works once")
    private String tokenText;

    @Option(names = "--set", paramLabel = "NAME=VALUE",
        description = "a setting of this machine, which is kept in its front.conf; may be repeated")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--first-port", paramLabel = "PORT", defaultValue = "20000",
        description = "first of 100 ports, at the first join; players connect to this port plus 34")
    @OptionRange(min = 1_024, max = 65_400)
    private int firstPort;

    @Option(names = "--replace", paramLabel = "NAME", description = "take the ids of a joined machine that is lost")
    private String replaced;

    @Option(names = "--jvm", paramLabel = "FLAG", description = "a JVM flag of the node; may be repeated")
    private List<String> jvmFlags = List.of();

    @Override
    public Integer call()
    {
        if (!settings.keySet().stream().allMatch((name) -> name.matches("[a-zA-Z]+(\\.[a-zA-Z0-9]+)+")))
        {
            throw ErrorCode.OPTION_INVALID.exception("--set needs the name of a setting, such as session.playerHost");
        }
        if (replaced != null && !replaced.matches(FrontProcess.WORD + "-[1-9]\\d{0,3}"))
        {
            throw ErrorCode.OPTION_INVALID.exception("--replace needs the name of a machine, such as front-101");
        }
        final JoinedDirectory directory = new JoinedDirectory(dataOption.data);
        final Optional<Membership> earlier = directory.membership();
        if (earlier.isPresent())
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "after the first join", "--first-port", "--replace");
        }
        final Optional<JoinToken> token = Optional.ofNullable(tokenText).map(JoinToken::parse)
            .filter((given) -> earlier.filter((it) -> it.token().equals(given.id())).isEmpty());
        if (token.isPresent())
        {
            join(directory, token.get());
        }
        else if (earlier.isPresent())
        {
            directory.set(settings);
        }
        else
        {
            throw ErrorCode.CONFIG_MISSING.exception("no machine has joined in " + dataOption.data + "; name its" +
                " directory with --data, or get a token from the cluster with ./muster token join REGION");
        }
        directory.requireAddressForPlayers();

        final List<String> command = JvmCommandLine.node(FrontProcess.WORD, jvmFlags);
        command.addAll(List.of("--config", directory.config().toString()));

        return ForegroundProcess.run(command);
    }

    private void join(final JoinedDirectory directory, final JoinToken token)
    {
        final JoinGrant grant = directory.join(token, replaced == null ? 0 : Integer.parseInt(replaced.split("-")[1]),
            firstPort, settings, (keyPair, request) -> JoinClient.join(token, keyPair, request));
        final PrintWriter out = spec.commandLine().getOut();
        out.println("Joined the region " + grant.settings().get("node.region") + " as " +
            FrontProcess.nameOf(grant.number()) + ", with the nodes session-" + grant.number() + " and game-" +
            grant.number() + ".");
        if (grant.secrets().containsKey(JoinedDirectory.CERT_FILE))
        {
            out.println("Players get a copy of the cluster's certificate. Replace that copy after each renewal.");
        }
        out.println("The settings are in " + directory.config() + ". Later starts need no token.");
        out.flush();
    }
}
