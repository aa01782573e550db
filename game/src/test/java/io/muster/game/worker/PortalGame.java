package io.muster.game.worker;

import io.muster.game.Destination;
import io.muster.game.Game;
import io.muster.game.GameParameters;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A game whose inputs ask for transfers. The name of a player says what the game does with it. */
final class PortalGame implements Game
{
    /** The requests of one input. Those of three inputs exceed the limit of a tick. */
    static final int CROWD = Stage.TRANSFERS_PER_TICK_MAX / 2;

    /** A room with so many seats is locked from its start. */
    static final int LOCKED_SEATS = 3;

    private final List<String> calls;
    private Stage stage;

    record Hero(String name)
    {
    }

    /** A hundred ticks a second. All games of the type add their calls to one list. */
    record Type(String name, boolean playersMayCreate, boolean wantsStandby, List<String> calls) implements GameType
    {
        Type(final boolean wantsStandby)
        {
            this("portal", true, wantsStandby, new ArrayList<>());
        }

        @Override
        public int seatsMax()
        {
            return 4;
        }

        @Override
        public int ticksPerSecond()
        {
            return 100;
        }

        @Override
        public Game newGame()
        {
            return new PortalGame(calls);
        }

        /** Returns and removes the calls so far. */
        List<String> take()
        {
            final List<String> taken = List.copyOf(calls);
            calls.clear();
            return taken;
        }
    }

    private PortalGame(final List<String> calls)
    {
        this.calls = calls;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        stage.room().lock(stage.seatsMax() == LOCKED_SEATS);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        calls.add("attempt " + seat);
        if (player.name().equals("fatal"))
        {
            stage.end();
        }
        if (player.name().equals("pushy"))
        {
            stage.transfer(1, Destination.area("town"));
            stage.releaseSeat(0);
        }
        return !player.name().equals("unwanted") || stage.decline("Not you");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        calls.add("join " + seat);
        if (player.name().equals("poison"))
        {
            throw new IllegalStateException("poison");
        }
        if (player.name().equals("passing"))
        {
            stage.transfer(seat, Destination.area("town"));
        }
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        for (final String word : payload.getStringWithoutLengthAscii(offset, length).split(" "))
        {
            switch (word)
            {
                case "group" -> sendGroup();
                case "crowd" ->
                    IntStream.range(0, CROWD).forEach((i) -> stage.transferParty(seat, Destination.area("forest")));
                case "party" -> stage.transferParty(seat, Destination.area("forest"));
                case "shout" -> stage.send(seat, payload, offset, length);
                case "home" -> stage.transfer(seat, Destination.area("town"));
                default -> stage.end();
            }
        }
    }

    private void sendGroup()
    {
        stage.transfer(new int[]{ 0, 1, 2 }, Destination.create("cave", GameParameters.NONE.with("level", 3)));
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        calls.add("handOver " + seat);
        final String name = stage.player(seat).name();
        return name.equals("kept") ? null : Player.joinDataOf(new Hero(name));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        calls.add("leave " + seat);
        if (player.name().equals("host"))
        {
            stage.releaseSeat(1);
        }
        else if (player.name().equals("guide"))
        {
            stage.transferParty(1, Destination.area("forest"));
        }
        else if (player.name().equals("closer"))
        {
            stage.end();
        }
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        calls.add("refused " + seat + " " + code);
        if (stage.player(seat).name().equals("stubborn"))
        {
            sendGroup();
        }
    }

    @Override
    public void terminate()
    {
        calls.add("terminate");
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return 0;
    }
}
