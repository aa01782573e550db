package io.muster.node.peer;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.muster.node.disk.DurableFiles;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.ThreadMode;
import io.muster.node.status.Counters;
import io.muster.node.thread.NodeThreads;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** The media driver of a process with or without a key file. */
final class DriverProcess implements AutoCloseable
{
    final Counters counters = new Counters();
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final Path keyFile;
    final PeerAuthentication authentication;
    final Aeron aeron;

    private final NodeThreads threads;
    private final AutoCloseable client;

    DriverProcess(final Path folder, final ThreadMode mode, final String keysOrNull) throws IOException
    {
        this(folder, mode, keysOrNull, false);
    }

    /** @param isExposed true to behave as a process that other machines can reach, although it binds to loopback. */
    DriverProcess(final Path folder, final ThreadMode mode, final String keysOrNull, final boolean isExposed)
        throws IOException
    {
        final Map<String, String> values = new HashMap<>();
        values.put("node.aeronDir", CommonContext.generateRandomDirName());
        values.put("node.threads", mode.word());
        keyFile = folder.resolve(UUID.randomUUID() + ".key");
        if (keysOrNull != null)
        {
            DurableFiles.writeSecret(keyFile, keysOrNull);
            values.put(NodeSettings.CLUSTER_KEY_FILE, keyFile.toString());
        }
        final NodeSettings settings = new NodeSettings(Settings.of(null, values), "test");
        settings.requireKey(settings.all, isExposed ? "192.0.2.1" : settings.host);
        authentication = new PeerAuthentication(settings, counters, warnings::add);
        threads = NodeThreads.launch(settings, authentication, Throwable::printStackTrace);
        aeron = Aeron.connect(threads.clientContext());
        client = threads.run(aeron.conductorAgentInvoker(), aeron);
    }

    Subscription subscribe(final int port, final int streamId)
    {
        return aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, streamId);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(client, threads, authentication);
    }
}
