package games.dungeon;

import games.dungeon.Balance.Boon;
import games.dungeon.Balance.Kind;
import games.dungeon.Balance.Role;
import games.dungeon.Camp.Gear;
import games.dungeon.Camp.Progress;
import games.dungeon.Run.Hero;
import games.dungeon.Run.Phase;
import io.muster.game.Change;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.Leaderboard;
import io.muster.game.LeaveReason;
import io.muster.game.NewInstance;
import io.muster.game.Player;
import io.muster.game.Saved;
import io.muster.game.typed.AfterRestore;
import io.muster.game.typed.Input;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** One run of a party: some rooms, a boss, the loot, and the way home. The town, the queue or the shop starts it. */
@Rules(name = "dungeon", seatsMax = Run.SEATS, requiresAccount = true, playersMayCreate = false, graceSeconds = 120)
public final class Dungeon extends TypedGame<Run> implements AfterRestore
{
    static final int SECOND = 20;
    static final int DEPTH_MAX = 50;
    static final int GATHER_TICKS = 2 * SECOND;
    static final int ROOM_TICKS_MAX = 180 * SECOND;
    static final int HOME_TICKS = 12 * SECOND;

    /** The only timer ends the present phase, so that no phase lasts for ever. */
    private static final int PHASE_OVER = 0;
    private static final int EXIT_RADIUS = 56;
    private static final Destination TOWN = Destination.area("town");
    private static final Logger LOG = System.getLogger("dungeon");

    private transient Fight fight;

    /** The parameters. Players cannot create a dungeon, so the game can trust them. A match has none. */
    record Level(int depth, boolean isRich)
    {
        NewInstance instance()
        {
            return Destination.create("dungeon", GameParameters.of(this));
        }
    }

    enum Sight
    {
        HIT, HURT, HEAL, KILL, GOLD, SLASH, BURST, BLAST, WHIRL, FROST, PRAYER
    }

    /** Something for the page to show. The value is an amount, a radius, or the angle of a slash. */
    record Effect(Sight sight, int x, int y, int value) implements TypedEvent
    {
    }

    /** The relic is empty, or the name of a boon. */
    record Looted(int gold, String relic) implements TypedEvent
    {
    }

    static List<Class<?>> saved()
    {
        return List.of(Progress.class);
    }

    static List<Class<?>> savedReadOnly()
    {
        return List.of(Gear.class);
    }

    /** The deepest victory ranks first, and of two equal depths the faster run. */
    static List<Leaderboard> leaderboards()
    {
        return List.of(Leaderboard.best("depth").subAscending());
    }

    @Override
    protected void start()
    {
        final Level level = stage.parameters().as(Level.class);
        state.depth = level == null ? 0 : level.depth;
        state.isRich = level != null && level.isRich;
        state.rooms = stage.config(Balance.class).rooms();
        state.firstChamber = stage.random().nextInt(TileMap.CHAMBERS.size());
        enterRoom();
        begin(Phase.GATHER, ROOM_TICKS_MAX);
    }

    /** The snapshot has the state with its physics. The paths are only a cache, and are found again. */
    @Override
    public void afterRestore()
    {
        fight = new Fight(state, stage, this::broadcast);
    }

    /** Nobody follows a party in for the loot, or returns with new health. A match may seat a slow player late. */
    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return state.phase == Phase.GATHER || stage.matchId() != 0 && state.roomsPassed == 0 && !state.isOver() ||
            stage.decline("The run has begun");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Hero hero = addHero(seat, player.name(), player.account().load(Gear.class));
        hero.isBot = false;
        hero.boons.addAll(player.account().load(Progress.class).relics());
        fight.equip(hero);
        if (state.phase == Phase.GATHER)
        {
            begin(Phase.GATHER, GATHER_TICKS);
        }
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        state.heroes.get(seat).isBot = true;
        if (state.isOver())
        {
            state.heroes.remove(seat);
        }
    }

    private Hero addHero(final int seat, final String name, final Gear gear)
    {
        final Hero hero = state.heroes.put(seat, new Hero());
        hero.name = name;
        hero.gear = gear;
        hero.role = gear.role();
        hero.moveTo(startOf(seat));
        return hero;
    }

    private Point startOf(final int seat)
    {
        return fight.map.spot("start").towards(0, 36 * seat - 54);
    }

    /** A client sends what its player holds down, once in each tick. The game decides what comes of it. */
    @Input
    void act(
        final int seat,
        @Range(min = -1, max = 1) final int dx,
        @Range(min = -1, max = 1) final int dy,
        final boolean isRolling,
        @Range(min = 0, max = 359) final int aim,
        final boolean isAttacking,
        final boolean isCasting)
    {
        final Hero hero = state.heroes.get(seat);
        fight.walk(hero, dx, dy, isRolling);
        hero.aim = aim;
        if (isAttacking)
        {
            fight.attack(hero);
        }
        if (isCasting)
        {
            fight.cast(hero);
        }
    }

    @Input
    void pick(final int seat, @Range(min = 0, max = 2) final int choice)
    {
        fight.pick(state.heroes.get(seat), choice);
    }

    @Input
    void home(final int seat)
    {
        if (state.isOver() && state.heroes.get(seat).mayTravel(stage.tick()))
        {
            stage.transfer(seat, TOWN);
        }
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        return state.isOver() ? new UnsafeBuffer(new byte[0]) : null;
    }

    @Override
    protected void update(final long tick)
    {
        for (final var entry : state.heroes.entries())
        {
            entry.value().earnStep();
            if (!isPresent(entry.id()))
            {
                Companion.play(fight, entry.id(), entry.value());
            }
        }
        state.monsters.forEach(new Monsters(fight, state)::think);
        fight.update();

        if (state.phase == Phase.FIGHT && Fight.nearest(new Point(), state.heroes, (hero) -> hero.hp > 0) == null)
        {
            endRun(Phase.LOST);
        }
        else if (state.phase == Phase.FIGHT && state.monsters.size() <= (state.wavesLeft > 0 ? 2 : 0))
        {
            nextWave();
        }
        else if (state.phase == Phase.CLEARED)
        {
            awaitPartyAtExit();
        }
    }

    /** One player at the exit starts a countdown, so that an idle player cannot hold up the others. */
    private void awaitPartyAtExit()
    {
        final Point exit = fight.map.spot("exit");
        final long atExit = seats().filter(this::isPresent)
            .filter((seat) -> state.heroes.get(seat).distanceTo(exit) < EXIT_RADIUS).count();
        final int ticks = atExit == seats().filter(this::isPresent).count() ? 1 : 6 * SECOND;
        if (atExit > 0 && (!state.isLeaving || ticks < stage.ticksUntil(PHASE_OVER)))
        {
            state.isLeaving = true;
            begin(Phase.CLEARED, ticks);
        }
    }

    @Override
    public void timer(final int timer)
    {
        if (state.isOver())
        {
            seats().forEach((seat) -> stage.transfer(seat, TOWN));
            stage.end();
        }
        else if (state.phase == Phase.GATHER)
        {
            completeParty();
            beginFight();
        }
        else if (state.isLeaving)
        {
            state.isLeaving = false;
            state.roomsPassed++;
            enterRoom();
            beginFight();
        }
        else
        {
            endRun(Phase.LOST);
        }
    }

    /** Bots take the roles that the party lacks. A match gets a depth that is open to all its players. */
    private void completeParty()
    {
        final List<Role> roles = new ArrayList<>(List.of(Role.KNIGHT, Role.CLERIC, Role.RANGER, Role.MAGE));
        state.heroes.forEach((hero) -> roles.remove(hero.role));
        if (state.depth == 0)
        {
            state.depth = seats().mapToObj(stage::player)
                .mapToInt((player) -> player.account().load(Progress.class).nextDepth()).min().orElse(1);
        }
        for (int seat = 0; seat < Run.SEATS; seat++)
        {
            if (state.heroes.get(seat) == null)
            {
                final int level = state.depth / 2;
                final Role role = roles.remove(0);
                fight.equip(addHero(seat, Companion.NAMES.get(role.ordinal()), new Gear(role, level, level, 0)));
            }
        }
    }

    private void enterRoom()
    {
        final List<String> chambers = TileMap.CHAMBERS;
        state.room = state.roomsPassed == state.rooms ? "throne" :
            chambers.get((state.firstChamber + state.roomsPassed) % chambers.size());
        fight = new Fight(state, stage, this::broadcast);
        state.physics = new Physics(fight.map);
        state.sweep();
        for (final var entry : state.heroes.entries())
        {
            entry.value().moveTo(startOf(entry.id()));
            state.heroes.jump(entry.id());
        }
    }

    private void beginFight()
    {
        begin(Phase.FIGHT, ROOM_TICKS_MAX);
        state.wavesLeft = state.roomsPassed == state.rooms ? 0 : fight.balance.waves();
        if (state.wavesLeft == 0)
        {
            new Monsters(fight, state).spawn(Kind.LICH, fight.map.spot("boss"));
            new Monsters(fight, state).spawnWave(4);
        }
    }

    private void nextWave()
    {
        if (state.wavesLeft > 0)
        {
            state.wavesLeft--;
            new Monsters(fight, state).spawnWave(Math.min(24, 7 + state.depth + 2 * state.roomsPassed));
        }
        else if (state.roomsPassed == state.rooms)
        {
            endRun(Phase.WON);
        }
        else
        {
            begin(Phase.CLEARED, ROOM_TICKS_MAX);
            state.shots.clear();
            state.blasts.clear();
            state.heroes.forEach(this::offerBoons);
        }
    }

    /** A player who has not picked from the last offer gets its first boon. */
    private void offerBoons(final Hero hero)
    {
        fight.pick(hero, 0);
        final List<Boon> boons = new ArrayList<>(List.of(Boon.values()));
        while (hero.offer.size() < 3)
        {
            hero.offer.add(boons.remove(stage.random().nextInt(boons.size())));
        }
    }

    /** Runs once, since no phase follows a victory or a defeat. A player who has left before gets nothing. */
    private void endRun(final Phase outcome)
    {
        begin(outcome, HOME_TICKS);
        state.sweep();
        final int gold = (outcome == Phase.WON ? state.gold + 25 * state.depth : state.gold / 2) *
            (state.isRich ? 2 : 1);
        seats().forEach((seat) -> pay(seat, gold));
        stage.result(IntStream.range(0, stage.seatsMax()).map((seat) -> 1).toArray());
        LOG.log(Logger.Level.INFO, "{0} at depth {1}, with {2} gold for each player", outcome, state.depth, gold);
    }

    /** All loot is one write, which Muster stores whole and once, also if a node fails meanwhile. */
    private void pay(final int seat, final int gold)
    {
        final Player player = stage.player(seat);
        final String reason = "depth " + state.depth;
        final List<Change> changes = new ArrayList<>(List.of(Change.grant("runs", 1, reason)));
        String relic = "";
        if (gold > 0)
        {
            changes.add(Change.grant(Camp.GOLD, gold, reason));
        }
        if (state.phase == Phase.WON)
        {
            final Progress before = player.account().load(Progress.class);
            final List<Boon> relics = new ArrayList<>(before.relics());
            final List<Boon> missing = new ArrayList<>(List.of(Boon.values()));
            missing.removeAll(relics);
            if (state.depth > before.deepest() && !missing.isEmpty())
            {
                relics.add(missing.get(stage.random().nextInt(missing.size())));
                relic = relics.get(relics.size() - 1).name();
            }
            final Progress after = new Progress(Math.max(before.deepest(), state.depth), relics);
            changes.add(player.account().saving(Saved.MAIN, after));
            stage.score(player, "depth", state.depth, fight.now() / SECOND);
        }
        stage.write(player, changes.toArray(Change[]::new));
        send(seat, new Looted(gold, relic));
    }

    private void begin(final Phase phase, final int ticks)
    {
        state.phase = phase;
        state.phaseEndTick = (int)stage.tick() + ticks;
        stage.setTimer(PHASE_OVER, ticks);
    }

    /** Returns the seats that have a player. */
    private IntStream seats()
    {
        return IntStream.range(0, stage.seatsMax()).filter((seat) -> stage.player(seat) != null);
    }

    private boolean isPresent(final int seat)
    {
        return seat < stage.seatsMax() && stage.player(seat) != null && !stage.isDisconnected(seat);
    }
}
