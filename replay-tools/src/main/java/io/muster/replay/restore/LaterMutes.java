package io.muster.replay.restore;

import io.muster.codecs.world.ChatChannels;
import io.muster.master.engine.moderation.Mutes;
import io.muster.node.disk.ErasureFiles;
import io.muster.world.moderation.RecordedMutes;
import io.muster.world.moderation.RecordedMutes.MuteChange;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Makes the mutes and liftings again that the record of erasures has after a restore point. */
public final class LaterMutes
{
    private LaterMutes()
    {
    }

    public static void apply(final ErasureFiles erasures, final RestorePoint point, final PrintWriter out)
    {
        final Mutes mutes = point.engine().mutes();
        final List<MuteChange> changes = RecordedMutes.since(erasures.dir(), point.timeMs());
        final long nowMs = System.currentTimeMillis();
        for (final MuteChange change : changes)
        {
            final long channelId = change.channelId();
            final String channel = channelId == 0 ? "" : ChatChannels.text(channelId);
            final boolean hasEnded = change.untilMs() != 0 && change.untilMs() <= nowMs;
            if (change.isLifting() || hasEnded)
            {
                mutes.restoreLifting(change.accountId(), channelId, change.isLifting() && channelId == 0);
            }
            else if (!mutes.restore(change.accountId(), channelId, channel.getBytes(StandardCharsets.US_ASCII),
                change.timeMs(), change.untilMs()))
            {
                out.println("Lacks     room for a mute of the account " + change.accountId() + "; mute it again");
            }
        }
        if (!changes.isEmpty())
        {
            out.println("Repeats   " + changes.size() + " change(s) of mutes since the backup");
        }
    }
}
