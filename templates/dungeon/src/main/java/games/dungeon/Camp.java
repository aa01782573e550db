package games.dungeon;

import games.dungeon.Balance.Boon;
import games.dungeon.Balance.Role;
import games.dungeon.Dungeon.Level;
import io.muster.game.Config;
import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.On;
import io.muster.game.service.Service;

import java.util.List;
import java.util.Map;

/** The shrine and the shop of the town. Each call is applied whole and once. */
@Service
final class Camp
{
    static final String GOLD = "gold";

    /** The balance data in config/prices.json. An upgrade has as many levels as there are prices. */
    @Config
    @Config.Public
    record Prices(int welcomeGold, List<Integer> levels, int treasureMap, int rune)
    {
    }

    enum Upgrade
    {
        WEAPON, ARMOR, CHARM
    }

    /** Only this service writes the gear. The games load it read-only, so the shop works while its player is seated. */
    @Saved
    record Gear(Role role, int weapon, int armor, int charm)
    {
        static Gear initial()
        {
            return new Gear(Role.KNIGHT, 0, 0, 0);
        }
    }

    /** Only the dungeon writes the progress. */
    @Saved
    record Progress(int deepest, List<Boon> relics)
    {
        int nextDepth()
        {
            return Math.min(Dungeon.DEPTH_MAX, deepest + 1);
        }
    }

    /** An item with fields. Each rune is a document of its own, so that it can change hands. */
    @Saved
    record Rune(Upgrade upgrade, int levels)
    {
        static Rune initial()
        {
            return new Rune(Upgrade.WEAPON, 0);
        }
    }

    record Refund(int gold)
    {
    }

    @On(Hook.ACCOUNT_CREATED)
    void welcome(final Call call)
    {
        call.grant(GOLD, call.config(Prices.class).welcomeGold());
    }

    @Callable
    void choose(final Call call, final Role role)
    {
        final Gear gear = call.load(Gear.class);
        call.save(new Gear(role, gear.weapon, gear.armor, gear.charm));
    }

    /** The price depends on the level, so the page names the one that it offers. A double click buys only that one. */
    @Callable
    void buy(final Call call, final Upgrade upgrade, final int level)
    {
        final int former = raise(call, upgrade, 1);
        call.require(level == former + 1, "OTHER_LEVEL");
        call.spend(GOLD, call.config(Prices.class).levels().get(former));
    }

    /** Returns the former level. */
    private static int raise(final Call call, final Upgrade upgrade, final int by)
    {
        final Gear gear = call.load(Gear.class);
        final int[] levels = { gear.weapon, gear.armor, gear.charm };
        final int former = levels[upgrade.ordinal()];
        final int highest = call.config(Prices.class).levels().size();
        call.require(former < highest, "SOLD_OUT");
        levels[upgrade.ordinal()] = Math.min(highest, former + by);
        call.save(new Gear(gear.role, levels[0], levels[1], levels[2]));
        return former;
    }

    /** Buys a rune by chance, and returns its name. */
    @Callable
    String forge(final Call call)
    {
        call.spend(GOLD, call.config(Prices.class).rune());
        final String name = Long.toString(call.id(), Character.MAX_RADIX);
        call.save(name, new Rune(Upgrade.values()[call.random().nextInt(3)], call.random().nextInt(8) == 0 ? 2 : 1));
        return name;
    }

    @Callable
    Map<String, Rune> runes(final Call call)
    {
        return call.loadAll(Rune.class);
    }

    @Callable
    void inscribe(final Call call, final String rune)
    {
        final Rune used = call.load(Rune.class, rune);
        call.require(used.levels > 0, "GONE");
        call.delete(Rune.class, rune);
        raise(call, used.upgrade, used.levels);
    }

    /** Sends the caller's party into a dungeon with double gold. If nobody gets in, the caller gets the refund. */
    @Callable
    void followMap(final Call call)
    {
        final int price = call.config(Prices.class).treasureMap();
        call.spend(GOLD, price);
        call.createPartyInstance(new Level(call.load(Progress.class).nextDepth(), true).instance(), new Refund(price));
    }

    @On(Hook.TIMER)
    void refund(final Call call, final Refund refund)
    {
        call.grant(GOLD, refund.gold);
    }
}
