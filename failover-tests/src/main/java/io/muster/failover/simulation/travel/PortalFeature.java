package io.muster.failover.simulation.travel;

import io.muster.codecs.CallServiceEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.world.Owners;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.runner.JsonValues;
import io.muster.game.runner.ServiceSet;
import io.muster.world.store.Document;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Players that buy dungeons from the {@link Portal}. Each paid order ends with either seats or one refund. */
public final class PortalFeature implements SimulatedFeature
{
    private static final long SETTLE_MAX_MS = 120_000;
    private static final long FIRST_CALL_ID = 2_000L << 32;
    private static final ServiceSet SERVICES = ServiceSet.load(Portal.class.getClassLoader(),
        List.of(Portal.class.getName(), Portal.class.getName() + " open order isParty isBroken"));

    private final StoreFeature store;
    private final TravelFeature travel;
    private SimulatedWorld world;
    private int calls;

    /** Both features must join the world before this one. */
    public PortalFeature(final StoreFeature store, final TravelFeature travel)
    {
        this.store = store;
        this.travel = travel;
        store.useWallClock();
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of();
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        world = newWorld;
        world.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .forEach((node) -> ((SimulatedGameNode)node).serve(SERVICES));
        world.players().addFacet((player) -> new PlayerFacet()
        {
            @Override
            public void act(final SeededRandom random)
            {
                if (store.accountOf(player) != 0 && random.perMille(500))
                {
                    order(player, random.perMille(500), random.perMille(100));
                }
            }

            @Override
            public void onFrame(final int templateId, final DirectBuffer frame)
            {
                // The store tells which calls were applied.
            }
        });
    }

    /** Lets a player with an account buy a dungeon. The call is sent twice, as after a lost reply. */
    public void order(final SimulatedPlayer player, final boolean isParty, final boolean isBroken)
    {
        calls++;
        for (short attempt = 0; attempt < 2; attempt++)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            player.send(buffer, new CallServiceEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .callId(FIRST_CALL_ID + calls).attempt(attempt).writer(store.accountOf(player)).number(calls)
                .method("portal.open").arguments("{\"order\":\"o" + calls +
                "\",\"isParty\":" + isParty + ",\"isBroken\":" + isBroken + "}").configs("").limit());
        }
    }

    @Override
    public void settle()
    {
        world.await("GroupTravelsWhole", SETTLE_MAX_MS, () -> store.rows().dueOwners(Long.MAX_VALUE - 1, 2).join()
            .stream().noneMatch(Owners::isAccount), "an order still waits");
        for (final SimulatedPlayer player : world.players().players())
        {
            final Portal.Receipts orders = ordersOf(player);
            for (final String order : orders.paid())
            {
                final boolean isSeated = travel.invariant.orders.getOrDefault(order, false);
                GroupTravelsWhole.check(Collections.frequency(orders.refunded(), order) == (isSeated ? 0 : 1),
                    order + (isSeated ? " has" : " has not") + " led to a seat, and the book is " + orders);
            }
        }
    }

    /** Returns the number of refunds that a player has got. */
    public int refundsOf(final SimulatedPlayer player)
    {
        return ordersOf(player).refunded().size();
    }

    private Portal.Receipts ordersOf(final SimulatedPlayer player)
    {
        final long accountId = store.accountOf(player);
        return (accountId == 0 ? Stream.<Document>empty() : store.rows().peek(accountId).documents().stream())
            .filter((it) -> it.collection() == Keyword.of("receipts")).findFirst()
            .map((it) -> JsonValues.read(new String(it.contents(), StandardCharsets.UTF_8), Portal.Receipts.class))
            .orElse(new Portal.Receipts(List.of(), List.of()));
    }
}
