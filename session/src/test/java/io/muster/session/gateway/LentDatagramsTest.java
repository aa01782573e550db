package io.muster.session.gateway;

import com.sun.management.ThreadMXBean;
import io.muster.node.play.Delivery;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.SessionFixture;
import io.muster.session.gateway.LendingNode.LentSeat;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.muster.session.gateway.LendingNode.INSTANCE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A worker that borrows the datagrams of a player, while the event loop keeps the connection and the timers. */
class LentDatagramsTest
{
    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    private Path directory;
    @AutoClose
    private LendingNode lending;
    private SessionFixture node;
    private LentSeat seat;
    private DatagramClient udp;

    @ParameterizedTest
    @ValueSource(strings = { "1", "2" })
    void shouldPlayWithoutTheAgentAndTheConnection(final String eventLoops) throws Exception
    {
        start("session.eventLoops", eventLoops);
        borrowNext(); // With two loops, the second connection is not on the loop of the port.
        udp.connection = (message) -> seat.events.add("written");
        final int bodies = udp.bodiesReceived;

        for (int i = 0; i < 10; i++)
        {
            play();
        }

        assertEquals(List.of(10L, 10L), List.of(node.count("lent_inputs_total"), node.count("lent_outputs_total")));
        assertEquals(List.of(10, 0), List.of(udp.bodiesReceived - bodies, seat.loansEnded));
        assertEquals(List.of(), seat.events);
    }

    @Test
    void shouldReplyToAHeartbeatWithoutTheWorker() throws Exception
    {
        start();

        seat.client.send(PlayerFrameEncoder.heartbeat(7));
        awaitWithoutWorker(() -> seat.events.contains("heartbeat 7"));

        expectLoanToContinue();
    }

    @Test
    void shouldRepeatALostOutputAfterSixtyMillisecondsWithoutTheWorker() throws Exception
    {
        start();
        final List<byte[]> lost = new ArrayList<>();
        udp.toPlayer = lost::add;
        seat.output(8);
        seat.await(() -> !lost.isEmpty());
        udp.toPlayer = udp::receiveRaw;

        node.advance(60);
        awaitWithoutWorker(() -> seat.outputsReceived == seat.outputsSent);

        expectLoanToContinue();
    }

    @Test
    void shouldCopyAnOutputAfterEightMillisecondsOnALossyLink() throws Exception
    {
        start();
        final List<byte[]> lost = new ArrayList<>();
        udp.toPlayer = lost::add;
        seat.output(8);
        seat.await(() -> !lost.isEmpty());
        udp.toPlayer = udp::receiveRaw;
        play();
        play();
        final int bodies = udp.bodiesReceived;

        node.advance(8);
        awaitWithoutWorker(() -> udp.bodiesReceived > bodies);

        expectLoanToContinue();
    }

    @Test
    void shouldTakeTheDatagramsFromAStuckWorkerWhenTheirAcknowledgementIsDue() throws Exception
    {
        start();
        udp.send(seat.nextInput());
        awaitDatagramsRead();
        udp.toNode = (lost) -> {};

        node.advance(70);

        node.await(() -> !node.backend.packets.isEmpty());
        seat.await(() -> seat.inputsReceived == 1);
        assertEquals(List.of(0L, 1), List.of(node.count("lent_inputs_total"), seat.loansEnded));
    }

    @Test
    void shouldPassARequestWithoutTheWorkerAndAfterTheInputsBeforeIt() throws Exception
    {
        start();
        udp.send(seat.nextInput());
        awaitDatagramsRead();

        udp.send(PlayerFrameEncoder.create(1, "connect-four", 2));

        node.await(() -> !node.backend.commands.isEmpty());
        seat.work();
        assertEquals(List.of(1L, 1), List.of(seat.inputsReceived, seat.loansEnded));
    }

    @Test
    void shouldLeaveTheRestOfADatagramToTheEventLoopWhileTheSegmentOfItsRequestIsLost() throws Exception
    {
        start();
        udp.connection = (lost) -> {};

        udp.send(seat.nextInput(), PlayerFrameEncoder.create(1, "connect-four", 2), seat.nextInput());

        seat.await(() -> seat.inputsReceived == 2 && seat.events.stream().anyMatch((it) -> it.startsWith("command")));
        assertEquals(List.of(1L, 1), List.of(node.count("lent_inputs_total"), seat.loansEnded));
    }

    @Test
    void shouldRefuseInputsAboveTheRateLimit() throws Exception
    {
        start("session.playRate", "5");

        udp.send(Stream.generate(seat::nextInput).limit(18).toArray(byte[][]::new));

        seat.await(() -> seat.inputsReceived + seat.events.size() == 18);
        assertEquals(List.of("refused RATE_LIMITED"), seat.events.stream().distinct().toList());
        assertEquals(seat.inputsReceived, node.count("lent_inputs_total"));
    }

    @Test
    void shouldCountForgedAndRepeatedDatagramsAndKeepTheLoan() throws Exception
    {
        start();
        final List<byte[]> sent = new ArrayList<>();
        udp.toNode = sent::add;
        udp.send(seat.nextInput());
        final byte[] forged = sent.getFirst().clone();
        forged[30] ^= 1;

        Stream.of(forged, sent.getFirst(), sent.getFirst()).forEach(udp::sendRaw);
        udp.changeAddress();
        udp.sendRaw(forged);

        seat.await(() -> node.count("datagrams_forged_total") == 2 && node.count("datagrams_repeated_total") == 1);
        assertEquals(List.of(1L, 0), List.of(seat.inputsReceived, seat.loansEnded));
    }

    @Test
    void shouldLoseNoDatagramWhenTheMailboxIsFull() throws Exception
    {
        start();
        final long received = node.count("datagrams_received_total");
        final long lost = node.count("datagrams_lost_total");

        for (int i = 0; i < 100; i++)
        {
            udp.path.acknowledge(node.nowNs());
        }

        node.await(() -> node.count("datagrams_received_total") >= received + 100);
        assertEquals(List.of(0L, lost), List.of(node.count("sockets_lent"), node.count("datagrams_lost_total")));
    }

    @Test
    void shouldFollowAPlayerToANewAddressAndLendAgain() throws Exception
    {
        start();
        udp.changeAddress();
        final long received = node.count("datagrams_received_total");

        udp.send(seat.nextInput());
        seat.await(() -> seat.inputsReceived == 1 && node.count("datagrams_received_total") >= received + 2);
        seat.await(() -> seat.loansEnded == 1);
        askUntilLent();
        play();

        assertEquals(1, node.count("lent_inputs_total"));
    }

    @Test
    void shouldLeaveALongOutputToTheConnectionAfterTheEarlierOutputs() throws Exception
    {
        start();
        udp.toPlayer = (lost) -> {};

        seat.output(8);
        seat.output(1_100);

        seat.await(() -> seat.outputsReceived == seat.outputsSent);
        assertEquals(List.of(1L, 1), List.of(node.count("lent_outputs_total"), seat.loansEnded));
    }

    @Test
    void shouldWriteAnUnacknowledgedOutputBeforeClosing() throws Exception
    {
        start();
        udp.toPlayer = (lost) -> {};
        seat.output(8);
        seat.work();

        seat.client.write(new byte[16]);

        seat.await(() -> seat.events.contains("closing FRAME_MALFORMED"));
        assertEquals(List.of(seat.outputsSent, 0L), List.of(seat.outputsReceived, node.count("sockets_lent")));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldPassAWaitingInputWhenThePlayerClosesItsConnection(final boolean isReset) throws Exception
    {
        start();
        udp.send(seat.nextInput());
        awaitDatagramsRead();

        seat.isReading = false;
        final Runnable close = isReset ? seat.client::reset : seat.client::endOutput;
        close.run();

        node.await(() -> node.count("udp_players") == 0);
        seat.await(() -> seat.inputsReceived == 1);
        assertEquals(0, node.count("datagrams_shed_total"));
    }

    @Test
    void shouldAllocateNothingOnTheWorker() throws Exception
    {
        start();
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final MutableLong inputs = new MutableLong();
        final MessageHandler count = (type, buffer, offset, length) -> inputs.increment();
        final Delivery output = new Delivery().payload(new UnsafeBuffer(new byte[0]), 0, 0);
        final LongArrayList allocated = new LongArrayList();
        for (long seq = 1; seq <= 500; seq++)
        {
            udp.send(seat.nextInput());
            final long before = threads.getCurrentThreadAllocatedBytes();
            while (inputs.get() < seq)
            {
                assertTrue(seat.socket.read(count, node.nowNs()));
            }
            assertTrue(seat.socket.send(output.output(++seat.outputsSent)));
            lending.lender.endBatch();
            allocated.addLong(threads.getCurrentThreadAllocatedBytes() - before);
            awaitWithoutWorker(() -> seat.outputsReceived == seat.outputsSent);
        }

        // The loading of classes and the compiler allocate in a few rounds.
        assertTrue(allocated.stream().filter((bytes) -> bytes > 0).count() < 25, allocated::toString);
    }

    /** A path that has failed may stay down for long, so there are many short runs. */
    @RepeatedTest(10)
    void shouldPassEachMessageOnceAndInOrderOnABadNetwork(final RepetitionInfo run) throws Exception
    {
        start();

        assertDoesNotThrow(() -> playRandomly(new Random(SEED * 1_000 + run.getCurrentRepetition())), "-Dseed=" + SEED);
    }

    private void playRandomly(final Random random)
    {
        final List<Runnable> delayed = new ArrayList<>();
        play();
        udp.toNode = badNetwork(random, delayed, udp::sendRaw);
        udp.toPlayer = badNetwork(random, delayed, udp::receiveRaw);
        int refusals = 0;
        for (int step = 0; step < 1_000; step++)
        {
            switch (random.nextInt(16))
            {
                case 0, 1, 2 -> udp.send(seat.nextInput(1 + random.nextInt(random.nextInt(30) == 0 ? 1_200 : 40)));
                case 3, 4 -> seat.output(random.nextInt(random.nextInt(30) == 0 ? 1_200 : 100));
                case 5 -> node.advance(random.nextInt(random.nextInt(20) == 0 ? 100 : 10));
                case 6 -> seat.client.send(PlayerFrameEncoder.heartbeat(step));
                case 7, 8 -> askIfCaughtUp();
                case 9 -> refusals += disturb(random);
                case 10 -> runAny(random, delayed);
                default -> seat.work();
            }
            lending.lender.endBatch();
            node.step();
            lending.loans.onInputRate(Long.MAX_VALUE);
            seat.receive();
        }

        udp.toNode = udp::sendRaw;
        udp.toPlayer = udp::receiveRaw;
        delayed.forEach(Runnable::run);
        node.advance(400); // Both ends write to the connection what is still unacknowledged.
        final long expected = refusals;
        awaitInTime(() -> seat.inputsReceived == seat.inputsSent && seat.outputsReceived == seat.outputsSent &&
            refusals() >= expected);
        assertEquals(expected, refusals());
    }

    private long refusals()
    {
        return seat.events.stream().filter((it) -> it.startsWith("refused")).count();
    }

    private static Consumer<byte[]> badNetwork(
        final Random random, final List<Runnable> delayed, final Consumer<byte[]> receiver)
    {
        return (datagram) ->
        {
            if (random.nextInt(10) > 0)
            {
                receiver.accept(datagram);
            }
            if (random.nextInt(3) == 0)
            {
                delayed.add(() -> receiver.accept(datagram));
            }
        };
    }

    private static void runAny(final Random random, final List<Runnable> delayed)
    {
        if (!delayed.isEmpty())
        {
            delayed.remove(random.nextInt(delayed.size())).run();
        }
    }

    /** Does one thing that may end a loan. Returns the number of refusals that must follow. */
    private int disturb(final Random random)
    {
        switch (random.nextInt(8))
        {
            case 0 ->
            {
                udp.send(PlayerFrameEncoder.input(INSTANCE + 1, 9, 0, 8), seat.nextInput());
                return 1;
            }
            case 1 -> udp.send(PlayerFrameEncoder.eventAck(1), seat.nextInput());
            case 2 -> udp.changeAddress();
            case 3 -> Stream.ofNullable(seat.socket).forEach((socket) -> seat.giveBack());
            default -> seat.work();
        }
        return 0;
    }

    private void start(final String... settings) throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory, Stream.concat(Stream.of(settings), Stream.of("session.datagrams",
            "true", "session.udpPort", String.valueOf(DatagramClient.freePort()), "session.heartbeat", "60s"))
            .toArray(String[]::new));
        node = lending.node;
        borrowNext();
    }

    /** Seats a further player, and borrows its datagrams. */
    private void borrowNext()
    {
        seat = lending.seat();
        udp = seat.acceptDatagrams();
        askUntilLent();
        seat.loansEnded = 0;
    }

    /** The event loop declines while the path is not steady, as before the player has proved its address. */
    private void askUntilLent()
    {
        seat.await(() ->
        {
            lending.loans.onInputRate(Long.MAX_VALUE);
            askIfCaughtUp();
            return seat.socket != null && seat.outputsReceived == seat.outputsSent;
        });
    }

    private void askIfCaughtUp()
    {
        if (seat.socket == null && seat.outputsReceived == seat.outputsSent)
        {
            udp.path.acknowledge(node.nowNs());
            seat.ask();
        }
    }

    private void play()
    {
        udp.send(seat.nextInput());
        seat.await(() -> seat.inputsReceived == seat.inputsSent);
        seat.output(8);
        seat.await(() -> seat.outputsReceived == seat.outputsSent);
    }

    private void expectLoanToContinue()
    {
        final long inputs = node.count("lent_inputs_total");
        play();
        assertEquals(List.of(inputs + 1, 0), List.of(node.count("lent_inputs_total"), seat.loansEnded));
    }

    /** The event loop reads the socket in order, and counts a cut datagram itself. */
    private void awaitDatagramsRead()
    {
        udp.sendRaw(new byte[3]);
        node.await(() -> node.count("datagrams_malformed_total") == 1);
    }

    private void awaitWithoutWorker(final BooleanSupplier condition)
    {
        node.await(() ->
        {
            seat.receive();
            return condition.getAsBoolean();
        });
    }

    /** Lets time pass, in which the player sends heartbeats. */
    private void awaitInTime(final BooleanSupplier condition)
    {
        seat.await(() ->
        {
            node.advance(1);
            seat.client.send(PlayerFrameEncoder.heartbeat(0));
            return condition.getAsBoolean();
        });
    }
}
