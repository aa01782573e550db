package io.muster.session.gateway;

import io.muster.codecs.AttachedDecoder;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.DatagramsOfferedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatInputDecoder;
import io.muster.codecs.SessionHeartbeatDecoder;
import io.muster.node.capture.Capture;
import io.muster.node.play.Delivery;
import io.muster.node.play.LentSocket;
import io.muster.node.play.SocketLender;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.ReceivedMessage;
import io.muster.session.SessionFixture;
import io.muster.session.gateway.WireClient.Frame;
import io.muster.session.loan.LoanTerms;
import io.muster.session.loan.SocketLoans;
import io.muster.session.tls.TestCertificate;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A session node that lends sockets. The thread of the test is its agent, its players and their worker. */
final class LendingNode implements AutoCloseable
{
    static final long INSTANCE = 70;

    private static final int ATTACHMENT = 1;
    private static final List<String> NO_LIMITS = List.of("session.gather", "0ms", "session.playRate", "100000",
        "session.heartbeatRate", "100000", "session.frameRate", "100000", "session.byteRate", "256m");
    private static TestCertificate certificate;

    final SessionFixture node;
    final SocketLoans<?> loans;
    final SocketLender lender;

    private final List<LentSeat> seats = new ArrayList<>();
    private final Wire wire;

    /** @param overrides names and values of settings, alternating. */
    LendingNode(final Wire wire, final Path directory, final String... overrides) throws Exception
    {
        this(wire, directory, Capture.DISABLED, overrides);
    }

    LendingNode(final Wire wire, final Path directory, final Capture capture, final String... overrides)
        throws Exception
    {
        this.wire = wire;
        final List<String> settings = new ArrayList<>(NO_LIMITS);
        settings.addAll(List.of(overrides));
        if (wire.hasTls())
        {
            certificate = certificate == null ? TestCertificate.create(directory, "EC") : certificate;
            final Path file = Files.writeString(directory.resolve("tls.pem"), certificate.cert() + certificate.key());
            settings.addAll(List.of("session.tlsCertFile", file.toString(), "session.tlsKeyFile", file.toString()));
        }
        node = new SessionFixture(null, capture, settings.toArray(String[]::new));
        node.master.frontNodeId = SessionFixture.NODE_ID;
        loans = node.gateway.rings().loans();
        loans.onInputRate(Long.MAX_VALUE); // Reaches the threshold even without gathering, which would slow the tests.
        lender = loans.newLenderOrNull();
    }

    /** Returns a player with an attached seat. */
    LentSeat seat()
    {
        final LentSeat seat = new LentSeat(500 + seats.size());
        seats.add(seat);
        return seat;
    }

    @Override
    public void close()
    {
        seats.forEach((seat) -> CloseHelper.closeAll(seat.client, seat.datagrams));
        node.close();
    }

    /** A player, and the worker's side of its seat. Both ends fail at once at a number that is out of order. */
    final class LentSeat
    {
        final WireClient client = new WireClient(wire, node, wire.hasTls() ? certificate.trusting() : null);
        /** All that the player has received apart from outputs, and all other packets and commands of its user. */
        final List<String> events = new ArrayList<>();
        final long userId;
        final long connectionId;
        LentSocket socket;
        /** Null unless the player has accepted datagrams. */
        DatagramClient datagrams;
        int loansEnded;
        long inputsSent;
        long inputsReceived;
        long outputsSent;
        long outputsReceived;
        boolean isReading = true;

        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final SeatInputDecoder input = new SeatInputDecoder();
        private final MessageHandler packets = (type, buffer, offset, length) -> onPacket(buffer, offset);
        private final Delivery delivery = new Delivery();
        private byte[] offer;

        private LentSeat(final long userId)
        {
            this.userId = userId;
            client.send(PlayerFrameEncoder.login(userId, "user-" + userId));
            connectionId = node.awaitUserEnter().connectionId();
            node.master.entered(connectionId, userId, 0, 0);
            node.master.seated(userId, 0, 1, INSTANCE);
            node.packet();
            node.master.seatAttached(INSTANCE, userId, 0);
            await(() -> events.contains("message " + AttachedDecoder.TEMPLATE_ID));
            events.clear();
        }

        /** Accepts the offer of datagrams, and waits until the player's path is up. */
        DatagramClient acceptDatagrams()
        {
            await(() -> offer != null);
            datagrams = new DatagramClient(offer, client, node::nowNs, this::onMessage);
            await(datagrams.path::isUp);
            return datagrams;
        }

        byte[] nextInput()
        {
            return nextInput(8);
        }

        /** Returns the next input, whose payload repeats its number. */
        byte[] nextInput(final int bytes)
        {
            final byte[] message = PlayerFrameEncoder.input(INSTANCE, ++inputsSent, 0, bytes);
            Arrays.fill(message, message.length - bytes, message.length, (byte)inputsSent);
            return message;
        }

        /** Sends the next output as a worker does: to the socket if it has one, and otherwise to the agent. */
        void output(final int bytes)
        {
            final String payload = payloadOf(++outputsSent, bytes);
            delivery.output(outputsSent).payload(new UnsafeBuffer(payload.getBytes()), 0, bytes);
            if (socket == null || !keep(socket.send(delivery)))
            {
                node.master.seatOutput(INSTANCE, userId, outputsSent, payload);
            }
        }

        /** Asks the event loop for a loan after an output, as the agent does for a busy seat. */
        void ask()
        {
            output(8);
            node.step();
            node.gateway.rings().outbound().lend(connectionId, new LoanTerms(INSTANCE, userId, ATTACHMENT, 1));
            node.gateway.rings().outbound().wake();
        }

        /** Borrows the socket of a connection that is at rest. */
        LentSeat borrow()
        {
            ask();
            await(() -> socket != null && outputsReceived == outputsSent);
            return this;
        }

        /** Plays a tick with one input and one output. */
        void play()
        {
            client.send(nextInput());
            await(() -> inputsReceived == inputsSent);
            node.master.tick++;
            output(8);
            await(() -> outputsReceived == outputsSent);
        }

        void await(final BooleanSupplier condition)
        {
            node.await(() ->
            {
                work();
                receive();
                return condition.getAsBoolean();
            });
        }

        /** Runs the worker once: it receives the agent's packets, and reads the socket or takes an offer. */
        void work()
        {
            while (!node.backend.packets.isEmpty())
            {
                onPacket(node.backend.packets.remove().buffer(), 0);
            }
            while (!node.backend.commands.isEmpty())
            {
                events.add("command " + node.backend.commands.remove().templateId());
            }
            if (socket == null)
            {
                socket = lender.take(INSTANCE, userId);
                if (socket != null && !socket.continues(ATTACHMENT, inputsReceived, outputsSent))
                {
                    giveBack();
                }
            }
            if (socket != null)
            {
                keep(socket.read(packets, node.nowNs()));
            }
            lender.endBatch();
        }

        void giveBack()
        {
            socket.giveBack();
            keep(false);
        }

        private boolean keep(final boolean isKept)
        {
            socket = isKept ? socket : null;
            loansEnded += isKept ? 0 : 1;
            return isKept;
        }

        private void onPacket(final DirectBuffer buffer, final int offset)
        {
            if (header.wrap(buffer, offset).templateId() != SeatInputDecoder.TEMPLATE_ID)
            {
                events.add("packet " + header.templateId());
                return;
            }
            input.wrapAndApplyHeader(buffer, offset, header);
            assertEquals(List.of(INSTANCE, userId, ++inputsReceived, 1L),
                List.of(input.instanceId(), input.userId(), input.inputSeq(), input.eventSeq()));
            final byte[] payload = new byte[input.payloadLength()];
            input.getPayload(payload, 0, payload.length);
            assertTrue(IntStream.range(0, payload.length).allMatch((i) -> payload[i] == (byte)inputsReceived));
        }

        void receive()
        {
            Stream.generate(() -> isReading ? client.receive() : null).takeWhile(Objects::nonNull)
                .forEach(this::onFrame);
            if (datagrams != null)
            {
                datagrams.poll();
            }
        }

        private void onFrame(final Frame frame)
        {
            if (frame.type() != WireClient.BINARY)
            {
                events.add("frame " + frame.type() + " " + HexFormat.of().formatHex(frame.bytes()));
            }
            else if (datagrams == null)
            {
                onMessage(frame.bytes());
            }
            else
            {
                datagrams.onRead(frame.bytes());
            }
        }

        private void onMessage(final byte[] bytes)
        {
            final ReceivedMessage message = new ReceivedMessage(bytes);
            switch (message.templateId())
            {
                case DatagramsOfferedDecoder.TEMPLATE_ID -> offer = bytes;
                case OutputDecoder.TEMPLATE_ID -> onOutput(message.output());
                case RefusedDecoder.TEMPLATE_ID -> events.add("refused " + message.refused().code());
                case ClosingDecoder.TEMPLATE_ID -> events.add("closing " + message.closing().code());
                case SessionHeartbeatDecoder.TEMPLATE_ID -> events.add("heartbeat " + message.heartbeat().clientNs());
                default -> events.add("message " + message.templateId());
            }
        }

        private void onOutput(final OutputDecoder output)
        {
            assertEquals(List.of(INSTANCE, ++outputsReceived), List.of(output.instanceId(), output.outputSeq()));
            final byte[] payload = new byte[output.payloadLength()];
            output.getPayload(payload, 0, payload.length);
            assertEquals(payloadOf(outputsReceived, payload.length), new String(payload));
        }

        private static String payloadOf(final long outputSeq, final int bytes)
        {
            return Character.toString('a' + (int)(outputSeq % 26)).repeat(bytes);
        }
    }
}
