package games.dungeon;

import games.dungeon.Balance.Role;
import games.dungeon.Camp.Progress;
import games.dungeon.Dungeon.Level;
import games.dungeon.Run.Hero;
import games.dungeon.Run.Phase;
import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.Rehearsal;
import io.muster.game.typed.TypedRehearsal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DungeonTest
{
    private static final long ANN = 7;

    private final DungeonType type = new DungeonType();
    private final Rehearsal rehearsal = new Rehearsal(type, 42, Run.SEATS, GameParameters.of(new Level(1, false)));
    private final TypedRehearsal<Run> game = new TypedRehearsal<>(type, rehearsal);
    private final Run run = game.state();
    private Hero ann;

    @BeforeEach
    void join()
    {
        rehearsal.join(0, "ann", ANN);
        ann = run.heroes.get(0);
    }

    @Test
    void shouldGiveBotsTheRolesThatThePartyLacks()
    {
        tickUntil(() -> run.phase == Phase.FIGHT);

        final List<Role> roles = new ArrayList<>();
        run.heroes.forEach((hero) -> roles.add(hero.role));
        assertEquals(List.of(Role.KNIGHT, Role.CLERIC, Role.RANGER, Role.MAGE), roles);
    }

    @Test
    void shouldBeNoFasterWithMoreInputs()
    {
        final int x = ann.x;

        for (int i = 0; i < 10; i++)
        {
            act(1, false, true);
        }
        game.tick();

        assertEquals(x + 8, ann.x);
        assertEquals(1, events("Effect").size());
    }

    @Test
    void shouldProtectARollOnlyForItsTimeIfTheClientStopsSending()
    {
        act(1, true, false);
        blastAnn();
        assertEquals(ann.hpMax, ann.hp);

        rehearsal.ticks(Dungeon.SECOND / 2);
        blastAnn();
        assertEquals(ann.hpMax - 10, ann.hp);
    }

    @Test
    void shouldLetABotReviveAFallenPlayer()
    {
        tickUntil(() -> run.phase == Phase.FIGHT);
        ann.hp = 0;

        tickUntil(() -> ann.hp > 0);

        assertEquals(Phase.FIGHT, run.phase);
    }

    @Test
    void shouldGrantOnlyOneBoonOfAnOffer()
    {
        tickUntil(() -> run.phase == Phase.CLEARED);
        final Balance.Boon second = ann.offer.get(1);

        game.input(0, "pick", Map.of("choice", 1));
        game.input(0, "pick", Map.of("choice", 0));
        game.tick();

        assertEquals(List.of(second), ann.boons);
    }

    @Test
    void shouldPayAVictoryOnceAndSendThePlayerHome()
    {
        tickUntil(() ->
        {
            ann.hp = ann.hpMax;
            if (run.phase == Phase.CLEARED)
            {
                ann.moveTo(TileMap.named(run.room).spot("exit"));
            }
            return run.isOver();
        });
        rehearsal.join(0, rehearsal.handOver(0, Destination.area("town")).withArrival(Arrival.RETURNED));
        tickUntil(() -> rehearsal.transferOf(0) != null);

        final Progress progress = rehearsal.store().account(ANN).load(Progress.class);
        assertEquals(Map.of("gold", run.gold + 25L, "runs", 1L), rehearsal.store().account(ANN).balances());
        assertEquals(List.of(1, 1), List.of(progress.deepest(), progress.relics().size()));
        assertEquals(List.of(1L), rehearsal.scores().stream().map(Rehearsal.Score::value).toList());
        assertEquals(Destination.area("town"), rehearsal.transferOf(0));
    }

    @Test
    void shouldLoseARunInWhichNobodyWalksToTheExit()
    {
        tickUntil(() -> run.phase == Phase.CLEARED);

        rehearsal.skipTicks(Dungeon.ROOM_TICKS_MAX);
        rehearsal.ticks(2);

        assertEquals(Phase.LOST, run.phase);
        assertEquals(run.gold / 2, rehearsal.store().account(ANN).balance("gold"));
        assertEquals(List.of(), rehearsal.scores());
    }

    @Test
    void shouldLetNobodyInOnceTheRunHasBegun()
    {
        tickUntil(() -> run.phase == Phase.FIGHT);

        assertFalse(rehearsal.join(1, "bob", ANN + 1));
    }

    @Test
    void shouldSendNobodyHomeBeforeTheEnd()
    {
        game.input(0, "home", Map.of());
        game.tick();

        assertNull(rehearsal.transferOf(0));
    }

    /** A standby, a move and a replay all depend on this, and the physics is the hard part. */
    @Test
    void shouldFightOnUnchangedAfterARestore()
    {
        tickUntil(() -> run.shots.size() > 0);
        rehearsal.checkRestores();

        tickUntil(() -> run.drops.size() + run.gold > 1);

        assertEquals(Phase.FIGHT, run.phase);
    }

    private void act(final int dx, final boolean isRolling, final boolean isAttacking)
    {
        game.input(0, "act", Map.of(
            "dx", dx, "dy", 0, "isRolling", isRolling, "aim", 0, "isAttacking", isAttacking, "isCasting", false));
    }

    private void blastAnn()
    {
        run.add(run.blasts, new Run.Blast(), ann).damage = 10;
        game.tick();
    }

    private List<?> events(final String name)
    {
        return game.eventsOf(0).stream().filter((event) -> event.name().equals(name)).toList();
    }

    private void tickUntil(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            assertTrue(rehearsal.currentTick() < 2 * Dungeon.ROOM_TICKS_MAX, () -> run.phase + " in " + run.room);
            rehearsal.tick();
        }
    }
}
