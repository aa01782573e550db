package io.muster.game.standby;

import io.muster.game.output.StepBuffer;

import java.util.concurrent.TimeUnit;

/** Sends the stream of steps of one primary. Without an acknowledgement it sends again from the first missing byte. */
final class StepSender
{
    /** The interval of heartbeats while there are no steps, and of repetitions. */
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Fits into the shortest term of a stream between nodes. */
    private static final int PACKET_BYTES_MAX = 7 * 1024;
    private static final int WINDOW_BYTES = 64 * 1024;
    /** The window after a repetition without progress. Whole repetitions would keep a slow link congested. */
    private static final int PROBE_BYTES = 256;

    final StepBuffer stream = new StepBuffer();

    private final Pair pair;
    private final PairMessages messages;
    private long sent;
    private long sentNs;
    private long progressNs;
    private int repetitions;

    StepSender(final Pair pair, final PairMessages messages, final long nowNs)
    {
        this.pair = pair;
        this.messages = messages;
        sentNs = nowNs;
        progressNs = nowNs;
    }

    /** Returns the position up to which the stream was sent. */
    long sent()
    {
        return sent;
    }

    void onReceived(final long position, final long nowNs)
    {
        if (position > stream.start() && position <= stream.end())
        {
            stream.removeUpTo(position);
            sent = Math.max(sent, position);
            repetitions = 0;
            progressNs = nowNs;
        }
    }

    /** Sends what the window allows. */
    void send(final long nowNs)
    {
        if (sent == stream.start() || nowNs - progressNs >= INTERVAL_NS)
        {
            repetitions += sent > stream.start() ? 1 : 0;
            sent = stream.start();
            progressNs = nowNs;
        }
        int length = nextLength();
        while (length > 0 && messages.steps(pair, stream, sent, length))
        {
            sent += length;
            sentNs = nowNs;
            length = nextLength();
        }
    }

    /** Sends the steps that nothing has waited for, a repetition, or a heartbeat. */
    void sendIfDue(final long nowNs)
    {
        if (nowNs - sentNs >= INTERVAL_NS || sent > stream.start() && nowNs - progressNs >= INTERVAL_NS)
        {
            send(nowNs);
        }
        if (nowNs - sentNs >= INTERVAL_NS && messages.steps(pair, stream, sent, 0))
        {
            sentNs = nowNs;
        }
    }

    private int nextLength()
    {
        final int windowBytes = repetitions > 1 ? PROBE_BYTES : WINDOW_BYTES;
        return (int)Math.min(PACKET_BYTES_MAX, Math.min(stream.end(), stream.start() + windowBytes) - sent);
    }
}
