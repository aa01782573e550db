package io.muster.game;

import io.muster.game.runner.CallEffect;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.RunningCall;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Hook;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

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

    /** Creates a rehearsal of some classes with {@link io.muster.game.service.Service}, whose accounts are empty. */
    public ServiceRehearsal(final Class<?>... services)
    {
        this(new RehearsalStore(), services);
    }

    /** Creates a rehearsal that shares its accounts, such as with the rehearsal of a game. */
    public ServiceRehearsal(final RehearsalStore store, final Class<?>... services)
    {
        this.services = ServiceSet.of(services);
        effects = new RehearsedEffects(store);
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
        if (accountId != 0 && created.add(accountId))
        {
            fire(accountId, Hook.ACCOUNT_CREATED, "", "null");
        }
        final List<T> result = new ArrayList<>();
        final RunningCall call = new RunningCall(inputOf(accountId, "", "", ""), false);
        apply(accountId, call.run(() ->
        {
            result.add(method.apply(call));
            return "";
        }));
        advance(Duration.ZERO);
        return result.get(0);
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
        for (RehearsedEffects.Due due = effects.takeDue(endMs); due != null; due = effects.takeDue(endMs))
        {
            nowMs = Math.max(nowMs, due.dueMs());
            if (due.effect().kind() == CallEffect.Verb.OFFER)
            {
                effects.refund(due);
            }
            else
            {
                final String[] recordAndValue = due.effect().text().split(" ", 2);
                fire(due.accountId(), Hook.TIMER, recordAndValue[0], recordAndValue[1]);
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

    /** As in a cluster, nobody receives the refusal of a timer or a hook. */
    private void fire(final long accountId, final Hook hook, final String name, final String value)
    {
        if (hook == Hook.TIMER && services.find(hook.name(), name) == null)
        {
            throw new IllegalStateException("no method has @On(Hook.TIMER) for the record " + name);
        }
        final CallResult result = services.run(inputOf(accountId, hook.name(), name, value));
        if (result.code().equals(CallResult.NONE))
        {
            effects.apply(accountId, result.effects());
        }
        rethrow(result.failure());
    }

    private CallInput inputOf(final long accountId, final String trigger, final String name, final String value)
    {
        final UnsafeBuffer key = new UnsafeBuffer(new byte[GameRandom.KEY_BYTES]);
        key.putLong(0, keys.nextLong(), ByteOrder.LITTLE_ENDIAN);
        return new CallInput(++calls, trigger, name, value, nowMs, key, store().account(accountId), null);
    }

    private void apply(final long accountId, final CallResult result)
    {
        rethrow(result.failure());
        final String code = result.code().equals(CallResult.NONE) ? effects.apply(accountId, result.effects()) :
            result.code().equals(CallResult.DECLINED) ? result.text() : result.code();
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
