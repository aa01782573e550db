package io.muster.game.worker;

import io.muster.game.engine.EngineType;
import io.muster.game.instance.LoadTask;
import io.muster.game.instance.TickWheel;
import io.muster.game.runner.PreparedGame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Instances whose games are loading on a loader thread. Players that are offered seats meanwhile wait until the
 * instance has started. Those that leave before are forgotten, so at most one player waits for each seat.
 * <p>
 * Owned by the worker's thread; the completed task makes the loaded data visible to it.
 */
final class LoadingInstances
{
    /** An OfferSeat for a player that waits. */
    private record WaitingPlayer(long userId, UnsafeBuffer offer)
    {
    }

    /** An instance whose game is loading. */
    static final class LoadingInstance
    {
        final long instanceId;
        final PreparedGame game;
        final TickWheel wheel;
        private final List<WaitingPlayer> players = new ArrayList<>();
        private final Future<?> task;

        LoadingInstance(final long instanceId, final PreparedGame game, final TickWheel wheel, final Future<?> task)
        {
            this.instanceId = instanceId;
            this.game = game;
            this.wheel = wheel;
            this.task = task;
        }

        /** Stores the OfferSeat of a player until the instance has started. */
        void add(final long userId, final DirectBuffer buffer, final int offset, final int length)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            players.add(new WaitingPlayer(userId, copy));
        }

        /** Forgets a player that has left. */
        void remove(final long userId)
        {
            players.removeIf((player) -> player.userId == userId);
        }

        /** Passes on each stored OfferSeat, in the order of their arrival. */
        void forEachOffer(final Consumer<UnsafeBuffer> consumer)
        {
            players.forEach((player) -> consumer.accept(player.offer));
        }
    }

    private final List<LoadingInstance> loading = new ArrayList<>();
    private final Executor loader;

    LoadingInstances(final Executor loader)
    {
        this.loader = loader;
    }

    int count()
    {
        return loading.size();
    }

    /** Starts to load a game. Returns false if the loader rejects it. */
    boolean load(final long instanceId, final PreparedGame game, final TickWheel wheel)
    {
        final LoadTask task = new LoadTask(instanceId, game::load);
        try
        {
            loader.execute(task);
        }
        catch (final RejectedExecutionException ex)
        {
            return false;
        }
        await(instanceId, game, wheel, task);
        return true;
    }

    /** Keeps an instance until a task is done that needs no loader, such as the start of an engine server. */
    void await(final long instanceId, final PreparedGame game, final TickWheel wheel, final Future<?> task)
    {
        loading.add(new LoadingInstance(instanceId, game, wheel, task));
        wheel.reserved++;
    }

    /** Returns the instance, or null if it is not loading. */
    LoadingInstance byId(final long instanceId)
    {
        for (int i = 0; i < loading.size(); i++)
        {
            if (loading.get(i).instanceId == instanceId)
            {
                return loading.get(i);
            }
        }
        return null;
    }

    /** Removes and returns an instance that has loaded, or returns null. */
    LoadingInstance takeLoaded()
    {
        for (int i = 0; i < loading.size(); i++)
        {
            if (loading.get(i).task.isDone())
            {
                loading.get(i).wheel.reserved--;
                return loading.remove(i);
            }
        }
        return null;
    }

    /** Interrupts the loading of an instance that is no longer needed. Returns false if it is not loading. */
    boolean cancel(final long instanceId)
    {
        final LoadingInstance instance = byId(instanceId);
        if (instance != null)
        {
            instance.task.cancel(true);
            if (instance.wheel.type() instanceof EngineType)
            {
                instance.game.game().terminate();
            }
            instance.wheel.reserved--;
            loading.remove(instance);
        }
        return instance != null;
    }

    void cancelAll()
    {
        while (!loading.isEmpty())
        {
            cancel(loading.get(loading.size() - 1).instanceId);
        }
    }
}
