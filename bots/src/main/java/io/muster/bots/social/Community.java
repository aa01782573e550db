package io.muster.bots.social;

import io.muster.client.Client;
import io.muster.client.Player;
import io.muster.client.chat.ChatChannel;
import io.muster.codecs.RefusalCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Puts simulated players into guilds and parties, and schedules their messages. All of them read one common channel,
 * and write to it in turn on a fixed schedule. Visitors may read that channel too. Then one more visitor floods it in
 * the second half of the time that is left when all have joined.
 */
public final class Community
{
    /** The game of the parties, and the name of its queue and its leaderboard. */
    public static final String ARENA = "arena";

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long OVERDUE_NS = TimeUnit.SECONDS.toNanos(15);
    /** The time between two visits of all players. The schedule of the common channel is checked in each cycle. */
    private static final long VISIT_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** With its messages to guild and party, a player stays below the default {@code session.chatRate}. */
    private static final long SENDER_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    public final SocialCounts counts = new SocialCounts();

    private final List<SocialPlayer> players = new ArrayList<>();
    private final List<ChannelVisitor> visitors = new ArrayList<>();
    private final ChannelLedger ledger = new ChannelLedger(counts);
    private final CommunitySettings settings;
    private final Random random;
    private final ChatChannel channel;
    private Predicate<RefusalCode> expected = (code) -> false;
    private SimulatedGuild guild;
    private SimulatedParty party;
    private int arenaPlayers;
    private int started;
    private int joined;
    private int nextSender;
    private boolean isPolled;
    private boolean isStopping;
    private boolean isMeasured;
    private long nowNs;
    private long startNs;
    private long dueNs;
    private long measuredFromNs;
    private long floodFromNs;
    private long chattedNs;
    private long visitedNs;

    /** @param problems receives the errors of the visitors. */
    public Community(
        final CommunitySettings settings, final Client client, final Random random, final Consumer<String> problems)
    {
        this.settings = settings;
        this.random = random;
        channel = ChatChannel.named("all-" + settings.run());
        for (int i = 0; settings.readers() > 0 && i <= settings.readers(); i++)
        {
            visitors.add(new ChannelVisitor("rdr-" + settings.run() + "-" + i, client, this, problems));
        }
    }

    /** Sets the codes with which an announced outage refuses messages and ends tickets. Call it before any player. */
    public Community expecting(final Predicate<RefusalCode> codes)
    {
        expected = codes;
        return this;
    }

    boolean expects(final RefusalCode code)
    {
        return expected.test(code);
    }

    /** Adds a player. Half of those that get their seats from the arena's queue form parties. */
    public SocialPlayer add(final Player player, final String game, final Consumer<String> problems)
    {
        if (players.size() % SimulatedGuild.SIZE == 0)
        {
            guild = new SimulatedGuild(counts, "gld-" + settings.run() + "-" + players.size() / SimulatedGuild.SIZE);
        }

        final int place = game.equals(ARENA) && settings.hasParties() ?
            arenaPlayers++ % (2 * SimulatedParty.SIZE) : SimulatedParty.SIZE;
        if (place == 0)
        {
            party = new SimulatedParty(counts, ARENA, problems, this::expects);
        }
        if (place < SimulatedParty.SIZE)
        {
            party.add(player);
        }

        final SocialPlayer added =
            new SocialPlayer(player, this, guild, place < SimulatedParty.SIZE ? party : null, problems);
        players.add(added);

        return added;
    }

    /** Sets the time of this cycle, before the players receive their messages. */
    public void onTime(final long newNowNs, final boolean newIsStopping)
    {
        nowNs = newNowNs;
        isStopping = newIsStopping;
        if (!isPolled)
        {
            isPolled = true;
            startNs = nowNs;
            dueNs = nowNs;
            chattedNs = nowNs;
            visitedNs = nowNs;
        }
    }

    /** Sends the messages that are due. At the end of the run it logs out the visitors that have all messages. */
    public void poll()
    {
        if (nowNs - visitedNs >= VISIT_EVERY_NS)
        {
            visitedNs = nowNs;
            visit();
        }
        if (!isStopping)
        {
            chattedNs = nowNs;
            chatInCommon();
        }
    }

    private void visit()
    {
        if (isStopping)
        {
            visitors.forEach((visitor) -> visitor.finish(nowNs - chattedNs >= OVERDUE_NS));
        }
        else
        {
            startVisitors();
            players.forEach((player) -> player.chat(nowNs));
        }
    }

    /** A message that finds no free sender keeps the time at which it was due, except during the logins. */
    private void chatInCommon()
    {
        for (int tried = 0; tried < players.size() && nowNs - dueNs >= 0; tried++)
        {
            nextSender = (nextSender + 1) % players.size();
            if (players.get(nextSender).chatInCommon(dueNs))
            {
                dueNs = (isMeasured ? dueNs : nowNs) +
                    Math.max(SECOND_NS / settings.channelRate(), SENDER_PAUSE_NS / players.size());
            }
        }
        if (isFlooded(nowNs))
        {
            visitors.get(0).flood(channel, nowNs - floodFromNs);
        }
    }

    private void startVisitors()
    {
        final double due = (nowNs - startNs) * (double)settings.loginsPerSecond() / SECOND_NS;
        while (started < Math.min(visitors.size(), due))
        {
            visitors.get(started++).start();
        }
        while (joined < started && visitors.get(joined).hasJoined())
        {
            joined++;
        }
        if (!isMeasured && joined == visitors.size() && players.stream().allMatch(SocialPlayer::isChatting))
        {
            isMeasured = true;
            measuredFromNs = nowNs;
            dueNs = nowNs;
            floodFromNs = nowNs + Math.max(0, startNs + settings.durationNs() - nowNs) / 2;
        }
    }

    public boolean isDone()
    {
        return visitors.stream().allMatch(ChannelVisitor::isDone) || nowNs - chattedNs >= 2 * OVERDUE_NS;
    }

    SimulatedChannel commonChannel(final Player player, final Consumer<String> problems)
    {
        return new SimulatedChannel(player, channel, ledger, problems, this::expects, this::onDelivered);
    }

    private void onDelivered(final long messageDueNs)
    {
        if (isMeasured && messageDueNs - measuredFromNs >= 0)
        {
            (isFlooded(messageDueNs) ? counts.floodedChannelUs : counts.channelUs)
                .recordValue(TimeUnit.NANOSECONDS.toMicros(nowNs - messageDueNs));
        }
    }

    private boolean isFlooded(final long atNs)
    {
        return isMeasured && !visitors.isEmpty() && atNs - floodFromNs >= 0;
    }

    long nowNs()
    {
        return nowNs;
    }

    /** Returns a random part of a time. */
    long someOf(final long ns)
    {
        return (long)(random.nextDouble() * ns);
    }
}
