package io.muster.session.friend;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.world.FriendLimits;
import io.muster.node.link.MasterLink;
import io.muster.session.backend.Backend;
import io.muster.session.player.Player;
import org.agrona.concurrent.UnsafeBuffer;

/** Copies the blocks of a player to the master, in ranges of ids that each fit into a command. */
final class BlockMirror
{
    private static final int IDS_MAX = MirrorBlocksEncoder.BlockedEncoder.countMaxValue();

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MirrorBlocksEncoder command = new MirrorBlocksEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MasterLink.COMMAND_BYTES_MAX]);
    private final Backend backend;

    BlockMirror(final Backend backend)
    {
        this.backend = backend;
    }

    /** Reports that the store has not sent the blocks. Returns false if the master cannot take the command now. */
    boolean sendNotLoaded(final Player player)
    {
        command.wrapAndApplyHeader(buffer, 0, header).userId(player.userId()).afterId(0).lastId(0)
            .total(FriendLimits.BLOCKS_NOT_LOADED).blockedCount(0);
        return player.isEntered && backend.sendCommand(buffer, 0, command.limit());
    }

    /** Returns false if the master cannot take all commands now. */
    boolean send(final Player player)
    {
        final long[] ids = player.blocked();
        boolean isSent = player.isEntered;
        for (int from = 0; isSent && (from == 0 || from < ids.length); from += IDS_MAX)
        {
            final int to = Math.min(ids.length, from + IDS_MAX);
            final MirrorBlocksEncoder.BlockedEncoder entries = command.wrapAndApplyHeader(buffer, 0, header)
                .userId(player.userId())
                .afterId(from == 0 ? 0 : ids[from - 1])
                .lastId(to == ids.length ? Long.MAX_VALUE : ids[to - 1])
                .total(ids.length)
                .blockedCount(to - from);
            for (int i = from; i < to; i++)
            {
                entries.next().accountId(ids[i]);
            }
            isSent = backend.sendCommand(buffer, 0, command.limit());
        }
        return isSent;
    }
}
