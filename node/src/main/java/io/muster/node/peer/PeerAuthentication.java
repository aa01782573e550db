package io.muster.node.peer;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.muster.node.key.Encryption;
import io.muster.node.key.KeyFile;
import io.muster.node.key.KeyFileWatcher;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.SystemNanoClock;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;

/**
 * Makes a media driver sign or encrypt the streams that it sends, and accept only such streams. Without a key file the
 * driver accepts the streams of any process, which is allowed on loopback addresses.
 */
public final class PeerAuthentication implements AutoCloseable
{
    /** Accepts the streams of any process. For tests and benchmarks without a cluster's key. */
    public static final PeerAuthentication DISABLED = new PeerAuthentication();

    private static final KeyFile NO_KEYS = new KeyFile(List.of(), Encryption.OFF);

    final int mtuBytes;
    /** Null for a process without a region. */
    final LinkQuality linkQuality;
    /** Null only for {@link #DISABLED}. */
    final EncryptionStep step;

    private final SecureRandom random = new SecureRandom();
    private final RefusedPeers refusedPeers;
    private final KeyFileWatcher keyFile;
    private final SetupSignature signature;
    /** Both exist before the driver's thread sees a step that needs them. */
    private DatagramCipher cipher;
    private ByteBuffer outgoing;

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
        mtuBytes = settings.mtuBytes;
        linkQuality = settings.region.isEmpty() ? null : new LinkQuality(counters);
        step = new EncryptionStep(settings.isExposed(), counters, () -> loadCipher(warnings), warnings);
        refusedPeers = new RefusedPeers(counters, SystemNanoClock.INSTANCE, warnings);
        keyFile = settings.clusterKeyFile == null ? null :
            new KeyFileWatcher(NodeSettings.CLUSTER_KEY_FILE, settings.clusterKeyFile, warnings)
                .announceTo((keys) -> step.onKeyFile(keys.encryption())).alsoRun(step::update).start();
        signature = keyFile == null ? null : new SetupSignature(keyFile::secrets);
        if (signature != null)
        {
            // Loads the classes now. In the driver's thread this could delay an election.
            signature.sign(new byte[SetupSignature.SIGNED_BYTES]);
        }
    }

    private PeerAuthentication()
    {
        mtuBytes = 0;
        linkQuality = null;
        step = null;
        refusedPeers = null;
        keyFile = null;
        signature = null;
    }

    private void loadCipher(final Consumer<String> warnings)
    {
        if (cipher == null)
        {
            outgoing = ByteBuffer.allocateDirect(Configuration.MAX_UDP_PAYLOAD_LENGTH);
            cipher = new DatagramCipher(true);
            final byte[] key = new byte[DatagramCipher.KEY_BYTES];
            random.nextBytes(key);
            cipher.seal(key, new byte[DatagramCipher.NONCE_BYTES], outgoing, 0, 1);
            if (!cipher.isNative())
            {
                warnings.accept("the library of BoringSSL does not load, so the JDK encrypts the traffic between " +
                    "nodes, which is slower; see docs/operating/encryption.md");
            }
        }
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

    KeyFile keys()
    {
        return keyFile == null ? NO_KEYS : keyFile.contents();
    }

    Encryption encryption()
    {
        return keyFile == null ? Encryption.OFF : step.current();
    }

    DatagramCipher cipher()
    {
        return cipher;
    }

    /** Returns the buffer in which all sockets seal their datagrams. */
    ByteBuffer outgoing()
    {
        return outgoing;
    }

    SecureRandom random()
    {
        return random;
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
