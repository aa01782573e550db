package io.muster.game.worker;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A game with two seats and two spectators, whose test acts for it at the next tick. */
final class RoomGame implements Game, GameType
{
    /** The calls of the game in order, except ticks. */
    final List<String> received = new ArrayList<>();
    final List<Player> players = new ArrayList<>();
    Stage stage;
    private Consumer<Stage> action;

    void atNextTick(final Consumer<Stage> newAction)
    {
        action = newAction;
    }

    @Override
    public String name()
    {
        return "room";
    }

    @Override
    public int ticksPerSecond()
    {
        return 10;
    }

    @Override
    public int seatsMin()
    {
        return 1;
    }

    @Override
    public int seatsMax()
    {
        return 2;
    }

    @Override
    public int spectatorsMax()
    {
        return 2;
    }

    @Override
    public Game newGame()
    {
        return this;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return !player.name().equals("nobody") || stage.decline("members only");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        players.add(player);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        received.add("leave " + seat);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        received.add("input " + seat);
    }

    @Override
    public void spectatorJoined(final int spectator, final Player player)
    {
        received.add("spectator " + spectator + " " + player.name());
    }

    @Override
    public void spectatorLeft(final int spectator, final Player player)
    {
        received.add("spectator " + spectator + " left");
    }

    @Override
    public void tick(final long tick)
    {
        if (action != null)
        {
            action.accept(stage);
            action = null;
        }
    }
}
