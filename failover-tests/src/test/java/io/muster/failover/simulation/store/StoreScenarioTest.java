package io.muster.failover.simulation.store;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Account;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Scripted histories of the store. All invariants are checked throughout. */
class StoreScenarioTest
{
    private final StoreFeature feature = new StoreFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, feature);
    private final AccountFacet ada = feature.login();
    private final VaultSeat first = seat(ada);

    @AfterEach
    void settle()
    {
        world.nodes().forEach((node) -> node.start(0));
        feature.heal();
        feature.settle();
    }

    @Test
    void shouldLoadTheLastSaveOnAnotherNode()
    {
        final long instanceId = instanceOnTheOtherNode();
        first.grant(7);
        ada.player.leave();
        ada.player.join(instanceId);
        await(() -> ada.player.instanceId() == instanceId);

        final List<Effect> effects = feature.store.effectOnce.effects;
        assertEquals(7, loaded().balance(VaultGame.COINS));
        assertEquals(effects.get(effects.size() - 1).id, loadedSave());
    }

    @Test
    void shouldRefuseJoinsAndKeepWritesWhileTheStoreIsAway()
    {
        final AccountFacet bob = feature.login();
        feature.store.rows.setAway(true);
        final List<Effect> effects = List.of(first.grant(10), first.grant(-10), first.grant(-1));
        bob.create();
        await(() -> bob.refusal != RefusalCode.NONE);
        assertEquals(RefusalCode.STORE_AWAY, bob.refusal);
        world.run(5_000);
        assertNotEquals(0, ada.player.instanceId());

        feature.store.rows.setAway(false);
        await(() -> effects.get(2).isDelivered);
        assertEquals(List.of(RefusalCode.NONE, RefusalCode.NONE, RefusalCode.BALANCE_TOO_LOW),
            effects.stream().map((effect) -> effect.code).toList());
    }

    @Test
    void shouldFailNoJoinAndNoWriteWhenAWorldNodeDies()
    {
        final List<AccountFacet> others = Stream.generate(feature::login).limit(8).toList();
        feature.worldNodes.get(0).kill();
        others.forEach(AccountFacet::create);
        final Effect grant = first.grant(1);

        await(() -> grant.isDelivered && others.stream().allMatch((other) -> other.player.instanceId() != 0));
        assertTrue(grant.isStored());
    }

    @Test
    void shouldStoreAndReleaseFromTheSpoolOfAKilledNode()
    {
        feature.store.rows.setAway(true);
        first.grant(3);
        final Effect save = first.save();
        world.run(100);
        first.node().kill();
        await(ada.player::isFree);
        feature.store.rows.setAway(false);
        ada.create();
        world.run(500);
        assertEquals(0, ada.player.instanceId());

        first.node().start(0);
        world.await("Convergence", 1_500, () -> ada.player.instanceId() != 0, "the load waits for a lost holder");
        assertEquals(3, loaded().balance(VaultGame.COINS));
        assertEquals(save.id, loadedSave());
    }

    @Test
    void shouldFenceTheSaveButKeepTheGrantOfANodeThatReturnsTooLate()
    {
        feature.store.rows.setAway(true);
        final Effect save = first.save();
        final Effect grant = first.grant(3);
        world.run(100);
        first.node().kill();
        await(ada.player::isFree);
        feature.store.rows.setAway(false);
        final Effect newer = seat(ada).save();

        first.node().start(0);
        await(() -> grant.code != null);
        assertEquals(RefusalCode.SEAT_FENCED, save.code);
        assertTrue(grant.isStored() && newer.isStored());
    }

    @Test
    void shouldStoreTheLastSavesOfANodeThatLosesItsLease()
    {
        final long pausedMs = 3_000 + world.checker().model().settings().reclaimMs();
        first.node().pauseUntil(world.schedule().nowNs() + pausedMs * SimulatedWorld.MS);
        await(ada.player::isFree);
        seat(ada);

        assertEquals(feature.store.effectOnce.effects.get(0).id, loadedSave());
    }

    @Test
    void shouldLetOthersContinueWhileAnOwnerIsParked()
    {
        final AccountFacet bob = feature.login();
        bob.player.join(ada.player.instanceId());
        await(() -> bob.player.instanceId() != 0);
        feature.store.rows.setRejected(ada.accountId, true);
        final Effect parked = first.grant(1);
        final Effect other = feature.seats.get(bob.accountId).grant(1);
        await(() -> other.isDelivered && !first.node().spool().parked().isEmpty());
        assertNull(parked.code);

        feature.store.rows.setRejected(ada.accountId, false);
        feature.retryParked();
        await(() -> parked.isDelivered);
    }

    private VaultSeat seat(final AccountFacet account)
    {
        account.create();
        await(() -> account.player.instanceId() != 0);
        return feature.seats.get(account.accountId);
    }

    private long instanceOnTheOtherNode()
    {
        final AccountFacet bob = feature.login();
        assertNotEquals(first.node(), seat(bob).node());
        return bob.player.instanceId();
    }

    private Account loaded()
    {
        return feature.seats.get(ada.accountId).player().account();
    }

    private int loadedSave()
    {
        return Integer.parseInt(loaded().document(VaultGame.SAVES, VaultGame.DOCUMENT).text());
    }

    private void await(final BooleanSupplier condition)
    {
        world.await("Convergence", 20_000, condition, "the script does not continue");
    }
}
