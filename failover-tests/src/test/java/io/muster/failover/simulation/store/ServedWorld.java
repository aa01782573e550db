package io.muster.failover.simulation.store;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CallServiceEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ServiceRepliedDecoder;
import io.muster.failover.simulation.node.SimulatedNode;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.world.SimulatedWorld;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Callable;
import io.muster.world.outside.Outside;
import io.muster.world.service.Reply;
import io.muster.world.service.Services;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scripted world with services, its backend, and the player Ada. Methods take the parameters a, b and c. */
final class ServedWorld implements PlayerFacet
{
    private static final long WAIT_MS = 60_000;
    private static final long REPEAT_MS = 10_000;

    final StoreFeature store = new StoreFeature();
    final SimulatedWorld world;
    final long ada;

    private final AccountFacet account;

    /** Far above the event numbers with which other frames begin. */
    private long callId = 1L << 40;
    private String reply;

    ServedWorld(final Class<?>... services)
    {
        this(Outside.NONE, services);
    }

    ServedWorld(final Outside outside, final Class<?>... services)
    {
        store.outside = outside;
        world = SimulatedWorld.scripted(1, store);
        world.players().addFacet((player) -> this);
        release(services);
        account = store.login();
        ada = account.accountId;
    }

    /** Restarts the game nodes with other services. */
    void release(final Class<?>... services)
    {
        final ServiceSet set = ServiceSet.load(services[0].getClassLoader(), Stream.of(services).flatMap((type) ->
            Stream.concat(Stream.of(type.getName()), Stream.of(type.getDeclaredMethods())
            .filter((it) -> it.isAnnotationPresent(Callable.class)).map((it) ->
            type.getName() + " " + it.getName() + " a b c".substring(0, 2 * it.getParameterCount() - 2)))).toList());
        store.gameNodes.forEach((node) -> node.serve(set));
        restart(store.gameNodes);
    }

    void restart(final List<? extends SimulatedNode> nodes)
    {
        nodes.forEach(SimulatedNode::kill);
        nodes.forEach((node) -> node.start(0));
        await(() -> world.nodes().stream().allMatch(SimulatedNode::isRegistered));
        world.run(500);
    }

    /** Seats Ada in a game that loads the collection of saves. */
    void sit()
    {
        account.create();
        await(() -> account.player.instanceId() != 0);
    }

    void leave()
    {
        account.player.leave();
        await(() -> account.player.instanceId() == 0 && account.player.isFree());
    }

    /** Makes a call of Ada. @return its result, or the name of its refusal. */
    String call(final String method, final long... arguments)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        reply = null;
        final int length = new CallServiceEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(++callId).attempt((short)0).writer(1).number(callId).method(method).arguments(jsonOf(arguments))
            .configs("").limit();
        // Back-pressure drops packets, so the call is repeated as by an SDK.
        for (int ms = 0; reply == null && ms < WAIT_MS; ms++)
        {
            if (ms % REPEAT_MS == 0)
            {
                account.player.send(buffer, length);
            }
            world.run(1);
        }
        await(() -> reply != null);
        return reply;
    }

    /** Makes a call of the backend, with a new key. */
    CompletableFuture<Reply> order(final long accountId, final String method, final long... arguments)
    {
        return services().call(accountId, method, jsonOf(arguments), ++callId);
    }

    private static String jsonOf(final long... arguments)
    {
        return IntStream.range(0, arguments.length).mapToObj((i) -> "\"" + (char)('a' + i) + "\":" + arguments[i])
            .collect(Collectors.joining(",", "{", "}"));
    }

    Services services()
    {
        return store.latestWorld().services();
    }

    long balance(final long owner, final String asset)
    {
        return store.rows().peek(owner).balances().getOrDefault(asset, 0L);
    }

    <T> T resultOf(final CompletableFuture<T> future)
    {
        await(future::isDone);
        return future.join();
    }

    void await(final BooleanSupplier condition)
    {
        world.await("Convergence", WAIT_MS, condition, "the script waits in vain");
    }

    @Override
    public void act(final SeededRandom random)
    {
        // The tests act.
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (templateId == ServiceRepliedDecoder.TEMPLATE_ID)
        {
            reply = new ServiceRepliedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).result();
        }
        else if (templateId == CallRefusedDecoder.TEMPLATE_ID)
        {
            reply = new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder()).code().name();
        }
    }
}
