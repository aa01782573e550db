package io.muster.session.gateway;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerNumberingEncoder;
import io.muster.codecs.SessionNumberingDecoder;
import io.muster.session.SessionFixture;
import io.muster.session.gateway.LendingNode.LentSeat;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The agent's choice of the sockets that are lent. */
class LendingPolicyTest
{
    @TempDir
    private Path directory;
    @AutoClose
    private LendingNode lending;

    @Test
    void shouldLendOnlyWhileTheNodeIsBusy() throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory, "session.gather", "20ms");
        final LentSeat seat = lending.seat();
        endWindowWith(seat, 74);
        expectNoLoan(seat);

        endWindowWith(seat, 75 - 6);
        IntStream.range(0, 3).forEach((tick) -> seat.play());
        seat.await(() -> seat.socket != null);

        lending.node.advance(500);
        lending.node.step();
        seat.await(() -> seat.socket == null && lending.node.count("sockets_lent") == 0);
        assertFalse(lending.lender.isLending());
    }

    private void endWindowWith(final LentSeat seat, final int inputs)
    {
        seat.client.send(Stream.generate(seat::nextInput).limit(inputs).toArray(byte[][]::new));
        seat.await(() -> seat.inputsReceived == seat.inputsSent);
        lending.node.advance(500);
        lending.node.step();
    }

    @Test
    void shouldLendNothingWithoutGathering() throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory, "session.gather", "0ms");
        final LentSeat seat = lending.seat();

        endWindowWith(seat, 1_000);

        expectNoLoan(seat);
        assertNull(lending.loans.newLenderOrNull());
    }

    @Test
    void shouldNotLendASeatOfAnotherProcess() throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory);
        lending.node.master.frontNodeId = SessionFixture.NODE_ID + 1;

        expectNoLoan(lending.seat());
    }

    @Test
    void shouldNotLendASeatThatSendsNoInputs() throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory);
        final LentSeat seat = lending.seat();

        for (int tick = 0; tick < 6; tick++)
        {
            lending.node.master.tick++;
            seat.output(8);
            seat.await(() -> seat.outputsReceived == seat.outputsSent);
        }

        assertEquals(0, lending.node.count("socket_loans_total"));
    }

    @Test
    void shouldLendNothingWhileTheAcceptedDatagramsOfAPlayerAreDown() throws Exception
    {
        lending = new LendingNode(Wire.TCP, directory, "session.datagrams", "true");
        final LentSeat seat = lending.seat().borrow();
        final UnsafeBuffer numbering = new UnsafeBuffer(new byte[16]);
        new PlayerNumberingEncoder().wrapAndApplyHeader(numbering, 0, new MessageHeaderEncoder()).nextSeq(1);

        seat.client.send(numbering.byteArray());
        seat.await(() -> seat.events.contains("message " + SessionNumberingDecoder.TEMPLATE_ID));

        expectNoLoan(seat);
    }

    /** The agent would ask after the third tick, and the later ticks pass the event loop after that. */
    private void expectNoLoan(final LentSeat seat)
    {
        final long loans = lending.node.count("socket_loans_total");
        IntStream.range(0, 6).forEach((tick) -> seat.play());
        assertEquals(loans, lending.node.count("socket_loans_total"));
    }
}
