package games.dungeon;

import games.dungeon.Balance.Role;
import games.dungeon.Run.Blast;
import games.dungeon.Run.Hero;
import games.dungeon.Run.Monster;

import java.util.List;

/** The bot that plays a hero without a player. It has the moves of a player, and no others. */
final class Companion
{
    /** By role. */
    static final List<String> NAMES = List.of("Brannoc", "Wren", "Isolde", "Tobin");

    private Companion()
    {
    }

    static void play(final Fight fight, final int seat, final Hero hero)
    {
        final Run run = fight.run;
        final Monster foe = Fight.nearest(hero, run.monsters, (monster) -> monster.hp > 0);
        final Blast blast = Fight.nearest(hero, run.blasts, (it) -> hero.distanceTo(it) < Blast.RADIUS + 12);
        final Hero fallen = Fight.nearest(hero, run.heroes, (it) -> it.hp == 0 && it != hero);
        final Hero neighbour = Fight.nearest(hero, run.heroes, (it) -> it != hero && hero.distanceTo(it) < 30);
        final int range = hero.role == Role.KNIGHT ? Fight.SWORD_REACH : 200 + 20 * seat;
        final boolean canHit = foe != null && hero.distanceTo(foe) < range && fight.map.hasSight(hero, foe);

        Point goal = hero;
        if (blast != null)
        {
            goal = hero.towards(hero.distanceTo(blast) < 8 ? 90 * seat : blast.angleTo(hero), TileMap.TILE);
        }
        else if (fallen != null)
        {
            goal = hero.distanceTo(fallen) < 30 ? hero : fight.paths.next(hero, fallen);
        }
        else if (neighbour != null && (foe == null || canHit))
        {
            goal = hero.towards(hero.distanceTo(neighbour) < 4 ? 90 * seat : neighbour.angleTo(hero), TileMap.TILE);
        }
        else if (foe == null)
        {
            final Hero player = Fight.nearest(hero, run.heroes, (it) -> !it.isBot);
            goal = player == null || hero.distanceTo(player) < 70 + 15 * seat ? hero : fight.paths.next(hero, player);
        }
        else if (!canHit)
        {
            goal = fight.paths.next(hero, foe);
        }
        else if (hero.distanceTo(foe) < range / 2.0)
        {
            goal = hero.towards(foe.angleTo(hero) + (seat % 2 == 0 ? 35 : -35), TileMap.TILE);
        }
        // A bot rests in every fourth tick, so that the players lead.
        if ((fight.now() + seat) % 4 != 0)
        {
            fight.walk(hero, direction(goal.x - hero.x), direction(goal.y - hero.y), false);
        }

        if (canHit)
        {
            hero.aim = hero.angleTo(foe);
            fight.attack(hero);
            if (hero.role != Role.CLERIC ? hero.role == Role.RANGER || hero.distanceTo(foe) < 110 :
                Fight.nearest(hero, run.heroes, (it) -> it.hp > 0 && it.hp < it.hpMax * 2 / 3) != null)
            {
                fight.cast(hero);
            }
        }
        if (!hero.offer.isEmpty() && hero.isBot)
        {
            fight.pick(hero, 0);
        }
    }

    /** Returns -1, 0 or 1. Half a step is near enough, or the bot would tremble around its goal. */
    static int direction(final int pixels)
    {
        return Math.abs(pixels) <= 4 ? 0 : Integer.signum(pixels);
    }
}
