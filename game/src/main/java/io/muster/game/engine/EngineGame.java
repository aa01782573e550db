package io.muster.game.engine;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.game.Account;
import io.muster.game.BalanceChange;
import io.muster.game.Destination;
import io.muster.game.DocumentChange;
import io.muster.game.Game;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Room;
import io.muster.game.Stage;
import io.muster.game.engine.Roster.RosterEntry;
import io.muster.game.engine.Roster.SeatState;
import io.muster.game.runner.GameSetup;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Stands for an engine server on a worker: gives each player the address and a pass, and acts for the server. */
public final class EngineGame implements Game
{
    /** The last players often leave just before their server reports. The master waits three seconds for an end. */
    private static final int RESULT_WAIT_MS = 2_500;

    final EngineType type;
    final Roster roster = new Roster();
    /** Completes when a server is allocated, with NONE; or with the reason for which there is no server. */
    final CompletableFuture<RefusalCode> allocation = new CompletableFuture<>();
    /** Set before the allocation is requested. */
    long instanceId;
    GameSetup setup;
    Runnable onChange = () -> {};
    Supplier<CompletableFuture<Void>> confirmer = () -> CompletableFuture.completedFuture(null);
    /** Set before the allocation completes. */
    ObjectNode address;
    volatile boolean isOver;
    volatile boolean isNodeStopping;
    volatile boolean hasResult;

    private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
    private Stage stage;
    private volatile CompletableFuture<Void> committed = CompletableFuture.completedFuture(null);
    private volatile boolean isEndDue;
    private volatile String failure;

    /** Ends an instance whose server has failed. The crash with the server's output is reported already. */
    public static final class ServerFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        ServerFailure(final String sentence)
        {
            super(sentence, null, false, false);
        }
    }

    EngineGame(final EngineType type)
    {
        this.type = type;
    }

    /** Returns NONE once the instance has a server, or else the reason for which the instance cannot start. */
    public RefusalCode refusal()
    {
        return allocation.getNow(RefusalCode.INSTANCE_NOT_STARTED);
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final byte[] json = address.deepCopy().put("pass", roster.join(seat, player)).toString().getBytes(UTF_8);
        stage.sendState(seat, 0, new UnsafeBuffer(json), 0, json.length);
        onChange.run();
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        setState(player, SeatState.LEFT);
    }

    @Override
    public void disconnect(final int seat)
    {
        setState(stage.player(seat), SeatState.DISCONNECTED);
    }

    @Override
    public void reconnect(final int seat)
    {
        setState(stage.player(seat), SeatState.SEATED);
    }

    private void setState(final Player player, final SeatState state)
    {
        roster.setState(player.userId(), state);
        onChange.run();
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return new UnsafeBuffer(new byte[0]);
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        roster.changeAccount(stage.player(seat).userId(), (account) ->
        {
            final Map<String, Long> balances = new HashMap<>(account.balances());
            balances.put(change.asset(), change.balance());
            return new Account(account.id(), balances, account.documents());
        });
    }

    @Override
    public void documentChanged(final int seat, final DocumentChange change)
    {
        roster.changeAccount(stage.player(seat).userId(),
            (account) -> new Account(account.id(), account.balances(), stage.account(seat).documents()));
    }

    @Override
    public void nodeStopping()
    {
        isNodeStopping = true;
        onChange.run();
    }

    /** Handles the loss of the last player. Returns true if the game ends itself a little later. */
    public boolean awaitResult()
    {
        if (!hasResult)
        {
            stage.setTimer(0, RESULT_WAIT_MS * type.ticksPerSecond() / 1_000);
        }
        return !hasResult;
    }

    @Override
    public void timer(final int timer)
    {
        end(null);
    }

    @Override
    public void tick(final long tick)
    {
        // Read first, so that a result which the server has sent before its end still counts.
        final boolean ends = isEndDue;
        runActions();
        if (ends && failure != null && !hasResult)
        {
            terminate();
            throw new ServerFailure(failure);
        }
        if (ends)
        {
            stage.end();
        }
    }

    /** Gives up the server. Also to be called for an instance that is cancelled before its start. */
    @Override
    public void terminate()
    {
        synchronized (actions)
        {
            isOver = true;
        }
        runActions();
        onChange.run();
    }

    private void runActions()
    {
        for (Runnable action = actions.poll(); action != null; action = actions.poll())
        {
            action.run();
        }
    }

    /** Ends the instance at its next tick. Thread-safe. @param failureOrNull the sentence about a crash. */
    void end(final String failureOrNull)
    {
        if (!isEndDue)
        {
            failure = failureOrNull;
            isEndDue = true;
        }
    }

    /** Frees the seat of a player, who gets the text. Thread-safe. */
    CompletableFuture<ObjectNode> release(final RosterEntry leaver, final String text)
    {
        return act(() ->
        {
            // A player that has joined again meanwhile has another pass.
            if (!isOver && roster.seated().stream().anyMatch((it) -> it.pass().equals(leaver.pass())))
            {
                setState(leaver.player(), SeatState.LEFT);
                stage.releaseSeat(leaver.seat(), text);
            }
            return JSON.createObjectNode();
        });
    }

    /** Reports the first result. The future waits until the master has that result. Thread-safe. */
    CompletableFuture<ObjectNode> result(final Map<Player, Integer> ranks)
    {
        return act(() ->
        {
            final boolean isRepeat = hasResult;
            if (!isRepeat)
            {
                running().result(ranks);
                committed = confirmer.get();
                hasResult = true;
            }
            return JSON.createObjectNode().put("isRepeat", isRepeat);
        }).thenCompose((reply) -> committed.thenApply((done) -> reply));
    }

    /** Thread-safe. */
    CompletableFuture<ObjectNode> changeRoom(final Consumer<Room> change)
    {
        return act(() ->
        {
            change.accept(running().room());
            return JSON.createObjectNode();
        });
    }

    private Stage running()
    {
        if (isOver)
        {
            throw new SdkRefusal(RefusalCode.INSTANCE_ENDED, "the instance has ended");
        }
        return stage;
    }

    /** Runs an action in the next tick; after the end of the instance, at once. */
    private CompletableFuture<ObjectNode> act(final Supplier<ObjectNode> action)
    {
        synchronized (actions)
        {
            return CompletableFuture.supplyAsync(action, isOver ? Runnable::run : actions::add);
        }
    }
}
