package io.muster.bots;

import io.muster.bots.account.CoinCounts;
import io.muster.bots.account.SimulatedAccount;
import io.muster.bots.games.GameStrategy;
import io.muster.bots.games.InstanceChoice;
import io.muster.bots.match.SimulatedTicket;
import io.muster.bots.social.SocialPlayer;
import io.muster.client.Client;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.Refusal;
import io.muster.client.UserDescription;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.player.Messages.Find;
import io.muster.codecs.player.Messages.Found;
import io.muster.codecs.samples.MessageHeaderDecoder;
import io.muster.game.typed.wire.GameShape;

import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A player that joins or creates an instance of its game, plays it to the end, and repeats this until it is stopped.
 * Then it finishes its game, checks its state a last time and logs out. It checks its state after every acknowledgement
 * and every login, so that its {@link Ledger} can compare it.
 */
final class SimulatedPlayer implements ProfilePlayer, PlayerListener
{
    private static final int LEAVES_EARLY_ONE_IN = 4;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long REST_LONG_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REST_OVERLOADED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long END_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final Set<SeatReason> REMOVALS =
        Set.of(SeatReason.REMOVED_BY_GAME, SeatReason.OUTPUTS_OVERRUN, SeatReason.TRANSFERRED);
    private static final Set<SeatReason> ENDS =
        Set.of(SeatReason.INSTANCE_ENDED, SeatReason.CLOSED_BY_OPERATOR, SeatReason.NODE_DRAINED, SeatReason.ABANDONED);

    private enum PlayerStep
    {
        IDLE, LOGGING_IN, PAUSING, FINDING, QUEUED, JOINING, PLAYING, LEAVING, CHECKING_STATE, LOGGING_OUT, DONE
    }

    final Player player;
    private final String name;
    private final PlayerSimulation simulation;
    private GameStrategy strategy;
    private boolean hasSeenGame;
    private final Ledger ledger;
    private final Random random;
    private final WaitTimers timers;
    private final UserStateCheck stateCheck;
    private final SimulatedTicket ticket;
    /** Null for a visitor. */
    private final SimulatedAccount account;
    /** Null unless the player is social. */
    private final SocialPlayer social;
    private PlayerStep step = PlayerStep.IDLE;
    private long stepNs;
    private long restNs;
    private long outputNs;
    private boolean hasUncountedSeat;
    private long patienceNs;
    private long leaveAtNs;
    private long lastEventSeq;
    private boolean isStopping;
    private boolean isResultReported;
    private boolean isPatient;
    /** True after a game has declined the player. The master would choose the same instance again. */
    private boolean searchesOnce;

    SimulatedPlayer(
        final String name,
        final Client client,
        final PlayerSimulation simulation,
        final GameStrategy strategy,
        final Ledger ledger)
    {
        this.name = name;
        this.simulation = simulation;
        this.strategy = strategy;
        this.ledger = ledger;
        random = simulation.random();
        timers = new WaitTimers(simulation.measures());
        player = client.player(this);
        player.frameListener(ledger);
        stateCheck = new UserStateCheck(player, timers);
        ticket = new SimulatedTicket(player, simulation.measures().tickets, ledger::addProblem, simulation::expects);
        account = !simulation.hasAccounts() ? null : new SimulatedAccount(player, name, (refusal) ->
            checkRefusal(false, "a read of the balance was refused", refusal.code(), refusal.getMessage()));
        social = simulation.socialOf(player, strategy.gameType(), ledger);
    }

    @Override
    public void start()
    {
        isStopping = false;
        lastEventSeq = 0;
        login();
        timers.onLoginStarted(simulation.nowNs());
        become(PlayerStep.LOGGING_IN);
    }

    private void login()
    {
        if (account == null)
        {
            player.login(name);
        }
        else
        {
            account.login(simulation.nowNs());
        }
    }

    @Override
    public void stop(final long leaveAtNs)
    {
        isStopping = true;
        this.leaveAtNs = leaveAtNs;
        become(step == PlayerStep.IDLE ? PlayerStep.DONE : step);
    }

    @Override
    public void poll(final long nowNs)
    {
        switch (step)
        {
            case PAUSING -> findInstanceWhenPrepared(nowNs);
            case QUEUED -> step = isQueued(nowNs) ? step : PlayerStep.PAUSING;
            case PLAYING -> play(nowNs);
            case CHECKING_STATE -> logOutWhenChecked(nowNs);
            default ->
            {
                // Waiting for a reply.
            }
        }
        if (step != PlayerStep.IDLE && step != PlayerStep.DONE)
        {
            if (step != PlayerStep.LOGGING_OUT) // The only reply after a logout is Closing.
            {
                stateCheck.poll(nowNs);
            }
            giveUpAfterTimeout(nowNs);
        }
    }

    private boolean isQueued(final long nowNs)
    {
        if (simulation.isMasterAway())
        {
            // Only the master can replace the match node or the world node for which a ticket waits.
            ticket.excuseSilence();
        }
        return hasParty() ? social.isQueued(nowNs, isStopping) : ticket.poll(nowNs, isStopping);
    }

    private boolean hasParty()
    {
        return social != null && social.hasParty();
    }

    /** A ticket may wait for ever, so it does not count. */
    @Override
    public boolean isEntering()
    {
        return step != PlayerStep.QUEUED && !hasParty() &&
            (player.state() == PlayerState.ENTERING || player.state() == PlayerState.ATTACHED);
    }

    @Override
    public boolean isDone()
    {
        return step == PlayerStep.DONE;
    }

    @Override
    public void reconnect()
    {
        if (player.state() == PlayerState.ATTACHED && !isStopping)
        {
            player.close();
            login();
            onDisconnected(player, RefusalCode.NONE, "");
        }
    }

    /** A game with unknown rules may grant any number of coins, so its players have nothing to compare. */
    @Override
    public CoinCounts coins()
    {
        return account == null || !strategy.isKnown() ? CoinCounts.NONE : account.counts();
    }

    @Override
    public void closeWaits()
    {
        timers.close(simulation.nowNs());
        if (social != null && isStopping)
        {
            social.conclude();
        }
    }

    @Override
    public void onWelcome(final Player player, final boolean resumed)
    {
        timers.onLoginFinished(simulation.nowNs());
        stateCheck.request();
        if (step == PlayerStep.LOGGING_IN)
        {
            pause(0);
        }
        else if (step == PlayerStep.QUEUED)
        {
            // Nobody is matched during an outage, so the wait begins anew.
            become(step);
        }
    }

    @Override
    public void onDisconnected(final Player player, final RefusalCode code, final String sentence)
    {
        timers.onLoginStarted(simulation.nowNs());
        if (!simulation.gapsSpanReconnects())
        {
            timers.onOutputsEnded(simulation.nowNs(), false);
        }
        if (!ExpectedRefusals.atDisconnect(code))
        {
            ledger.addRefusal("was disconnected", code, sentence);
        }
    }

    @Override
    public void onUserReplaced(final Player player, final RefusalCode code, final String sentence)
    {
        countCoinsOfSeat();
        lastEventSeq = 0;
        stateCheck.onResult();
        timers.cancelPending();
        pause(REST_NS);
    }

    @Override
    public void onClosed(final Player player, final Refusal cause)
    {
        if (step != PlayerStep.LOGGING_OUT || cause.code() != RefusalCode.LOGGED_OUT)
        {
            ledger.addProblem("was closed with " + cause.code() + ", " + cause.sentence());
        }
        countCoinsOfSeat();
        timers.close(simulation.nowNs());
        become(PlayerStep.DONE);
    }

    @Override
    public void onSeatGranted(final Player player, final long requestSeq)
    {
        onEvent(requestSeq);
        if (requestSeq == 0 && !hasParty())
        {
            ticket.onSeatGranted();
        }
        if (social != null)
        {
            social.onSeatGranted();
        }
        strategy.begin(player, simulation.nowNs());
        hasUncountedSeat = true;
        isResultReported = false;
        isPatient = random.nextInt(LEAVES_EARLY_ONE_IN) != 0;
        patienceNs = PATIENCE_NS + (long)(random.nextDouble() * PATIENCE_NS);
        outputNs = simulation.nowNs();
        become(PlayerStep.PLAYING);
    }

    @Override
    public void onSeatClosed(
        final Player player, final long requestSeq, final long instanceId, final SeatReason reason, final String text)
    {
        onEvent(requestSeq);
        timers.onOutputsEnded(simulation.nowNs(), reason != SeatReason.GAME_NODE_LOST);
        if (reason == SeatReason.GAME_NODE_LOST)
        {
            simulation.results().onLost(instanceId);
        }
        strategy.finish(ledger.ackedInputSeq());
        countCoinsOfSeat();
        if (social != null)
        {
            social.onSeatClosed(strategy);
        }
        ledger.onInputCheck(instanceId, strategy.inputsLost(), strategy.inputsDuplicated());
        if (REMOVALS.contains(reason) && strategy.isKnown() || reason == SeatReason.USER_GONE ||
            reason == SeatReason.GAME_FAILED)
        {
            ledger.addProblem("lost its seat in instance " + instanceId + " because of " + reason +
                (text.isEmpty() ? "" : ", " + text));
        }
        else if (ENDS.contains(reason) && strategy.isKnown() && !strategy.isOver())
        {
            ledger.addProblem("did not receive the final output of instance " + instanceId);
        }
        // A pending leave has a reply of its own.
        if (step != PlayerStep.LEAVING || requestSeq != 0)
        {
            pause(REST_NS);
        }
    }

    @Override
    public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
    {
        final RefusalCode code = cause.code();
        final boolean isLeaving = step == PlayerStep.LEAVING;
        if (social != null && social.onRequestRefused(requestSeq))
        {
            return;
        }
        onEvent(requestSeq);
        searchesOnce = code == RefusalCode.SEAT_DECLINED;
        checkRefusal(isLeaving ? ExpectedRefusals.atLeave(code) : ExpectedRefusals.atSeat(code),
            "a request was refused", code, cause.sentence());
        pause(isLeaving || ExpectedRefusals.isAboutOneInstance(code) ? REST_NS :
            code == RefusalCode.OVERLOADED ? REST_OVERLOADED_NS : REST_LONG_NS);
    }

    @Override
    public void onQueryRefused(
        final Player player, final long queryId, final RefusalCode code, final String sentence)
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

    /** A search fails when its user is gone, which the listener's methods judge. */
    private void onFound(final Found found, final Throwable failure)
    {
        timers.onQueryResult(simulation.nowNs());
        if (failure instanceof CallRefusedException refusal && step == PlayerStep.FINDING &&
            refusal.code() != RefusalCode.USER_UNKNOWN && !ExpectedRefusals.atQuery(refusal.code()))
        {
            ledger.addRefusal("a query was refused", refusal.code(), refusal.getMessage());
        }
        awaitSeat(found != null && step == PlayerStep.FINDING && !isStopping &&
            InstanceChoice.request(player, strategy, found, random));
        if (step == PlayerStep.FINDING)
        {
            pause(REST_NS + (long)(random.nextDouble() * REST_NS));
        }
    }

    @Override
    public void onDescribed(final Player player, final long queryId, final UserDescription user)
    {
        timers.onQueryResult(simulation.nowNs());
        stateCheck.onResult();
    }

    @Override
    public void onAttached(final Player player)
    {
        if (strategy.isTicking() && !strategy.isOver())
        {
            timers.onOutputExpected(simulation.nowNs());
        }
    }

    @Override
    public void onOutput(final Player player, final Output output)
    {
        outputNs = simulation.nowNs();
        if (!hasSeenGame)
        {
            onFirstSight(output.payload().capacity() >= MessageHeaderDecoder.ENCODED_LENGTH &&
                new MessageHeaderDecoder().wrap(output.payload(), 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID);
        }
        strategy.onOutput(player, output, outputNs);
        if (strategy.isTicking())
        {
            timers.onOutput(outputNs, strategy.isOver());
        }
        if (strategy.result() != null && !isResultReported)
        {
            isResultReported = true;
            simulation.results().onResult(output.instanceId(), strategy.result());
        }
    }

    @Override
    public void onState(final Player player, final int key, final Output state)
    {
        if (!hasSeenGame && key >= GameShape.SHAPE_KEY)
        {
            onFirstSight(false);
        }
        strategy.onState(key, state);
    }

    /** A studio's game may have the name of a sample. */
    private void onFirstSight(final boolean looksLikeSample)
    {
        hasSeenGame = true;
        if (strategy.isKnown() && !simulation.isSample(strategy.gameType(), looksLikeSample))
        {
            strategy = simulation.unknownPlayOf(strategy.gameType(), ledger.inputs);
            strategy.begin(player, simulation.nowNs());
            timers.onOutput(simulation.nowNs(), true); // No further tick is awaited.
        }
    }

    /** A seat also ends with its user or its connection, and then no event closes the seat. */
    private void countCoinsOfSeat()
    {
        if (account != null && hasUncountedSeat)
        {
            account.onSeatClosed(strategy);
        }
        hasUncountedSeat = false;
    }

    private void checkRefusal(
        final boolean isExpected, final String what, final RefusalCode code, final String sentence)
    {
        if (!isExpected && !simulation.expects(code))
        {
            ledger.addRefusal(what, code, sentence);
        }
    }

    /** Checks that the SDK reports each event once and in order. */
    private void onEvent(final long requestSeq)
    {
        if (player.eventSeq() < lastEventSeq)
        {
            ledger.addProblem("received event " + player.eventSeq() + " after event " + lastEventSeq);
        }
        lastEventSeq = player.eventSeq();
        simulation.hasFirstReply = true;
        if (requestSeq != 0)
        {
            timers.onReply(simulation.nowNs());
        }
        stateCheck.request();
    }

    private void findInstanceWhenPrepared(final long nowNs)
    {
        if (isStopping || social == null || social.prepare(nowNs))
        {
            findInstance(nowNs);
        }
    }

    private void findInstance(final long nowNs)
    {
        if (isStopping)
        {
            stateCheck.request();
            become(PlayerStep.CHECKING_STATE);
        }
        else if (nowNs - stepNs >= restNs && hasParty())
        {
            social.onIdle();
            become(PlayerStep.QUEUED);
        }
        else if (nowNs - stepNs >= restNs && simulation.hasQueue(strategy.gameType()))
        {
            become(ticket.submit(strategy.gameType(), random, nowNs) ? PlayerStep.QUEUED : step);
        }
        else if (nowNs - stepNs >= restNs && !searchesOnce)
        {
            awaitSeat(InstanceChoice.joinOrCreate(player, strategy));
        }
        else if (nowNs - stepNs >= restNs)
        {
            timers.onQuerySent(nowNs);
            become(PlayerStep.FINDING);
            player.request(new Find().gameType(strategy.gameType()).instancesMax(InstanceChoice.FIND_MAX))
                .whenComplete(this::onFound);
        }
    }

    private void awaitSeat(final boolean isRequested)
    {
        if (isRequested)
        {
            searchesOnce = false;
            timers.onRequestSent(simulation.nowNs());
            become(PlayerStep.JOINING);
        }
    }

    private void play(final long nowNs)
    {
        // Only outputs and states acknowledge an input, and a game may stay silent.
        final boolean mayLeave = strategy.isWaitingForPlayers() &&
            (strategy.hasPlayed(ledger.ackedInputSeq()) || nowNs - stepNs >= END_TIMEOUT_NS);
        final boolean mustStop = isStopping && (mayLeave || nowNs - leaveAtNs >= 0);
        final boolean isAlone = mayLeave && nowNs - stepNs >= patienceNs;
        final boolean isEndOverdue = strategy.isOver() && nowNs - outputNs >= END_TIMEOUT_NS;
        if (mustStop || isAlone || isEndOverdue || (strategy.isOver() && !isPatient))
        {
            leave(nowNs);
        }
        else
        {
            strategy.poll(player, nowNs);
        }
    }

    private void leave(final long nowNs)
    {
        if (player.leave(player.instanceId()) != 0)
        {
            timers.onRequestSent(nowNs);
            become(PlayerStep.LEAVING);
            if (social != null)
            {
                social.onLeaveSent(nowNs);
            }
        }
    }

    private void logOutWhenChecked(final long nowNs)
    {
        if (stateCheck.isSettled() && (account == null || account.isSettled(nowNs, stepNs)) &&
            (social == null || social.isSettled(nowNs, stepNs)))
        {
            timers.onRequestSent(nowNs);
            become(PlayerStep.LOGGING_OUT);
            player.logout();
        }
    }

    private void giveUpAfterTimeout(final long nowNs)
    {
        final long sinceNs = step == PlayerStep.PLAYING ? Math.max(outputNs, stepNs) : stepNs;
        final boolean isAtEnd = isStopping && nowNs - leaveAtNs >= 0;
        if (nowNs - sinceNs >= (isAtEnd ? STOP_TIMEOUT_NS : simulation.timeoutNs()))
        {
            ledger.addProblem("timed out in step " + step + "; its connection is " + player.state());
            countCoinsOfSeat();
            timers.close(nowNs);
            player.close();
            become(PlayerStep.DONE);
        }
    }

    private void pause(final long ns)
    {
        restNs = ns;
        become(PlayerStep.PAUSING);
    }

    private void become(final PlayerStep next)
    {
        step = next;
        stepNs = simulation.nowNs();
    }
}
