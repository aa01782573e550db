package io.muster.bots.load;

import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.WelcomeDecoder;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Collects the next {@link LoadInterval}. Only {@link #take} allocates memory. */
public final class LoadMeter
{
    private static final long RESPONSE_MAX_US = TimeUnit.HOURS.toMicros(1);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();
    private final ClosingDecoder closing = new ClosingDecoder();
    private final long[] counts = new long[LoadCount.values().length];
    private final long[] refusals = new long[RefusalCode.values().length];
    private final Histogram[] responsesUs = new Histogram[ResponseKind.values().length];

    public LoadMeter()
    {
        Arrays.setAll(responsesUs, (kind) -> new Histogram(RESPONSE_MAX_US, LoadInterval.DIGITS));
    }

    /** Adds one to a count. */
    public void count(final LoadCount count)
    {
        counts[count.ordinal()]++;
    }

    /** Records a response time. One of more than an hour counts as an hour. */
    public void onResponse(final ResponseKind kind, final long ns)
    {
        final long us = TimeUnit.NANOSECONDS.toMicros(ns);
        responsesUs[kind.ordinal()].recordValue(Math.max(0, Math.min(RESPONSE_MAX_US, us)));
    }

    /** Counts a valid frame that a player has received. */
    public void onReceived(final int templateId, final DirectBuffer frame)
    {
        count(LoadCount.PACKETS_RECEIVED);
        switch (templateId)
        {
            case WelcomeDecoder.TEMPLATE_ID -> count(LoadCount.LOGINS);
            case SeatGrantedDecoder.TEMPLATE_ID -> count(LoadCount.JOINS);
            case RefusedDecoder.TEMPLATE_ID -> onCode(refused.wrapAndApplyHeader(frame, 0, header).code());
            case ClosingDecoder.TEMPLATE_ID -> onCode(closing.wrapAndApplyHeader(frame, 0, header).code());
            default ->
            {
                // Counts as a packet only.
            }
        }
    }

    private void onCode(final RefusalCode code)
    {
        if (code != RefusalCode.LOGGED_OUT)
        {
            refusals[code.ordinal()]++;
        }
    }

    /** Returns the measurements since the last call, and the present state of the players. */
    public LoadInterval take(final long epochS, final List<Player> players)
    {
        counts[LoadCount.PLAYER_SECONDS.ordinal()] =
            players.stream().filter((player) -> player.state() == PlayerState.ATTACHED).count();
        counts[LoadCount.SEAT_SECONDS.ordinal()] =
            players.stream().filter((it) -> it.state() != PlayerState.CLOSED && it.instanceId() != 0).count();
        final Map<ResponseKind, Histogram> copies = new EnumMap<>(ResponseKind.class);
        for (final ResponseKind kind : ResponseKind.values())
        {
            copies.put(kind, responsesUs[kind.ordinal()].copy());
            responsesUs[kind.ordinal()].reset();
        }
        return new LoadInterval(epochS, drain(counts, (index) -> LoadCount.values()[index]),
            drain(refusals, (index) -> RefusalCode.values()[index].name()), copies);
    }

    private static <K> Map<K, Long> drain(final long[] values, final IntFunction<K> keys)
    {
        final Map<K, Long> taken = new TreeMap<>();
        IntStream.range(0, values.length).filter((i) -> values[i] > 0)
            .forEach((i) -> taken.put(keys.apply(i), values[i]));
        Arrays.fill(values, 0);
        return taken;
    }
}
