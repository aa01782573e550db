package io.muster.bots.social;

import io.muster.client.Player;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildMemberState;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The guild of some simulated players. It measures how soon the members see that one of them has left its game. */
final class SimulatedGuild
{
    static final int SIZE = 10;

    final ChannelLedger channel;

    private final Map<Long, Long> leftNsByAccount = new HashMap<>();
    private final SocialCounts counts;
    private final String name;
    private boolean isFounding;
    private long id;

    SimulatedGuild(final SocialCounts counts, final String name)
    {
        this.counts = counts;
        this.name = name;
        channel = new ChannelLedger(counts);
    }

    long id()
    {
        return id;
    }

    /** The first caller founds the guild, and the others join it. @return null if the player must wait for that. */
    CompletableFuture<?> enter(final Player player)
    {
        if (isFounding)
        {
            return id == 0 ? null : player.guild().apply(id);
        }

        isFounding = true;
        return player.guild().create(name, GuildAdmission.OPEN).thenAccept((guildId) ->
        {
            id = guildId;
            counts.guilds++;
        });
    }

    void onLeavingGame(final long accountId, final long nowNs)
    {
        leftNsByAccount.put(accountId, nowNs);
    }

    /** Ends the measurement, since the next change of the member has another cause. */
    void onSeated(final long accountId)
    {
        leftNsByAccount.remove(accountId);
    }

    /** Another member sees a state. */
    void onMemberState(final long accountId, final GuildMemberState state, final long nowNs)
    {
        final Long leftNs = leftNsByAccount.get(accountId);
        if (leftNs != null && state == GuildMemberState.ONLINE)
        {
            counts.memberStateUs.recordValue(TimeUnit.NANOSECONDS.toMicros(nowNs - leftNs));
        }
    }
}
