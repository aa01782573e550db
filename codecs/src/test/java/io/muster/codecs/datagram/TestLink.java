package io.muster.codecs.datagram;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.StateEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two paths with a round trip of 60 ms, in virtual time. A lost segment of the connection takes 300 ms. */
final class TestLink
{
    private static final long MS = 1_000_000L;
    private static final int DELAY_MS = 30;

    final Random random;
    final End node;
    final End player;
    double loss;
    double duplication;
    int jitterMs;
    boolean isBlocked;
    boolean isConnectionDead;
    /** Bytes of datagrams that each direction carries in a millisecond, behind a queue of 300 ms; 0 for any number. */
    double bytesPerMs;
    long nowMs;

    private final TreeMap<Long, List<Runnable>> arrivals = new TreeMap<>();

    TestLink(final long seed)
    {
        random = new Random(seed);
        node = new End();
        player = new End();
        run(200);
    }

    void run(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            node.poll();
            player.poll();
            arrivals.getOrDefault(++nowMs, List.of()).forEach(Runnable::run);
            arrivals.remove(nowMs);
        }
    }

    private void at(final long timeMs, final Runnable arrival)
    {
        arrivals.computeIfAbsent(timeMs, (it) -> new ArrayList<>()).add(arrival);
    }

    final class End implements PathEnd
    {
        /** The numbers of the outputs and other messages that have arrived, and the time that each message took. */
        final List<Long> received = new ArrayList<>();
        final List<Long> latenciesMs = new ArrayList<>();
        final Map<Integer, Long> sentStates = new HashMap<>();
        final Map<Integer, Long> states = new HashMap<>();
        final DatagramPath path = new DatagramPath(this, new UnsafeBuffer(new byte[DatagramFormat.BODY_BYTES_MAX]), 0);
        long sent;
        long written;
        long datagrams;
        long datagramBytes;

        private final UnsafeBuffer message = new UnsafeBuffer(new byte[4_096]);
        private long sentStateSeq;
        private long stateSeq;
        private long connectionMs;
        private double freeMs;

        void output(final int bytes)
        {
            send(new OutputEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).outputSeq(++sent)
                .tick(nowMs).putPayload(new byte[bytes], 0, bytes).limit());
        }

        /** Sends a message that is not of play, with the fields of an output. */
        void other()
        {
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            final int length = new OutputEncoder().wrapAndApplyHeader(message, 0, header).outputSeq(++sent).tick(nowMs)
                .limit();
            header.templateId(SeatGrantedEncoder.TEMPLATE_ID);
            send(length);
        }

        void state(final int key, final int bytes)
        {
            send(new StateEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).instanceId(1)
                .previousStateSeq(sentStateSeq).stateSeq(++sentStateSeq).key((short)key)
                .putPayload(new byte[bytes], 0, bytes).limit());
            sentStates.put(key, sentStateSeq);
        }

        private void send(final int length)
        {
            path.send(message, 0, length, nowMs * MS);
        }

        /** A session node relies on both predictions while a worker has the path. */
        private void poll()
        {
            final boolean isSteady = path.isSteady(nowMs * MS);
            final boolean isDue = path.nextPollNs(nowMs * MS) <= nowMs * MS;
            final long writtenBefore = written;
            final long datagramsBefore = datagrams;
            path.poll(nowMs * MS);
            assertTrue(!isSteady || written == writtenBefore && path.isUp(), "a steady path has used the connection");
            assertTrue(!isSteady || isDue || datagrams == datagramsBefore, "a datagram before its time");
        }

        private End peer()
        {
            return this == node ? player : node;
        }

        private void onConnection(final Runnable arrival)
        {
            connectionMs = Math.max(connectionMs, nowMs + DELAY_MS + (random.nextDouble() < loss ? 300 : 0));
            at(isConnectionDead ? Long.MAX_VALUE : connectionMs, arrival);
        }

        @Override
        public void write(final DirectBuffer buffer, final int offset, final int length)
        {
            final UnsafeBuffer copy = copyOf(buffer, offset, length);
            written++;
            onConnection(() ->
            {
                if (peer().path.onRead(nowMs * MS))
                {
                    peer().receive(copy, 0, length);
                }
            });
        }

        @Override
        public void writeNumbering(final long next, final int lastPacket)
        {
            onConnection(() -> peer().path.onNumbering(next, lastPacket));
        }

        @Override
        public void transmit(final DirectBuffer body, final int length)
        {
            final UnsafeBuffer copy = copyOf(body, 0, length);
            datagrams++;
            datagramBytes += length;
            final long queuedMs = (long)Math.max(0, freeMs - nowMs);
            freeMs = bytesPerMs == 0 || queuedMs > 300 ? freeMs : Math.max(freeMs, nowMs) + (length + 60) / bytesPerMs;
            final int copies = isBlocked || queuedMs > 300 ||
                random.nextDouble() < loss ? 0 : random.nextDouble() < duplication ? 2 : 1;
            for (int i = 0; i < copies; i++)
            {
                at(nowMs + DELAY_MS + queuedMs + random.nextInt(jitterMs + 1), () -> assertNotEquals(
                    DatagramPath.Verdict.MALFORMED, peer().path.onDatagram(copy, 0, length, nowMs * MS)));
            }
        }

        @Override
        public boolean receive(final DirectBuffer buffer, final int offset, final int length)
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            if (header.templateId() == StateDecoder.TEMPLATE_ID)
            {
                final StateDecoder state = new StateDecoder().wrapAndApplyHeader(buffer, offset, header);
                assertTrue(state.previousStateSeq() <= stateSeq && state.stateSeq() > stateSeq, "a gap of states");
                stateSeq = state.stateSeq();
                states.put((int)state.key(), stateSeq);
            }
            else
            {
                final OutputDecoder output = new OutputDecoder().wrap(
                    buffer, offset + header.encodedLength(), header.blockLength(), header.version());
                received.add(output.outputSeq());
                latenciesMs.add(nowMs - output.tick());
            }
            return true;
        }

        private static UnsafeBuffer copyOf(final DirectBuffer buffer, final int offset, final int length)
        {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            return new UnsafeBuffer(bytes);
        }
    }
}
