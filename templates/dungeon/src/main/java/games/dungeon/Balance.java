package games.dungeon;

import io.muster.game.Config;

import java.util.Map;

/** The balance data in config/balance.json. Lengths are in pixels, and times in ticks. */
@Config
record Balance(
    int rooms,
    int waves,
    double healthPerDepth,
    double damagePerDepth,
    double botDamage,
    Map<Role, HeroStats> heroes,
    Map<Kind, MonsterStats> monsters)
{
    enum Role
    {
        KNIGHT, RANGER, MAGE, CLERIC
    }

    enum Kind
    {
        SLIME, BAT, ARCHER, BRUTE, LICH
    }

    /** A hero picks a boon after each room, for the rest of the run. A relic is a boon that lasts for good. */
    enum Boon
    {
        MIGHT, HASTE, VIGOR, LEECH, VOLLEY, FOCUS
    }

    record HeroStats(int hp, int damage, int attackTicks, int skillTicks)
    {
    }

    /** A monster within its reach of a hero stands for the wind-up, strikes, and cannot strike during the rest. */
    record MonsterStats(int hp, int damage, int speed, int radius, int reach, int windUp, int rest, int gold)
    {
    }

    Balance
    {
        if (rooms < 0 || rooms > 9 || waves < 1 ||
            heroes.size() < Role.values().length || monsters.size() < Kind.values().length)
        {
            throw new IllegalArgumentException("a run needs 0 to 9 rooms, a wave, and each hero and monster");
        }
    }
}
