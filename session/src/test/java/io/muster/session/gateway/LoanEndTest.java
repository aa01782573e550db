package io.muster.session.gateway;

import io.muster.codecs.DetachSeatDecoder;
import io.muster.codecs.SeatAckDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.gateway.LendingNode.LentSeat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static io.muster.session.gateway.LendingNode.INSTANCE;
import static io.muster.session.gateway.WireClient.join;
import static io.muster.session.gateway.WireClient.webSocketFrame;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Anything but play ends a loan. The player then gets the same treatment as one whose socket was never lent. */
class LoanEndTest
{
    private static final String CHECKED_IN = "message " + SessionNodesDecoder.TEMPLATE_ID;
    private static final String DETACHED = "packet " + DetachSeatDecoder.TEMPLATE_ID;

    /** @param expected the beginning of an event that shows the treatment. */
    private record Cause(String name, boolean isPossible, String expected, Consumer<LentSeat> action)
    {
        boolean isFatal()
        {
            return expected.equals(DETACHED) || expected.startsWith("closing");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldTreatEachCauseAsWithoutALoan(final Wire wire, @TempDir final Path directory) throws Exception
    {
        try (LendingNode lending = new LendingNode(wire, directory, "session.playRate", "20",
            "session.checkInRate", "100"))
        {
            LentSeat never = null;
            LentSeat seat = null;
            for (final Cause cause : causes(wire).stream().filter(Cause::isPossible).toList())
            {
                never = isUsable(never) ? never : lending.seat();
                seat = isUsable(seat) ? seat : lending.seat();
                final List<String> usual = treatmentOf(cause, lending, never);

                assertEquals(usual, treatmentOf(cause, lending, seat.borrow()), cause.name);
                assertTrue(usual.stream().anyMatch((it) -> it.startsWith(cause.expected)), cause.name + usual);
                assertEquals(0, lending.node.count("sockets_lent"), cause.name);
            }
        }
    }

    /** Handshakes are slow, so a player serves for several causes. */
    private static boolean isUsable(final LentSeat seat)
    {
        return seat != null && !seat.client.isEnded() && seat.inputsReceived == seat.inputsSent;
    }

    /** The JDK's engine ends the loan. BoringSSL reports nothing, and replies before the worker's next record. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*_13")
    void shouldContinueAfterKeyUpdates(final Wire wire, @TempDir final Path directory) throws Exception
    {
        try (LendingNode lending = new LendingNode(wire, directory))
        {
            final LentSeat seat = lending.seat();
            for (final boolean isLastRecord : new boolean[]{ true, false, true })
            {
                (seat.socket == null ? seat.borrow() : seat).client.write(
                    join(nextRecord(seat), seat.client.keyUpdate(), isLastRecord ? new byte[0] : nextRecord(seat)));
                seat.await(() -> seat.inputsReceived == seat.inputsSent);
                seat.output(4_000);
                seat.await(() -> seat.outputsReceived == seat.outputsSent);
                seat.client.send(seat.nextInput());
                seat.await(() -> seat.inputsReceived == seat.inputsSent);
            }

            assertEquals(List.of(), seat.events);
            assertEquals(wire.name().contains("JDK") ? 3 : 0, seat.loansEnded);
        }
    }

    private static List<Cause> causes(final Wire wire)
    {
        final byte[] ack = PlayerFrameEncoder.outputAck(INSTANCE, 1);
        final byte[] input = PlayerFrameEncoder.input(INSTANCE, 9, 0, 8);
        final byte[] tooLarge = Arrays.copyOf(input, 17_000);
        return List.of(
            new Cause("request", true, "command", amid(PlayerFrameEncoder.create(1, "connect-four", 2))),
            new Cause("other instance", true, "refused", amid(PlayerFrameEncoder.input(INSTANCE + 1, 9, 0, 8))),
            new Cause("truncated input", true, "refused FRAME_TRUNCATED", amid(Arrays.copyOf(input, input.length - 1))),
            new Cause("short message", true, "refused", amid(new byte[3])),
            new Cause("rate limit", true, "refused RATE_LIMITED",
                (it) -> it.client.send(Stream.generate(it::nextInput).limit(60).toArray(byte[][]::new))),
            new Cause("ping", wire.isWebSocket, "frame " + WireClient.PONG,
                amidFrames(webSocketFrame(WireClient.PING, new byte[]{ 1, 2 }))),
            new Cause("fragments", wire.isWebSocket, "packet " + SeatAckDecoder.TEMPLATE_ID, amidFrames(join(
                webSocketFrame(0x02, Arrays.copyOf(ack, 20)),
                webSocketFrame(0x80, Arrays.copyOfRange(ack, 20, ack.length))))),
            new Cause("malformed framing", true, "closing FRAME_MALFORMED", amidFrames(new byte[12])),
            new Cause("too large", true, "closing FRAME_TOO_LARGE",
                (it) -> amidFrames(Arrays.copyOf(it.client.frame(tooLarge), 100)).accept(it)),
            new Cause("close_notify", wire.hasTls(), DETACHED, (it) ->
            {
                it.client.write(join(nextRecord(it), it.client.closeNotify()));
                it.client.endOutput();
            }),
            new Cause("close_notify that awaits its reply", wire.hasTls() && !wire.name().endsWith("JDK_13"), DETACHED,
                (it) -> it.client.write(join(nextRecord(it), it.client.closeNotify()))),
            new Cause("corrupt record", wire.hasTls(), DETACHED, (it) ->
            {
                final byte[] records = join(nextRecord(it), nextRecord(it));
                records[records.length - 1] ^= 1;
                it.client.write(records);
            }),
            new Cause("end of stream", true, DETACHED, (it) -> it.client.endOutput()),
            new Cause("reset", true, DETACHED, (it) -> it.client.reset()));
    }

    private static Consumer<LentSeat> amid(final byte[] message)
    {
        return (seat) -> seat.client.send(seat.nextInput(), message, seat.nextInput());
    }

    private static Consumer<LentSeat> amidFrames(final byte[] bytes)
    {
        return (seat) -> seat.client.write(seat.client.encrypt(
            join(seat.client.frame(seat.nextInput()), bytes, seat.client.frame(seat.nextInput()))));
    }

    private static byte[] nextRecord(final LentSeat seat)
    {
        return seat.client.encrypt(seat.client.frame(seat.nextInput()));
    }

    private static List<String> treatmentOf(final Cause cause, final LendingNode lending, final LentSeat seat)
    {
        return assertDoesNotThrow(() -> observe(cause, lending, seat),
            () -> cause.name + " after " + seat.loansEnded + " loans: " + seat.events);
    }

    /** The events of the player and of the backend interleave by chance, so they are sorted. */
    private static List<String> observe(final Cause cause, final LendingNode lending, final LentSeat seat)
    {
        seat.events.clear();
        final long framesBefore = lending.node.count("frames_received_total");
        cause.action.accept(seat);
        seat.await(() -> seat.socket == null);
        if (cause.isFatal())
        {
            seat.await(() -> seat.events.contains(DETACHED));
            seat.client.endOutput();
            seat.await(seat.client::isEnded);
        }
        else
        {
            seat.client.send(PlayerFrameEncoder.checkIn(1));
            seat.await(() -> seat.events.contains(CHECKED_IN));
        }
        seat.work();
        final long frames = lending.node.count("frames_received_total") - framesBefore;
        return Stream.concat(seat.events.stream().sorted(), Stream.of(seat.inputsReceived + " inputs",
            frames + " frames", "ended: " + seat.client.isEnded(), "alerted: " + seat.client.isAlerted())).toList();
    }
}
