package io.muster.console.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.ClusterCall;
import io.muster.operations.cluster.PageUpload;
import io.muster.operations.cluster.VersionParts;
import io.muster.operations.progress.ProgressLine;
import io.muster.server.project.BundleWriter;
import io.muster.server.project.Project;
import io.muster.server.release.Release;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** {@code muster deploy}. */
@Command(
    name = "deploy",
    header = "Build and test a project, and release it as the version of all new instances.",
    description = {
        "The games, queues, areas, leaderboards, balance data and the page become current at once, or not at all." +
            " Running instances keep their version.",
        "",
        "With --server the token needs the role deployer or admin." },
    exitCodeList = {
        "0:deployed; or the dry run or the check is done",
        "1:the check has found games or calls that throw or differ, or unreadable documents",
        "2:the project is not valid",
        "4:a test has failed, or the version is refused or would be; the current version stays" },
    footer = {
        "  ./muster deploy my-game --data /var/lib/muster",
        "  ./muster deploy my-game --check",
        "  ./muster deploy my-game --share 10%% --server https://admin:20090 --token-file ci.token",
        "  ./muster deploy 3k8f0d2m7q1x          makes a trial or an earlier version current" })
public final class DeployCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private ChangeOptions options;

    @Mixin
    private ForceOption force;

    @Parameters(paramLabel = "PROJECT",
        description = "a project for Maven or Gradle; a jar, or a directory with one; or a name from " +
        "`muster versions`")
    private Path root;

    @Option(names = "--dry-run", description = "only print what would change, and which data or clients would break")
    private boolean isDryRun;

    @Option(names = "--check", description = "only try the version on recorded games and calls, and on documents")
    private boolean isCheck;

    @Option(names = "--instances", paramLabel = "N", defaultValue = "100",
        description = "number of the newest games that --check replays")
    @OptionRange(min = 1, max = 1_000)
    private int instancesMax;

    @Option(names = "--share", paramLabel = "PERCENT", defaultValue = "100%", showDefaultValue = Visibility.NEVER,
        description = "part of the new instances, such as 10%%; less than all begins a trial")
    private String share;

    @Option(names = "--crashes", paramLabel = "N", defaultValue = "3",
        description = "crashed instances after which a trial is withdrawn")
    @OptionRange(min = 1, max = 1_000_000)
    private int crashesMax;

    @Option(names = "--no-page", description = "keep the current page; a build of the page needs Node.js")
    private boolean isPageOff;

    @Option(names = "--no-tests", description = "do not run the tests of the project")
    private boolean areTestsOff;

    @Override
    public Integer call()
    {
        if (!share.matches("(100|[1-9]\\d?) ?%?"))
        {
            throw ErrorCode.OPTION_INVALID.exception("--share is a whole percentage from 1% to 100%, not " + share);
        }
        final Cluster cluster = options.cluster.cluster();
        final ObjectNode trial = force.addTo(Cluster.arguments())
            .put("share", Integer.parseInt(share.replaceAll("\\D", ""))).put("crashes", crashesMax);
        final String name = String.valueOf(root.getFileName());
        final Optional<VersionFile> stored = VersionFile.named(name + ".jar").filter((file) -> !Files.exists(root) &&
            cluster.items(ClusterCall.VERSIONS).stream().anyMatch((it) -> it.path("version").asText().equals(name)));
        return VersionFile.withScratch((scratch) ->
        {
            stored.ifPresent((file) -> cluster.download(file, scratch));
            final Release release = new Release(stored.isPresent() ? scratch : build(cluster, scratch));
            release.warn(this::warn);
            if (stored.isEmpty() && !areTestsOff && (isDryRun || !isCheck))
            {
                project().test();
            }
            if (isDryRun)
            {
                new DryRun(release, cluster, spec.commandLine().getOut()).print(trial);
            }
            else if (!isCheck)
            {
                final PrintWriter out = options.isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
                if (stored.isEmpty())
                {
                    sendPage(cluster, release);
                }
                VersionParts.reportDeletions(
                    cluster, out::println, () -> options.finish(release.begin(cluster, options.reason, trial), spec));
            }
            return isCheck ? check(release) : 0;
        });
    }

    private Project project()
    {
        return Project.of(root, root.resolve("target/deploy"), !isPageOff);
    }

    private void sendPage(final Cluster cluster, final Release release)
    {
        final PrintWriter err = spec.commandLine().getErr();
        project().pageFiles()
            .flatMap((files) -> PageUpload.send(cluster::store, release.bundle, files, new ProgressLine(err)))
            .ifPresent(err::println);
        PageUpload.sendBuilds(cluster, release.bundle, project().buildFiles(), new ProgressLine(err))
            .ifPresent(err::println);
    }

    /** A version without a page would take the game from the players, so it gets the page of the current one. */
    private Path build(final Cluster cluster, final Path bundle) throws IOException
    {
        project().build("", bundle, this::warn);
        try (BundleWriter writer = new BundleWriter(bundle))
        {
            final Optional<String> current = writer.has(Bundle.PAGE) ? Optional.empty() : Release.currentOf(cluster);
            return current.isEmpty() ? bundle : VersionFile.withScratch((old) ->
            {
                cluster.download(VersionFile.of(current.get() + ".jar"), old);
                if (!writer.addJar(old, Bundle.PAGE))
                {
                    return bundle;
                }
                spec.commandLine().getErr().println("The version keeps the current page" +
                    (isDryRun ? "." : "; --dry-run shows if that can still play the games."));
                return writer.write(bundle);
            });
        }
    }

    private void warn(final String warning)
    {
        spec.commandLine().getErr().println("muster: " + warning);
    }

    private int check(final Release release)
    {
        final JsonNode report =
            new ReplayCheck(release, options.cluster, new ProgressLine(spec.commandLine().getErr())).run(instancesMax);
        if (options.isJson)
        {
            spec.commandLine().getOut().println(report.toPrettyString());
        }
        else
        {
            ReplayCheck.print(report, spec.commandLine().getOut());
        }
        return report.findValues("findings").stream().allMatch(JsonNode::isEmpty) ? 0 : 1;
    }
}
