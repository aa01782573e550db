package io.muster.game.samples;

import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A world of three areas in a ring: town, forest and cave. Each is a road with a gate at both ends, on which gems lie.
 * A player enters the town with the name of one of its heroes as join data. Each hero is a document with its bag.
 * <p>
 * The inputs are {@code left} and {@code right}; one counts in a tick. A hero picks up the gem at its feet, and drops
 * its oldest one if the bag is full. The cave declines a hero without gems, who then returns. A player may travel to
 * the town by itself, but nowhere else.
 * <p>
 * Events are text: {@code in AREA GEM...} at each arrival, {@code bag GEM...} after a change, and {@code shut CODE} at
 * a gate that has no room behind it. The state 0 has the cell of each seat as a byte, or -1.
 */
public final class Realm implements Game
{
    /** The collection of heroes. */
    public static final String HEROES = "realm.heroes";

    private static final List<String> AREAS = List.of("town", "forest", "cave");
    private static final Pattern HERO_NAME = Pattern.compile("[A-Za-z]{1,16}");
    private static final int HEROES_MAX = 5;
    private static final int CELLS = 7;
    private static final int BAG_MAX = 4;
    private static final int GEM_TICKS = 10;

    /** Describes the realm to its host. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "realm";
        }

        @Override
        public int seatsMax()
        {
            return 64;
        }

        @Override
        public int ticksPerSecond()
        {
            return 20;
        }

        @Override
        public List<DocumentCollection> collections()
        {
            return List.of(DocumentCollection.of(HEROES, 128));
        }

        @Override
        public boolean requiresAccount()
        {
            return true;
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new Realm();
        }
    }

    /** By cell, and {@link #BAG_MAX} by seat with the oldest first: the serial number of a gem, or 0. */
    private final long[] ground = new long[CELLS];
    private long[] bags;

    private long[] movedTicks;
    private UnsafeBuffer cells;
    private Stage stage;

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        bags = new long[stage.seatsMax() * BAG_MAX];
        movedTicks = new long[stage.seatsMax()];
        cells = new UnsafeBuffer(new byte[stage.seatsMax()]);
        cells.setMemory(0, cells.capacity(), (byte)-1);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        if (!AREAS.contains(stage.area()) || player.arrival() == Arrival.JOINED && !stage.area().equals("town"))
        {
            return stage.decline("Enter the area town");
        }

        if (!HERO_NAME.matcher(heroOf(player)).matches() || player.account().document(HEROES, heroOf(player)) == null &&
            player.account().documents(HEROES).size() >= HEROES_MAX)
        {
            return stage.decline("Name one of your five heroes, in up to 16 letters");
        }

        return !stage.area().equals("cave") || bagOf(player).length > 0 ||
            stage.decline("The cave is dark; bring a gem");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        System.arraycopy(Arrays.copyOf(bagOf(player), BAG_MAX), 0, bags, seat * BAG_MAX, BAG_MAX);
        cells.putByte(seat, (byte)(CELLS / 2));
        send(seat, "in " + stage.area() + textOfBag(seat));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        cells.putByte(seat, (byte)-1);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final String text = payload.getStringWithoutLengthAscii(offset, length);
        final int cell = cells.getByte(seat) + (text.equals("left") ? -1 : text.equals("right") ? 1 : 0);
        if (cell == cells.getByte(seat) || cell < 0 || cell >= CELLS || movedTicks[seat] == stage.tick())
        {
            return;
        }

        movedTicks[seat] = stage.tick();
        cells.putByte(seat, (byte)cell);
        if (!areaBehindGate(seat).isEmpty())
        {
            stage.transfer(seat, Destination.area(areaBehindGate(seat)));
        }
        else if (ground[cell] != 0)
        {
            pickUp(seat, cell);
        }
    }

    /** The write is stored before another layer loads the hero, so the bag need not be handed over. */
    private void pickUp(final int seat, final int cell)
    {
        final int first = seat * BAG_MAX;
        final long dropped = bags[first];
        System.arraycopy(bags, first + 1, bags, first, BAG_MAX - 1);
        bags[first + BAG_MAX - 1] = ground[cell];
        ground[cell] = dropped;
        stage.store(stage.player(seat), HEROES, heroOf(stage.player(seat)), textOfBag(seat).strip());
        send(seat, "bag" + textOfBag(seat));
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        final String area = destination.area();
        return area.equals("town") || !area.isEmpty() && area.equals(areaBehindGate(seat)) ?
            stage.player(seat).joinData() : null;
    }

    @Override
    public void transferRefused(final int seat, final Destination destination, final String code)
    {
        send(seat, "shut " + code);
    }

    @Override
    public void tick(final long tick)
    {
        final int cell = tick % GEM_TICKS == 0 ? 1 + stage.random().nextInt(CELLS - 2) : 0;
        if (cell != 0 && ground[cell] == 0)
        {
            ground[cell] = stage.random().nextLong() >>> 1 | 1;
        }

        stage.broadcastState(0, cells, 0, cells.capacity());
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putBytes(offset, cells, 0, cells.capacity());
        final int end = put(movedTicks, buffer, put(bags, buffer, put(ground, buffer, offset + cells.capacity())));
        return end - offset;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        cells.putBytes(0, buffer, offset, cells.capacity());
        int at = offset + cells.capacity();
        for (final long[] numbers : List.of(ground, bags, movedTicks))
        {
            for (int i = 0; i < numbers.length; i++, at += Long.BYTES)
            {
                numbers[i] = buffer.getLong(at);
            }
        }
    }

    private static int put(final long[] numbers, final MutableDirectBuffer buffer, final int offset)
    {
        for (int i = 0; i < numbers.length; i++)
        {
            buffer.putLong(offset + i * Long.BYTES, numbers[i]);
        }

        return offset + numbers.length * Long.BYTES;
    }

    /** Returns an empty text unless the hero stands in a gate. */
    private String areaBehindGate(final int seat)
    {
        final int step = cells.getByte(seat) == 0 ? -1 : cells.getByte(seat) == CELLS - 1 ? 1 : 0;
        return step == 0 ? "" : AREAS.get(Math.floorMod(AREAS.indexOf(stage.area()) + step, AREAS.size()));
    }

    /** Returns the stored gems, after as many zeros as the bag has room; none for an empty bag. */
    private static long[] bagOf(final Player player)
    {
        final Document hero = player.account().document(HEROES, heroOf(player));
        if (hero == null)
        {
            return new long[0];
        }

        final long[] gems = Stream.of(hero.text().split(" ")).mapToLong(Long::parseLong).toArray();
        final long[] bag = new long[BAG_MAX];
        System.arraycopy(gems, 0, bag, BAG_MAX - gems.length, gems.length);
        return bag;
    }

    private String textOfBag(final int seat)
    {
        return Arrays.stream(bags, seat * BAG_MAX, (seat + 1) * BAG_MAX).filter((gem) -> gem != 0)
            .mapToObj((gem) -> " " + gem).collect(Collectors.joining());
    }

    private void send(final int seat, final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        stage.send(seat, new UnsafeBuffer(bytes), 0, bytes.length);
    }

    private static String heroOf(final Player player)
    {
        return player.joinData().getStringWithoutLengthAscii(0, player.joinData().capacity());
    }
}
