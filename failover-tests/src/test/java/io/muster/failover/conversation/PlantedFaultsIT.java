package io.muster.failover.conversation;

import io.muster.failover.MusterProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The conversations find the planted faults of each SDK. */
@Tag("browser")
@Tag("clusterless")
class PlantedFaultsIT
{
    @Test
    void shouldFindEachFaultInJava(@TempDir final Path folder) throws IOException
    {
        for (final PlantedFault fault : PlantedFault.of("java"))
        {
            fault.assertFoundBy(fault.compileJava(Files.createTempDirectory(folder, "planted")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "typescript", "javascript" })
    void shouldFindEachFaultInABundle(final String sdk, @TempDir final Path folder) throws IOException
    {
        MusterProcess.assumeInstalled("npm");
        final Path esbuild = PlantedFault.installBundler(folder);
        for (final PlantedFault fault : PlantedFault.of(sdk))
        {
            fault.assertFoundBy(fault.bundle(Files.createTempDirectory(folder, "planted"), esbuild));
        }
    }

    @Test
    void shouldFindEachFaultInCSharp(@TempDir final Path folder) throws IOException
    {
        MusterProcess.assumeInstalled("dotnet");
        for (final PlantedFault fault : PlantedFault.of("csharp"))
        {
            fault.assertFoundBy(fault.compileCSharp(Files.createTempDirectory(folder, "planted")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "java", "typescript" })
    void shouldPassWithoutAFaultByTheCommandOfTheGuide(final String sdk, @TempDir final Path folder)
    {
        MusterProcess.assumeInstalled("node");
        final String script = RunnerReport.ROOT.resolve("client/conversations/run").toString();

        final MusterProcess run = MusterProcess.start(folder, List.of(script, sdk, "--seed", "2")).awaitEnd(300);

        new RunnerReport(run.exitStatus(), run.text()).assertAllPassed();
    }
}
