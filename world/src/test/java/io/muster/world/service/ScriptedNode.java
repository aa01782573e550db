package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRanDecoder;
import io.muster.codecs.CallRanEncoder;
import io.muster.codecs.EffectKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RunCallDecoder;
import io.muster.codecs.ServicesOfferedDecoder;
import io.muster.codecs.ServicesOfferedEncoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Outbox;
import io.muster.world.link.SentMessages;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Store;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.EpochClock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The services of a world node without threads, and a game node whose runs a test writes. */
final class ScriptedNode
{
    static final long BAG = Keyword.of("bag");
    static final Request BUY = buy(1);

    final List<Input> runs = new ArrayList<>();
    final ServiceParts parts;
    Function<Input, Run> method;
    long nowNs;

    /** The contents of a RunCall. @param documents of the collection BAG. */
    record Input(
        Trigger trigger, String arguments, Map<String, Long> balances, boolean isWhole, Map<String, String> documents,
        boolean hasFacts, String key)
    {
    }

    ScriptedNode(final Store store, final EpochClock clock, final long seed)
    {
        this(store, clock, seed, 0);
    }

    /** @param accounts the number of the accounts that a visit finds. */
    ScriptedNode(final Store store, final EpochClock clock, final long seed, final long accounts)
    {
        this(store, new ServiceEnvironment(1, clock, new Random(seed)), accounts);
    }

    ScriptedNode(final Store store, final ServiceEnvironment environment, final long accounts)
    {
        final Profiles profiles = new Profiles()
        {
            @Override
            public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
            {
                return Profiles.NONE.byIds(accountIds);
            }

            @Override
            public CompletableFuture<Optional<Profile>> byName(final String name)
            {
                return Profiles.NONE.byName(name);
            }

            @Override
            public CompletableFuture<List<Long>> idsAfter(final long accountId, final int idsMax)
            {
                return Futures.of(LongStream.rangeClosed(accountId + 1, accounts).limit(idsMax).boxed().toList());
            }
        };
        parts = new ServiceParts(store, new Outbox(() -> {}), new Services.Neighbours(profiles, null, null, null),
            environment);
    }

    static Request buy(final long number)
    {
        return new Request(1, Trigger.PLAYER, "buy", "{}", Request.CALLS, number, null, null, false, null);
    }

    static Run ran(final String result, final Run.Effect... effects)
    {
        return new Run(RefusalCode.NONE, result, List.of(effects), false, 2);
    }

    static Run refused(final RefusalCode code, final String text)
    {
        return new Run(code, text, List.of(), false, 2);
    }

    static Run.Effect add(final String asset, final long amount)
    {
        return new Run.Effect(EffectKind.ADD, 0, asset, 0, amount, new byte[0]);
    }

    static Run.Effect inBag(final EffectKind kind, final String name, final String contents)
    {
        return new Run.Effect(kind, BAG, name, 0, 0, contents.getBytes(UTF_8));
    }

    /** Offers the method {@code buy} for each trigger that has a name, and the others as hooks. */
    ScriptedNode offering(final Trigger... triggers)
    {
        final ServicesOfferedEncoder offer = new ServicesOfferedEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
            .version(1).nodeId(2).isDeployed(BooleanType.TRUE);
        final ServicesOfferedEncoder.MethodsEncoder methods = offer.methodsCount(triggers.length);
        Stream.of(triggers).forEach((it) -> methods.next().trigger(it)
            .name(Set.of(Trigger.PLAYER, Trigger.TIMER, Trigger.ASKED).contains(it) ? "buy" : "").label("shop." + it)
            .schedule("").zone(""));
        parts.catalog.on(
            new ServicesOfferedDecoder().wrapAndApplyHeader(offer.buffer(), 0, new MessageHeaderDecoder()), 0);
        return this;
    }

    /** Runs one task of the agent, or else the methods. @return false if there was nothing to do. */
    boolean step()
    {
        if (parts.agent.poll(nowNs, 1) > 0)
        {
            return true;
        }
        final List<DirectBuffer> sent = method == null ? List.of() : SentMessages.of(parts.outbox);
        sent.stream().filter((it) -> FrameSchema.templateId(it, 0) == RunCallDecoder.TEMPLATE_ID)
            .forEach((it) -> answer(new RunCallDecoder().wrapAndApplyHeader(it, 0, new MessageHeaderDecoder())));
        return !sent.isEmpty();
    }

    /** Works until nothing is left to do at the present time. */
    void settle()
    {
        for (int steps = 0; step(); steps++)
        {
            assertTrue(steps < 100_000, "the node does not come to rest");
        }
    }

    <T> T resultOf(final CompletableFuture<T> future)
    {
        settle();
        assertTrue(future.isDone(), "the step still waits");
        return future.join();
    }

    private void answer(final RunCallDecoder call)
    {
        final Map<String, Long> balances = new HashMap<>();
        final Map<String, String> documents = new HashMap<>();
        final Set<Long> whole = new HashSet<>();
        call.balances().forEach((it) -> balances.put(it.asset(), it.amount()));
        call.collections().forEach((it) -> whole.add(it.collection()));
        call.documents().forEach((it) ->
        {
            final String name = it.name();
            final byte[] contents = new byte[it.contentsLength()];
            it.getContents(contents, 0, contents.length);
            whole.add(it.collection() == StoreLimits.SERVICES ? it.collection() : 0);
            documents.putAll(it.collection() == BAG ? Map.of(name, new String(contents, UTF_8)) : Map.of());
        });
        call.skipName();
        final String arguments = call.arguments();
        final byte[] key = new byte[call.keyLength()];
        call.getKey(key, 0, key.length);
        runs.add(new Input(call.trigger(), arguments, balances, whole.contains(BAG), documents,
            whole.contains(StoreLimits.SERVICES), Arrays.toString(key)));

        final Run run = method.apply(runs.getLast());
        final CallRanEncoder reply = new CallRanEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder()).requestId(call.requestId())
            .code(run.code()).hasDrawn(run.hasDrawn() ? BooleanType.TRUE : BooleanType.FALSE).nodeId(run.nodeId());
        final CallRanEncoder.EffectsEncoder effects = reply.effectsCount(run.effects().size());
        run.effects().forEach((it) -> effects.next().collection(it.collection()).account(it.account())
            .amount(it.amount()).kind(it.kind()).name(it.name()).putContents(it.contents(), 0, it.contents().length));
        reply.text(run.text()).putLongResult(new byte[0], 0, 0);
        parts.runners.on(new CallRanDecoder().wrapAndApplyHeader(reply.buffer(), 0, new MessageHeaderDecoder()));
    }
}
