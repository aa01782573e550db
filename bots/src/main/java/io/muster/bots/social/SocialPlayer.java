package io.muster.bots.social;

import io.muster.bots.games.GameStrategy;
import io.muster.client.Player;
import io.muster.client.chat.ChatChannel;
import io.muster.client.guild.GuildListener;
import io.muster.client.leaderboard.LeaderboardEntry;
import io.muster.codecs.GuildMemberState;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The social life of one simulated player. After the login it enters its guild, party and channels, one request at a
 * time. It chats while it plays. At the end it waits for all messages and for its score, and leaves the guild.
 */
public final class SocialPlayer
{
    private static final long CHAT_EVERY_NS = TimeUnit.SECONDS.toNanos(4);
    /** Keeps a player below {@code session.chatRate} while the common channel catches up after an outage. */
    private static final long COMMON_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long READ_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long OVERDUE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private enum SocialStep
    {
        GUILD, PARTY, CHANNELS, CHATTING, CONCLUDED
    }

    private final List<SimulatedChannel> channels = new ArrayList<>();
    private final Player player;
    private final Community community;
    private final SimulatedGuild guild;
    /** Null for a player that queues alone. */
    private final SimulatedParty party;
    private final Consumer<String> problems;
    private SocialStep step = SocialStep.GUILD;
    private CompletableFuture<?> call = DONE;
    private CompletableFuture<?> send = DONE;
    private long chatAtNs;
    private long commonAtNs;
    private long readAtNs;
    private int turns;
    private long earned;
    private long inDoubt;
    private long score = -1;

    SocialPlayer(
        final Player player,
        final Community community,
        final SimulatedGuild guild,
        final SimulatedParty party,
        final Consumer<String> problems)
    {
        this.player = player;
        this.community = community;
        this.guild = guild;
        this.party = party;
        this.problems = problems;
        player.guild().listen(new GuildListener()
        {
            @Override
            public void onMemberState(final long accountId, final GuildMemberState state)
            {
                if (accountId != player.account().id())
                {
                    guild.onMemberState(accountId, state, community.nowNs());
                }
            }
        });
    }

    /** Takes the next step into the player's groups. @return true once the player may play. */
    public boolean prepare(final long nowNs)
    {
        if (call.isDone() && step == SocialStep.GUILD)
        {
            await("joining its guild", guild.enter(player), SocialStep.PARTY);
        }
        else if (call.isDone() && step == SocialStep.PARTY && (party == null || party.enter(player)))
        {
            step = SocialStep.CHANNELS;
        }
        else if (step == SocialStep.CHANNELS && (party == null || player.party().current().isPresent()))
        {
            chatAtNs = nowNs + community.someOf(CHAT_EVERY_NS);
            commonAtNs = nowNs;
            readAtNs = nowNs;
            await("joining its channels", joinChannels(), SocialStep.CHATTING);
        }

        return isChatting();
    }

    private CompletableFuture<Void> joinChannels()
    {
        channels.add(community.commonChannel(player, problems));
        addChannel(ChatChannel.guild(guild.id()), guild.channel);
        player.party().current().ifPresent((own) -> addChannel(ChatChannel.party(own.partyId()), party.channel));

        return CompletableFuture.allOf(channels.stream().map(SimulatedChannel::join).toArray(CompletableFuture[]::new));
    }

    private void addChannel(final ChatChannel channel, final ChannelLedger ledger)
    {
        channels.add(new SimulatedChannel(player, channel, ledger, problems, community::expects, (due) -> {}));
    }

    private void await(final String what, final CompletableFuture<?> next, final SocialStep nextStep)
    {
        if (next != null)
        {
            step = nextStep;
            call = next.exceptionally((error) ->
            {
                problems.accept(what + " was refused: " + error.getMessage());
                return null;
            });
        }
    }

    boolean isChatting()
    {
        return step == SocialStep.CHATTING && call.isDone();
    }

    /** Writes to the guild and the party in turn. */
    void chat(final long nowNs)
    {
        if (isChatting() && send.isDone() && nowNs - chatAtNs >= 0)
        {
            chatAtNs = nowNs + CHAT_EVERY_NS;
            send = channels.get(1 + turns++ % (channels.size() - 1)).send(nowNs);
        }
    }

    /** Writes to the channel of all players. @return false if the player is busy. */
    boolean chatInCommon(final long dueNs)
    {
        final boolean isFree = isChatting() && send.isDone() && community.nowNs() - commonAtNs >= 0;
        if (isFree)
        {
            commonAtNs = community.nowNs() + COMMON_PAUSE_NS;
            send = channels.get(0).send(dueNs);
        }

        return isFree;
    }

    public boolean hasParty()
    {
        return party != null;
    }

    /** The member of a party is ready for the next match. */
    public void onIdle()
    {
        party.onIdle(player);
    }

    /** True while the member of a party waits for the other members or for a seat. */
    public boolean isQueued(final long nowNs, final boolean isStopping)
    {
        return party.poll(player, nowNs, isStopping);
    }

    /** @return true if the refused request is one of the party, and the refusal is no error. */
    public boolean onRequestRefused(final long requestSeq)
    {
        return party != null && party.onRefused(player, requestSeq);
    }

    public void onSeatGranted()
    {
        guild.onSeated(player.account().id());
        if (party != null)
        {
            party.onSeatGranted(player);
        }
    }

    public void onLeaveSent(final long nowNs)
    {
        guild.onLeavingGame(player.account().id(), nowNs);
    }

    /** The arena scores a point with each coin that it grants. */
    public void onSeatClosed(final GameStrategy strategy)
    {
        if (strategy.gameType().equals(Community.ARENA))
        {
            earned += strategy.coinsEarned();
            inDoubt += strategy.coinsInDoubt();
        }
    }

    /**
     * Waits for the messages and the score, and then leaves the guild.
     *
     * @param sinceNs the time at which the player began to check its state.
     * @return true once the player may log out.
     */
    public boolean isSettled(final long nowNs, final long sinceNs)
    {
        if (step == SocialStep.CONCLUDED || !call.isDone())
        {
            return call.isDone();
        }

        if (nowNs - sinceNs >= OVERDUE_NS ||
            score >= earned && channels.stream().allMatch(SimulatedChannel::isComplete))
        {
            conclude();
            await("leaving its guild", player.guild().membership().isEmpty() ? DONE : player.guild().leave(), step);
        }
        else if (score < earned && (score < 0 || nowNs - readAtNs >= 0))
        {
            readAtNs = nowNs + READ_EVERY_NS;
            score = Math.max(0, score);
            await("reading its score", player.leaderboards().own(Community.ARENA)
                .thenAccept((entry) -> score = entry.map(LeaderboardEntry::value).orElse(0L)), step);
        }

        return false;
    }

    /** Counts the messages and the points that are missing now. May be repeated. */
    public void conclude()
    {
        if (step != SocialStep.CONCLUDED)
        {
            step = SocialStep.CONCLUDED;
            channels.forEach(SimulatedChannel::conclude);
            community.counts.addScore(earned, inDoubt, Math.max(0, score));
        }
    }
}
