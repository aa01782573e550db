package io.muster.client;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

import java.util.ArrayList;
import java.util.List;

/** Records the calls of a player's listener as short texts. */
final class RecordingListener implements PlayerListener
{
    final List<String> calls = new ArrayList<>();
    final List<Long> outputs = new ArrayList<>();
    UserDescription described;
    String sentence = "";

    @Override
    public void onWelcome(final Player player, final boolean resumed)
    {
        calls.add(resumed ? "resumed" : "welcome");
    }

    @Override
    public void onDisconnected(final Player player, final RefusalCode code, final String sentence)
    {
        calls.add("disconnected " + code);
        this.sentence = sentence;
    }

    @Override
    public void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
    {
        calls.add("replaced " + code);
    }

    @Override
    public void onClosed(final Player player, final Refusal cause)
    {
        calls.add("closed " + cause.code());
        this.sentence = cause.sentence();
    }

    @Override
    public void onSeatGranted(final Player player, final long requestSeq)
    {
        calls.add("granted " + requestSeq);
    }

    @Override
    public void onSeatClosed(
        final Player player, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        calls.add("unseated " + reason);
    }

    @Override
    public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
    {
        calls.add("refused " + cause.code());
        this.sentence = cause.sentence();
    }

    @Override
    public void onDescribed(final Player player, final long queryId, final UserDescription user)
    {
        calls.add("described");
        described = user;
    }

    @Override
    public void onAttached(final Player player)
    {
        calls.add("attached");
    }

    @Override
    public void onState(final Player player, final int key, final Output state)
    {
        calls.add("state " + key + " of tick " + state.tick() + " is " + state.payload().getByte(0));
    }

    @Override
    public void onResync(final Player player)
    {
        calls.add("resync");
    }

    @Override
    public void onOutput(final Player player, final Output output)
    {
        outputs.add(output.outputSeq());
    }
}
