package io.muster.bots;

import io.muster.bots.bot.BotRun;
import io.muster.client.fake.FakeServers;
import io.muster.client.fake.FakeSessionNode;
import io.muster.client.fake.SimulatedClock;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.bot.BotScript;
import io.muster.game.bot.BotSeat;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Careless scripts, with fake servers. */
class BotPlayerTest
{
    private final FakeServers servers = new FakeServers(1);
    private final SimulatedClock clock = new SimulatedClock();
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private PlayerSimulation simulation;

    @AfterEach
    void close()
    {
        simulation.close();
        servers.close();
    }

    @Test
    void shouldDropTheInputsOfAClosedSeatAndEndWithTheLastScript()
    {
        start(1, (bot) ->
        {
            final BotSeat seat = bot.joinOrCreate("tag", new byte[0]);
            seat.leave();
            assertFalse(seat.isOpen());
            seat.send(new byte[32]);
        });

        assertEquals(PlayerSimulationResult.OK, verdict());
        assertEquals(0, simulation.result().inputsSent());
        assertEquals(0, servers.users.size());
    }

    @Test
    void shouldKeepTheNewestInputWhileTheGameAcknowledgesNone()
    {
        final CompletableFuture<BotSeat> seat = new CompletableFuture<>();
        start(1, (bot) ->
        {
            seat.complete(bot.joinOrCreate("arena", new byte[0]));
            bot.await("the end of the test", reached::isDone);
        });
        await(seat::isDone);
        final byte[] move = new byte[32];
        new ArenaMoveEncoder().wrapAndApplyHeader(new UnsafeBuffer(move), 0, new MessageHeaderEncoder());

        for (int i = 0; i < 100; i++)
        {
            seat.join().send(move);
            simulation.poll(clock.cycle());
        }
        final long endNs = clock.nowNs() + TimeUnit.SECONDS.toNanos(10);
        await(() -> servers.user().inputsGiven.size() > 64 || clock.nowNs() > endNs);

        assertEquals(65, servers.user().inputsGiven.size());
    }

    @Test
    void shouldFailTheRunWithTheCodeOfAnUncaughtRefusal()
    {
        servers.roomRefusals.add(RefusalCode.CREATE_FORBIDDEN);
        start(1, (bot) -> bot.joinOrCreate("tag", new byte[0]));

        assertTrue(verdict().matches(
            "the script has failed for 1 bots; bot-.*: a seat in tag was refused with CREATE_FORBIDDEN"), verdict());
    }

    @Test
    void shouldAskAgainWhileItsBlocksAreUnknown()
    {
        servers.roomRefusals.add(RefusalCode.BLOCKS_UNKNOWN);

        start(1, (bot) -> assertTrue(bot.joinOrCreate("tag", new byte[0]).isOpen()));

        assertEquals(PlayerSimulationResult.OK, verdict());
    }

    @Test
    void shouldKeepWaitingForATicketWhoseMatchesFailOnTheWay()
    {
        start(1, (bot) ->
        {
            bot.joinOrCreate("tag", new byte[0]);
            bot.queue("duel", Map.of());
            reached.complete(null);
            bot.awaitSeat("duel");
        });
        await(reached::isDone);

        servers.failMatch(servers.user(), RefusalCode.INSTANCE_UNAVAILABLE);
        servers.failMatch(servers.user(), RefusalCode.INSTANCE_UNAVAILABLE);
        servers.endTicket(servers.user(), RefusalCode.TICKET_TIMED_OUT);

        assertTrue(verdict().contains("the ticket was refused with TICKET_TIMED_OUT"), verdict());
        assertEquals(0, simulation.result().tickets().matched);
    }

    @Test
    void shouldEnterTheAreaOnlyIfTheSeatHasEndedWithoutATransfer()
    {
        start(1, (bot) ->
        {
            final BotSeat first = bot.enter("town");
            assertSame(first, bot.awaitSeatOrEnter("connect-four", "town"));
            first.leave();

            assertTrue(bot.awaitSeatOrEnter("connect-four", "town").isOpen());
        });

        assertEquals(PlayerSimulationResult.OK, verdict());
    }

    @Test
    void shouldReportDifferentResultsOfOneInstance()
    {
        start(1, (bot) ->
        {
            final BotSeat seat = bot.joinOrCreate("tag", new byte[0]);
            seat.finish("won");
            seat.finish("lost");
        });

        assertTrue(verdict().contains("games received different results"), verdict());
    }

    @Test
    void shouldEndAScriptThatIgnoresTheEndOfTheRunAndCatchesEveryException()
    {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        start(1, (bot) ->
        {
            while (reached.complete(null) || !ended.isDone())
            {
                try
                {
                    bot.sleep(3_600_000);
                }
                catch (final Exception ignore)
                {
                    // As careless code does.
                }
                finally
                {
                    ended.complete(null);
                }
            }
        });
        await(reached::isDone);

        simulation.stopPlaying();

        await(ended::isDone);
        verdict();
        assertEquals(0, servers.users.size());
    }

    @Test
    void shouldLogOutAndReportAScriptThatNeverReturnsToItsBot()
    {
        final CompletableFuture<Void> release = new CompletableFuture<>();
        start(1, (bot) ->
        {
            reached.complete(null);
            release.join();
        });
        await(reached::isDone);

        simulation.stopPlaying();

        assertTrue(verdict().contains("the script does not end"), verdict());
        assertEquals(0, servers.users.size());
        release.complete(null);
    }

    private void start(final int players, final BotScript script)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.players = players;
        settings.bots = new BotRun("Test", () -> script);
        settings.gamesMin = 0;
        settings.finishMaxNs = TimeUnit.MILLISECONDS.toNanos(10);
        settings.sessionNodes = servers.nodes.stream().map(FakeSessionNode::address).toList();
        simulation = new PlayerSimulation(settings);
    }

    private String verdict()
    {
        await(simulation::isDone);
        return simulation.result().verdict();
    }

    private void await(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            servers.poll(clock.cycle());
            simulation.poll(clock.nowNs());
        }
    }
}
