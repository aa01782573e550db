package io.muster.failover.shared;

import io.muster.build.docs.PageSample;
import io.muster.failover.MusterProcess;
import io.muster.failover.conversation.RunnerReport;
import io.muster.failover.operate.Operator;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.Scenario;
import io.muster.failover.sdk.Sdks;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.ErrorCode;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/** Runs the linters of the SDKs, their scenarios on the shared cluster and property tests, and compiles samples. */
@OnSharedCluster
public class SdksTest
{
    /** Both formats, with views and without. {@code DeclarationsIT} has more, and the large games. */
    private static final List<Integer> SEEDS = List.of(2, 3, 5);

    private static CompletableFuture<Sdks> builds;
    private static Path folder;
    private static Path declaredJar;
    private static Sdks sdks;
    private List<Driver> drivers = List.of();

    /** Starts the builds, unless they run. The suite calls this before its cluster starts, and runs this class last. */
    public static void startBuilds()
    {
        if (builds == null)
        {
            builds = CompletableFuture.supplyAsync(SdksTest::build, (task) -> new Thread(task, "sdks").start());
        }
    }

    @BeforeAll
    static void awaitTheStart()
    {
        startBuilds();
        sdks = builds.join();
    }

    private static Sdks build()
    {
        try
        {
            folder = Files.createTempDirectory("muster-sdks-");
            declaredJar = TavernJar.writeDeclaredTo(folder, SEEDS, writeSamples());
            final List<Path> jars = List.of(TavernJar.writeTo(folder), declaredJar);
            return new Sdks(true, folder, new Operator(folder), jars, "npm", "dotnet");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @AfterAll
    static void deleteBuilds()
    {
        FileTrees.delete(folder);
    }

    /** Adds the samples of the docs to the sources that the builds compile. Returns the game that they play. */
    private static Path writeSamples() throws IOException
    {
        final List<PageSample> typeScript = PageSample.all("ts");
        final List<PageSample> cSharp = PageSample.all("csharp");
        assertFalse(typeScript.isEmpty() || cSharp.isEmpty(), "the docs have no samples");
        for (final PageSample sample : typeScript)
        {
            Files.writeString(Files.createDirectories(folder.resolve("npm")).resolve(sample.name() + ".ts"),
                sample.source().replace("'./generated/", "'./"));
        }
        for (final PageSample sample : cSharp)
        {
            Files.writeString(
                Files.createDirectories(folder.resolve("dotnet")).resolve(sample.name() + ".g.cs"), sample.source());
        }
        return Files.writeString(folder.resolve("Tag.java"), PageSample.all("java").stream().map(PageSample::source)
            .filter((source) -> source.contains("class Tag ")).findFirst().orElseThrow());
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(drivers);
    }

    /** The other tests leave out an SDK whose tools are missing. This test reports that as a skip. */
    @ParameterizedTest
    @ValueSource(strings = { "npm", "dotnet" })
    void shouldBuildWithoutWarnings(final String program)
    {
        MusterProcess.assumeInstalled(program);

        assertTrue(sdks.isBuilt(program));
    }

    /** {@code ConversationsTest} has the other SDKs, which need none of these builds. */
    @Test
    void shouldReplayEachConversationInCSharp()
    {
        MusterProcess.assumeInstalled("dotnet");
        assertTrue(sdks.isBuilt("dotnet"));
        final String driver = folder.resolve("dotnet/Muster.Driver.dll").toString();

        RunnerReport.of(List.of("dotnet", driver, "--conversations")).assertAllPassed();
    }

    @TestFactory
    Stream<DynamicTest> shouldPlayEachScenario(final SharedCluster cluster) throws IOException
    {
        drivers = sdks.drivers(cluster.operator.cluster());
        return Stream.concat(
            Scenario.all().stream().filter((it) -> !it.isLong())
            .map((it) -> dynamicTest(it.title(), () -> it.play(driversOf(it), cluster.operator))),
            drivers.stream().filter((it) -> it.name().matches("ts|cs")).map((it) -> dynamicTest(
            "Each public method is called in " + it.name(), () -> assertEquals("", it.execute("uncalled")))));
    }

    /** C# uses its second transport only where the connection matters. {@code SdkScenariosIT} always uses both. */
    private List<Driver> driversOf(final Scenario scenario)
    {
        return drivers.stream().filter((it) -> !it.name().equals("csws") || scenario.title().contains("connection"))
            .toList();
    }

    @Test
    void shouldShowEachUserItsViewOfGeneratedGames() throws Exception
    {
        sdks.checkDeclared(declaredJar, SEEDS);
    }

    @Test
    void shouldGenerateNoTypesForAGameOfBytes(final SharedCluster cluster)
    {
        final Operator.CommandOutput output =
            cluster.operator.execute("generate " + cluster.puppetJar + " --typescript " + folder);

        assertTrue(output.hasError(ErrorCode.GAME_JAR_UNUSABLE), output::toString);
    }
}
