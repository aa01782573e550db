package io.muster.console.master;

import io.muster.codecs.OperationKind;
import io.muster.console.DataFolderOption;
import io.muster.console.local.BackgroundCluster;
import io.muster.console.local.LocalCluster;
import io.muster.console.operate.OperationClient;
import io.muster.console.operate.OperationRequest;
import io.muster.console.operate.OperationTarget;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Options that name a running cluster: the directory of {@code up}, or a settings file for a cluster elsewhere. */
public final class ClusterOption
{
    private static final Duration TIMEOUT = Duration.ofDays(1);

    @Mixin
    private DataFolderOption dataOption;

    @Option(names = "--config", paramLabel = "FILE",
        description = "settings file of any process of the cluster, if ./muster up did not start it")
    private Path config;

    /**
     * Returns the settings file with the addresses of the masters and the secrets of the cluster.
     *
     * @throws CodedException NOT_UP.
     */
    public Path settingsFile()
    {
        final Path file = config == null ? dataOption.data.resolve("conf").resolve("master-0.conf") : config;
        if (config == null && !Files.exists(file))
        {
            throw ErrorCode.NOT_UP.exception("no cluster was started in " + dataOption.data +
                "; --config names the settings file of a cluster elsewhere");
        }
        return file;
    }

    /** Returns the data directory of {@code up}, or empty for a cluster elsewhere. */
    public Optional<Path> data()
    {
        return config == null ? Optional.of(dataOption.data) : Optional.empty();
    }

    /** Returns the cluster. One that {@code up} did not start has only its masters. @throws CodedException NOT_UP. */
    public LocalCluster cluster()
    {
        return config == null ? BackgroundCluster.find(dataOption.data) : MasterPages.of(config).cluster();
    }

    /**
     * Carries out an operation on the whole cluster. The log records it.
     *
     * @param steps receives a listener for the phase that begins, and returns the result as a short text.
     */
    public void run(final OperationKind kind, final Function<Consumer<String>, String> steps)
    {
        new OperationClient(cluster()).run(
            OperationRequest.of(kind, OperationTarget.CLUSTER, "").withTimeout(TIMEOUT),
            (operation, progress) -> steps.apply(progress::phase));
    }

    /** Returns the pages of the cluster's masters. */
    public MasterPages pages()
    {
        return MasterPages.of(settingsFile());
    }
}
