package games.dungeon;

import games.dungeon.Balance.Boon;
import games.dungeon.Balance.Role;
import games.dungeon.Dungeon.Looted;
import games.dungeon.Run.Phase;
import io.muster.game.bot.Bot;
import io.muster.game.bot.BotRefusal;
import io.muster.game.bot.BotScript;
import io.muster.game.bot.BotSeat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The script of a load test: parties of three make the round, by the portal and by the finder in turn. The run fails if
 * a party is split, or if the store does not have the loot exactly once.
 */
final class Adventurer implements BotScript
{
    private static final int PARTY = 3;
    private static final int TICK_MS = 1_000 / Dungeon.SECOND;

    record Figure(int x, int y)
    {
        Point place()
        {
            return Point.at(x, y);
        }
    }

    record Fighter(int x, int y, List<Boon> offer)
    {
    }

    record View(Phase phase, String room, Map<Integer, Fighter> heroes, Map<Integer, Figure> monsters)
    {
    }

    private final Map<String, Paths> paths = new HashMap<>();

    @Override
    public void run(final Bot bot)
    {
        bot.joinParty(PARTY);
        BotSeat town = bot.enter("town");
        town.say("Who comes along?");
        for (int round = 0; bot.isRunning(); round++)
        {
            bot.await("the party in town", bot::isWithParty);
            final Role role = Role.values()[(bot.index() + round) % Role.values().length];
            bot.measure("shrine", () -> choose(bot, role));
            final long runs = bot.balance("runs");
            final long gold = bot.balance(Camp.GOLD);
            stroll(bot, town);

            final BotSeat dungeon = descend(bot, (bot.index() / PARTY + round) % 2 == 0);
            final Looted loot = fight(bot, dungeon);
            dungeon.finish(dungeon.state(View.class).phase() + " with " + loot.gold());
            town = bot.awaitSeatOrEnter("town", "town");
            check(bot.balance("runs") == runs + 1 && bot.balance(Camp.GOLD) == gold + loot.gold(),
                "the store does not have the loot of instance " + dungeon.instanceId() + " exactly once");
        }
    }

    /** Choosing a role twice does no harm, so a call with an unknown outcome is repeated. */
    private static void choose(final Bot bot, final Role role)
    {
        while (true)
        {
            try
            {
                bot.call("camp.choose", Map.of("role", role));
                return;
            }
            catch (final BotRefusal refusal)
            {
                check(refusal.code().equals("CALL_TIMED_OUT"), refusal.getMessage());
            }
        }
    }

    private static void stroll(final Bot bot, final BotSeat town)
    {
        for (int turns = bot.random().nextInt(4, 12); turns > 0; turns--)
        {
            final int dx = bot.random().nextInt(-1, 2);
            final int dy = bot.random().nextInt(-1, 2);
            for (int step = 0; step < 10; step++)
            {
                town.input("move", dx, dy, false);
                bot.sleep(TICK_MS);
            }
        }
    }

    /** A journey may fail, as when a node is lost just then. The party is then together in town, and tries again. */
    private static BotSeat descend(final Bot bot, final boolean byPortal)
    {
        while (true)
        {
            try
            {
                if (bot.isLeader() && byPortal)
                {
                    final BotSeat town = bot.awaitSeat("town");
                    bot.measure("portal", () ->
                    {
                        town.input("descend", 1);
                        arrive(bot);
                    });
                }
                else if (bot.isLeader())
                {
                    bot.queue("dungeon", Map.of());
                }
                return arrive(bot);
            }
            catch (final BotRefusal refusal)
            {
                bot.measure("return after " + refusal.code(), () -> bot.await("the party in town", bot::isWithParty));
                bot.sleep(1_000);
            }
        }
    }

    private static BotSeat arrive(final Bot bot)
    {
        final BotSeat dungeon = bot.awaitSeat("dungeon");
        bot.await("the party in the dungeon", () -> bot.isWithParty() || !dungeon.isOpen());
        return dungeon;
    }

    private Looted fight(final Bot bot, final BotSeat dungeon)
    {
        while (true)
        {
            final boolean isOpen = dungeon.isOpen();
            final Looted loot = dungeon.nextEvent(Looted.class);
            if (loot != null)
            {
                dungeon.input("home");
                return loot;
            }
            check(isOpen, "instance " + dungeon.instanceId() + " has closed without loot");
            act(dungeon, dungeon.state(View.class));
            bot.sleep(TICK_MS);
        }
    }

    /** Attacks the nearest monster, or walks to the exit of a cleared room. */
    private void act(final BotSeat dungeon, final View view)
    {
        if (view.phase() == Phase.GATHER)
        {
            return;
        }
        final Fighter self = view.heroes().get(dungeon.number());
        final Point hero = Point.at(self.x(), self.y());
        final TileMap map = TileMap.named(view.room());
        final Point foe = view.monsters().values().stream().map(Figure::place)
            .min(Comparator.comparingDouble(hero::distanceTo)).orElse(null);
        final Point goal = foe != null ? foe : view.phase() == Phase.CLEARED ? map.spot("exit") : hero;
        final Point next = hero.distanceTo(goal) < Fight.SWORD_REACH / 2.0 ? hero :
            paths.computeIfAbsent(view.room(), (room) -> new Paths(map)).next(hero, goal);
        dungeon.input("act", Companion.direction(next.x - hero.x), Companion.direction(next.y - hero.y), false,
            hero.angleTo(goal), foe != null, foe != null);
        if (!self.offer().isEmpty())
        {
            dungeon.input("pick", 0);
        }
    }

    private static void check(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new AssertionError(otherwise);
        }
    }
}
