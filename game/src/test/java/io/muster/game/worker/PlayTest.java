package io.muster.game.worker;

import io.muster.game.instance.InstanceLimits;
import io.muster.game.output.OutputLimits;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;

import static io.muster.game.worker.WorkerFixture.LIMITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the delivery of inputs and outputs between an instance and its players: once and in order. */
class PlayTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int NODE = 3;
    private static final int OTHER_NODE = 4;

    private final WorkerFixture fixture = new WorkerFixture(LIMITS);

    @BeforeEach
    void seatAndAttachAPlayer()
    {
        fixture.start(GAME, "parrot", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.work();
        assertEquals(List.of("started 7", "accepted 11"), fixture.commands());
        assertEquals(List.of("3 attached 0"), fixture.packets());
    }

    @Test
    void shouldApplyInputsAtTheNextTickAndAcknowledgeThemWithOutputs()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.input(GAME, ANN, 2, "e2");
        fixture.work();
        assertEquals(List.of(), fixture.packets());

        fixture.advance(100);
        assertEquals(List.of("3 output 1/2 e1", "3 output 2/2 e2"), fixture.packets());
        assertEquals(List.of("join 0 ann", "input 0 e1", "input 0 e2"), fixture.scriptedGame().received);
    }

    @Test
    void shouldDropDuplicateInputsAndReplyWithTheLastNumber()
    {
        fixture.input(GAME, ANN, 1, "n");
        fixture.input(GAME, ANN, 1, "n");
        fixture.advance(200);
        fixture.input(GAME, ANN, 1, "n"); // A reply so soon would make a distant player repeat its inputs for ever.
        fixture.advance(800);
        fixture.input(GAME, ANN, 1, "n");
        fixture.advance(100);

        assertEquals(List.of("join 0 ann", "input 0 n", "nothing"), fixture.scriptedGame().received);
        assertEquals(List.of("3 attached 1", "3 attached 1"), fixture.packets());
        assertEquals(3, fixture.counted.inputsRepeated.get());
    }

    @Test
    void shouldDropLatePacketsOfAnEarlierSeatOfThePlayer()
    {
        fixture.vacate(GAME, ANN);
        fixture.messages.eventSeq = 3;
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.messages.eventSeq = 4;
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.input(GAME, ANN, 1, "e-new");
        fixture.advance(100);
        assertEquals(List.of("3 attached 0", "3 output 1/1 e-new"), fixture.packets());

        fixture.messages.eventSeq = 2;
        fixture.input(GAME, ANN, 2, "e-old");
        fixture.ack(GAME, ANN, 1);
        fixture.attach(OTHER_NODE, GAME, ANN, 1, 1);
        fixture.advance(1_200);

        assertEquals(3, fixture.counted.packetsLate.get());
        assertEquals("input 0 e-new", fixture.scriptedGame().received.get(fixture.scriptedGame().received.size() - 1));
        assertEquals(List.of("3 output 1/1 e-new"), fixture.packets(), "the output is not acknowledged yet");
    }

    @Test
    void shouldReplyToInputsOutOfOrderAtALimitedRate()
    {
        for (int seq = 5; seq < 100; seq++)
        {
            fixture.input(GAME, ANN, seq, "n");
        }
        fixture.work();
        assertEquals(List.of("3 attached 0"), fixture.packets());

        fixture.advance(60);
        fixture.input(GAME, ANN, 5, "n");
        fixture.work();
        assertEquals(List.of("3 attached 0"), fixture.packets());
        assertEquals(List.of("join 0 ann"), fixture.scriptedGame().received);
        assertEquals(96, fixture.counted.inputsOutOfOrder.get());
    }

    @Test
    void shouldRejectInputsBeyondTheLimitPerTick()
    {
        for (int seq = 1; seq <= 6; seq++)
        {
            fixture.input(GAME, ANN, seq, "n" + seq);
        }
        fixture.work();
        assertEquals(List.of("1 refused INPUTS_TOO_MANY"), fixture.packets());

        fixture.advance(100);
        fixture.input(GAME, ANN, 5, "n5");
        fixture.advance(100);
        assertEquals("input 0 n5", fixture.scriptedGame().received.get(9));
    }

    @Test
    void shouldRejectAnInputThatIsTooLong()
    {
        fixture.input(GAME, ANN, 1, 0, new byte[1025]);
        fixture.work();

        assertEquals(List.of("1 refused PAYLOAD_TOO_LARGE"), fixture.packets());
    }

    @Test
    void shouldRejectPacketsOfUnseatedUsersAndForUnknownInstances()
    {
        fixture.input(GAME, 99, 1, "n");
        fixture.attach(NODE, GAME, 99, 1, 0);
        fixture.input(GAME, 0, 1, "n");
        fixture.attach(NODE, 98, ANN, 1, 0);
        fixture.input(98, ANN, 1, "n");
        fixture.work();
        assertEquals(List.of("1 refused NOT_SEATED", "3 refused NOT_SEATED", "1 refused NOT_SEATED",
            "3 refused INSTANCE_UNKNOWN", "1 refused INSTANCE_UNKNOWN"), fixture.packets());

        fixture.stop(GAME);
        fixture.work();
        fixture.attach(NODE, GAME, ANN, 2, 0);
        fixture.ack(GAME, ANN, 1);
        fixture.detach(GAME, ANN, 2);
        fixture.work();
        assertEquals(List.of("3 refused INSTANCE_ENDED"), fixture.packets());
    }

    @Test
    void shouldSendUnacknowledgedOutputsAgainAfterASecond()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.input(GAME, ANN, 2, "e2");
        fixture.advance(100);
        fixture.ack(GAME, ANN, 1);
        fixture.packets();

        fixture.advance(980);
        assertEquals(List.of(), fixture.packets());
        fixture.advance(120);
        assertEquals(List.of("3 output 2/2 e2"), fixture.packets());

        fixture.ack(GAME, ANN, 2);
        fixture.advance(3_000);
        assertEquals(List.of(), fixture.packets());
        assertEquals(1, fixture.counted.outputResends.get());
    }

    @Test
    void shouldBufferOutputsOfADetachedPlayerUntilItIsAttachedAgain()
    {
        fixture.detach(GAME, ANN, 1);
        fixture.input(GAME, ANN, 1, "e1");
        fixture.input(GAME, ANN, 2, "e2");
        fixture.advance(2_000);
        assertEquals(List.of(), fixture.packets());

        fixture.attach(OTHER_NODE, GAME, ANN, 2, 1);
        fixture.work();
        assertEquals(List.of("4 attached 2", "4 output 2/2 e2"), fixture.packets());
    }

    @Test
    void shouldIgnoreAttachmentsWithALowerNumber()
    {
        fixture.attach(OTHER_NODE, GAME, ANN, 2, 0);
        fixture.attach(NODE, GAME, ANN, 1, 0);
        fixture.detach(GAME, ANN, 1);
        fixture.input(GAME, ANN, 1, "e1");
        fixture.advance(100);
        assertEquals(List.of("4 attached 0", "4 output 1/1 e1"), fixture.packets());

        fixture.detach(GAME, ANN, 3);
        fixture.attach(OTHER_NODE, GAME, ANN, 2, 0);
        fixture.input(GAME, ANN, 2, "e2");
        fixture.advance(100);
        assertEquals(List.of(), fixture.packets());
    }

    @Test
    void shouldRetryOutputsWhileTheRingBufferIsFull()
    {
        final UnsafeBuffer junk = new UnsafeBuffer(new byte[8]);
        while (fixture.channel.toPlayers().write(9, junk, 0, junk.capacity()))
        {
            Thread.onSpinWait();
        }
        fixture.input(GAME, ANN, 1, "e1");
        fixture.advance(100);
        assertTrue(fixture.counted.outputsBackPressured.get() > 0);

        fixture.packets();
        fixture.advance(100);
        assertEquals(List.of("3 output 1/1 e1"), fixture.packets());
    }

    @Test
    void shouldSpreadBufferedOutputsOverSeveralTicksAfterAReconnect()
    {
        final WorkerFixture highLimit = new WorkerFixture(new InstanceLimits(
            8, 64, new OutputLimits(256 * 1024, 256 * 1024, 1 << 30),
            LIMITS.resendNs(), LIMITS.lingerNs(), LIMITS.replyIntervalNs()));
        highLimit.start(GAME, "parrot", 2);
        highLimit.offer(GAME, ANN, 0, "ann");
        for (int seq = 1; seq <= 40; seq++)
        {
            highLimit.input(GAME, ANN, seq, "f");
        }
        highLimit.advance(200);
        highLimit.attach(NODE, GAME, ANN, 1, 0);
        highLimit.work();
        assertEquals(5, highLimit.packets().size(), 1);

        highLimit.advance(100);
        assertEquals(4, highLimit.packets().size(), 1);
        highLimit.advance(800);
        assertEquals(32, highLimit.packets().size(), 2);
    }

    @Test
    void shouldRemoveAPlayerWithTooManyUnacknowledgedOutputs()
    {
        for (int seq = 1; seq <= 4; seq++)
        {
            fixture.input(GAME, ANN, seq, "f");
        }
        fixture.advance(100);

        assertEquals(List.of("released 11"), fixture.commands());
        assertEquals("leave 0 USER_GONE", fixture.scriptedGame().received.get(
            fixture.scriptedGame().received.size() - 1));
        assertTrue(fixture.packets().contains("3 refused OUTPUTS_OVERRUN"));
        assertEquals(1, fixture.counted.seatsOverrun.get());
        assertEquals(0, fixture.counted.seatsTaken.get());
        assertEquals(1, fixture.counted.instances.get());
    }

    @Test
    void shouldFreeTheSeatOfAPlayerThatTheGameReleases()
    {
        fixture.input(GAME, ANN, 1, "r");
        fixture.input(GAME, ANN, 2, "e");
        fixture.advance(100);
        fixture.input(GAME, ANN, 3, "e");
        fixture.work();

        assertEquals(List.of("released 11"), fixture.commands());
        assertEquals(List.of("join 0 ann", "input 0 r", "leave 0 RELEASED"), fixture.scriptedGame().received);
        assertEquals(List.of("1 refused NOT_SEATED"), fixture.packets());
    }

    @Test
    void shouldRestartNumbersForTheNextPlayerOfASeat()
    {
        fixture.input(GAME, ANN, 1, "e1");
        fixture.advance(100);
        fixture.input(GAME, ANN, 2, "e2");
        fixture.vacate(GAME, ANN);
        fixture.offer(GAME, 12, 0, "bob");
        fixture.attach(NODE, GAME, 12, 1, 0);
        fixture.work();
        fixture.packets();

        fixture.input(GAME, 12, 1, "eb");
        fixture.advance(100);
        assertEquals(List.of("3 output 1/1 eb"), fixture.packets());
        assertFalse(fixture.scriptedGame().received.contains("input 0 e2"));
    }

    @Test
    void shouldCountAcknowledgementsOfOutputsThatWereNeverSent()
    {
        fixture.ack(GAME, ANN, 1);
        fixture.ack(GAME, ANN, Long.MAX_VALUE);
        fixture.ack(GAME, ANN, -1);
        fixture.ack(GAME, ANN, Long.MIN_VALUE);
        fixture.input(GAME, ANN, 1, "e1");
        fixture.advance(100);

        assertEquals(2, fixture.counted.acksMalformed.get());
        assertEquals(List.of("3 output 1/1 e1"), fixture.packets());
    }

    /**
     * The network loses, duplicates and reorders packets, and the player reconnects. Every output arrives once and in
     * order.
     */
    @Test
    void shouldDeliverOnceAndInOrderOverAnUnreliableNetwork()
    {
        final long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + 30; seed++)
        {
            final Random random = new Random(seed);
            final LossyNetworkPlayer player = new LossyNetworkPlayer(GAME, ANN + seed, random);
            final WorkerFixture other = new WorkerFixture(LIMITS);
            other.start(GAME, "parrot", 2);
            other.offer(GAME, ANN + seed, 1, "ann");
            for (int step = 0; step < 4_000 && !player.isDone(); step++)
            {
                player.step(other);
                other.advance(10);
            }
            assertTrue(player.isDone(), "seed " + seed + ": " + player);
            assertEquals(List.of(), player.failures(), "seed " + seed);
            assertEquals(LossyNetworkPlayer.INPUTS + 1, other.scriptedGame().received.size(), "seed " + seed);
        }
    }
}
