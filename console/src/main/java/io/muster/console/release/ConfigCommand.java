package io.muster.console.release;

import io.muster.console.cluster.ClusterOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.server.project.BundleWriter;
import io.muster.server.release.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** {@code muster config}. */
@Command(
    name = "config",
    header = "List, print and change the balance data of the current version.",
    subcommands = { ConfigCommand.Get.class, ConfigCommand.Put.class },
    footer = {
        "  ./muster config",
        "  ./muster config get rewards > rewards.json",
        "  ./muster config put rewards.json" })
public final class ConfigCommand implements MusterCommand
{
    private static final String JSON = ".json";

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption options;

    @Override
    public Integer call()
    {
        final Set<String> names = filesOf(options.cluster()).keySet();
        spec.commandLine().getOut().println(names.isEmpty() ? "No balance data." : String.join("\n", names));
        return 0;
    }

    private static String currentOf(final Cluster cluster)
    {
        return Release.currentOf(cluster)
            .orElseThrow(() -> ErrorCode.VERSION_REFUSED.exception("no version is deployed; see ./muster deploy"));
    }

    private static Map<String, byte[]> filesOf(final Cluster cluster)
    {
        final Map<String, byte[]> files = new TreeMap<>();
        Release.read(cluster, currentOf(cluster) + ".jar", (it) -> it.startsWith(Bundle.CONFIG) && it.endsWith(JSON))
            .forEach((path, bytes) -> files.put(nameOf(path), bytes));
        return files;
    }

    private static String nameOf(final String path)
    {
        return path.replaceAll("(?i)^.*/|\\.json$", "");
    }

    private static CodedException unknown(final String name)
    {
        return ErrorCode.TARGET_UNKNOWN.exception(
            "the current version has no config/" + name + JSON + "; ./muster config lists its files");
    }

    /** Prints a file. */
    @Command(name = "get", header = "Print a file of balance data.", footer = "  ./muster config get rewards")
    static final class Get implements MusterCommand
    {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ClusterOption options;

        @Parameters(paramLabel = "NAME", description = "such as rewards")
        private String name;

        @Override
        public Integer call()
        {
            final byte[] text = Optional.ofNullable(filesOf(options.cluster()).get(nameOf(name)))
                .orElseThrow(() -> unknown(nameOf(name)));
            spec.commandLine().getOut().println(new String(text, StandardCharsets.UTF_8).stripTrailing());
            return 0;
        }
    }

    /** Deploys other balance data. */
    @Command(
        name = "put",
        header = "Deploy the current version with other balance data, without a build.",
        description = "Each file replaces the one with its name. Running instances keep their data, and" +
            " ./muster rollback goes back. Change the project too, since its next deployment has its own files.",
        footer = "  ./muster config put config/rewards.json config/prices.json")
    static final class Put implements MusterCommand
    {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ChangeOptions options;

        @Parameters(paramLabel = "FILE", arity = "1..*", description = "named like the file in the project's config")
        private List<Path> files;

        @Override
        public Integer call()
        {
            final Cluster cluster = options.cluster.cluster();
            final String current = currentOf(cluster);
            return VersionFile.withScratch((bundle) ->
            {
                cluster.download(VersionFile.of(current + ".jar"), bundle);
                replaceFilesOf(bundle);
                return options.finish(new Release(bundle)
                    .warn((warning) -> spec.commandLine().getErr().println("muster: " + warning))
                    .begin(cluster, options.reason, Cluster.arguments().put("replaces", current)), spec);
            });
        }

        private void replaceFilesOf(final Path bundle) throws IOException
        {
            final Set<String> names = new HashSet<>();
            try (BundleWriter writer = new BundleWriter(bundle))
            {
                for (final Path file : files)
                {
                    final String name = nameOf(file.toString());
                    if (!writer.addText(Bundle.CONFIG + name + JSON, file))
                    {
                        throw unknown(name);
                    }
                    if (!names.add(name))
                    {
                        spec.commandLine().getErr().println("muster: " + ErrorCode.VALUE_IGNORED.code() + " " + file +
                            " replaces the earlier file with its name");
                    }
                }
                writer.write(bundle);
            }
        }
    }
}
