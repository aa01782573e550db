package io.muster.master.cluster;

import io.aeron.Aeron;
import io.aeron.cluster.service.ClusterMarkFile;
import io.muster.master.MasterNode;
import io.muster.node.settings.Settings;
import io.muster.node.settings.ThreadMode;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A replica works the same with few threads and with many. It is the only member here, so it needs no others. */
@Tag("masters")
class MasterThreadsIT
{
    /** After this time Agrona interrupts an agent that does not stop. */
    private static final long CLOSE_MAX_S = 5;

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldApplyCommandsAndRestart(final ThreadMode mode) throws Exception
    {
        final int basePort = FreePorts.block(8);
        final Settings settings = settingsOf(mode, basePort);
        try (TestDriver driver = new TestDriver())
        {
            runAndRegister(settings, driver, basePort, 1);
            runAndRegister(settings, driver, basePort, 2);
        }
        assertEquals(List.of(), failures);
    }

    @ParameterizedTest
    @EnumSource(ThreadMode.class)
    void shouldStopWhileTheConsensusModuleStarts(final ThreadMode mode) throws Exception
    {
        final Settings settings = settingsOf(mode, FreePorts.block(8));
        for (int start = 0; start < 3; start++)
        {
            try (MasterNode master = new MasterNode(settings))
            {
                master.start(failures::add);
            }

            assertEquals(List.of(), failures);
            try (ClusterMarkFile mark = new ClusterMarkFile(dir.resolve("cluster").toFile(), ClusterMarkFile.FILENAME,
                SystemEpochClock.INSTANCE, 0, System.out::println))
            {
                assertEquals(Aeron.NULL_VALUE, mark.activityTimestampVolatile(), "the module was not closed");
            }
        }
    }

    private Settings settingsOf(final ThreadMode mode, final int basePort)
    {
        return Settings.of(null, Map.of(
            "node.threads", mode.word(),
            "master.members", "0=127.0.0.1:" + basePort,
            "master.dir", dir.toString(),
            "master.witness", "false",
            "master.usersMax", "1000"));
    }

    private void runAndRegister(
        final Settings settings, final TestDriver driver, final int basePort, final int incarnation) throws Exception
    {
        final MasterNode master = new MasterNode(settings);
        try
        {
            master.start(failures::add);
            try (ScriptedNode node = new ScriptedNode(driver.aeron, "0=127.0.0.1:" + basePort, 11))
            {
                node.register(incarnation);
                node.awaitApplied();
            }
        }
        finally
        {
            CompletableFuture.runAsync(master::close).get(CLOSE_MAX_S, TimeUnit.SECONDS);
        }
    }
}
