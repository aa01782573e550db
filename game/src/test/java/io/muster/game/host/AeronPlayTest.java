package io.muster.game.host;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SeatOutputDecoder;
import io.muster.game.journal.Journal;
import io.muster.game.worker.MessageSummary;
import io.muster.game.worker.PacketSplitter;
import io.muster.game.worker.ScriptedGame;
import io.muster.game.worker.TestMessages;
import io.muster.node.Await;
import io.muster.node.machine.Preflight;
import io.muster.node.peer.PeerAuthentication;
import io.muster.node.play.LocalPeers;
import io.muster.node.play.PlayPeers;
import io.muster.node.play.TickPace;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.thread.AeronLauncher;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests a host and a session node that exchange packets over real UDP streams, as nodes do. */
class AeronPlayTest
{
    private static final String HOST = "127.0.0.1";
    private static final int SESSION_NODE = 1;
    private static final int GAME_NODE = 2;
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int OUTPUTS = 200;

    private final NodeSettings settings = new NodeSettings(
        Settings.of(null, Map.of("node.aeronDir", CommonContext.generateRandomDirName(), "node.term", "64k")), "game");
    private final MediaDriver driver = AeronLauncher.launchDriver(
        settings, PeerAuthentication.DISABLED, AeronPlayTest::fail);
    private final Aeron aeron = AeronLauncher.connect(settings, AeronPlayTest::fail);
    private final String gameEndpoint = HOST + ":" + Preflight.resolveUdpPort(HOST, 0);
    private final String sessionEndpoint = HOST + ":" + Preflight.resolveUdpPort(HOST, 0);

    private final FakeMaster master = new FakeMaster();
    private final Counters counters = new Counters();
    private final GameHost host = new GameHost(
        new GameSettings(Settings.of(null, Map.of("game.workers", "1", "game.resend", "200ms"))),
        List.of(new ScriptedGame.Type()), SystemNanoClock.INSTANCE, counters,
        new HostEnvironment(master::join,
            PlayPort.of(new PlayPeers(settings, aeron, gameEndpoint, new LocalPeers(), counters), new TickPace()),
            Runnable::run,
            Journal::off, new Random(1), new RecordingHostListener()));

    private final TestMessages messages = new TestMessages();
    private final List<String> received = new ArrayList<>();
    private PlayPeers session = sessionNode();
    private long receivedOutputSeq;

    @AfterEach
    void close()
    {
        host.close();
        CloseHelper.closeAll(session, aeron, driver);
    }

    @Test
    void shouldPlayOverRealStreamsAndContinueAfterARestartOfTheSessionNode()
    {
        master.sendEvent(master.messages.nodeUp(SESSION_NODE, NodeKind.SESSION, sessionEndpoint));
        master.sendEvent(master.messages.startInstance(GAME, "parrot", 2));
        master.sendEvent(master.messages.offerSeat(GAME, ANN, 0, "ann"));
        attach(1);

        for (int seq = 1; seq <= OUTPUTS; seq++)
        {
            input(seq);
            if (seq == OUTPUTS / 2)
            {
                crashSessionNodeFor(5);
                for (int again = 1; again <= seq; again++)
                {
                    input(again);
                }
            }
            final long expected = seq - 20;
            await("output " + expected, () -> receivedOutputSeq >= expected);
        }

        await("the last output", () -> receivedOutputSeq == OUTPUTS);
        assertEquals(OUTPUTS, host.counted().inputsApplied.get());
        send(() -> messages.seatInput(GAME, ANN, OUTPUTS + 1, OUTPUTS, new byte[]{ 'q' }));
        await("the end", () -> master.received.contains("ended 7"));
    }

    @Test
    void shouldSendARefusalToTheSessionNodeOfTheStream()
    {
        master.sendEvent(master.messages.nodeUp(SESSION_NODE, NodeKind.SESSION, sessionEndpoint));
        await("refusal of an attachment", () ->
        {
            send(() -> messages.attachSeat(SESSION_NODE, 99, ANN, 1, 0));
            return received.contains("refused INSTANCE_UNKNOWN");
        });
        received.clear();
        await("refusal of an input", () ->
        {
            send(() -> messages.seatInput(99, ANN, 1, 0, new byte[1]));
            return received.contains("refused INSTANCE_UNKNOWN");
        });
    }

    /** Crashes the session node with the packets in flight, and attaches the player to a new one. */
    private void crashSessionNodeFor(final int cycles)
    {
        session.close();
        master.sendEvent(master.messages.nodeGone(SESSION_NODE));
        for (int i = 0; i < cycles; i++)
        {
            work();
        }
        session = sessionNode();
        master.sendEvent(master.messages.nodeUp(SESSION_NODE, NodeKind.SESSION, sessionEndpoint));
        attach(2);
    }

    private PlayPeers sessionNode()
    {
        final PlayPeers peers = new PlayPeers(settings, aeron, sessionEndpoint, new LocalPeers(), new Counters());
        peers.onNodeUp(GAME_NODE, gameEndpoint);
        return peers;
    }

    private void input(final int seq)
    {
        final String text = seq % 10 == 0 ? "f" : "e" + seq;
        send(() -> messages.seatInput(GAME, ANN, seq, receivedOutputSeq, text.getBytes()));
    }

    /** Sends the packet until a reply has arrived. */
    private void attach(final int attachment)
    {
        received.clear();
        await("attachment " + attachment, () ->
        {
            send(() -> messages.attachSeat(SESSION_NODE, GAME, ANN, attachment, receivedOutputSeq));
            return received.stream().anyMatch((message) -> message.startsWith("attached"));
        });
    }

    /** Offers a packet until the publication accepts it. */
    private void send(final IntSupplier message)
    {
        await("a connection to the game node", () -> session.offer(
            GAME_NODE, messages.buffer, 0, message.getAsInt()));
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        Await.until(what + "; received " + receivedOutputSeq + " " + received, condition, this::work);
    }

    private void work()
    {
        host.doWork();
        final PacketSplitter splitter = new PacketSplitter((node, buffer, offset, length) -> onPacket(buffer, offset));
        session.poll((buffer, offset, length, header) ->
            splitter.onMessage(GAME_NODE, (MutableDirectBuffer)buffer, offset, length), 10);
    }

    private void onPacket(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() != SeatOutputDecoder.TEMPLATE_ID)
        {
            received.add(MessageSummary.of(buffer, offset));
            return;
        }

        final SeatOutputDecoder output = new SeatOutputDecoder().wrapAndApplyHeader(buffer, offset, header);
        if (output.outputSeq() == receivedOutputSeq + 1)
        {
            final int length = output.outputSeq() % 10 == 0 ? 4096 : ("e" + output.outputSeq()).length();
            assertEquals(length, output.payloadLength());
            receivedOutputSeq++;
            session.offer(GAME_NODE, messages.buffer, 0, messages.seatAck(GAME, ANN, receivedOutputSeq));
        }
    }

    private static void fail(final Throwable thrown)
    {
        throw new AssertionError(thrown);
    }
}
