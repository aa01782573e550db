package io.muster.bots.social;

import io.muster.client.Player;
import io.muster.client.call.CallRefusedException;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatListener;
import io.muster.client.chat.ChatMessage;
import io.muster.codecs.RefusalCode;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** One simulated player in one channel. It writes what it sends and receives into the ledger of the channel. */
final class SimulatedChannel implements ChatListener
{
    private static final String PREFIX = "message ";

    private final Player player;
    private final ChatChannel channel;
    private final ChannelLedger ledger;
    private final Consumer<String> problems;
    private final Predicate<RefusalCode> isExpected;
    private final LongConsumer onDelivered;
    private ChannelLedger.ChannelReader reader;

    /** @param onDelivered receives the time at which a message was due. */
    SimulatedChannel(
        final Player player,
        final ChatChannel channel,
        final ChannelLedger ledger,
        final Consumer<String> problems,
        final Predicate<RefusalCode> isExpected,
        final LongConsumer onDelivered)
    {
        this.player = player;
        this.channel = channel;
        this.ledger = ledger;
        this.problems = problems;
        this.isExpected = isExpected;
        this.onDelivered = onDelivered;
    }

    CompletableFuture<Void> join()
    {
        return player.chat().join(channel, this).thenRun(() -> reader = ledger.newReader());
    }

    /** The future completes with the reply, and never fails. */
    CompletableFuture<Void> send(final long dueNs)
    {
        final int index = ledger.onSending(dueNs);
        return player.chat().send(channel, PREFIX + index).handle((number, error) ->
        {
            if (error == null)
            {
                ledger.onAcknowledged(index, number);
            }
            else
            {
                onRefused(error instanceof CompletionException ? error.getCause() : error);
            }
            return null;
        });
    }

    private void onRefused(final Throwable error)
    {
        final RefusalCode code = error instanceof CallRefusedException refusal ? refusal.code() : RefusalCode.NONE;
        ledger.onRefused(code == RefusalCode.CALL_TIMED_OUT);
        if (!isExpected.test(code))
        {
            problems.accept("a message to " + channel + " was refused: " + error.getMessage());
        }
    }

    /** The flooder's messages have no index. */
    @Override
    public void onMessage(final ChatMessage message)
    {
        final String text = message.text();
        if (reader != null && text.startsWith(PREFIX))
        {
            final int index = Integer.parseInt(text, PREFIX.length(), text.length(), 10);
            if (reader.onMessage(index, message.number()))
            {
                onDelivered.accept(ledger.dueNs(index));
            }
        }
    }

    @Override
    public void onEnded(final ChatChannel ended, final RefusalCode code)
    {
        if (reader != null)
        {
            problems.accept("lost " + channel + " because of " + code);
        }
    }

    boolean isComplete()
    {
        return reader == null || reader.isComplete();
    }

    /** Counts what is missing, and stops checking. May be repeated. */
    void conclude()
    {
        if (reader != null)
        {
            reader.conclude();
            reader = null;
        }
    }
}
