package io.muster.failover.simulation.match;

import io.muster.failover.simulation.node.SimulatedGameNode;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Player;
import io.muster.game.Stage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import static io.muster.failover.simulation.runtime.InvariantViolation.check;

/**
 * A game that checks its players against the rules of {@link MatchFeature#put}, and ends with a win of the first team.
 */
final class RosterGame implements Game
{
    private final Type type;
    private Stage stage;

    /** Its type, with the faults that it has. */
    static final class Type implements GameType, SimulatedGameNode.WithoutSnapshots
    {
        /** The skills of all users that have submitted a ticket, by id. */
        final Map<Long, Integer> skills = new HashMap<>();
        long bannedUserId;
        int failingPercent;
        int ticks = 15;

        @Override
        public String name()
        {
            return "roster";
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMin()
        {
            return 2;
        }

        @Override
        public int seatsMax()
        {
            return SEATS_MAX;
        }

        @Override
        public Game newGame()
        {
            return new RosterGame(this);
        }
    }

    private RosterGame(final Type type)
    {
        this.type = type;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        stage.setTimer(0, type.ticks);
        if (stage.random().nextInt(100) < type.failingPercent)
        {
            throw new IllegalStateException("a simulated failure of the start");
        }
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return player.userId() != type.bannedUserId || stage.decline("banned");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final List<Player> present = IntStream.range(0, stage.seatsMax()).mapToObj(stage::player)
            .filter(Objects::nonNull).toList();
        check(present.stream().filter((other) -> other.team() == player.team())
            .count() <= stage.seatsMax() / 2, "RosterFitsRules", "a team is too large");
        for (final Player other : present)
        {
            check(Math.abs(skillOf(other) - skillOf(player)) <= MatchFeature.SKILL_SPREAD_MAX,
                "RosterFitsRules", player.name() + " meets " + other.name() + ", whose skill is too far");
        }
    }

    private int skillOf(final Player player)
    {
        return type.skills.get(player.userId());
    }

    @Override
    public void timer(final int timer)
    {
        stage.result(IntStream.range(0, stage.seatsMax()).map((seat) -> stage.player(seat) == null ? 2 :
            stage.player(seat).team()).toArray());
        stage.end();
    }
}
