package io.muster.server;

import io.muster.master.conversion.DataCopy;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.BuildVersion;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import io.muster.node.platform.FileModes;
import io.muster.node.settings.Settings;
import io.muster.operations.local.BackgroundCluster;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.ServerPlan;
import io.muster.server.disk.BudgetSettings;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The data directory of a server: its lock, and the checks that this server may use the data.
 * <p>
 * Each node refuses data that it cannot read, but the other nodes would have changed theirs by then. So the server
 * keeps a stamp, and checks it before any node starts. The stamp lies in the directory of the master, which a restore
 * replaces.
 */
final class ServerDirectory implements AutoCloseable
{
    private final ServerPlan plan;
    private final Path masterDir;
    private final Path stampFile;

    private FileChannel lock;
    private int featureLevel;

    ServerDirectory(final ServerPlan plan)
    {
        this.plan = plan;
        masterDir = plan.masterDir();
        stampFile = masterDir.resolve("server.conf");
    }

    /**
     * Checks the directory, and changes nothing.
     *
     * @throws CodedException DIRECTORY_IN_USE, ALREADY_UP, SERVER_DATA_NEWER, SERVER_DATA_FOREIGN or
     *                        SERVER_SECRETS_MISSING.
     */
    void check() throws IOException
    {
        if (Files.exists(ServerPlan.lockFile(plan.data())))
        {
            lock();
        }
        else
        {
            BackgroundCluster.refuseSecond(plan.data());
        }
        final Settings stamp = Settings.of(Files.exists(stampFile) ? stampFile : null, Map.of());
        featureLevel = stamp.count("featureLevel", 0, 0, Integer.MAX_VALUE, "");
        if (featureLevel > FeatureLevel.NEWEST)
        {
            throw ErrorCode.SERVER_DATA_NEWER.exception(plan.data() + " has the feature level " + featureLevel +
                " of Muster " + stamp.text("build", "", "") + ", and this release knows " + FeatureLevel.NEWEST);
        }
        final int servers = stamp.count("servers", plan.serverCount(), 1, Integer.MAX_VALUE, "");
        if (servers != plan.serverCount())
        {
            throw ErrorCode.SERVER_DATA_FOREIGN.exception("the log in " + masterDir + " is that of " + servers +
                " server(s), but master.members has " + plan.serverCount());
        }
        // Started alone, one master of several would continue their log without the others.
        for (final File other : Objects.requireNonNullElse(plan.data().toFile().listFiles(), new File[0]))
        {
            if (other.getName().matches("master-\\d+") && !other.toPath().equals(masterDir))
            {
                throw ErrorCode.SERVER_DATA_FOREIGN.exception(other + " belongs to another master than " +
                    masterDir.getFileName() + "; the directory of a server has only its own");
            }
        }
        plan.requireSecrets();
    }

    /** True if no server has become ready with the checked directory. */
    boolean isNew()
    {
        return featureLevel == 0;
    }

    /**
     * Returns the file with the defaults that are this server's own. It lies among the secrets, so it outlasts a
     * restore and moves with them.
     */
    static Path defaultsFile(final ServerPlan plan)
    {
        return plan.statusTokenFile().resolveSibling("defaults.conf");
    }

    /**
     * Returns the defaults that {@link #open} writes once. Data from before 0.5 have no mark {@code new-defaults}, and
     * their operator has never agreed that backups give way, unless by a budget.
     */
    static Map<String, String> ownDefaults(final ServerPlan plan, final boolean hasBudget)
    {
        final Path file = defaultsFile(plan);
        if (Files.exists(file))
        {
            return Settings.of(file, Map.of()).given();
        }
        final boolean hasData =
            Files.exists(ServerPlan.lockFile(plan.data())) || Files.exists(HostsFile.in(plan.data()));
        return hasData && !hasBudget && !Files.exists(file.resolveSibling("new-defaults")) ?
            Map.of(BudgetSettings.MAKE_ROOM, "false") : Map.of();
    }

    /** Creates the directory, which only its owner may read, and locks it. */
    void open(final Map<String, String> ownDefaults) throws IOException
    {
        if (!Files.exists(plan.data()))
        {
            DurableFiles.createDirectories(plan.data().getParent());
            DurableFiles.createDirectories(plan.data(), FileModes.attributes(plan.data(), FileModes.PRIVATE_FOLDER));
        }
        // After a kill, a lock without this file would make a new server look like an old one.
        if (!Files.exists(defaultsFile(plan)))
        {
            DurableFiles.createDirectories(defaultsFile(plan).getParent());
            DurableFiles.write(defaultsFile(plan), ownDefaults.entrySet().stream()
                .map((it) -> it.getKey() + " = " + it.getValue() + "\n")
                .collect(Collectors.joining("", "# Defaults of this server, below all settings files.\n", "")));
        }
        if (lock == null)
        {
            lock();
        }
        FileTrees.delete(ServerBuffers.in(plan.data()));
        if (featureLevel > 0 && featureLevel < FeatureLevel.FLOOR && plan.serverCount() == 1)
        {
            copyOldData();
        }
    }

    /**
     * Copies all that the nodes are going to convert, which leaves out captures, events and backups. The stamp rises at
     * once, so that no later start replaces the copy with data that are converted in part. One of several servers may
     * still have to return to its release, so only its master makes a copy.
     */
    private void copyOldData()
    {
        DataCopy.make(plan.data(), List.of("acme", "conf", "muster.conf", masterDir.getFileName().toString(), "ratings",
            "spool", "store", "timeline.json"), Settings::printWarning);
        stamp(FeatureLevel.NEWEST);
        if (featureLevel < FeatureLevel.NEWEST)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("the data are not converted, since " + stampFile + " is old");
        }
    }

    private void lock() throws IOException
    {
        final FileChannel channel =
            FileChannel.open(ServerPlan.lockFile(plan.data()), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null)
        {
            channel.close();
            throw ErrorCode.DIRECTORY_IN_USE.exception(plan.data() + " is in use by another running server");
        }
        lock = channel;
    }

    /** Records the feature level that the master has reported, if it is higher. Returns the higher of the two. */
    synchronized int stamp(final int level)
    {
        if (level <= featureLevel)
        {
            return featureLevel;
        }
        try
        {
            DurableFiles.write(stampFile, "featureLevel = " + level + "\nbuild = \"" + BuildVersion.NAME +
                "\"\nservers = " + plan.serverCount() + "\n");
            featureLevel = level;
        }
        catch (final IOException ex)
        {
            System.err.println(ErrorCode.FILE_UNWRITABLE.exception("cannot write " + stampFile + ": " + ex).report());
        }
        return level;
    }

    @Override
    public void close()
    {
        CloseHelper.close(lock);
    }
}
