package io.muster.bots.social;

import io.muster.client.Client;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.chat.ChatChannel;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A visitor that only reads the common channel, or floods it. */
final class ChannelVisitor implements PlayerListener
{
    private static final long FLOOD_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final String name;
    private final Player player;
    private final Community community;
    private final SimulatedChannel channel;
    private final Consumer<String> problems;
    private CompletableFuture<?> join;
    private CompletableFuture<?> send = CompletableFuture.completedFuture(null);
    private boolean isStarted;
    private boolean isLeaving;

    ChannelVisitor(final String name, final Client client, final Community community, final Consumer<String> problems)
    {
        this.name = name;
        this.community = community;
        this.problems = (sentence) -> problems.accept(name + ": " + sentence);
        player = client.player(this);
        channel = community.commonChannel(player, this.problems);
    }

    void start()
    {
        isStarted = true;
        player.login(name);
    }

    boolean hasJoined()
    {
        return join != null && join.isDone();
    }

    /** Sends 1,000 messages a second, as far as the replies allow. The session node refuses nearly all. */
    void flood(final ChatChannel target, final long forNs)
    {
        final SocialCounts counts = community.counts;
        counts.floodNs = forNs;
        if (send.isDone() && counts.floodSent <= forNs / FLOOD_EVERY_NS)
        {
            send = player.chat().send(target, "flood " + counts.floodSent++);
        }
    }

    /** Logs out once all messages are there. */
    void finish(final boolean isOverdue)
    {
        if (isStarted && !isLeaving && (isOverdue || channel.isComplete()))
        {
            isLeaving = true;
            channel.conclude();
            player.logout();
        }
    }

    boolean isDone()
    {
        return !isStarted || player.state() == PlayerState.CLOSED;
    }

    @Override
    public void onWelcome(final Player ignored, final boolean resumed)
    {
        if (join == null)
        {
            join = channel.join().exceptionally((error) ->
            {
                report("joining the channel was refused: " + error.getMessage());
                return null;
            });
        }
    }

    @Override
    public void onClosed(final Player ignored, final Refusal cause)
    {
        channel.conclude();
        report("was closed with " + cause.code() + ", " + cause.sentence());
    }

    private void report(final String sentence)
    {
        if (!isLeaving)
        {
            problems.accept(sentence);
        }
    }
}
