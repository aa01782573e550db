package io.muster.game;

import io.muster.game.limit.CallRules;
import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.InstanceEffects;
import io.muster.game.runner.Json;
import io.muster.game.runner.JsonValues;
import io.muster.game.runner.RunningCall;
import io.muster.game.runner.ServiceMethod;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Hook;
import io.muster.game.shared.Answer;
import io.muster.game.web.WebResponse;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Runs services in a test, without a cluster. Every account exists, and the clock moves only when the test moves it.
 * <pre>
 *   final ServiceRehearsal rehearsal = new ServiceRehearsal(Meta.class);
 *   assertEquals(1, rehearsal.call(7, new Meta()::claim));
 *   rehearsal.advance(Duration.ofDays(1));
 * </pre>
 * A refusal of any kind is thrown as a {@link CallRefusal}, and an exception of a method as it is. Not thread-safe.
 */
public final class ServiceRehearsal
{
    /** The time at which a rehearsal begins: the start of the year 2030 in UTC. */
    public static final long START_MS = 1_893_456_000_000L;

    private final RehearsedEffects effects;
    private final Set<Long> created = new HashSet<>();
    private final GameRandom keys = new GameRandom(1);
    private final ServiceSet services;

    private long nowMs = START_MS;
    private long calls;
    /** The method that has answered the last question. */
    private ServiceMethod asked;

    /** Creates a rehearsal of some classes with {@link io.muster.game.service.Service}, whose accounts are empty. */
    public ServiceRehearsal(final Class<?>... services)
    {
        this(new RehearsalStore(), services);
    }

    /** Creates a rehearsal that shares its accounts, such as with the rehearsal of a game. */
    public ServiceRehearsal(final RehearsalStore store, final Class<?>... services)
    {
        this.services = ServiceSet.of(services);
        effects = new RehearsedEffects(store, this::nowMs);
    }

    /** Returns the accounts, to preset and to inspect them. */
    public RehearsalStore store()
    {
        return effects.store;
    }

    /** Returns the time of the next call. */
    public long nowMs()
    {
        return nowMs;
    }

    /**
     * Makes a call, and returns its result. {@link Hook#ACCOUNT_CREATED} precedes the first call of an account.
     *
     * @param method calls a method of a service. It may be a job or a hook.
     */
    public <T> T call(final long accountId, final Function<Call, T> method)
    {
        final List<T> result = new ArrayList<>();
        complete(accountId, () ->
        {
            final CallResult ran = runOf(accountId, method, result);
            if (!result.isEmpty() && result.get(0) instanceof Answer)
            {
                throw new IllegalArgumentException("the method asks a shared owner, so rehearse it with ask");
            }
            return services.checkTimers(ran);
        });
        return result.get(0);
    }

    private <T> CallResult runOf(final long accountId, final Function<Call, T> method, final List<T> result)
    {
        final RunningCall call = new RunningCall(inputOf(accountId, "", "", ""), false);
        return call.run(() ->
        {
            result.add(method.apply(call));
            return jsonOf(result.get(0));
        });
    }

    /** A test may also return what no method can, such as a document or null. That has no length to check. */
    private static String jsonOf(final Object result)
    {
        try
        {
            return Json.print(JsonValues.treeOf(result));
        }
        catch (final IllegalArgumentException | ClassCastException ex)
        {
            return "";
        }
    }

    /**
     * Makes a call as a player does, and returns the JSON of its result. Unlike a lambda, this also checks the
     * arguments against their types and annotations, and that players may call the method.
     *
     * @param method    such as {@code shop.buy}.
     * @param arguments a JSON object with the parameters by name.
     */
    public String call(final long accountId, final String method, final String arguments)
    {
        return complete(accountId, () -> services.run(inputOf(accountId, "PLAYER", method, arguments)));
    }

    private String complete(final long accountId, final Supplier<CallResult> run)
    {
        require(create(accountId));
        final CallResult result = run.get();
        try
        {
            require(result, apply(accountId, result, true));
            return result.effects().stream().filter((it) -> it.kind() == CallEffect.Verb.ASK).findFirst()
                .map((it) -> answer(accountId, it, RehearsedGoods.of(result))).orElse(result.text());
        }
        finally
        {
            // A refusal may leave a refund too.
            advance(Duration.ZERO);
        }
    }

    private String answer(final long accountId, final CallEffect ask, final RehearsedGoods goods)
    {
        final String[] recordAndValue = ask.text().split(" ", 2);
        final long owner = store().idOf(ask.name());
        asked = services.find(Hook.ASKED.name(), recordAndValue[0]);
        final CallResult answer = services.run(inputOf(owner, Hook.ASKED.name(), recordAndValue[0], recordAndValue[1],
            Map.of("question", goods.toFact(accountId))));
        String code = "";
        try
        {
            code = apply(owner, answer, false);
        }
        finally
        {
            (code.equals(CallResult.NONE) ? RehearsedGoods.of(answer) : goods).handTo(accountId, effects);
        }
        require(answer, code);
        return answer.text();
    }

    /** Makes a call that asks a shared owner, and returns the result of the answer. */
    @SuppressWarnings("unchecked")
    public <R> R ask(final long accountId, final Function<Call, Answer<R>> method)
    {
        final String json =
            complete(accountId, () -> services.checkTimers(runOf(accountId, method, new ArrayList<>())));
        return (R)asked.valueOf(json);
    }

    /** Returns the names, friends, guilds, parties and ranks, to preset them. */
    public RehearsedPeople people()
    {
        return effects.facts.people;
    }

    /** Returns the requests without a response, the oldest first: {@code POST crm/wins?season=7 {"count":3}}. */
    public List<String> requests()
    {
        return effects.requests.stream().map(RehearsedEffects.Due::effect).map((it) ->
        {
            final Map<?, ?> sent = requestOf(it);
            return (sent.get("method") + " " + it.name() + sent.get("target") + " " + sent.get("body")).strip();
        }).toList();
    }

    private static Map<?, ?> requestOf(final CallEffect request)
    {
        return (Map<?, ?>)Json.parse("", request.text().split(" ", 2)[1]);
    }

    /**
     * Ends the oldest of the {@link #requests}, and runs the method for its record.
     *
     * @throws java.util.NoSuchElementException if no request waits.
     */
    public void respond(final WebResponse response)
    {
        final RehearsedEffects.Due request = effects.requests.remove();
        final String text = request.effect().text().split(" ")[0] + " " + requestOf(request.effect()).get("value") +
            "\n" + Json.print(JsonValues.treeOf(response));
        effects.keep(new RehearsedEffects.Due(
            request.accountId(), 0, new CallEffect(CallEffect.Verb.SEND, "", "", 0, 0, text.getBytes(UTF_8))));
        advance(Duration.ZERO);
    }

    /** Makes a call without a result. */
    public void run(final long accountId, final Consumer<Call> method)
    {
        call(accountId, (call) ->
        {
            method.accept(call);
            return null;
        });
    }

    /** Moves the clock. Timers fire and offers expire at their times. Jobs do not run: call them. */
    public void advance(final Duration time)
    {
        final long endMs = nowMs + time.toMillis();
        final Set<RehearsedEffects.Due> tried = new HashSet<>();
        for (RehearsedEffects.Due due = effects.takeDue(endMs, tried); due != null; due = effects.takeDue(endMs, tried))
        {
            nowMs = Math.max(nowMs, due.dueMs());
            if (due.effect().kind() == CallEffect.Verb.OFFER)
            {
                effects.refund(due);
            }
            else if (!create(due.accountId()).equals(CallResult.NONE) || CallRules.mayPass(fire(due)))
            {
                tried.add(due);
                effects.keep(due);
            }
        }
        nowMs = endMs;
    }

    /** Returns the notices of an account so far, each as its record and its JSON: {@code Gift {"coins":5}}. */
    public List<String> notices(final long accountId)
    {
        return effects.textsOf(CallEffect.Verb.NOTIFY, accountId, (it) -> it.name() + " " + it.text());
    }

    /** Returns the scores of an account so far, each as its leaderboard and its value: {@code weekly 120}. */
    public List<String> scores(final long accountId)
    {
        return effects.textsOf(CallEffect.Verb.SCORE, accountId, (it) -> it.collection() + " " + it.amount());
    }

    /** Returns the events of an account so far, each as its name and its JSON. */
    public List<String> events(final long accountId)
    {
        return effects.textsOf(CallEffect.Verb.EVENT, accountId, (it) -> it.name() + " " + it.text());
    }

    /** Returns the instances that the calls of an account have created, without those that have failed. */
    public List<NewInstance> instances(final long accountId)
    {
        return effects.creationsOf(accountId).stream().map((it) -> InstanceEffects.instanceOf(it.effect())).toList();
    }

    /**
     * Lets the last of the {@link #instances} of an account fail, so that its record for a failure is sent.
     *
     * @throws IllegalStateException if the account has no instance.
     */
    public void failInstance(final long accountId)
    {
        effects.fail(effects.creationsOf(accountId).stream().reduce((earlier, later) -> later)
            .orElseThrow(() -> new IllegalStateException("no call of the account has created an instance")));
        advance(Duration.ZERO);
    }

    /** Runs the hook of a new account. Returns NONE, or the refusal that holds up all calls of the account. */
    private String create(final long accountId)
    {
        final String hook = Hook.ACCOUNT_CREATED.name();
        if (accountId != 0 && accountId <= Change.AMOUNT_MAX && !created.contains(accountId))
        {
            final String code = apply(accountId, services.run(inputOf(accountId, hook, "", "null")), false);
            if (services.find(hook, "") != null && CallRules.holdsUpCalls(code))
            {
                return code;
            }
            created.add(accountId);
            store().commit(accountId, List.of());
        }
        return CallResult.NONE;
    }

    /** As in a cluster, nobody receives the refusal of a timer. */
    private String fire(final RehearsedEffects.Due timer)
    {
        final CallEffect effect = timer.effect();
        if (effect.kind() == CallEffect.Verb.GIVE || effect.kind() == CallEffect.Verb.REDEEM)
        {
            return effect.kind() == CallEffect.Verb.GIVE ? effects.unpack(timer) : fireHook(timer.accountId(), effect);
        }
        final String[] recordAndValue = effect.text().split(" ", 2);
        final String[] valueAndResponse = recordAndValue[1].split("\n", 2);
        if (services.find(Hook.TIMER.name(), recordAndValue[0]) == null)
        {
            throw new IllegalStateException("no method has @On(Hook.TIMER) for the record " + recordAndValue[0]);
        }
        final CallResult result = services.run(inputOf(timer.accountId(), Hook.TIMER.name(), recordAndValue[0],
            valueAndResponse[0], valueAndResponse.length == 1 ? Map.of() : Map.of("response", valueAndResponse[1])));
        final String code = apply(timer.accountId(), result, false);
        final boolean acceptsOffer = result.effects().stream().anyMatch((it) -> it.kind() == CallEffect.Verb.ACCEPT);
        return CallRules.awaitsBalance(code, acceptsOffer) ? "CALL_FAILED" : code;
    }

    /** In a cluster, a refused hook of a purchase is failed work. */
    private String fireHook(final long accountId, final CallEffect hook)
    {
        final CallResult result = services.run(inputOf(accountId, hook.name(), "", hook.text()));
        final String code = services.find(hook.name(), "") == null ? CallResult.NONE : apply(accountId, result, false);
        if (!code.equals(CallResult.NONE) && !CallRules.mayPass(code))
        {
            throw new IllegalStateException("the hook " + hook.name() + " is refused with " +
                (code.equals(CallResult.DECLINED) ? result.text() : code));
        }
        return code;
    }

    private CallInput inputOf(final long accountId, final String trigger, final String name, final String value)
    {
        return inputOf(accountId, trigger, name, value, Map.of());
    }

    private CallInput inputOf(
        final long accountId, final String trigger, final String name, final String value,
        final Map<String, String> facts)
    {
        final UnsafeBuffer key = new UnsafeBuffer(new byte[GameRandom.KEY_BYTES]);
        key.putLong(0, keys.nextLong(), ByteOrder.LITTLE_ENDIAN);
        return new CallInput(++calls, trigger, name, value, nowMs, key, store().account(accountId), null, null,
            (it) -> facts.containsKey(it) ? facts.get(it) : effects.fact(accountId, it), Call.RESULT_BYTES_MAX);
    }

    private String apply(final long accountId, final CallResult result, final boolean hasCaller)
    {
        rethrow(result.failure());
        return result.code().equals(CallResult.NONE) ?
            effects.apply(accountId, result.effects(), hasCaller) : result.code();
    }

    private static void require(final CallResult result, final String code)
    {
        require(code.equals(CallResult.DECLINED) ? result.text() : code);
    }

    private static void require(final String code)
    {
        if (!code.equals(CallResult.NONE))
        {
            throw new CallRefusal(code);
        }
    }

    private static void rethrow(final Throwable failure)
    {
        if (failure != null)
        {
            LangUtil.rethrowUnchecked(failure);
        }
    }
}
