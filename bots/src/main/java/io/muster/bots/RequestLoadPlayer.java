package io.muster.bots;

import io.muster.client.Client;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.UserDescription;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

import java.util.concurrent.TimeUnit;

/**
 * A player that never plays. It creates an instance, checks its state, leaves the instance and checks its state again,
 * as often as {@link PlayerSimulationSettings#requestPauseNs} allows. A few of them send more requests than hundreds of
 * playing ones, so
 * that requests are always pending or just acknowledged when a machine fails.
 */
final class RequestLoadPlayer implements PlayerListener
{
    private static final String GAME_TYPE = "connect-four";
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(5);

    private enum RequestStep
    {
        IDLE, LOGGING_IN, UNSEATED, CREATING, SEATED, LEAVING, LOGGING_OUT, DONE
    }

    private final String name;
    private final PlayerSimulation simulation;
    private final Ledger ledger;
    private final WaitTimers timers;
    private final Player player;
    private final UserStateCheck stateCheck;
    private final long passNs;
    private RequestStep step = RequestStep.IDLE;
    private long stepNs;
    private long restNs;
    private boolean isStopping;

    RequestLoadPlayer(
        final String name,
        final Client client,
        final PlayerSimulation simulation,
        final long passNs,
        final Ledger ledger)
    {
        this.name = name;
        this.simulation = simulation;
        this.passNs = passNs;
        this.ledger = ledger;
        timers = new WaitTimers(simulation.measures());
        player = client.player(this);
        player.frameListener(ledger);
        stateCheck = new UserStateCheck(player, timers);
    }

    /** Logs out as soon as possible. */
    void stop()
    {
        isStopping = true;
        become(step == RequestStep.IDLE ? RequestStep.DONE : step);
    }

    boolean isDone()
    {
        return step == RequestStep.DONE;
    }

    boolean isStalled()
    {
        return !isDone() && simulation.nowNs() - stepNs > restNs + STALL_NS;
    }

    void closeWaits()
    {
        timers.close(simulation.nowNs());
    }

    void poll(final long nowNs)
    {
        switch (step)
        {
            case IDLE -> logIn(nowNs);
            case UNSEATED -> create(nowNs);
            case SEATED -> leave(nowNs);
            default ->
            {
                // Waiting for a reply.
            }
        }
        if (step != RequestStep.LOGGING_OUT && step != RequestStep.DONE)
        {
            stateCheck.poll(nowNs);
        }
        if (step != RequestStep.DONE && nowNs - stepNs >= simulation.timeoutNs())
        {
            ledger.addProblem("timed out in step " + step + "; its connection is " + player.state());
            timers.close(nowNs);
            player.close();
            become(RequestStep.DONE);
        }
    }

    @Override
    public void onWelcome(final Player ignored, final boolean resumed)
    {
        timers.onLoginFinished(simulation.nowNs());
        stateCheck.request();
        if (step == RequestStep.LOGGING_IN)
        {
            become(RequestStep.UNSEATED);
        }
    }

    @Override
    public void onDisconnected(final Player ignored, final RefusalCode code, final String sentence)
    {
        timers.onLoginStarted(simulation.nowNs());
        if (!ExpectedRefusals.atDisconnect(code))
        {
            ledger.addRefusal("was disconnected", code, sentence);
        }
    }

    @Override
    public void onUserReplaced(final Player ignored, final RefusalCode code, final String sentence)
    {
        stateCheck.onResult();
        timers.cancelPending();
        become(RequestStep.UNSEATED);
    }

    @Override
    public void onClosed(final Player ignored, final Refusal cause)
    {
        if (step != RequestStep.LOGGING_OUT || cause.code() != RefusalCode.LOGGED_OUT)
        {
            ledger.addProblem("was closed with " + cause.code() + ", " + cause.sentence());
        }
        timers.close(simulation.nowNs());
        become(RequestStep.DONE);
    }

    @Override
    public void onSeatGranted(final Player ignored, final long requestSeq)
    {
        onReply(RequestStep.SEATED, 0);
    }

    @Override
    public void onSeatClosed(
        final Player ignored, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        if (step != RequestStep.LEAVING || requestSeq != 0)
        {
            onReply(RequestStep.UNSEATED, 0);
        }
    }

    @Override
    public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
    {
        final RefusalCode code = cause.code();
        if (!(step == RequestStep.LEAVING ? ExpectedRefusals.atLeave(code) : ExpectedRefusals.atSeat(code)) &&
            !simulation.expects(code))
        {
            ledger.addRefusal("a request was refused", code, cause.sentence());
        }
        onReply(RequestStep.UNSEATED, REST_NS);
    }

    @Override
    public void onQueryRefused(
        final Player ignored, final long queryId, final RefusalCode code, final String sentence)
    {
        if (!ExpectedRefusals.atQuery(code))
        {
            ledger.addRefusal("a query was refused", code, sentence);
        }
        stateCheck.onRefused(simulation.nowNs() + REST_NS);
    }

    @Override
    public void onDescribed(final Player ignored, final long queryId, final UserDescription user)
    {
        timers.onQueryResult(simulation.nowNs());
        stateCheck.onResult();
    }

    private void onReply(final RequestStep next, final long leastRestNs)
    {
        timers.onReply(simulation.nowNs());
        stateCheck.request();
        restNs = Math.max(passNs, leastRestNs);
        become(next);
    }

    private void logIn(final long nowNs)
    {
        player.login(name);
        timers.onLoginStarted(nowNs);
        become(RequestStep.LOGGING_IN);
    }

    private void create(final long nowNs)
    {
        if (!stateCheck.isSettled())
        {
            return;
        }
        if (isStopping)
        {
            timers.onRequestSent(nowNs);
            become(RequestStep.LOGGING_OUT);
            player.logout();
        }
        else if (nowNs - stepNs >= restNs && player.rooms().create(GAME_TYPE) != 0)
        {
            timers.onRequestSent(nowNs);
            become(RequestStep.CREATING);
        }
    }

    private void leave(final long nowNs)
    {
        final boolean isTime = isStopping || nowNs - stepNs >= restNs;
        if (stateCheck.isSettled() && isTime && player.leave(player.instanceId()) != 0)
        {
            timers.onRequestSent(nowNs);
            become(RequestStep.LEAVING);
        }
    }

    private void become(final RequestStep next)
    {
        step = next;
        stepNs = simulation.nowNs();
    }
}
