package io.muster.session.lag;

import io.muster.node.settings.Settings;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DatagramChannel;

/** The delay and the loss that a session node adds to the traffic of all players. */
public final class LagSettings
{
    private final long roundTripNs;
    private final int lossPercent;

    public LagSettings(final Settings settings)
    {
        roundTripNs = settings.durationNs(
            "session.lag", "0ms", "0ms", "2s", "for tests: time that is added to the round trip of each player");
        lossPercent = settings.count(
            "session.lossPercent", 0, 0, 100, "for tests: share of the packets of players that is lost each way");
    }

    /** True if all data must pass through the pipeline of its channel. */
    public boolean isEnabled()
    {
        return roundTripNs > 0 || lossPercent > 0;
    }

    /** Puts the bad network next to the socket. */
    public void addTo(final ChannelPipeline pipeline)
    {
        if (isEnabled())
        {
            pipeline.addFirst(new LagHandler(roundTripNs, lossPercent, pipeline.channel() instanceof DatagramChannel));
        }
    }
}
