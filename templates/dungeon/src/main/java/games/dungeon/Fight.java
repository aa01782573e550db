package games.dungeon;

import games.dungeon.Balance.Boon;
import games.dungeon.Balance.HeroStats;
import games.dungeon.Dungeon.Effect;
import games.dungeon.Dungeon.Sight;
import games.dungeon.Run.Blast;
import games.dungeon.Run.Drop;
import games.dungeon.Run.Hero;
import games.dungeon.Run.Missile;
import games.dungeon.Run.Monster;
import games.dungeon.Run.Shot;
import io.muster.game.GameRandom;
import io.muster.game.Stage;
import io.muster.game.typed.Entities;
import io.muster.game.typed.TypedEvent;

import java.util.function.Consumer;
import java.util.function.Predicate;

/** The rules of combat in one room. All that changes is in the {@link Run}, so a fight can be created again. */
final class Fight
{
    static final int REVIVAL_TICKS = 2 * Dungeon.SECOND;
    static final int SWORD_REACH = 62;
    private static final int SKILL_RADIUS = 130;
    private static final int NEAR = 44;

    final Run run;
    final TileMap map;
    final Paths paths;
    final Balance balance;
    final GameRandom random;
    private final Stage stage;
    private final Consumer<TypedEvent> broadcast;

    Fight(final Run run, final Stage stage, final Consumer<TypedEvent> broadcast)
    {
        this.run = run;
        this.stage = stage;
        this.broadcast = broadcast;
        map = TileMap.named(run.room);
        paths = new Paths(map);
        balance = stage.config(Balance.class);
        random = stage.random();
    }

    int now()
    {
        return (int)stage.tick();
    }

    /** Returns the nearest entity that meets a condition, or null. */
    static <T extends Point> T nearest(final Point from, final Iterable<T> entities, final Predicate<T> condition)
    {
        T nearest = null;
        for (final T entity : entities)
        {
            if (condition.test(entity) && (nearest == null || from.distanceTo(entity) < from.distanceTo(nearest)))
            {
                nearest = entity;
            }
        }
        return nearest;
    }

    /** A roll protects for ticks, not for steps: a client that stops sending in a roll gains nothing. */
    void walk(final Hero hero, final int dx, final int dy, final boolean wantsRoll)
    {
        if (hero.hp > 0 && hero.walk(map, dx, dy, wantsRoll))
        {
            hero.safeTick = now() + Walker.ROLL_STEPS + 3;
        }
    }

    void attack(final Hero hero)
    {
        if (hero.hp == 0 || now() < hero.attackTick)
        {
            return;
        }
        hero.attackTick = now() + (int)Math.round(statsOf(hero).attackTicks() / (1 + 0.25 * hero.count(Boon.HASTE)));
        final int volley = hero.count(Boon.VOLLEY);
        switch (hero.role)
        {
            case KNIGHT -> slash(hero, SWORD_REACH + 20 * volley);
            case RANGER -> fan(hero, Missile.ARROW, 1 + volley, 1);
            case MAGE -> fan(hero, Missile.FIREBALL, 1 + volley, 1);
            default -> fan(hero, Missile.LIGHT, 1 + volley, 3);
        }
    }

    void cast(final Hero hero)
    {
        if (hero.hp == 0 || now() < hero.skillTick)
        {
            return;
        }
        hero.skillTick = now() +
            (int)(statsOf(hero).skillTicks() / (1 + 0.35 * hero.count(Boon.FOCUS) + 0.1 * hero.gear.charm()));
        switch (hero.role)
        {
            case KNIGHT -> nova(hero, Sight.WHIRL, 2 * damageOf(hero), 9, 0);
            case RANGER -> fan(hero, Missile.ARROW, 9, 3);
            case MAGE -> nova(hero, Sight.FROST, damageOf(hero), 0, 3 * Dungeon.SECOND);
            default -> pray(hero);
        }
    }

    /** The sword also cuts the shots of monsters out of the air. */
    private void slash(final Hero hero, final int reach)
    {
        final Point middle = hero.towards(hero.aim, reach / 2.0);
        show(Sight.SLASH, hero, hero.aim);
        run.shots.removeIf((shot) -> shot.owner == null && shot.distanceTo(middle) < reach / 2.0 + 8);
        around(middle, reach / 2 + 4, (monster) -> hit(hero, monster, damageOf(hero), hero.angleTo(monster), 3));
    }

    /** The shots beside the first are weaker, so that a volley at close range does not multiply the damage. */
    private void fan(final Hero hero, final Missile missile, final int count, final int hits)
    {
        for (int i = 0; i < count; i++)
        {
            final int angle = hero.aim + (i + 1) / 2 * (i % 2 == 0 ? 9 : -9);
            shoot(hero, missile, angle, damageOf(hero) * (i == 0 ? 3 : 2) / 3, hits);
        }
    }

    private void nova(final Hero hero, final Sight sight, final int damage, final int impulse, final int frozenTicks)
    {
        show(sight, hero, SKILL_RADIUS);
        around(hero, SKILL_RADIUS, (monster) ->
        {
            hit(hero, monster, damage, hero.angleTo(monster), impulse);
            if (monster.kind != Balance.Kind.LICH)
            {
                monster.wakeTick = Math.max(monster.wakeTick, now() + frozenTicks);
                monster.strikeTick = 0;
            }
        });
    }

    private void pray(final Hero hero)
    {
        show(Sight.PRAYER, hero, 2 * SKILL_RADIUS);
        for (final Hero friend : run.heroes)
        {
            if (friend.hp > 0 && friend.distanceTo(hero) < 2 * SKILL_RADIUS)
            {
                heal(friend, 2 * damageOf(hero));
            }
        }
    }

    /** Nothing is shot while the room is full of shots. */
    void shoot(final Point shooter, final Missile missile, final int angle, final int damage, final int hits)
    {
        if (run.shots.size() < Run.SHOTS_MAX)
        {
            final Shot shot = run.add(run.shots, new Shot(), shooter);
            shot.owner = shooter instanceof final Hero hero ? hero : null;
            shot.missile = missile;
            shot.aim = angle;
            shot.damage = damage;
            shot.hitsMax = hits;
        }
    }

    void update()
    {
        run.shots.removeIf((shot) -> !fly(shot));
        run.blasts.removeIf(this::explodes);
        run.drops.removeIf(this::isPickedUp);
        run.heroes.forEach(this::revive);
        for (final Entities.Entry<Monster> entry : run.monsters.entries())
        {
            if (entry.value().hp == 0)
            {
                run.physics.remove(run.monsters.remove(entry.id()));
            }
        }
        run.physics.step(run.monsters);
    }

    /** Returns false if the shot is spent. */
    private boolean fly(final Shot shot)
    {
        shot.moveTo(shot.towards(shot.aim, shot.owner == null ? 9 : shot.missile == Missile.ARROW ? 24 : 17));
        if (shot.owner == null)
        {
            final Hero hero = nearest(shot, run.heroes, (it) -> isExposed(it) && it.distanceTo(shot) < 15);
            if (hero != null)
            {
                hurt(hero, shot.damage);
            }
            return hero == null && !map.isOpaque(shot.x, shot.y);
        }
        final Monster monster = nearest(shot, run.monsters, (it) -> touches(shot, 9, it) && !shot.pierced.contains(it));
        final boolean isAtWall = map.isOpaque(shot.x, shot.y);
        if (shot.missile == Missile.FIREBALL && (monster != null || isAtWall))
        {
            show(Sight.BURST, shot, NEAR);
            around(shot, NEAR, (it) -> hit(shot.owner, it, shot.damage, shot.angleTo(it), 2));
            return false;
        }
        if (monster != null)
        {
            hit(shot.owner, monster, shot.damage, shot.aim, 1);
            shot.pierced.add(monster);
        }
        return !isAtWall && shot.pierced.size() < shot.hitsMax;
    }

    private boolean explodes(final Blast blast)
    {
        if (now() >= blast.tick)
        {
            show(Sight.BLAST, blast, Blast.RADIUS);
            hurtAround(blast, Blast.RADIUS, blast.damage);
        }
        return now() >= blast.tick;
    }

    /** Coins fly to the heroes once the room is safe. A heart waits for a hero who needs it. */
    private boolean isPickedUp(final Drop drop)
    {
        final Hero hero = nearest(drop, run.heroes, (it) -> it.hp > 0 && (drop.gold > 0 || it.hp < it.hpMax));
        if (hero == null || hero.distanceTo(drop) > 20)
        {
            if (hero != null && (hero.distanceTo(drop) < NEAR || drop.gold > 0 && run.phase != Run.Phase.FIGHT))
            {
                drop.moveTo(drop.towards(drop.angleTo(hero), 16));
            }
            return false;
        }
        if (drop.gold == 0)
        {
            heal(hero, hero.hpMax / 4);
        }
        else
        {
            run.gold += drop.gold;
            show(Sight.GOLD, drop, drop.gold);
        }
        return true;
    }

    private void revive(final Hero hero)
    {
        final boolean isHelped = hero.hp == 0 && (run.phase == Run.Phase.CLEARED ||
            nearest(hero, run.heroes, (it) -> it.hp > 0 && it.distanceTo(hero) < NEAR) != null);
        hero.revival = isHelped ? hero.revival + 1 : 0;
        if (hero.revival == REVIVAL_TICKS)
        {
            heal(hero, hero.hpMax * 2 / 5);
            hero.safeTick = now() + Dungeon.SECOND;
        }
    }

    private void around(final Point middle, final int radius, final Consumer<Monster> action)
    {
        for (final Monster monster : run.monsters)
        {
            if (touches(middle, radius, monster))
            {
                action.accept(monster);
            }
        }
    }

    private boolean touches(final Point middle, final int radius, final Monster monster)
    {
        return monster.hp > 0 && middle.distanceTo(monster) < radius + balance.monsters().get(monster.kind).radius();
    }

    private void hit(final Hero hero, final Monster monster, final int damage, final int angle, final int impulse)
    {
        monster.hp = Math.max(0, monster.hp - damage);
        Physics.push(monster, angle, impulse);
        show(monster.hp == 0 ? Sight.KILL : Sight.HIT, monster, damage);
        if (monster.hp > 0)
        {
            return;
        }
        if (hero.hp > 0)
        {
            heal(hero, 4 * hero.count(Boon.LEECH));
        }
        final int gold = balance.monsters().get(monster.kind).gold() * (run.depth + 1) / 2;
        if (run.drops.size() < Run.DROPS_MAX)
        {
            run.add(run.drops, new Drop(), monster).gold = random.nextInt(12) == 0 && gold < 5 ? 0 : gold;
        }
        else
        {
            run.gold += gold;
        }
    }

    void hurtAround(final Point middle, final int radius, final int damage)
    {
        for (final Hero hero : run.heroes)
        {
            if (isExposed(hero) && hero.distanceTo(middle) < radius)
            {
                hurt(hero, damage);
            }
        }
    }

    private boolean isExposed(final Hero hero)
    {
        return hero.hp > 0 && now() >= hero.safeTick;
    }

    private void hurt(final Hero hero, final int damage)
    {
        hero.hp = Math.max(0, hero.hp - damage);
        hero.safeTick = now() + 4;
        show(Sight.HURT, hero, damage);
    }

    private void heal(final Hero hero, final int amount)
    {
        final int healed = Math.min(amount, hero.hpMax - hero.hp);
        if (healed > 0)
        {
            hero.hp += healed;
            show(Sight.HEAL, hero, healed);
        }
    }

    private int damageOf(final Hero hero)
    {
        return (int)(statsOf(hero).damage() * (1 + 0.25 * hero.count(Boon.MIGHT) + 0.15 * hero.gear.weapon()) *
            (hero.isBot ? balance.botDamage() : 1));
    }

    void pick(final Hero hero, final int choice)
    {
        if (choice < hero.offer.size())
        {
            hero.boons.add(hero.offer.get(choice));
            hero.offer.clear();
            equip(hero);
        }
    }

    /** Gives a hero the health of its role, armor and boons. */
    void equip(final Hero hero)
    {
        final int before = hero.hpMax;
        hero.hpMax = statsOf(hero).hp() + 15 * hero.gear.armor() + 35 * hero.count(Boon.VIGOR);
        hero.hp += hero.hp == 0 && before > 0 ? 0 : hero.hpMax - before;
    }

    private HeroStats statsOf(final Hero hero)
    {
        return balance.heroes().get(hero.role);
    }

    private void show(final Sight sight, final Point place, final int value)
    {
        broadcast.accept(new Effect(sight, place.x, place.y, value));
    }
}
