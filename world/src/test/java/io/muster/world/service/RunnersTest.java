package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ServicesOfferedDecoder;
import io.muster.codecs.ServicesOfferedEncoder;
import io.muster.codecs.Trigger;
import io.muster.world.link.AgentTasks;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RunnersTest
{
    private static final Set<Integer> NODES = Set.of(21, 22, 23);

    private final Outbox outbox = new Outbox(() -> {});
    private final Catalog catalog = new Catalog(null, outbox);
    private final AgentTasks agent = new AgentTasks(() -> {});
    private final Runners runners = new Runners(catalog, outbox, agent, 1);

    @BeforeEach
    void offer()
    {
        NODES.forEach((nodeId) -> offer(nodeId, 0));
    }

    private void offer(final int nodeId, final int roundTripMs)
    {
        final ServicesOfferedEncoder offer = new ServicesOfferedEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .version(1).nodeId(nodeId).isDeployed(BooleanType.TRUE).roundTripMs(roundTripMs);
        offer.methodsCount(1).next().trigger(Trigger.CHAT).name("").label("club.said").schedule("").zone("");
        catalog.on(new ServicesOfferedDecoder().wrapAndApplyHeader(offer.buffer(), 0, new MessageHeaderDecoder()), 0);
    }

    @Test
    void shouldUseAFarRegionOnlyWhileNoNearNodeReplies()
    {
        offer(22, 4);
        offer(23, 100);
        LongStream.range(1, 30).forEach((account) -> run(runners, account));
        assertEquals(Set.of(21, 22), Set.copyOf(receivers()));

        advance(() -> {});
        assertTrue(receivers().contains(23));
    }

    @Test
    void shouldChooseTheSameGameNodeForAnAccountOnAllWorldNodes()
    {
        final Runners other = new Runners(catalog, outbox, agent, 2);
        LongStream.range(1, 30).forEach((account) -> run(runners, account));
        final List<Integer> first = receivers();
        LongStream.range(1, 30).forEach((account) -> run(other, account));

        assertEquals(first, receivers());
        assertEquals(NODES, Set.copyOf(first));
    }

    @Test
    void shouldRepeatARunOnItsNodeWhileThatNodeIsAlive()
    {
        run(runners, 1);
        final int nodeId = receivers().get(0);

        advance(() -> runners.onOffer(nodeId));

        assertEquals(Collections.nCopies(2, nodeId), receivers());
    }

    @Test
    void shouldGiveTheRunOfASilentNodeToTheNextNode()
    {
        run(runners, 1);

        advance(() -> {});

        assertEquals(NODES, Set.copyOf(receivers()));
    }

    @Test
    void shouldWaitTenTimesAsLongForARunOfAStarvedServer()
    {
        final CompletableFuture<Run> result = run(runners, 1);

        runners.poll(TimeUnit.SECONDS.toNanos(79), true);
        assertFalse(result.isDone());
        runners.poll(TimeUnit.SECONDS.toNanos(80), true);
        assertTrue(result.isDone());
    }

    private static CompletableFuture<Run> run(final Runners node, final long accountId)
    {
        return node.run(Request.of(accountId, Trigger.CHAT, "\"hello\""), (requestId) -> (buffer, header) -> 0);
    }

    private void advance(final Runnable eachSecond)
    {
        for (int second = 1; second <= 7; second++)
        {
            agent.poll(TimeUnit.SECONDS.toNanos(second), 1);
            runners.poll(agent.nowNs(), false);
            eachSecond.run();
        }
    }

    private List<Integer> receivers()
    {
        final List<Integer> nodeIds = new ArrayList<>();
        outbox.flush((WorldBackend)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{ WorldBackend.class }, (it, method, arguments) -> nodeIds.add((Integer)arguments[0])));
        return nodeIds;
    }
}
