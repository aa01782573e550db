package games.dungeon;

import games.dungeon.Camp.Gear;
import games.dungeon.Camp.Progress;
import games.dungeon.Dungeon.Level;
import io.muster.game.Destination;
import io.muster.game.DocumentChange;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.typed.Entities;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.System.Logger;
import java.util.List;

/** The place where players meet. It is the game of the area "town", whose layers open and close with demand. */
@Rules(name = "town", seatsMax = Town.SEATS, requiresAccount = true, playersMayCreate = false)
public final class Town extends TypedGame<Town.Square>
{
    static final int SEATS = 32;
    private static final TileMap MAP = TileMap.named("town");
    private static final Logger LOG = System.getLogger("town");

    static final class Square
    {
        @Max(SEATS) final Entities<Citizen> citizens = new Entities<>();
    }

    static final class Citizen extends Walker
    {
        Gear gear;
        int deepest;
        @Max(6) List<Balance.Boon> relics;
    }

    static List<Class<?>> savedReadOnly()
    {
        return List.of(Gear.class, Progress.class);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Citizen citizen = state.citizens.put(seat, new Citizen());
        citizen.name = player.name();
        citizen.moveTo(MAP.spot("start").towards(0, 48 * (seat % 5 - 2)).towards(90, 24 * (seat / 5 % 2)));
        dress(seat);
    }

    /** Receives a purchase or another hero from the service, and all who are in town see it. */
    @Override
    public void documentChanged(final int seat, final DocumentChange change)
    {
        dress(seat);
    }

    private void dress(final int seat)
    {
        final Citizen citizen = state.citizens.get(seat);
        final Progress progress = stage.account(seat).load(Progress.class);
        citizen.gear = stage.account(seat).load(Gear.class);
        citizen.role = citizen.gear.role();
        citizen.deepest = progress.deepest();
        citizen.relics = progress.relics();
    }

    @Input
    void move(
        final int seat,
        @Range(min = -1, max = 1) final int dx,
        @Range(min = -1, max = 1) final int dy,
        final boolean isRolling)
    {
        state.citizens.get(seat).walk(MAP, dx, dy, isRolling);
    }

    /** Sends the player's party into a dungeon of its own: all members or none. They play on until it is ready. */
    @Input
    void descend(final int seat, @Range(min = 1, max = Dungeon.DEPTH_MAX) final int depth)
    {
        final Citizen citizen = state.citizens.get(seat);
        if (depth <= citizen.deepest + 1 && citizen.mayTravel(stage.tick()))
        {
            stage.transferParty(seat, new Level(depth, false).instance());
        }
    }

    /** Anybody may leave. The dungeon needs no state from here, since it loads the account. */
    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return new UnsafeBuffer(new byte[0]);
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        LOG.log(Logger.Level.INFO, "{0} stays in town: {1}", stage.player(seat).name(), code);
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.citizens.remove(seat);
    }

    @Override
    protected void update(final long tick)
    {
        state.citizens.forEach(Walker::earnStep);
    }
}
