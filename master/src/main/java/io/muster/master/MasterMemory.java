package io.muster.master;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.Tables;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The memory that a replica may allocate: outside the heap the sum of its tables and a reserve, and on the heap its
 * outboxes. It is checked in advance, because otherwise all replicas would run out of it at the same command. Any
 * thread may use this class.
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
    /** The heap that a replica needs beside its outboxes. */
    private static final int HEAP_MB_OF_PROCESS = 64;

    private final Tables tables;
    private final long limitBytes;
    private final long heapBytes;

    /** @param tables only their definitions are read. */
    MasterMemory(final Tables tables, final long limitBytes, final long heapBytes)
    {
        this.tables = tables;
        this.limitBytes = limitBytes;
        this.heapBytes = heapBytes;
    }

    /** Returns the memory of this build's tables in this JVM, whose default limit is the size of its heap. */
    static MasterMemory ofThisProcess()
    {
        final HotSpotDiagnosticMXBean machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        final long set = Long.parseLong(machine.getVMOption("MaxDirectMemorySize").getValue());
        final long heapBytes = Runtime.getRuntime().maxMemory();
        return new MasterMemory(new Engine(EngineSettings.DEFAULT).tables(), set == 0 ? heapBytes : set, heapBytes);
    }

    /** Returns the JVM flag for the limits of a new cluster, at the newest feature level of this build. */
    public static String jvmFlag()
    {
        final long neededMb = ofThisProcess().bytesMax(EngineSettingsParser.ofNewCluster(), FeatureLevel.NEWEST) >> 20;
        return "-XX:MaxDirectMemorySize=" + (neededMb + FLAG_STEP_MB - 1) / FLAG_STEP_MB * FLAG_STEP_MB + "m";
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
        return shortageOfTables(bytesMax(settings, featureLevel), featureLevel).or(() -> shortageOfHeap(settings));
    }

    private Optional<String> shortageOfTables(final long neededBytes, final int featureLevel)
    {
        final long neededMb = neededBytes >> 20;
        final long limitMb = limitBytes >> 20;
        return neededMb <= limitMb ? Optional.empty() : Optional.of(
            (featureLevel == FeatureLevel.FIRST ? "master.usersMax and master.instancesMax" :
            "master.usersMax, master.instancesMax and the limits of guilds, scores and the other tables") +
            " may take " + neededMb + " MiB outside the heap" +
            (featureLevel == FeatureLevel.FIRST ? "" : " at feature level " + featureLevel) + ", and the JVM gives " +
            limitMb + "; start it with -XX:MaxDirectMemorySize=" + neededMb + "m, or lower them");
    }

    private Optional<String> shortageOfHeap(final EngineSettings settings)
    {
        final long neededMb = (settings.outboxBytesOfAllMax() >> 20) + HEAP_MB_OF_PROCESS;
        return neededMb <= heapBytes >> 20 ? Optional.empty() : Optional.of(
            "master.nodesMax outboxes of master.outboxMax may take " + neededMb + " MiB of the heap, and the JVM " +
            "gives " + (heapBytes >> 20) + "; start it with -Xmx" + (neededMb + HEAP_MB_OF_PROCESS) +
            "m, or lower them");
    }

    /** @throws CodedException if the limit of the JVM or of its container is too low. */
    void require(final EngineSettings settings, final int featureLevel)
    {
        require(settings, featureLevel, 0);
    }

    /** @param surplusBytes of the records that tables hold beyond a lowered limit. */
    void require(final EngineSettings settings, final int featureLevel, final long surplusBytes)
    {
        final long neededBytes = bytesMax(settings, featureLevel) + surplusBytes;
        shortageOfTables(neededBytes, featureLevel).or(() -> shortageOfHeap(settings)).ifPresent((sentence) ->
        {
            throw ErrorCode.SETTINGS_CONTRADICT.exception(sentence);
        });
        Preflight.checkContainer(neededBytes);
    }

    /** True if other settings let the tables or the outboxes grow larger. */
    boolean needsMore(final EngineSettings before, final EngineSettings after)
    {
        return after.outboxBytesOfAllMax() > before.outboxBytesOfAllMax() ||
            IntStream.range(0, tables.count()).mapToObj((i) -> tables.get(i).definition())
            .anyMatch((table) -> table.recordsMax(after.values()) > table.recordsMax(before.values()));
    }
}
