package io.muster.console.backup;

import io.muster.codecs.OperationKind;
import io.muster.console.cluster.ClusterOption;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import io.muster.operations.cluster.MatchNodes;
import io.muster.operations.master.MasterPages;
import io.muster.replay.backup.BackupManifest;
import io.muster.replay.backup.BackupRun;
import io.muster.replay.backup.BackupText;
import io.muster.replay.backup.RatingFiles;
import io.muster.replay.backup.StoreFiles;
import io.muster.replay.restore.AsideDirectories;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command {@code backup run}. */
@Command(
    name = "run",
    header = "Make a backup of a running cluster.",
    description = {
        "Copies from a follower, so the leader is not slowed down. Then replays the copy, and compares its state with" +
            " that of all masters. If anything fails, nothing is left of it, and earlier backups are unchanged.",
        "",
        "The SQLite databases of the store and the accounts are copied as they were at one moment, and checked." +
            " The backup fails without them. A database server needs a backup of its own, and --without-store."
    },
    exitCodeList = {
        "0:the backup is complete, and its replay has the same state as the masters",
        "3:the copy failed",
        "4:refused: no master leads, too little disk space, or another backup is running"
    },
    footer = {
        "  ./muster backup run --to /mnt/backups",
        "  ./muster backup run --to /mnt/backups --config master-0.conf --store /var/lib/muster/store"
    })
final class BackupRunCommand implements Callable<Integer>
{
    private static final Pattern STATUS_PAGE = Pattern.compile("https?://([^/]+):([0-9]{1,5})/?");

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOption cluster;

    @Mixin
    private BackupFolderOption backups;

    @Option(names = "--store", paramLabel = "DIRECTORY",
        description = "directory of the SQLite databases (default without --config: store in the data directory)")
    private Path storeDir;

    @Option(names = "--without-store", description = "succeed without the databases that you back up yourself")
    private boolean isWithoutStore;

    @Option(names = "--ratings", paramLabel = "FILE|URL",
        description = "match.ratingFile, or the status page of a match node (default: the files in ratings beside" +
        " the databases, or else a match node of the hosts file)")
    private String ratingSource;

    @Option(names = "--without-ratings", description = "succeed without the ratings of visitors")
    private boolean isWithoutRatings;

    @Option(names = "--compress", description = "store the log, the databases and the ratings as gzip files")
    private boolean isCompressed;

    @Option(names = "--json", description = "print the description of the backup as JSON")
    private boolean isJson;

    @Override
    public Integer call()
    {
        final PrintWriter out = spec.commandLine().getOut();
        final Path settingsFile = cluster.settingsFile();
        final StoreFiles store = storeDir != null ? namedStore() : cluster.data().map(StoreFiles::in).orElse(null);
        final Optional<Path> besideStore =
            Optional.ofNullable(storeDir).map((it) -> it.toAbsolutePath().normalize().getParent());
        final RatingFiles ratings = ratingSource != null ? namedRatings() :
            cluster.data().or(() -> besideStore).map(RatingFiles::in).orElse(RatingFiles.NONE);
        final Optional<MatchNodes> matchNodes = matchNodes(settingsFile);
        cluster.run(OperationKind.BACKUP, (phase) ->
        {
            final Path backup = new BackupRun(settingsFile, backups.folder(), store, ratings,
                spec.root().version()[0], phase.andThen(this::printPhase)).compressed(isCompressed)
                .needingDatabases(!isWithoutStore).needingRatings(!isWithoutRatings).asking(matchNodes).run();
            besideStore.or(cluster::data).ifPresent((data) ->
            {
                backups.folder().keepErasuresOf(data);
                AsideDirectories.deleteExpired(data, Instant.now(), this::printPhase);
            });
            print(out, backup);
            return "backup " + backup.getFileName();
        });
        return 0;
    }

    private StoreFiles namedStore()
    {
        final StoreFiles store = new StoreFiles(storeDir);
        try
        {
            if (store.databases().isEmpty())
            {
                throw ErrorCode.OPTION_INVALID.exception("--store: there is no SQLite database in " + storeDir);
            }
            return store;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.STORE_NOT_COPIED.exception("cannot read " + ex.getMessage(), ex);
        }
    }

    private Optional<MatchNodes> matchNodes(final Path settingsFile)
    {
        final Matcher url = STATUS_PAGE.matcher(ratingSource == null ? "" : ratingSource);
        if (url.matches())
        {
            return Optional.of(new MatchNodes(MasterPages.of(settingsFile).cluster()
                .matchNodeAt(Endpoint.withoutBrackets(url.group(1)), Integer.parseInt(url.group(2)))));
        }
        try
        {
            return Optional.of(new MatchNodes(cluster.hostsFile().cluster()));
        }
        catch (final CodedException withoutList)
        {
            // The backup fails later if it needs the ratings.
            return Optional.empty();
        }
    }

    private RatingFiles namedRatings()
    {
        if (STATUS_PAGE.matcher(ratingSource).matches())
        {
            return RatingFiles.NONE;
        }

        final Path ratingFile = Path.of(ratingSource);
        if (!Files.isRegularFile(ratingFile) || !Files.isReadable(ratingFile))
        {
            throw ErrorCode.OPTION_INVALID.exception("--ratings: there is no readable file " + ratingFile);
        }
        return new RatingFiles(List.of(ratingFile));
    }

    private void printPhase(final String line)
    {
        spec.commandLine().getErr().println(line);
        spec.commandLine().getErr().flush();
    }

    private void print(final PrintWriter out, final Path backup)
    {
        final BackupManifest manifest = BackupManifest.read(backup);
        if (isJson)
        {
            out.println(BackupText.json(backup, manifest).toPrettyString());
            return;
        }
        out.println("Backup " + backup);
        out.printf(Locale.ROOT, "  from      %s  position %,d%n", manifest.fromTime(), manifest.fromPosition());
        out.printf(Locale.ROOT, "  to        %s  position %,d%n", manifest.toTime(), manifest.toPosition());
        out.printf(Locale.ROOT, "  verified  %s  same state as the masters%n", manifest.digestTime());
        if (!manifest.databases().isEmpty())
        {
            out.println("  databases " + String.join(", ", manifest.databases()));
        }
        if (!manifest.ratings().isEmpty())
        {
            out.println("  ratings   " + String.join(", ", manifest.ratings()));
        }
        out.printf(Locale.ROOT, "  size      %,d bytes%n", manifest.bytes());
    }
}
