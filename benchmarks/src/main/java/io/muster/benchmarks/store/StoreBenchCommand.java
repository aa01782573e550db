package io.muster.benchmarks.store;

import io.muster.benchmarks.OpenResources;
import io.muster.benchmarks.calls.CallBenchmark;
import io.muster.benchmarks.calls.CallReport;
import io.muster.benchmarks.calls.GrantBenchmark;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import io.muster.operations.progress.ProgressLine;
import io.muster.world.sql.LocalPostgres;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code muster bench store}: measures the store and a world node. */
@Command(
    name = "store",
    header = "Measure the store beside plain JDBC, and a world node with a million accounts.",
    description = {
        "Writes for 256 owners to SQLite and to PostgreSQL, through the store and with one transaction for each" +
            " write. Then starts a cluster, fills its databases, and measures the memory of a world node and the time" +
            " that loading 64 KiB adds to a join. Couchbase is left out, because only its mock can be started here.",
        "",
        "The databases are in the temporary directory, which needs 1 GB for a million accounts."
    },
    footer = {
        "  ./muster bench store --json store.json",
        "  ./muster bench store --calls",
        "  ./muster bench store --accounts 10000 --seconds 2"
    })
public final class StoreBenchCommand implements MusterCommand
{
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "6",
        description = "duration of each measurement of writes; logins and joins take three times as long")
    @OptionRange(min = 1, max = 600, unit = "s")
    private int seconds;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "1000000",
        description = "accounts in the databases of the world node")
    @OptionRange(min = 200, max = 100_000_000)
    private int accounts;

    @Option(names = "--calls", description = "instead measure calls of a service, beside a plain HTTP handler")
    private boolean isCalls;

    @Option(names = "--grants", description = "instead measure grants of the admin API, beside a plain HTTP handler")
    private boolean isGrants;

    @Option(names = "--timers", paramLabel = "N", defaultValue = "1000000",
        description = "with --calls, the timers that wait in the idle server")
    @OptionRange(min = 1, max = 100_000_000)
    private int timers;

    @Mixin
    private JsonFileOption json;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of("-XX:+UseSerialGC"));
    }

    @Override
    public Integer call()
    {
        final ProgressLine progress = new ProgressLine();
        final StoreBenchReport report;
        try (OpenResources resources = new OpenResources())
        {
            Runtime.getRuntime().addShutdownHook(new Thread(resources::close, "close"));
            final Path directory = Files.createTempDirectory("muster-bench-store-");
            resources.add(() -> IoUtil.delete(directory.toFile(), true));

            if (isGrants)
            {
                json.write(new GrantBenchmark(seconds, progress).run(directory, System.out));
                return 0;
            }
            if (isCalls)
            {
                final CallReport calls = new CallBenchmark(seconds, timers, progress).run(directory);
                progress.clear();
                calls.print(System.out);
                json.write(calls.json());
                return 0;
            }
            final WriteBenchmark writes = new WriteBenchmark(seconds, progress);
            report = new StoreBenchReport(writes.onSqlite(directory),
                LocalPostgres.isInstalled() ? writes.onPostgres() : null,
                new WorldBenchmark(accounts, 3 * seconds, progress).run(directory));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        finally
        {
            progress.clear();
        }
        report.print(System.out);
        json.write(report.json());
        return 0;
    }
}
