package io.muster.node.peer;

import io.muster.codecs.Capability;
import io.muster.node.key.Encryption;
import io.muster.node.settings.NodeSettings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.function.Consumer;

/**
 * The step of encryption that a media driver takes: that of its key file, or a later one that its cluster allows.
 * <ul>
 * <li>A process that other machines can reach accepts encrypted traffic, and so does one that such traffic reaches.
 * <li>A process sends it once it has read some. So a new process follows its cluster before it has sent any data.
 * <li>A process that other machines can reach requires it once no process of release 0.5 can be in the cluster.
 * </ul>
 * The driver's thread only notes what it sees. The thread of the key file loads the cipher, which takes long enough
 * to cause an election.
 */
final class EncryptionStep
{
    private final boolean isExposed;
    private final Counters counters;
    private final AtomicCounter reported;
    private final Runnable loadCipher;
    private final Consumer<String> warnings;
    private Encryption ofFile = Encryption.OFF;
    private volatile Encryption own = Encryption.OFF;
    private volatile boolean hasSeenSealed;
    private volatile boolean hasOpened;
    /** An operator turns encryption off, so the processes must not keep each other sending. */
    private volatile boolean isSteppingBack;

    EncryptionStep(
        final boolean isExposed, final Counters counters, final Runnable loadCipher, final Consumer<String> warnings)
    {
        this.isExposed = isExposed;
        this.counters = counters;
        this.loadCipher = loadCipher;
        this.warnings = warnings;
        reported = counters.counter(
            "peer_encryption", "encryption between processes: 0 off, 1 accept, 2 send, 3 require");
    }

    Encryption current()
    {
        return hasOpened && !isSteppingBack ? own.atLeast(Encryption.SEND) : own;
    }

    /** Notes a datagram that looks encrypted, but that cannot be read yet. */
    void onSealed()
    {
        hasSeenSealed = true;
    }

    /** Notes a datagram that was encrypted with the cluster's key. */
    void onOpened()
    {
        if (!hasOpened)
        {
            hasOpened = true;
        }
    }

    /** Takes the step of the key file. */
    void onKeyFile(final Encryption step)
    {
        if (step.ordinal() < ofFile.ordinal() - 1)
        {
            warnings.accept(NodeSettings.CLUSTER_KEY_FILE + " has lowered the encryption by several steps, to " +
                step.word() + "; if its line was lost, restore it");
        }
        isSteppingBack = step == Encryption.ACCEPT && (isSteppingBack || ofFile.includes(Encryption.SEND));
        if (!step.includes(ofFile))
        {
            hasOpened = false;
            hasSeenSealed = false;
        }
        ofFile = step;
        update();
    }

    /** Takes the step that the cluster allows. */
    void update()
    {
        final boolean isFinalized = isExposed && counters.featureLevel() >= Capability.ONE_BEHAVIOUR.level();
        final boolean isAccepted = isExposed || hasSeenSealed || hasOpened;
        final Encryption next =
            isFinalized ? Encryption.REQUIRE : isAccepted ? ofFile.atLeast(Encryption.ACCEPT) : ofFile;
        if (next != Encryption.OFF)
        {
            loadCipher.run();
        }
        own = next;
        reported.setRelease(current().ordinal());
    }
}
