package io.muster.bots;

import io.muster.bots.load.LoadCount;
import io.muster.bots.load.ScriptStep;
import io.muster.client.Client;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.UserDescription;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.player.Messages.Find;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A player that follows a script to its end. A step waits for its due time, and for the login or request before it.
 * Refusals are counted but are no failure, since games may take another course than they did for the script.
 */
final class ScriptedPlayer implements PlayerListener
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long BEING_CREATED = -1;

    final Player player;
    private final String name;
    private final PlayerSimulation simulation;
    private final List<ScriptStep> script;
    private final Ledger ledger;
    private final WaitTimers timers;
    private final UserStateCheck finalCheck;
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private int next;
    private long progressNs;
    private long seatedNs;
    private long creating;
    private boolean isAwaitingReply;
    private boolean isEnding;
    private boolean isDone;

    ScriptedPlayer(
        final String name,
        final Client client,
        final PlayerSimulation simulation,
        final List<ScriptStep> script,
        final Ledger ledger)
    {
        this.name = name;
        this.simulation = simulation;
        this.script = script;
        this.ledger = ledger;
        timers = new WaitTimers(simulation.measures());
        player = client.player(this);
        player.frameListener(ledger);
        finalCheck = new UserStateCheck(player, timers);
    }

    boolean isDone()
    {
        return isDone;
    }

    void poll(final long startNs, final long nowNs)
    {
        while (!isDone && !isAwaitingReply && next < script.size())
        {
            final long dueNs = startNs + script.get(next).atNs();
            if (nowNs - dueNs < 0)
            {
                progressNs = nowNs;
                return;
            }
            if (!perform(script.get(next), dueNs, nowNs))
            {
                break;
            }
            next++;
            progressNs = nowNs;
        }
        if (!isDone && nowNs - progressNs >= TIMEOUT_NS)
        {
            ledger.addProblem("timed out after step " + next + " of its script; its connection is " + player.state());
            player.close();
            end();
        }
    }

    /** Returns false if the step must be retried. */
    private boolean perform(final ScriptStep step, final long dueNs, final long nowNs)
    {
        return (next == 0 || player.userId() != 0) && switch (step.action())
        {
            case CONNECT -> connect(nowNs);
            case SEAT -> takeSeat(step);
            case INPUT -> player.instanceId() == 0 ? skip() : send(step.bytes(), dueNs);
            case LEAVE -> player.instanceId() == 0 || request(player.leave(player.instanceId()));
            case FIND -> find(step);
            case DESCRIBE -> query(player.describe());
            case LOGOUT -> logOut(nowNs);
        };
    }

    private boolean connect(final long nowNs)
    {
        player.close();
        player.login(name);
        timers.onLoginStarted(nowNs);
        return true;
    }

    private boolean takeSeat(final ScriptStep step)
    {
        final long instanceId = simulation.scriptInstances.get(step.number());
        if (instanceId != 0)
        {
            return instanceId != BEING_CREATED && request(player.join(instanceId, step.bytes()));
        }
        if (request(player.rooms().create(step.gameType(), step.options())))
        {
            creating = step.number();
            simulation.scriptInstances.put(creating, BEING_CREATED);
        }
        return isAwaitingReply;
    }

    private boolean send(final byte[] bytes, final long dueNs)
    {
        payload.wrap(bytes);
        final long seq = player.input(payload, 0, bytes.length);
        if (seq != 0)
        {
            // The wait for the seat has been measured as a request.
            ledger.inputs.onDue(seq, dueNs - seatedNs < 0 ? seatedNs : dueNs);
        }
        return seq != 0;
    }

    private boolean request(final long requestSeq)
    {
        timers.onRequestSent(simulation.nowNs());
        isAwaitingReply = requestSeq != 0;
        return isAwaitingReply;
    }

    /** A query does not wait for the one before, since that would delay the inputs after it. */
    private boolean find(final ScriptStep step)
    {
        timers.onQuerySent(simulation.nowNs());
        player.request(new Find().gameType(step.gameType()).instancesMax((int)step.number()))
            .whenComplete((found, refusal) -> timers.onQueryResult(simulation.nowNs()));
        return true;
    }

    private boolean query(final long queryId)
    {
        timers.onQuerySent(simulation.nowNs());
        return queryId != 0 || skip();
    }

    private boolean skip()
    {
        simulation.measures().load.count(LoadCount.ACTIONS_SKIPPED);
        return true;
    }

    private boolean logOut(final long nowNs)
    {
        if (!isEnding)
        {
            isEnding = true;
            finalCheck.request();
        }
        if (!finalCheck.isSettled())
        {
            finalCheck.poll(nowNs);
            return false;
        }
        timers.onRequestSent(nowNs);
        player.logout();
        return true;
    }

    @Override
    public void onWelcome(final Player ignored, final boolean resumed)
    {
        timers.onLoginFinished(simulation.nowNs());
    }

    @Override
    public void onDisconnected(final Player ignored, final RefusalCode code, final String sentence)
    {
        timers.onLoginStarted(simulation.nowNs());
    }

    @Override
    public void onUserReplaced(final Player ignored, final RefusalCode code, final String sentence)
    {
        timers.cancelPending();
        finalCheck.onResult();
        onReply(0);
    }

    @Override
    public void onClosed(final Player ignored, final Refusal cause)
    {
        if (next < script.size() || cause.code() != RefusalCode.LOGGED_OUT)
        {
            ledger.addProblem("was closed with " + cause.code() + ", " + cause.sentence());
        }
        end();
    }

    @Override
    public void onSeatGranted(final Player ignored, final long requestSeq)
    {
        seatedNs = simulation.nowNs();
        onReply(player.instanceId());
    }

    @Override
    public void onSeatClosed(
        final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        if (requestSeq != 0)
        {
            onReply(0);
        }
    }

    @Override
    public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
    {
        onReply(0);
    }

    @Override
    public void onQueryRefused(
        final Player ignored, final long queryId, final RefusalCode code, final String sentence)
    {
        timers.onQueryResult(simulation.nowNs());
        finalCheck.onRefused(simulation.nowNs() + RETRY_NS);
    }

    @Override
    public void onDescribed(final Player ignored, final long queryId, final UserDescription user)
    {
        timers.onQueryResult(simulation.nowNs());
        finalCheck.onResult();
    }

    private void end()
    {
        onReply(0);
        timers.close(simulation.nowNs());
        isDone = true;
    }

    /** If this player has failed to create an instance, the next player of that instance tries it. */
    private void onReply(final long grantedInstanceId)
    {
        timers.onReply(simulation.nowNs());
        isAwaitingReply = false;
        if (creating != 0 && grantedInstanceId != 0)
        {
            simulation.scriptInstances.put(creating, grantedInstanceId);
        }
        else if (creating != 0)
        {
            simulation.scriptInstances.remove(creating);
        }
        creating = 0;
    }
}
