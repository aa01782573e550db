package io.muster.master;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.Tables;
import io.muster.node.Preflight;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The memory that a replica may allocate outside the heap: the sum of its tables, and a reserve. It is checked in
 * advance, because otherwise all replicas would run out of it at the same command. Any thread may use this class.
 * <p>
 * A table counts from its first feature level. So a new build starts with the JVM flags of the build before it, and
 * needs more only when the upgrade is finalized.
 */
public final class MasterMemory
{
    /** For Aeron, and for the partly used chunks of tables. */
    private static final long RESERVE_BYTES = 11 << 20;
    /** The flag is a multiple of this, so that a small table changes no limit of a container. */
    private static final int FLAG_STEP_MB = 128;

    private final Tables tables;
    private final long limitBytes;

    /** @param tables only their definitions are read. */
    MasterMemory(final Tables tables, final long limitBytes)
    {
        this.tables = tables;
        this.limitBytes = limitBytes;
    }

    /** Returns the memory of this build's tables in this JVM, whose default limit is the size of its heap. */
    static MasterMemory ofThisProcess()
    {
        final HotSpotDiagnosticMXBean machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        final long set = Long.parseLong(machine.getVMOption("MaxDirectMemorySize").getValue());
        return new MasterMemory(
            new Engine(EngineSettings.DEFAULT).tables(), set == 0 ? Runtime.getRuntime().maxMemory() : set);
    }

    /** Returns the JVM flag for an engine with the default limits, at the newest feature level of this build. */
    public static String jvmFlag()
    {
        final long neededMb = ofThisProcess().bytesMax(EngineSettings.DEFAULT, FeatureLevel.NEWEST) >> 20;
        return "-XX:MaxDirectMemorySize=" + (neededMb / FLAG_STEP_MB + 1) * FLAG_STEP_MB + "m";
    }

    /** Writes {@link #jvmFlag} into the file that the argument names, for the build of the packages. */
    public static void main(final String[] args) throws IOException
    {
        Files.writeString(Path.of(args[0]), jvmFlag());
    }

    long bytesMax(final EngineSettings settings, final int featureLevel)
    {
        return tables.bytesMax(settings.values(), featureLevel) + RESERVE_BYTES;
    }

    /** Returns a sentence for the operator if the JVM's limit is too low. */
    Optional<String> shortage(final EngineSettings settings, final int featureLevel)
    {
        final long neededMb = bytesMax(settings, featureLevel) >> 20;
        final long limitMb = limitBytes >> 20;
        return neededMb <= limitMb ? Optional.empty() : Optional.of(
            (featureLevel == FeatureLevel.FIRST ? "master.usersMax and master.instancesMax" :
            "master.usersMax, master.instancesMax and the limits of parties, guilds, scores and blocks") +
            " may take " + neededMb + " MiB outside the heap" +
            (featureLevel == FeatureLevel.FIRST ? "" : " at feature level " + featureLevel) + ", and the JVM gives " +
            limitMb + "; start it with -XX:MaxDirectMemorySize=" + neededMb + "m, or lower them");
    }

    /** @throws CodedException if the limit of the JVM or of its container is too low. */
    void require(final EngineSettings settings, final int featureLevel)
    {
        shortage(settings, featureLevel).ifPresent((sentence) ->
        {
            throw ErrorCode.SETTINGS_CONTRADICT.exception(sentence);
        });
        Preflight.checkContainer(bytesMax(settings, featureLevel));
    }
}
