package io.muster.bots;

import io.muster.bots.account.CoinCounts;
import io.muster.bots.bot.BotLink;
import io.muster.bots.bot.BotRun;
import io.muster.bots.load.LoadCount;
import io.muster.bots.match.TicketCounts;
import io.muster.client.Client;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.UserDescription;
import io.muster.client.account.Credential;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

import java.util.concurrent.TimeUnit;

/**
 * A player that a studio's script controls. This class logs it in and out, and checks the servers as for any
 * {@link SimulatedPlayer}, whatever the script does.
 */
final class BotPlayer implements ProfilePlayer, PlayerListener, BotLink.Observer
{
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long END_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private enum BotStep
    {
        IDLE, LOGGING_IN, RUNNING, ENDING, CHECKING_STATE, LOGGING_OUT, DONE
    }

    final Player player;
    private final Credential credential = Credential.device(Credential.newDeviceSecret());
    private final String name;
    private final int index;
    private final BotRun run;
    private final PlayerSimulation simulation;
    private final Ledger ledger;
    private final WaitTimers timers;
    private final UserStateCheck stateCheck;
    private BotLink link;
    private BotStep step = BotStep.IDLE;
    private long stepNs;
    private long startNs;
    private long leaveAtNs;
    private boolean isStopping;

    BotPlayer(
        final String name,
        final int index,
        final BotRun run,
        final Client client,
        final PlayerSimulation simulation,
        final Ledger ledger)
    {
        this.name = name;
        this.index = index;
        this.run = run;
        this.simulation = simulation;
        this.ledger = ledger;
        timers = new WaitTimers(simulation.measures());
        player = client.player(this);
        player.frameListener(ledger);
        stateCheck = new UserStateCheck(player, timers);
        link = new BotLink(run, index, player, this, simulation.timeoutNs());
    }

    @Override
    public void start()
    {
        if (step == BotStep.IDLE || step == BotStep.DONE)
        {
            link = step == BotStep.IDLE ? link : new BotLink(run, index, player, this, simulation.timeoutNs());
            isStopping = false;
            startNs = simulation.nowNs();
            link.onLoginStarted();
            player.account().loginOrCreate(credential, name);
            timers.onLoginStarted(startNs);
            become(BotStep.LOGGING_IN);
        }
    }

    @Override
    public void stop(final long leaveAtNs)
    {
        this.leaveAtNs = isStopping && leaveAtNs - this.leaveAtNs > 0 ? this.leaveAtNs : leaveAtNs;
        isStopping = true;
        link.stop();
        step = step == BotStep.IDLE ? BotStep.DONE : step;
    }

    @Override
    public void reconnect()
    {
        if (step == BotStep.RUNNING && player.state() == PlayerState.ATTACHED)
        {
            player.interrupt();
        }
    }

    @Override
    public void poll(final long nowNs)
    {
        switch (step)
        {
            case RUNNING, ENDING -> follow(nowNs);
            case LOGGING_IN, CHECKING_STATE, LOGGING_OUT -> logInOrOut(nowNs);
            default ->
            {
                // Not started, or logged out.
            }
        }
    }

    private void follow(final long nowNs)
    {
        final boolean hasReturned = link.hasReturned();
        link.poll(nowNs);
        stateCheck.poll(nowNs);
        if (step == BotStep.RUNNING && !hasReturned && isStopping && nowNs - leaveAtNs >= 0)
        {
            link.end();
            become(BotStep.ENDING);
        }
        else if (hasReturned || step == BotStep.ENDING && nowNs - stepNs >= END_TIMEOUT_NS)
        {
            if (!hasReturned || link.failure() != null)
            {
                ledger.addScriptFailure(hasReturned ? link.failure() : "the script does not end" + link.place());
            }
            stateCheck.request();
            become(BotStep.CHECKING_STATE);
        }
    }

    private void logInOrOut(final long nowNs)
    {
        if (nowNs - stepNs >= simulation.timeoutNs())
        {
            ledger.addProblem("timed out in step " + step + "; its connection is " + player.state());
            player.close();
            finish();
        }
        else if (step == BotStep.CHECKING_STATE && stateCheck.isSettled())
        {
            timers.onRequestSent(nowNs);
            become(BotStep.LOGGING_OUT);
            player.logout();
        }
        else if (step == BotStep.CHECKING_STATE)
        {
            stateCheck.poll(nowNs);
        }
    }

    private void finish()
    {
        if (step != BotStep.DONE && step != BotStep.IDLE)
        {
            link.end();
            run.addTraffic(ledger.takeReceivedBytes(), simulation.nowNs() - startNs);
            timers.close(simulation.nowNs());
            become(BotStep.DONE);
        }
    }

    private void become(final BotStep next)
    {
        step = next;
        stepNs = simulation.nowNs();
    }

    @Override
    public boolean isEntering()
    {
        return step == BotStep.LOGGING_IN && player.state() == PlayerState.ENTERING;
    }

    @Override
    public boolean isDone()
    {
        return step == BotStep.DONE;
    }

    /** Only the script knows what its game owes. */
    @Override
    public CoinCounts coins()
    {
        return CoinCounts.NONE;
    }

    @Override
    public void closeWaits()
    {
        timers.close(simulation.nowNs());
    }

    @Override
    public void close()
    {
        link.end();
    }

    @Override
    public void onWelcome(final Player player, final boolean resumed)
    {
        timers.onLoginFinished(simulation.nowNs());
        simulation.hasFirstReply = true;
        stateCheck.request();
        link.onWelcome(name, simulation.random().nextLong());
        step = step == BotStep.LOGGING_IN ? BotStep.RUNNING : step;
    }

    @Override
    public void onDisconnected(final Player player, final RefusalCode code, final String sentence)
    {
        timers.onLoginStarted(simulation.nowNs());
        if (!ExpectedRefusals.atDisconnect(code))
        {
            ledger.addRefusal("was disconnected", code, sentence);
        }
    }

    @Override
    public void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
    {
        stateCheck.onResult();
        timers.cancelPending();
        link.onSeatClosed(0, false);
    }

    @Override
    public void onClosed(final Player player, final Refusal cause)
    {
        if (step != BotStep.LOGGING_OUT || cause.code() != RefusalCode.LOGGED_OUT)
        {
            ledger.addProblem("was closed with " + cause.code() + ", " + cause.sentence());
        }
        finish();
    }

    @Override
    public void onSeatGranted(final Player player, final long requestSeq)
    {
        stateCheck.request();
        if (!link.onSeatGranted(requestSeq))
        {
            ledger.addProblem("got a seat in instance " + player.instanceId() + " while it had another seat");
        }
    }

    @Override
    public void onSeatClosed(
        final Player player, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        stateCheck.request();
        link.onSeatClosed(requestSeq, reason == SeatReason.TRANSFERRED);
        if (reason == SeatReason.GAME_NODE_LOST)
        {
            simulation.results().onLost(instanceId);
        }
        else if (reason == SeatReason.USER_GONE || reason == SeatReason.GAME_FAILED)
        {
            ledger.addProblem("lost its seat in instance " + instanceId + " because of " + reason +
                (text.isEmpty() ? "" : ", " + text));
        }
    }

    @Override
    public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
    {
        link.onRequestRefused(requestSeq, cause);
    }

    @Override
    public void onTravelFailed(final Player player, final Refusal cause, final long userId)
    {
        link.onTravelFailed(cause);
    }

    @Override
    public void onQueryRefused(final Player player, final long queryId, final RefusalCode code, final String sentence)
    {
        if (!ExpectedRefusals.atQuery(code))
        {
            ledger.addRefusal("a query was refused", code, sentence);
        }
        stateCheck.onRefused(simulation.nowNs() + REST_NS);
    }

    @Override
    public void onFrameRefused(final Player player, final Refusal cause)
    {
        if (!ExpectedRefusals.atInput(cause.code()))
        {
            ledger.addRefusal("an input was refused", cause.code(), cause.sentence());
        }
    }

    @Override
    public void onDescribed(final Player player, final long queryId, final UserDescription user)
    {
        timers.onQueryResult(simulation.nowNs());
        stateCheck.onResult();
    }

    @Override
    public void onState(final Player player, final int key, final Output state)
    {
        link.onState(key, state);
    }

    @Override
    public void onOutput(final Player player, final Output output)
    {
        link.onOutput(output);
    }

    @Override
    public void onRequestSent()
    {
        timers.onRequestSent(simulation.nowNs());
    }

    @Override
    public void onReply()
    {
        timers.onReply(simulation.nowNs());
        stateCheck.request();
    }

    @Override
    public void onAck(final long inputSeq)
    {
        ledger.inputs.ignore(inputSeq);
    }

    @Override
    public void onInputDropped()
    {
        simulation.measures().load.count(LoadCount.ACTIONS_SKIPPED);
    }

    @Override
    public void onResult(final long instanceId, final String result)
    {
        simulation.results().onResult(instanceId, result);
    }

    @Override
    public TicketCounts tickets()
    {
        return simulation.measures().tickets;
    }
}
