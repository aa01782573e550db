package io.muster.session.version;

import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.VersionReplacedEncoder;
import io.muster.session.feature.Feature;
import io.muster.session.player.NoticePace;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends VersionReplaced to the connections that have read files of another version. Allocates nothing. */
public final class VersionNotices implements Feature
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final VersionReplacedEncoder replaced = new VersionReplacedEncoder();
    private final UnsafeBuffer message =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + VersionReplacedEncoder.BLOCK_LENGTH]);
    private final PublicFiles files;
    private final PlayerPublisher publisher;
    private final NoticePace pace;

    /** By slot, the version of the first read or of the last notice; 0 before a read. */
    private final long[] known;

    public VersionNotices(final long nowNs, final int slots, final PublicFiles files, final PlayerPublisher publisher)
    {
        this.files = files;
        this.publisher = publisher;
        pace = new NoticePace(nowNs);
        known = new long[slots];
    }

    /** A later read must not hide the change of a file that was read before. */
    public void onRead(final Player player, final long version)
    {
        if (known[player.slot()] == Keyword.NONE && player.state().isLoggedIn())
        {
            known[player.slot()] = version;
        }
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final long last = known[player.slot()];
        final long current = files.current();
        if (last != Keyword.NONE && current != Keyword.NONE && last != current && pace.admits(nowNs))
        {
            replaced.wrapAndApplyHeader(message, 0, header).version(current);
            known[player.slot()] = publisher.trySend(player, message, message.capacity()) ? current : last;
        }
    }

    @Override
    public void onClosed(final Player player)
    {
        known[player.slot()] = Keyword.NONE;
    }
}
