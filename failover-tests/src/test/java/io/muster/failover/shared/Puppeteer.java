package io.muster.failover.shared;

import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.codecs.SeatReason;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** A player of the {@link Puppet}, which records its events, refusals and closings as lines in their order. */
final class Puppeteer implements PlayerListener
{
    final List<String> lines = new ArrayList<>();
    final Map<Integer, String> states = new HashMap<>();
    final Player player;

    /** The listener throws after it has recorded an event with this text. */
    String fatalEvent;

    Puppeteer(final Function<PlayerListener, Player> newPlayer)
    {
        player = newPlayer.apply(this);
    }

    void order(final String orders)
    {
        final DirectBuffer bytes = Puppet.bytesOf(orders);
        assertNotEquals(0, player.input(bytes, 0, bytes.capacity()), orders);
    }

    @Override
    public void onSeatGranted(final Player ignored, final long requestSeq)
    {
        lines.add("granted");
    }

    @Override
    public void onOutput(final Player ignored, final Output output)
    {
        final String text = textOf(output);
        lines.add(text);
        if (text.equals(fatalEvent))
        {
            throw new UnsupportedOperationException(text);
        }
    }

    @Override
    public void onState(final Player ignored, final int key, final Output state)
    {
        states.put(key, textOf(state));
    }

    @Override
    public void onSeatClosed(
        final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        lines.add((reason + " " + text).strip());
    }

    @Override
    public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
    {
        lines.add(cause.code() + " " + cause.sentence());
    }

    @Override
    public void onClosed(final Player ignored, final Refusal cause)
    {
        lines.add(cause.code() + " " + cause.sentence());
    }

    @Override
    public String toString()
    {
        return "user " + player.userId() + " " + player.state() + " " + lines + " " + states;
    }

    private static String textOf(final Output output)
    {
        return output.payload().getStringWithoutLengthUtf8(0, output.payload().capacity());
    }
}
