package io.muster.console.cluster;

import io.muster.codecs.OperationKind;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.DataFolderOption;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.cluster.RemoteCluster;
import io.muster.operations.join.JoinedNodes;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ServerPlan;
import io.muster.operations.master.MasterPages;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.OperationTarget;
import io.muster.operations.progress.WaitNotice;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The options that name a running cluster. Of several, {@code --server} counts first, then {@code --hosts}, then
 * {@code --config}, and last {@code --data}. A method throws CLUSTER_WAY_UNFIT if the given way lacks what it returns.
 */
public final class ClusterOption
{
    private static final Duration TIMEOUT = Duration.ofDays(1);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private DataFolderOption dataOption;

    @Option(names = "--hosts", paramLabel = "FILE", description = "lists the nodes and host agents of a cluster")
    private Path hosts;

    @Option(names = "--config", paramLabel = "FILE", description = "settings file of any process of a cluster")
    private Path config;

    @Option(names = "--server", paramLabel = "URL", description = "admin API of a cluster, such as https://admin:20090")
    private String server;

    @Option(names = "--token-file", paramLabel = "FILE", description = "contains the token for --server")
    private Path tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE",
        description = "PEM certificates of a private authority, for the admin API")
    private Path caFile;

    private AdminClient api;

    /** Returns the cluster as it is now. @throws CodedException NOT_UP, or an error in a file or an option. */
    public Cluster cluster()
    {
        if (isRemote())
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside --server", "--hosts", "--config", "--data");
        }

        return isRemote() ? new RemoteCluster(api(), notice()) : direct();
    }

    /** Returns a notice that prints to the standard error of the command. */
    public WaitNotice notice()
    {
        return new WaitNotice(spec.commandLine().getErr());
    }

    /** True if the cluster is behind its admin API. */
    public boolean isRemote()
    {
        return server != null;
    }

    /** True if the command line has one of the four ways. */
    public boolean isGiven()
    {
        return data().isEmpty() || isMatched("--data");
    }

    /** Returns the client of {@code --server}, or of the admin API whose settings are on this machine. */
    public AdminClient api()
    {
        if (!isRemote())
        {
            return AdminClient.of(adminSettings(), caFile);
        }
        if (tokenFile == null)
        {
            throw ErrorCode.OPTION_INVALID.exception("--server needs --token-file");
        }
        if (api == null)
        {
            api = new AdminClient(server, tokenFile, caFile);
        }
        return api;
    }

    /** The settings of the admin API are the given file, or {@code admin.conf} beside the given file. */
    private Settings adminSettings()
    {
        final Path given = hosts != null ? hosts : settingsFile();
        return Stream.concat(Stream.of(given).filter((file) -> hosts == null),
            Stream.of(given.resolveSibling("admin.conf")).filter(Files::isRegularFile))
            .map((file) -> Settings.of(file, Map.of())).filter(AdminClient::hasToken).findFirst()
            .orElseThrow(() -> unfit("the admin API, but neither " + given + " nor an admin.conf beside it has" +
                " admin.tokenFile; use --server"));
    }

    /** Returns the cluster, whose status pages this process must reach. */
    public DirectCluster direct()
    {
        if (isRemote())
        {
            throw unfit("the status pages of the nodes; use --data, --hosts or --config");
        }
        ArgumentChecks.warnOfIgnored(spec.commandLine(), "without --server", "--token-file");
        if (data().isEmpty())
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "beside --hosts or --config", "--data");
        }
        if (hosts == null && config != null)
        {
            return new DirectCluster(
                MasterPages.of(config).cluster(), withJoined(() -> hostsFile().cluster()), notice());
        }
        final LocalCluster all = hosts == null ? BackgroundCluster.find(dataOption.data) : hostsFile().cluster();
        return new DirectCluster(all, withJoined(() -> all), notice());
    }

    /** Asks the masters for the joined machines once, and only if a command needs more than the masters. */
    private static Supplier<LocalCluster> withJoined(final Supplier<LocalCluster> listed)
    {
        final AtomicReference<LocalCluster> all = new AtomicReference<>();
        return () -> all.updateAndGet((known) -> known == null ? JoinedNodes.addTo(listed.get()) : known);
    }

    /** Returns the data directory of {@code up}, or empty if another way names the cluster. */
    public Optional<Path> data()
    {
        return isRemote() || hosts != null || config != null ? Optional.empty() : Optional.of(dataOption.data);
    }

    /** Returns the data directory of {@code up}. */
    public Path requireData()
    {
        return data().orElseThrow(() ->
            unfit("the processes of ./muster up on this machine; use --data, or ./muster stop for a node elsewhere"));
    }

    /** Returns the settings file with the addresses of the masters and the secrets of the cluster. */
    public Path settingsFile()
    {
        if (isRemote() || hosts != null && config == null)
        {
            throw unfit("the settings file of a process of the cluster; use --config, without --server");
        }
        final Path file = config == null ? ServerPlan.masterFile(dataOption.data) : config;
        if (config == null && !Files.exists(file))
        {
            throw ErrorCode.NOT_UP.exception("no cluster was started in " + dataOption.data +
                "; --config names the settings file of a cluster elsewhere");
        }
        return file;
    }

    /** Returns the list of all nodes. A settings file has only the masters, but names such a list or lies beside it. */
    public HostsFile hostsFile()
    {
        if (hosts != null || config == null)
        {
            return HostsFile.read(hosts == null ? HostsFile.in(dataOption.data) : hosts);
        }
        final String named = Settings.of(config, Map.of()).file("admin.hostsFile", "", "lists the nodes");
        if (!named.isEmpty())
        {
            return HostsFile.read(Path.of(named));
        }
        return Optional.of(config.resolveSibling("hosts.json")).filter(Files::isRegularFile).map(HostsFile::read)
            .filter((beside) -> beside.cluster().members().equals(MasterPages.of(config).cluster().members()))
            .orElseThrow(() -> unfit("the list of all nodes, but " + config + " has no admin.hostsFile, and no" +
                " hosts.json with the same masters is beside it; use --hosts or --server"));
    }

    /**
     * Carries out an operation on the whole cluster in this process. The log records it.
     *
     * @param steps receives a listener for the phase that begins, and returns the result as a short text.
     */
    public void run(final OperationKind kind, final Function<Consumer<String>, String> steps)
    {
        direct().operations().run(
            OperationRequest.of(kind, OperationTarget.CLUSTER, "").withTimeout(TIMEOUT),
            (operation, progress) -> steps.apply(progress::phase));
    }

    /**
     * Refuses options that the admin API does not have, since ignoring one would do something else than requested.
     *
     * @throws CodedException OPTION_INVALID if one of them is given together with a server.
     */
    public void refuseWithServer(final String... options)
    {
        for (final String option : options)
        {
            if (isRemote() && isMatched(option))
            {
                throw ErrorCode.OPTION_INVALID.exception(option + " is not possible with --server");
            }
        }
    }

    private boolean isMatched(final String option)
    {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Returns CLUSTER_WAY_UNFIT. @param need of the command, and the way that has it. */
    public CodedException unfit(final String need)
    {
        return ErrorCode.CLUSTER_WAY_UNFIT.exception(spec.commandLine().getCommandSpec().qualifiedName() + " needs " +
            need);
    }
}
