package games.dungeon;

import games.dungeon.Balance.Role;
import games.dungeon.Camp.Gear;
import games.dungeon.Camp.Upgrade;
import io.muster.game.Change;
import io.muster.game.Rehearsal;
import io.muster.game.ServiceRehearsal;
import io.muster.game.Stage;
import io.muster.game.service.CallRefusal;
import io.muster.game.typed.TypedRehearsal;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

class TownTest
{
    private static final long ANN = 7;

    private final Camp camp = new Camp();
    private final ServiceRehearsal services = new ServiceRehearsal(Camp.class);
    private final Rehearsal rehearsal = new Rehearsal(new TownType(), 42, services.store());
    private final TypedRehearsal<Town.Square> town = new TypedRehearsal<>(new TownType(), rehearsal);

    @Test
    void shouldShowWhatASeatedPlayerChoosesAndBuys()
    {
        rehearsal.join(0, "ann", ANN);

        services.run(ANN, (call) -> camp.choose(call, Role.MAGE));
        services.run(ANN, (call) -> camp.buy(call, Upgrade.WEAPON, 1));
        town.tick();

        assertEquals(new Gear(Role.MAGE, 1, 0, 0), town.state().citizens.get(0).gear);
        assertEquals(10, services.store().account(ANN).balance("gold"));
    }

    @Test
    void shouldSellOnlyTheLevelThatThePlayerHasSeen()
    {
        services.run(ANN, (call) -> call.grant("gold", 10_000));
        services.run(ANN, (call) -> camp.buy(call, Upgrade.WEAPON, 1));

        final CallRefusal refusal =
            assertThrows(CallRefusal.class, () -> services.run(ANN, (call) -> camp.buy(call, Upgrade.WEAPON, 1)));

        assertEquals("OTHER_LEVEL", refusal.code());
        assertEquals(1, services.store().account(ANN).load(Gear.class).weapon());
    }

    @Test
    void shouldSellNothingWithoutTheGold()
    {
        services.run(ANN, (call) -> camp.buy(call, Upgrade.WEAPON, 1));

        final CallRefusal refusal =
            assertThrows(CallRefusal.class, () -> services.run(ANN, (call) -> camp.buy(call, Upgrade.ARMOR, 1)));

        assertEquals("BALANCE_TOO_LOW", refusal.code());
        assertEquals(0, services.store().account(ANN).load(Gear.class).armor());
    }

    @Test
    void shouldOutlastAFloodOfRequests()
    {
        rehearsal.join(0, "ann", ANN);

        for (int i = 0; i <= Stage.TRANSFERS_PER_TICK_MAX; i++)
        {
            town.input(0, "descend", Map.of("depth", 1));
        }
        town.tick();

        assertFalse(rehearsal.isOver());
    }

    @Test
    void shouldRefundATreasureMapIfNobodyGetsIn()
    {
        services.store().preset(ANN, Change.grant("gold", 100, "test"));
        services.run(ANN, camp::followMap);
        assertEquals(40, services.store().account(ANN).balance("gold"));

        services.failInstance(ANN);

        assertEquals(160, services.store().account(ANN).balance("gold"));
    }

    @Test
    void shouldOpenOnlyTheNextDepth()
    {
        rehearsal.join(0, "ann", ANN);

        town.input(0, "descend", Map.of("depth", 2));
        town.tick();
        assertNull(rehearsal.targetOf(0));

        town.input(0, "descend", Map.of("depth", 1));
        town.tick();
        assertEquals(new Dungeon.Level(1, false).instance(), rehearsal.targetOf(0));
    }
}
