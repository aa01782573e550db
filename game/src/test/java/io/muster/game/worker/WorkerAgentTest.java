package io.muster.game.worker;

import io.muster.game.instance.InstanceLimits;
import io.muster.game.instance.MasterPublisher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.muster.game.worker.WorkerFixture.LIMITS;
import static io.muster.game.worker.WorkerFixture.OUTPUTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests how a worker handles events of the master. */
class WorkerAgentTest
{
    private static final int GAME = 7;
    private static final int ANN = 11;
    private static final int BOB = 12;

    private final WorkerFixture fixture = new WorkerFixture(LIMITS);

    @BeforeEach
    void startAnInstance()
    {
        fixture.start(GAME, "parrot", 2);
        fixture.work();
        assertEquals(List.of("started " + GAME), fixture.commands());
    }

    @Test
    void shouldRejectInstancesOfUnknownTypesAndBeyondItsLimits()
    {
        fixture.start(1, "chess", 2);
        fixture.start(2, "parrot", 5);
        fixture.start(3, "parrot", 3);
        fixture.work();

        assertEquals(List.of("not started GAME_TYPE_UNKNOWN", "not started SEATS_OUT_OF_RANGE",
            "not started INSTANCE_NOT_STARTED"), fixture.commands());
        assertEquals(1, fixture.counted.instances.get());
        assertEquals("three seats are not supported", fixture.failures.get(0).getCause().getMessage());

        IntStream.range(20, 28).forEach((id) -> fixture.start(id, "parrot", 0));
        fixture.work();
        assertEquals("not started GAME_NODES_FULL", fixture.commands().get(7));
    }

    @Test
    void shouldSeatPlayersThatTheGameAccepts()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(GAME, BOB, 1, "nobody");
        fixture.offer(GAME, BOB, 0, "bob");
        fixture.offer(GAME, BOB, 2, "bob");
        fixture.offer(GAME, ANN, 1, "ann");
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(99, ANN, 0, "ann");
        fixture.work();

        assertEquals(List.of("accepted 11", "declined 12", "declined 12", "declined 12", "declined 11", "accepted 11",
            "declined 11"), fixture.commands());
        assertEquals(List.of("join 0 ann"), fixture.scriptedGame().received);
        assertEquals(1, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldFreeASeatThatTheMasterVacates()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.vacate(GAME, ANN);
        fixture.vacate(GAME, ANN);
        fixture.offer(GAME, BOB, 0, "bob");
        fixture.work();

        assertEquals(List.of("join 0 ann", "leave 0 LEFT", "join 0 bob"), fixture.scriptedGame().received);
        assertEquals(1, fixture.counted.seatsTaken.get());
    }

    @Test
    void shouldTerminateAndRemoveAStoppedInstance()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.stop(GAME);
        fixture.stop(GAME);
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.advance(200);

        assertEquals(List.of("join 0 ann", "terminate"), fixture.scriptedGame().received);
        assertEquals(List.of("accepted 11", "declined 12"), fixture.commands());
        assertEquals(0, fixture.counted.instances.get());
        assertEquals(0, fixture.counted.seatsTaken.get());
        assertTrue(fixture.scriptedGame().ticks.isEmpty());
    }

    @Test
    void shouldNotifyEachGameOnceThatItsNodeStops()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.start(8, "parrot", 4);
        fixture.draining(true);
        fixture.draining(true);
        fixture.start(9, "parrot", 4);
        fixture.advance(200);

        assertEquals(List.of("join 0 ann", "node stopping", "terminate"), fixture.scriptedGame().received);
        assertEquals(List.of("node stopping"), fixture.scriptedGames.created.get(1).received);

        fixture.draining(false);
        fixture.draining(true);
        fixture.work();
        assertEquals(List.of("node stopping", "node stopping"), fixture.scriptedGames.created.get(1).received);
    }

    @Test
    void shouldTickAtAFixedRate()
    {
        fixture.advance(1_000);

        final List<Long> ticks = fixture.scriptedGame().ticks;
        assertEquals(10, ticks.size(), 1);
        assertEquals(1, ticks.get(0));
        assertEquals(ticks.size(), ticks.get(ticks.size() - 1));
    }

    @Test
    void shouldSkipAndCountTicksAfterADelay()
    {
        fixture.advance(500);
        final int before = fixture.scriptedGame().ticks.size();
        fixture.stall(1_000);
        fixture.advance(100);

        final List<Long> ticks = fixture.scriptedGame().ticks;
        final long skipped = fixture.counted.ticksSkipped.get();
        assertEquals(9, skipped, 1);
        assertEquals(before + 2, ticks.size(), 1);
        assertEquals(ticks.size() + skipped, ticks.get(ticks.size() - 1));
    }

    @Test
    void shouldSpreadTheTicksOfItsInstancesOverTheInterval()
    {
        final WorkerFixture many = new WorkerFixture(new InstanceLimits(
            1_000, 4, OUTPUTS, LIMITS.resendNs(), LIMITS.lingerNs(), LIMITS.replyIntervalNs()));
        IntStream.range(1, 1_001).forEach((id) ->
        {
            many.start(id, "parrot", 2);
            many.work();
            many.commands();
        });

        many.advance(100);
        long before = many.counted.ticks.get();
        final List<Long> perMs = new ArrayList<>();
        for (int i = 0; i < 100; i++)
        {
            many.advance(1);
            perMs.add(many.counted.ticks.get() - before);
            before = many.counted.ticks.get();
        }
        assertTrue(perMs.stream().allMatch((ticks) -> ticks <= 16), perMs.toString());
        assertEquals(1_000, perMs.stream().mapToLong(Long::longValue).sum(), 8);
    }

    @Test
    void shouldEndOnlyTheInstanceWhoseGameThrows()
    {
        fixture.start(8, "parrot", 2);
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(8, BOB, 0, "bob");
        fixture.work();
        fixture.commands();

        fixture.input(GAME, ANN, 1, "x");
        fixture.input(8, BOB, 1, "e");
        fixture.advance(300);

        assertEquals(List.of("ended " + GAME), fixture.commands());
        assertEquals(1, fixture.counted.instances.get());
        assertEquals(List.of("join 0 bob", "input 0 e"), fixture.scriptedGames.created.get(1).received);
        assertTrue(fixture.failures.get(0).getMessage().startsWith("instance 7 of parrot ended at tick 1"));
    }

    @Test
    void shouldEndAnInstanceWhoseGameOverflowsTheStackExceedsALimitOrThrows()
    {
        for (final String input : List.of("o", "l", "s", "x"))
        {
            final WorkerFixture one = new WorkerFixture(LIMITS);
            one.start(GAME, "parrot", 2);
            one.offer(GAME, ANN, 0, "ann");
            one.input(GAME, ANN, 1, input);
            one.advance(200);
            assertEquals(List.of("started 7", "accepted 11", "ended 7"), one.commands(), input);
            assertEquals(1, one.counted.gamesFailed.get());
        }

        fixture.offer(GAME, ANN, 0, "thrower");
        fixture.work();
        assertEquals(List.of("declined 11", "ended 7"), fixture.commands());
    }

    @Test
    void shouldStartANewIncarnationWithoutInstances()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.newIncarnation(2);
        fixture.start(8, "parrot", 2);
        fixture.work();

        assertEquals(1, fixture.counted.instances.get());
        assertEquals(0, fixture.counted.seatsTaken.get());
        assertEquals("terminate", fixture.scriptedGame().received.get(1));
        final List<Integer> incarnations = new ArrayList<>();
        fixture.channel.commands().read((typeId, buffer, index, length) -> incarnations.add(typeId));
        assertEquals(List.of(1, MasterPublisher.INSTANCE_REMOVED, 2), incarnations);
    }

    @Test
    void shouldReadNoEventsWhileCommandsCannotBeSent()
    {
        final WorkerFixture backPressured = new WorkerFixture(new InstanceLimits(
            100_000, 4, OUTPUTS, LIMITS.resendNs(), LIMITS.lingerNs(), LIMITS.replyIntervalNs()));
        for (int id = 1; id < 5_000; id++)
        {
            backPressured.start(id, "chess", 2);
            backPressured.work();
        }
        final long waiting = backPressured.channel.events().size();
        final int sent = backPressured.commands().size();
        backPressured.work();

        assertTrue(waiting > 0 && sent < 5_000);
        assertTrue(backPressured.channel.events().size() < waiting);
    }

    @Test
    void shouldReportTheEndAfterAllPlayersHaveAcknowledgedTheLastOutputs()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.offer(GAME, BOB, 1, "bob");
        fixture.work();
        fixture.commands();
        fixture.attach(3, GAME, ANN, 1, 0);
        fixture.input(GAME, ANN, 1, "b!");
        fixture.input(GAME, ANN, 2, "q");
        fixture.advance(500);
        assertEquals(List.of("over 7"), fixture.commands());

        fixture.ack(GAME, ANN, 1);
        fixture.advance(500);
        assertEquals(List.of("released 11"), fixture.commands());

        fixture.attach(4, GAME, BOB, 1, 0);
        fixture.ack(GAME, BOB, 1);
        fixture.work();
        assertEquals(List.of("ended 7"), fixture.commands());
        assertEquals(0, fixture.counted.instances.get());
    }

    @Test
    void shouldReportTheEndAfterTheLingerTimeWithoutAcknowledgements()
    {
        fixture.offer(GAME, ANN, 0, "ann");
        fixture.input(GAME, ANN, 1, "b!");
        fixture.input(GAME, ANN, 2, "q");
        fixture.advance(200);
        fixture.commands();

        fixture.stall((int)TimeUnit.NANOSECONDS.toMillis(LIMITS.lingerNs()));
        fixture.advance(200);
        assertEquals(List.of("ended 7"), fixture.commands());
    }
}
