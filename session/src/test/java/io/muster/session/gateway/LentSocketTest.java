package io.muster.session.gateway;

import com.sun.management.ThreadMXBean;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAckDecoder;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureReader;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.SessionFixture;
import io.muster.session.frame.PlayFrames;
import io.muster.session.gateway.LendingNode.LentSeat;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static io.muster.session.gateway.LendingNode.INSTANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Play on sockets that pass between an event loop and a worker. The seats check the order of all numbers. */
class LentSocketTest
{
    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    private Path directory;
    @AutoClose
    private LendingNode lending;
    private SessionFixture node;
    private LentSeat seat;

    @ParameterizedTest
    @EnumSource
    void shouldPassPlayAndHeartbeatsWithoutTheAgent(final Wire wire) throws Exception
    {
        start(wire).borrow();
        final long inputsBefore = node.count("inputs_total") - node.count("lent_inputs_total");
        final long outputsBefore = node.count("outputs_total") - node.count("lent_outputs_total");

        seat.client.send(seat.nextInput(0), PlayerFrameEncoder.heartbeat(77), seat.nextInput(1_000),
            PlayerFrameEncoder.outputAck(INSTANCE, 1));
        seat.await(() -> seat.events.size() == 2);
        IntStream.of(0, 100, 4_000, 4_000, 4_000, 4_000, 4_000).forEach(seat::output);
        seat.await(() -> seat.outputsReceived == 8);
        seat.play();

        assertEquals(Set.of("heartbeat 77", "packet " + SeatAckDecoder.TEMPLATE_ID), Set.copyOf(seat.events));
        assertEquals(List.of(3L, 8L, 1L, 1L), Stream.of("lent_inputs_total", "lent_outputs_total", "sockets_lent",
            "socket_loans_total").map(node::count).toList());
        assertEquals(List.of(inputsBefore + 3, outputsBefore + 8, 0L),
            Stream.of("inputs_total", "outputs_total", "states_total").map(node::count).toList());
        assertEquals(0, seat.loansEnded);
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeTheSocketBackForAMessageOfTheAgent(final Wire wire) throws Exception
    {
        start(wire).borrow().output(8);
        lending.lender.endBatch();
        node.master.seatRefused(INSTANCE, seat.userId, RefusalCode.RATE_LIMITED);
        seat.await(() -> !seat.events.isEmpty() && seat.socket == null);
        assertEquals(List.of("refused RATE_LIMITED"), seat.events);
        assertEquals(2, seat.outputsReceived);
        seat.play();

        seat.borrow().output(8);
        lending.lender.endBatch();
        node.master.moved(seat.connectionId, seat.userId);
        seat.await(() -> seat.events.stream().anyMatch((it) -> it.startsWith("closing ")) && seat.socket == null);

        assertEquals(seat.outputsSent, seat.outputsReceived);
        assertEquals(0, node.count("sockets_lent"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldDeliverEveryByteToASlowReaderAfterAShortWrite(final Wire wire) throws Exception
    {
        start(wire).borrow();
        for (final int outputsPerWrite : new int[]{ 1, 9 })
        {
            fillSocket(outputsPerWrite);
            seat.output(4_000);
            seat.isReading = true;

            seat.await(() -> seat.outputsReceived == seat.outputsSent && node.count("buffered_bytes") == 0);

            assertEquals(List.of(), seat.events);
            seat.borrow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldCloseAReaderThatStaysTooSlowAfterAShortWrite(final Wire wire) throws Exception
    {
        start(wire).borrow();
        fillSocket(1);

        seat.await(() ->
        {
            seat.output(4_000);
            return node.gateway.refusals().total(RefusalCode.CONSUMER_TOO_SLOW) == 1;
        });
        seat.isReading = true;
        seat.await(() -> seat.events.contains("closing CONSUMER_TOO_SLOW"));
        seat.client.close();

        node.await(() -> node.count("connections") == 0 && node.count("buffered_bytes") == 0);
        assertEquals(0, node.count("sockets_lent"));
    }

    private void fillSocket(final int outputsPerWrite)
    {
        seat.isReading = false;
        while (seat.socket != null)
        {
            IntStream.range(0, outputsPerWrite).forEach((i) -> seat.output(4_000));
            seat.work();
        }
        node.await(() -> node.count("sockets_lent") == 0);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepThePlayerOfAWorkerThatStopsReading(final Wire wire) throws Exception
    {
        start(wire, "session.heartbeat", "200ms").borrow();
        seat.client.send(seat.nextInput(), PlayerFrameEncoder.heartbeat(77));

        node.advance(101);
        node.await(() ->
        {
            seat.receive();
            return seat.events.contains("heartbeat 77");
        });

        assertEquals(0, node.count("sockets_lent"));
        seat.play();
        assertEquals(1, seat.loansEnded);
        assertEquals(0, node.count("lent_inputs_total"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldPassAFrameAndARecordThatAreSplitAtAnyByte(final Wire wire) throws Exception
    {
        start(wire);
        boolean isInside = true;
        for (int cut = 1; isInside; cut++)
        {
            final byte[] record = seat.borrow().client.encrypt(seat.client.frame(seat.nextInput()));
            writeAcrossTheEndOfALoan(Arrays.copyOf(record, cut), Arrays.copyOfRange(record, cut, record.length));
            isInside = cut + 1 < record.length;
        }
        for (int cut = 1; wire.hasTls() && cut < seat.client.frame(PlayerFrameEncoder.input(0, 0, 0, 8)).length; cut++)
        {
            final byte[] frame = seat.borrow().client.frame(seat.nextInput());
            writeAcrossTheEndOfALoan(seat.client.encrypt(Arrays.copyOf(frame, cut)),
                seat.client.encrypt(Arrays.copyOfRange(frame, cut, frame.length)));
        }

        assertEquals(List.of(), seat.events);
        assertEquals(seat.inputsSent, seat.loansEnded);
    }

    private void writeAcrossTheEndOfALoan(final byte[] first, final byte[] second)
    {
        seat.client.write(first);
        seat.await(() -> seat.socket == null);
        seat.client.write(second);
        seat.await(() -> seat.inputsReceived == seat.inputsSent);
    }

    @ParameterizedTest
    @EnumSource
    void shouldPassRandomStreamsOnceAndInOrder(final Wire wire) throws Exception
    {
        assertDoesNotThrow(() -> playRandomly(wire), "-Dseed=" + SEED);
    }

    private void playRandomly(final Wire wire) throws Exception
    {
        final Random random = new Random(SEED + wire.ordinal());
        start(wire);
        for (int round = 0; round < 100; round++)
        {
            if (random.nextBoolean())
            {
                seat.await(() -> seat.inputsReceived == seat.inputsSent && seat.outputsReceived == seat.outputsSent);
                askUntilLent();
            }
            final byte[] frames = WireClient.join(Stream.generate(() -> randomFrame(random))
                .limit(1 + random.nextInt(6)).toArray(byte[][]::new));
            final byte[] records =
                WireClient.join(cut(frames, random).map(seat.client::encrypt).toArray(byte[][]::new));
            cut(records, random).forEach((part) ->
            {
                seat.client.write(part);
                random.ints(random.nextInt(4), 0, 8).forEach((step) -> takeStep(step, random));
            });
        }

        seat.await(() -> seat.inputsReceived == seat.inputsSent && seat.outputsReceived == seat.outputsSent);
        assertTrue(seat.loansEnded > 0 && node.count("lent_inputs_total") > 0);
    }

    /** Frames and refusals of the last round may still be on their way, and prevent or end a loan. */
    private void askUntilLent()
    {
        seat.await(() ->
        {
            if (seat.socket == null && seat.outputsReceived == seat.outputsSent && node.count("sockets_lent") == 0)
            {
                seat.ask();
            }
            return seat.socket != null;
        });
    }

    private byte[] randomFrame(final Random random)
    {
        return seat.client.frame(switch (random.nextInt(10))
        {
            case 0 -> PlayerFrameEncoder.heartbeat(1);
            case 1 -> PlayerFrameEncoder.outputAck(INSTANCE, 1);
            case 2 -> PlayerFrameEncoder.outputAck(INSTANCE + 1, 1);
            case 3 -> seat.nextInput(random.nextInt(1_000));
            default -> seat.nextInput(random.nextInt(100));
        });
    }

    private static Stream<byte[]> cut(final byte[] bytes, final Random random)
    {
        final int[] ends = IntStream.concat(IntStream.of(0, bytes.length),
            random.ints(Math.max(0, random.nextInt(5) - 2), 0, bytes.length)).sorted().distinct().toArray();
        return IntStream.range(1, ends.length).mapToObj((i) -> Arrays.copyOfRange(bytes, ends[i - 1], ends[i]));
    }

    private void takeStep(final int step, final Random random)
    {
        switch (step)
        {
            case 0, 1 -> seat.output(random.nextInt(2_000));
            case 2 -> seat.ask();
            case 3 -> node.master.seatRefused(INSTANCE, seat.userId, RefusalCode.RATE_LIMITED);
            case 4 -> Optional.ofNullable(seat.socket).ifPresent(LentSocket::giveBack);
            default -> node.step();
        }
        seat.work();
        seat.receive();
    }

    /** The event loop takes the socket back for each refusal, while the worker reads and writes without a pause. */
    @ParameterizedTest
    @EnumSource(names = { "TCP", "WEB_SOCKET_BORING_13", "TCP_JDK_12" })
    void shouldKeepTheOrderWhileTwoThreadsFightOverAConnection(final Wire wire) throws Exception
    {
        start(wire, "session.gather", wire.hasTls() ? "0ms" : "1ms");
        for (int round = 1; round <= 200; round++)
        {
            seat.borrow();
            node.master.seatRefused(INSTANCE, seat.userId, RefusalCode.RATE_LIMITED);
            node.step();
            for (int i = 0; i < 100 && seat.socket != null; i++)
            {
                seat.client.send(seat.nextInput());
                seat.output(100);
                seat.work();
            }
            final int refusals = round;
            seat.await(() -> seat.socket == null && seat.events.size() == refusals &&
                seat.inputsReceived == seat.inputsSent && seat.outputsReceived == seat.outputsSent);
        }

        assertEquals(Collections.nCopies(200, "refused RATE_LIMITED"), seat.events);
        assertEquals(0, node.count("sockets_lent"));
    }

    @ParameterizedTest
    @EnumSource(names = { "TCP", "WEB_SOCKET" })
    void shouldAllocateNothingForAPlainReadAndWrite(final Wire wire) throws Exception
    {
        start(wire).borrow();
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final MutableLong inputs = new MutableLong();
        final MessageHandler count = (type, buffer, offset, length) -> inputs.increment();
        final Delivery output = new Delivery().payload(new UnsafeBuffer(new byte[40]), 0, 40);
        final LongArrayList allocated = new LongArrayList();
        for (long seq = 1; seq <= 500; seq++)
        {
            seat.client.send(seat.nextInput(), PlayerFrameEncoder.heartbeat(seq));
            final long before = threads.getCurrentThreadAllocatedBytes();
            while (inputs.get() < seq)
            {
                assertTrue(seat.socket.read(count, node.nowNs()));
            }
            assertTrue(seat.socket.send(output.output(seq)));
            lending.lender.endBatch();
            allocated.addLong(threads.getCurrentThreadAllocatedBytes() - before);
            node.await(seat.client::receive);
            node.await(seat.client::receive);
        }

        // The loading of classes and the compiler allocate in a few rounds.
        assertTrue(allocated.stream().filter((bytes) -> bytes > 0).count() < 25, allocated::toString);
    }

    @Test
    void shouldCaptureEachFrameOnceAndInOrder() throws Exception
    {
        final Path files = directory.resolve("capture");
        final CaptureSettings settings = new CaptureSettings(Settings.of(
            null, Map.of("capture.dir", files.toString(), "capture.diskMin", "0", "capture.ring", "1m")));
        final Capture capture = Capture.of(settings, new Counters());
        lending = new LendingNode(Wire.TCP, directory, capture);
        seat = lending.seat();
        for (int round = 0; round < 5; round++)
        {
            seat.borrow().play();
            seat.client.send(seat.nextInput(), PlayerFrameEncoder.eventAck(1), seat.nextInput());
            seat.await(() -> seat.inputsReceived == seat.inputsSent);
        }
        seat.borrow(); // The event loop has captured all earlier frames.
        final CaptureWriter writer = new CaptureWriter(capture, settings, NodeKind.SESSION, 1, () -> 1, System.err);
        writer.onStart();
        writer.doWork();
        writer.onClose();

        assertEquals(LongStream.rangeClosed(1, 15).boxed().toList(), numbersIn(files, CaptureWay.FROM_PLAYER));
        assertEquals(LongStream.rangeClosed(1, 11).boxed().toList(), numbersIn(files, CaptureWay.TO_PLAYER));
    }

    private static List<Long> numbersIn(final Path files, final CaptureWay way)
    {
        final List<Long> numbers = new ArrayList<>();
        try (CaptureReader reader = new CaptureReader(files, false))
        {
            while (reader.next())
            {
                if (reader.direction() == way && reader.captured().userId() == 500)
                {
                    numbers.add(PlayFrames.inputSeqOr(
                        PlayFrames.markOf(reader.buffer(), reader.offset()), reader.buffer(), reader.offset()));
                }
            }
        }
        return numbers.stream().filter((number) -> number != 0).toList();
    }

    private LentSeat start(final Wire wire, final String... settings) throws Exception
    {
        lending = new LendingNode(wire, directory, settings);
        node = lending.node;
        seat = lending.seat();
        return seat;
    }
}
