package games.dungeon;

import games.dungeon.Balance.Kind;
import games.dungeon.Balance.MonsterStats;
import games.dungeon.Run.Blast;
import games.dungeon.Run.Hero;
import games.dungeon.Run.Missile;
import games.dungeon.Run.Monster;

import java.util.List;

/** The arrival and the behaviour of monsters. Each attack has a wind-up, so that a player can dodge it. */
record Monsters(Fight fight, Run run)
{
    /** Later rooms and deeper dungeons draw from more of this list. */
    private static final List<Kind> KINDS = List.of(
        Kind.SLIME, Kind.SLIME, Kind.BAT, Kind.ARCHER, Kind.BAT, Kind.BRUTE, Kind.ARCHER, Kind.SLIME, Kind.BRUTE);

    void spawnWave(final int count)
    {
        final List<Point> lairs = fight.map.spots("monster");
        final int kinds = Math.min(KINDS.size(), 3 + 2 * run.roomsPassed + run.depth);
        final int first = fight.random.nextInt(lairs.size());
        for (int i = 0; i < count && run.monsters.size() < Run.MONSTERS_MAX; i++)
        {
            final Point lair = lairs.get((first + i) % lairs.size());
            spawn(KINDS.get(fight.random.nextInt(kinds)), lair.towards(fight.random.nextInt(360), 12));
        }
    }

    void spawn(final Kind kind, final Point place)
    {
        final MonsterStats stats = fight.balance.monsters().get(kind);
        final Monster monster = run.add(run.monsters, new Monster(), place);
        monster.kind = kind;
        monster.hpMax = (int)(stats.hp() * (1 + fight.balance.healthPerDepth() * (run.depth - 1)));
        monster.hp = monster.hpMax;
        monster.wakeTick = fight.now() + Dungeon.SECOND;
        run.physics.add(monster, stats.radius());
    }

    void think(final Monster monster)
    {
        final MonsterStats stats = fight.balance.monsters().get(monster.kind);
        final Hero prey = Fight.nearest(monster, run.heroes, (hero) -> hero.hp > 0);
        if (prey == null || monster.hp == 0 || fight.now() < monster.wakeTick)
        {
            Physics.steer(monster, 0, 0);
        }
        else if (monster.strikeTick > 0)
        {
            Physics.steer(monster, 0, 0);
            if (fight.now() >= monster.strikeTick)
            {
                strike(monster, stats);
                monster.strikeTick = 0;
                monster.restTick = fight.now() + stats.rest() / (isEnraged(monster) ? 2 : 1);
            }
        }
        else
        {
            final boolean isInReach = monster.distanceTo(prey) < stats.reach() && fight.map.hasSight(monster, prey);
            final boolean holds = isInReach && monster.distanceTo(prey) < (monster.kind == Kind.ARCHER ? 220 : 120);
            Physics.steer(monster, monster.angleTo(fight.paths.next(monster, prey)), holds ? 0 : stats.speed());
            if (fight.now() >= monster.restTick && (isInReach || monster.kind == Kind.LICH))
            {
                monster.strikeTick = fight.now() + stats.windUp();
                monster.aim = monster.angleTo(prey);
                if (monster.kind == Kind.BRUTE)
                {
                    warn(prey, stats.windUp(), damageOf(stats));
                }
            }
        }
    }

    private void strike(final Monster monster, final MonsterStats stats)
    {
        switch (monster.kind)
        {
            case ARCHER -> fight.shoot(monster, Missile.BONE, monster.aim, damageOf(stats), 1);
            case LICH -> conjure(monster, damageOf(stats));
            case BRUTE -> Physics.push(monster, monster.aim, 7);
            default ->
            {
                Physics.push(monster, monster.aim, 2);
                fight.hurtAround(monster, stats.reach() + 10, damageOf(stats));
            }
        }
    }

    /** The boss repeats five spells: a ring of curses, blasts, a fan of curses, another ring, and a wave. */
    private void conjure(final Monster lich, final int damage)
    {
        switch (lich.strikes++ % 5)
        {
            case 1 -> run.heroes.forEach((hero) -> warn(hero, Dungeon.SECOND, 3 * damage / 2));
            case 2 -> curse(lich, 7, 11, damage);
            case 4 -> spawnWave(Math.min(3 + run.depth / 2, 9 - run.monsters.size()));
            default -> curse(lich, isEnraged(lich) ? 24 : 18, isEnraged(lich) ? 15 : 20, damage);
        }
    }

    private void curse(final Monster lich, final int count, final int degreesApart, final int damage)
    {
        for (int i = 0; i < count; i++)
        {
            fight.shoot(lich, Missile.CURSE, lich.aim + (i - count / 2) * degreesApart, damage, 1);
        }
    }

    private void warn(final Point place, final int ticks, final int damage)
    {
        if (run.blasts.size() < Run.BLASTS_MAX)
        {
            final Blast blast = run.add(run.blasts, new Blast(), place);
            blast.tick = fight.now() + ticks;
            blast.damage = damage;
        }
    }

    private static boolean isEnraged(final Monster monster)
    {
        return monster.kind == Kind.LICH && monster.hp < monster.hpMax / 2;
    }

    private int damageOf(final MonsterStats stats)
    {
        return (int)(stats.damage() * (1 + fight.balance.damagePerDepth() * (run.depth - 1)));
    }
}
