package games.dungeon;

import games.dungeon.Balance.Boon;
import games.dungeon.Balance.Kind;
import games.dungeon.Camp.Gear;
import io.muster.game.typed.Entities;
import io.muster.game.typed.IdIn;
import io.muster.game.typed.Max;
import io.muster.game.typed.SeenBy;
import org.dyn4j.dynamics.Body;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import static io.muster.game.typed.SeenBy.Audience.NOBODY;

/**
 * The state of a dungeon. Players get its changes after each tick, and it survives the loss of its game node. Waits
 * are stored as the tick at which they end, since a value that does not change costs no bytes.
 */
final class Run
{
    static final int SEATS = 4;
    static final int MONSTERS_MAX = 32;
    static final int SHOTS_MAX = 128;
    static final int BLASTS_MAX = 16;
    static final int DROPS_MAX = 48;

    enum Phase
    {
        GATHER, FIGHT, CLEARED, WON, LOST
    }

    Phase phase = Phase.GATHER;
    int phaseEndTick;
    boolean isLeaving;
    int depth;
    boolean isRich;
    String room;

    /** The rooms that the party has left behind, and those before the boss. */
    int roomsPassed;
    int rooms;

    /** Each player gets all the gold of the party, so nobody races for a coin. */
    int gold;

    /** By seat. A bot plays each hero without a connected player. */
    @Max(SEATS) final Entities<Hero> heroes = new Entities<>();
    @Max(MONSTERS_MAX) final Entities<Monster> monsters = new Entities<>();
    @Max(SHOTS_MAX) final Entities<Shot> shots = new Entities<>();
    @Max(BLASTS_MAX) final Entities<Blast> blasts = new Entities<>();
    @Max(DROPS_MAX) final Entities<Drop> drops = new Entities<>();

    @SeenBy(NOBODY) Physics physics;
    @SeenBy(NOBODY) int firstChamber;
    @SeenBy(NOBODY) int wavesLeft;
    @SeenBy(NOBODY) int lastId;

    static final class Hero extends Walker
    {
        boolean isBot = true;
        int hp;
        int hpMax;
        int aim;
        int skillTick;

        /** The ticks for which a friend has stood by this fallen hero. */
        int revival;
        @Max(16) final List<Boon> boons = new ArrayList<>();
        @Max(3) final List<Boon> offer = new ArrayList<>();

        @SeenBy(NOBODY) Gear gear = Gear.initial();
        @SeenBy(NOBODY) int attackTick;
        @SeenBy(NOBODY) int safeTick;

        int count(final Boon boon)
        {
            return Collections.frequency(boons, boon);
        }
    }

    static final class Monster extends Point
    {
        Kind kind;
        int hp;
        int hpMax;

        /** A new or frozen monster does nothing until this tick. */
        int wakeTick;

        /** Not zero during the wind-up, which warns the players. */
        int strikeTick;

        @SeenBy(NOBODY) int restTick;
        @SeenBy(NOBODY) int strikes;
        @SeenBy(NOBODY) int aim;
        @SeenBy(NOBODY) Body body;
    }

    enum Missile
    {
        ARROW, FIREBALL, LIGHT, BONE, CURSE
    }

    static final class Shot extends Point
    {
        Missile missile;
        int aim;

        /** Null for the shot of a monster. */
        @SeenBy(NOBODY) @IdIn("heroes") Hero owner;
        @SeenBy(NOBODY) int damage;
        @SeenBy(NOBODY) int hitsMax;
        @SeenBy(NOBODY) final List<Monster> pierced = new ArrayList<>();
    }

    /** A circle on the floor that hurts the heroes in it at its tick. */
    static final class Blast extends Point
    {
        static final int RADIUS = 56;

        int tick;
        @SeenBy(NOBODY) int damage;
    }

    /** A coin, or without gold a heart. */
    static final class Drop extends Point
    {
        int gold;
    }

    boolean isOver()
    {
        return phase == Phase.WON || phase == Phase.LOST;
    }

    /** Empties the room. The party gets the coins that still lie there. */
    void sweep()
    {
        drops.forEach((drop) -> gold += drop.gold);
        monsters.forEach(physics::remove);
        List.of(monsters, shots, blasts, drops).forEach(Entities::clear);
    }

    <T extends Point> T add(final Entities<T> entities, final T entity, final Point place)
    {
        entity.moveTo(place);
        return entities.put(++lastId, entity);
    }
}
