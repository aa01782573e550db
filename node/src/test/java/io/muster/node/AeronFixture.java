package io.muster.node;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** The media driver and the Aeron client of a node under test, started as in a real process. */
public final class AeronFixture implements AutoCloseable
{
    public final NodeSettings settings;
    public final List<Throwable> failures = new CopyOnWriteArrayList<>();
    public final Aeron aeron;
    private final MediaDriver driver;

    public AeronFixture()
    {
        final String directory = CommonContext.generateRandomDirName();
        settings = new NodeSettings(Settings.of(null, Map.of("node.aeronDir", directory)), "test");
        driver = AeronLauncher.launchDriver(settings, PeerAuthentication.DISABLED, failures::add);
        aeron = AeronLauncher.connect(settings, failures::add);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(aeron, driver);
    }
}
