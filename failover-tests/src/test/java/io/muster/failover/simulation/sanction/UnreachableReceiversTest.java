package io.muster.failover.simulation.sanction;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CallServiceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NoticesReadDecoder;
import io.muster.codecs.ReadNoticesEncoder;
import io.muster.codecs.ServiceRepliedDecoder;
import io.muster.codecs.world.StoreLimits;
import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.Stage;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rows of docs/reference/sanctions.md about services and trades. Ada blocks Bob. */
class UnreachableReceiversTest implements PlayerFacet, SimulatedFeature
{
    private static final long NOBODY = 4_711_000;
    private static final long CLEO = 4_712_000;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final StoreFeature store = new StoreFeature();
    private final Queue<Consumer<Stage>> steps = new ArrayDeque<>();
    private final SimulatedWorld world;
    private final SimulatedPlayer ada;
    private final SimulatedPlayer bob;
    private final long adaId;
    private final long bobId;

    /** Above the call ids of other facets. */
    private long callId = 1L << 40;
    private String reply;

    enum Act
    {
        GIVE, OFFER, ACCEPT, POKE, FLOWERS, MAIL, UNPACK, SHARE, BUY, ASK, ORDER
    }

    @Service
    static final class Post
    {
        @Notice
        record Poke()
        {
        }

        record Later(Act act, long other, long offer)
        {
        }

        @On(Hook.ACCOUNT_CREATED)
        void welcome(final Call call)
        {
            call.grant("gold", 10);
        }

        @Callable
        long now(final Call call, final Act act, final long other, final long offer)
        {
            switch (act)
            {
                case GIVE -> call.transfer(other, "gold", 1);
                case ACCEPT -> call.accept(other, offer);
                case POKE -> IntStream.range(0, 40).forEach((i) -> call.notify(other, new Poke()));
                case ASK -> call.require(call.canReach(other), "AWAY");
                case UNPACK -> call.grant("gold", 1);
                case SHARE -> LongStream.of(other, NOBODY, CLEO).forEach((id) ->
                {
                    call.transfer(id, "gold", 2);
                    call.notify(id, new Poke());
                    call.send(id, new Later(Act.UNPACK, 0, 0));
                });
                case ORDER ->
                {
                    call.transfer(CLEO, "gold", 1);
                    call.send(other, new Later(Act.UNPACK, 0, 0));
                }
                case FLOWERS ->
                {
                    call.spend("gold", 1);
                    call.notify(other, new Poke());
                }
                case MAIL, BUY ->
                {
                    call.spend("gold", 1);
                    call.send(act == Act.MAIL ? other : NOBODY, new Later(Act.UNPACK, 0, 0));
                }
                default ->
                {
                    return call.offer(other, Map.of("gold", 1L), Map.of("gold", 3L), call.nowMs() + 600_000);
                }
            }
            return 0;
        }

        @Callable
        void later(final Call call, final Act act, final long other, final long offer)
        {
            call.schedule(act.name(), call.nowMs(), new Later(act, other, offer));
        }

        @On(Hook.TIMER)
        void fire(final Call call, final Later it)
        {
            now(call, it.act, it.other, it.offer);
        }
    }

    UnreachableReceiversTest()
    {
        store.addToGame((stage) -> Optional.ofNullable(steps.poll()).ifPresent((it) -> it.accept(stage)));
        store.bans().remove(NOBODY);
        world = SimulatedWorld.scripted(1, store, this);
        ada = world.players().add();
        bob = world.players().add();
        adaId = store.accountOf(ada);
        bobId = store.accountOf(bob);
        world.await("Convergence", 10_000, () -> ada.isFree() && bob.isFree(), "a player cannot log in");
        world.run(1_500);
        call(ada, "now", Act.GIVE, bobId, "0");
        call(bob, "now", Act.GIVE, adaId, "0");
        assertGold(10, 10);
    }

    @Test
    void shouldRefuseWhatWouldCostTheSenderAndDropTheRest()
    {
        ScriptedSanction.BLOCK.impose(world, store, bob, ada);

        for (final Act act : List.of(Act.GIVE, Act.OFFER, Act.MAIL, Act.FLOWERS))
        {
            assertEquals("RECEIVER_FULL", call(bob, "now", act, adaId, "0"));
            assertEquals("RECEIVER_UNKNOWN", call(bob, "now", act, NOBODY, "0"));
        }
        assertEquals("0", call(bob, "now", Act.POKE, adaId, "0"));
        assertGold(10, 10);
        assertEquals(0, storedNotices(adaId));
        assertEquals(List.of("CALL_DECLINED", "CALL_DECLINED", "0"),
            Stream.of(adaId, NOBODY, CLEO).map((id) -> call(bob, "now", Act.ASK, id, "0")).toList());

        call(bob, "now", Act.BUY, 0, "0");
        assertGold(10, 9);
        call(ada, "now", Act.GIVE, bobId, "0");
        assertGold(9, 10);
    }

    @Test
    void shouldReturnASendThatATransferHasPaidFor()
    {
        call(bob, "now", Act.ORDER, NOBODY, "0");
        assertGold(10, 9);

        final CompletableFuture<List<String>> kinds =
            store.latestWorld().services().work().of(bobId, 0, 10).thenApply((it) -> it.findValuesAsText("kind"));
        world.await("Convergence", 1_000, kinds::isDone, "the store does not reply");
        assertEquals(List.of("returned"), kinds.join());
    }

    @Test
    void shouldStopTheOffersAndNoticesFromBeforeABlock()
    {
        final String ofAda = call(ada, "now", Act.OFFER, bobId, "0");
        final String ofBob = call(bob, "now", Act.OFFER, adaId, "0");
        call(bob, "now", Act.POKE, adaId, "0");
        assertGold(9, 9);
        call(ada, "now", Act.FLOWERS, adaId, "0");

        ScriptedSanction.BLOCK.impose(world, store, bob, ada);

        assertEquals("OFFER_UNKNOWN", call(bob, "now", Act.ACCEPT, adaId, ofAda));
        assertEquals("FRIEND_BLOCKED", call(ada, "now", Act.ACCEPT, bobId, ofBob));
        assertEquals("FRIEND_BLOCKED", call(ada, "now", Act.OFFER, bobId, "0"));
        call(bob, "later", Act.ACCEPT, adaId, ofAda);
        assertGold(8, 9);
        assertEquals(41, storedNotices(adaId));
        assertEquals("1 notices",
            send(ada, new ReadNoticesEncoder().wrapAndApplyHeader(buffer, 0, header).handled(0).limit()));
    }

    @Test
    void shouldLetATimerReachTheOthersAndReturnTheRest()
    {
        ScriptedSanction.BLOCK.impose(world, store, bob, ada);

        Stream.of(Act.SHARE, Act.GIVE, Act.MAIL).forEach((act) -> call(bob, "later", act, adaId, "0"));

        assertGold(10, 8);
        assertEquals(List.of(13L, 0L), List.of(goldOf(CLEO), goldOf(NOBODY)));
        assertEquals(List.of(1L, 0L), List.of(storedNotices(CLEO), storedNotices(adaId)));
    }

    @Test
    void shouldRefundTheTradeOfAGameThatWouldPayTheBlocker()
    {
        ada.create(GameTypes.bytesOf("vault"));
        world.await("Convergence", 5_000, () -> ada.instanceId() != 0, "ada has no seat");
        bob.join(ada.instanceId());
        world.await("Convergence", 5_000, () -> bob.instanceId() != 0, "bob has no seat");
        ScriptedSanction.BLOCK.impose(world, store, bob, ada);

        steps.add((it) -> it.trade(it.player(1), Map.of("gold", 4L), it.player(0), Map.of(), "gift"));
        steps.add((it) -> it.trade(it.player(0), Map.of("gold", 1L), it.player(1), Map.of("gold", 3L), "swap"));
        steps.add((it) -> it.trade(it.player(0), Map.of("gold", 1L), it.player(1), Map.of(), "gift"));

        assertGold(9, 11);
    }

    private void assertGold(final long ofAda, final long ofBob)
    {
        world.run(2_500);
        assertEquals(List.of(ofAda, ofBob), List.of(goldOf(adaId), goldOf(bobId)));
    }

    private long goldOf(final long accountId)
    {
        return store.rows().peek(accountId).balances().getOrDefault("gold", 0L);
    }

    private long storedNotices(final long accountId)
    {
        final CompletableFuture<ListPage> page =
            store.rows().page(new ListKey(accountId, StoreLimits.NOTICES), ListRange.NONE);
        world.await("Convergence", 1_000, page::isDone, "the store does not reply");
        return page.join().last();
    }

    /** Returns the JSON of the result, or the name of the refusal. */
    private String call(
        final SimulatedPlayer caller, final String method, final Act act, final long other, final String offer)
    {
        return send(caller, new CallServiceEncoder().wrapAndApplyHeader(buffer, 0, header).writer(1).number(callId)
            .method("post." + method)
            .arguments("{\"act\":\"" + act + "\",\"other\":\"" + other + "\",\"offer\":" + offer + "}")
            .configs("").limit());
    }

    /** Repeats the call as an SDK does, since back-pressure drops packets. */
    private String send(final SimulatedPlayer caller, final int length)
    {
        reply = null;
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, ++callId, ByteOrder.LITTLE_ENDIAN);
        for (int attempt = 0; attempt < 50 && reply == null; attempt++)
        {
            caller.send(buffer, length);
            world.run(100);
        }
        assertTrue(reply != null, "a call has no reply");
        return reply;
    }

    @Override
    public List<String> invariantNames()
    {
        return List.of();
    }

    @Override
    public void join(final SimulatedWorld newWorld)
    {
        final String post = Post.class.getName();
        final ServiceSet services = ServiceSet.load(Post.class.getClassLoader(),
            List.of(post, post + " now act other offer", post + " later act other offer"));
        newWorld.nodes().stream().filter(SimulatedGameNode.class::isInstance)
            .forEach((node) -> ((SimulatedGameNode)node).serve(services));
        newWorld.players().addFacet((player) -> this);
    }

    @Override
    public void act(final SeededRandom random)
    {
        // The tests act.
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        final MessageHeaderDecoder head = new MessageHeaderDecoder();
        reply = switch (templateId)
        {
            case CallRefusedDecoder.TEMPLATE_ID ->
                new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, head).code().name();
            case ServiceRepliedDecoder.TEMPLATE_ID ->
                new ServiceRepliedDecoder().wrapAndApplyHeader(frame, 0, head).result();
            case NoticesReadDecoder.TEMPLATE_ID ->
                new NoticesReadDecoder().wrapAndApplyHeader(frame, 0, head).notices().count() + " notices";
            default -> reply;
        };
    }
}
