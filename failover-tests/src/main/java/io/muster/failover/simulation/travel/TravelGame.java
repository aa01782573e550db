package io.muster.failover.simulation.travel;

import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.TransferTarget;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A town that sends groups into dungeons and other towns, or a dungeon that sends its players home. It checks its part
 * of {@link GroupTravelsWhole}. A game of a {@link LedgerGameType} inside it answers the inputs, and declines, removes,
 * ends and fails.
 */
final class TravelGame implements Game
{
    static final String TOWN = "town";
    static final String DUNGEON = "dungeon";
    static final int TOWN_SEATS = 10;
    static final int DUNGEON_SEATS = 4;

    private static final int TRANSFERS_ONE_IN = 4;
    private static final int KEEPS_ONE_IN = 20;
    private static final int BROKEN_ONE_IN = 10;
    private static final int FATAL_ONE_IN = 40;

    private final TravelRules rules;
    private final GroupTravelsWhole invariant;
    private final boolean isTown;
    private final Game inner;
    /** The players that have joined since the last tick. */
    private final List<Player> arrivals = new ArrayList<>();
    /** Of those, the users that have returned and whose refusal must follow. */
    private final Set<Long> refusalsDue = new HashSet<>();
    /** The users for which {@code handOver} has returned a state since the last tick. */
    private final Set<Long> handedOver = new HashSet<>();
    private Stage stage;
    /** Equal in all copies of the instance, since a game does not know the id. */
    private long key;
    /** For each seat 1 if a transfer has neither a {@code leave} nor a refusal yet, otherwise 0. */
    private byte[] asked;

    /** @param inner has a result once the feature has joined its world. */
    record Type(String name, Supplier<LedgerGameType> inner, TravelFeature feature) implements GameType
    {
        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int startTimeoutMs()
        {
            return inner.get().startTimeoutMs();
        }

        @Override
        public int graceSeconds()
        {
            return feature.graceSeconds;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return name.equals(TOWN) ? TOWN_SEATS : DUNGEON_SEATS;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return feature.usesStore() ? List.of(DocumentCollection.of("heroes", 64)) : List.of();
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new TravelGame(this);
        }
    }

    private TravelGame(final Type type)
    {
        rules = type.feature.rules;
        invariant = type.feature.invariant;
        isTown = type.name().equals(TOWN);
        inner = type.inner.get().newGame();
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        key = stage.random().nextLong();
        asked = new byte[stage.seatsMax()];
        final Plan plan = stage.parameters().as(Plan.class);
        if (plan != null && plan.isBroken())
        {
            throw new IllegalStateException("a simulated dungeon fails to load");
        }

        inner.init(stage);
        if (!isTown)
        {
            stage.repeatTimer(0, rules.dungeonTicks);
        }
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return player.userId() != (isTown ? rules.barredUserId : rules.declinedUserId) &&
            inner.joinAttempt(seat, player);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final Luggage luggage = player.joinData(Luggage.class);
        GroupTravelsWhole.check(luggage == null ? player.arrival() == Arrival.JOINED :
            luggage.userId() == player.userId(), player.name() + " arrives with the join data " + luggage);
        arrivals.add(player);
        // The game itself may have released the last player of the seat, without a call of leave.
        asked[seat] = 0;
        if (player.arrival() == Arrival.RETURNED && invariant.wasAskedByGame(luggage))
        {
            refusalsDue.add(player.userId());
        }
        if (!isTown &&
            (stage.random().nextInt(FATAL_ONE_IN) == 0 && isRandom() || player.userId() == rules.fatalUserId))
        {
            throw new IllegalStateException("a simulated dungeon fails at a join");
        }
        if (!isTown)
        {
            rules.joined.add(player);
        }
        inner.join(seat, player);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        inner.input(seat, payload, offset, length);
    }

    @Override
    public void tick(final long tick)
    {
        invariant.onJoined(arrivals);
        GroupTravelsWhole.check(refusalsDue.isEmpty(), "users " + refusalsDue + " return without a refusal");
        arrivals.clear();
        handedOver.clear();
        inner.tick(tick);
        if (isTown)
        {
            rules.orders.forEach(this::obey);
            if (stage.random().nextInt(TRANSFERS_ONE_IN) == 0 && isRandom())
            {
                sendSome();
            }
        }
        rules.awaited.put(key, userIdsOf(IntStream.range(0, asked.length).filter((seat) -> asked[seat] != 0)));
    }

    private void obey(final TravelRules.ScriptedTransfer order)
    {
        final int[] seats = freeToGo().filter((it) -> order.plan.members().contains(stage.player(it).userId()))
            .toArray();
        if (order.tick == 0 ? seats.length > 0 : order.tick == stage.tick() && order.townKey == key)
        {
            order.tick = stage.tick();
            order.townKey = key;
            send(seats, order.plan.isParty(), order.plan.dungeon());
        }
    }

    private void sendSome()
    {
        final boolean isParty = stage.random().nextInt(3) == 0;
        final int[] seats = freeToGo().filter((seat) -> stage.random().nextInt(stage.isDisconnected(seat) ? 8 : 2) == 0)
            .limit(isParty ? 1 : 2 + stage.random().nextInt(DUNGEON_SEATS)).toArray();
        final Plan plan =
            new Plan(userIdsOf(IntStream.of(seats)), isParty, stage.random().nextInt(BROKEN_ONE_IN) == 0, "");
        if (seats.length > 0)
        {
            send(seats, isParty, stage.random().nextInt(4) == 0 ? anyTown() : plan.dungeon());
        }
    }

    private Destination anyTown()
    {
        return Destination.area(TravelFeature.AREAS.get(stage.random().nextInt(TravelFeature.AREAS.size())));
    }

    private void send(final int[] seats, final boolean isParty, final TransferTarget target)
    {
        IntStream.of(seats).forEach((seat) -> asked[seat] = 1);
        if (isParty)
        {
            stage.transferParty(seats[0], target);
        }
        else
        {
            stage.transfer(seats, target);
        }
    }

    /** Sends the players of a dungeon home: as a group, or each alone and with the end of the game. */
    @Override
    public void timer(final int timer)
    {
        final int[] seats = freeToGo().toArray();
        final Destination home = Destination.area(TravelFeature.AREAS.get(0));
        if (seats.length == 0)
        {
            return;
        }

        if (stage.matchId() == 0 && stage.random().nextInt(2) == 0 && isRandom())
        {
            send(seats, false, home);
            return;
        }

        stage.result(new int[stage.seatsMax()]);
        IntStream.of(seats).forEach((seat) -> stage.transfer(seat, home));
        stage.end();
    }

    private boolean isRandom()
    {
        return rules.isRandomAt(key, stage.tick());
    }

    private IntStream freeToGo()
    {
        return IntStream.range(0, asked.length).filter((seat) -> stage.player(seat) != null && asked[seat] == 0 &&
            !LedgerGameType.hasReleased(inner, seat));
    }

    private List<Long> userIdsOf(final IntStream seats)
    {
        return seats.mapToObj(stage::player).filter(Objects::nonNull).map(Player::userId).toList();
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        final long userId = stage.player(seat).userId();
        if (stage.random().nextInt(KEEPS_ONE_IN) == 0 && isRandom() || isTown && userId == rules.keptUserId)
        {
            return null;
        }

        handedOver.add(userId);
        return Player.joinDataOf(new Luggage(userId, destination.instanceId(), stage.random().nextInt(1 << 30)));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        final boolean isHandedOver = handedOver.remove(player.userId());
        if (isHandedOver)
        {
            inner.handOver(seat, null);
        }

        // Only a player that leaves by itself is promised that the game gets all its inputs.
        inner.leave(seat, player, isHandedOver ? LeaveReason.USER_GONE : reason);
        asked[seat] = 0;
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        final long userId = stage.player(seat).userId();
        GroupTravelsWhole.check(!code.isEmpty() && !code.equals("NONE"), "a refusal has no code");
        asked[seat] = 0;
        refusalsDue.remove(userId);
        handedOver.remove(userId);
        rules.refusals.add(new TravelRules.Refusal(userId, code, stage.tick()));
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putLong(offset, key);
        buffer.putBytes(offset + Long.BYTES, asked);
        return Long.BYTES + asked.length + inner.snapshot(buffer, offset + Long.BYTES + asked.length);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        key = buffer.getLong(offset);
        buffer.getBytes(offset + Long.BYTES, asked);
        inner.restore(buffer, offset + Long.BYTES + asked.length, length - Long.BYTES - asked.length);
    }
}
