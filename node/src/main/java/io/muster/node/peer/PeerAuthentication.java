package io.muster.node.peer;

import io.aeron.driver.MediaDriver;
import io.muster.node.key.KeyFileWatcher;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.SystemNanoClock;

import java.util.function.Consumer;

/**
 * Makes a media driver sign the streams that it sends, and accept only signed ones. Without a key file the driver
 * accepts the streams of any process, which is allowed on loopback addresses.
 */
public final class PeerAuthentication implements AutoCloseable
{
    /** Accepts the streams of any process. For tests and benchmarks without a cluster's key. */
    public static final PeerAuthentication DISABLED = new PeerAuthentication();

    private final RefusedPeers refusedPeers;
    private final KeyFileWatcher keyFile;
    private final SetupSignature signature;

    /**
     * Reads the key file of the settings, if there is one, and reads it again every second.
     *
     * @param counters receives the number of refused streams and datagrams.
     * @param warnings receives an error code and a sentence for the operator.
     * @throws io.muster.node.error.CodedException if the key file is not valid.
     */
    public PeerAuthentication(
        final NodeSettings settings, final Counters counters, final Consumer<String> warnings)
    {
        refusedPeers = new RefusedPeers(counters, SystemNanoClock.INSTANCE, warnings);
        keyFile = settings.clusterKeyFile == null ? null :
            new KeyFileWatcher(NodeSettings.CLUSTER_KEY_FILE, settings.clusterKeyFile, warnings).start();
        signature = keyFile == null ? null : new SetupSignature(keyFile::secrets);
        if (signature != null)
        {
            // Loads the classes now. In the driver's thread this could delay an election.
            signature.sign(new byte[SetupSignature.SIGNED_BYTES]);
        }
    }

    private PeerAuthentication()
    {
        refusedPeers = null;
        keyFile = null;
        signature = null;
    }

    /** Changes the context of a driver that is not launched yet, and that has a single thread. */
    public MediaDriver.Context applyTo(final MediaDriver.Context driver)
    {
        return driver
            .sendChannelEndpointSupplier((channel, statusIndicator, context) ->
                new SigningSendEndpoint(this, channel, statusIndicator, context))
            .receiveChannelEndpointSupplier((channel, dispatcher, statusIndicator, context) ->
                new VerifyingReceiveEndpoint(this, channel, dispatcher, statusIndicator, context));
    }

    /** Returns the signature of streams, or null without a key. The thread of the media driver owns it. */
    SetupSignature signature()
    {
        return signature;
    }

    RefusedPeers refusedPeers()
    {
        return refusedPeers;
    }

    @Override
    public void close()
    {
        if (keyFile != null)
        {
            keyFile.close();
        }
    }
}
