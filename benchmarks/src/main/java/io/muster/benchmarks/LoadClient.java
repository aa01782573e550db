package io.muster.benchmarks;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The Aeron client of a benchmark, with one media driver for all simulated nodes. */
public final class LoadClient implements AutoCloseable
{
    final NodeSettings settings;
    public final Aeron aeron;
    private final PeerAuthentication peers;
    private final MediaDriver driver;

    /** @param networkSettings of the driver, the same as those of the replicas. */
    public LoadClient(final Map<String, String> networkSettings)
    {
        this(networkSettings, LoadClient::fail);
    }

    /** @param onFailure receives fatal errors, such as a driver timeout after a long pause of the machine. */
    public LoadClient(final Map<String, String> networkSettings, final ErrorHandler onFailure)
    {
        final Map<String, String> all = new HashMap<>(networkSettings);
        all.put("node.aeronDir", baseDir().resolve("muster-bench-client-" + ProcessHandle.current().pid()).toString());
        settings = new NodeSettings(Settings.of(null, all), "benchmark");
        peers = new PeerAuthentication(settings, new Counters(), System.err::println);
        driver = AeronLauncher.launchDriver(settings, peers, onFailure);
        aeron = AeronLauncher.connect(settings, onFailure);
    }

    /** Returns the directory for the buffers of media drivers: in memory, if there is a memory file system. */
    static Path baseDir()
    {
        final Path memory = Path.of("/dev/shm");
        return Files.isDirectory(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir"));
    }

    public IdleStrategy idleStrategy()
    {
        return AeronLauncher.idleStrategy(settings);
    }

    private static void fail(final Throwable reason)
    {
        reason.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver, peers);
    }
}
