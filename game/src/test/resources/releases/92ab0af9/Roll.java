package author;

import io.muster.game.Attribute;
import io.muster.game.Game;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.InstanceDescription;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** Rolls a die for each input, and reports each call to all players. */
public final class Roll implements Game
{
    public static final class Type implements GameType, Supplier<String>
    {
        @Override public String name() { return "roll"; }
        @Override public int ticksPerSecond() { return 20; }
        @Override public int seatsMin() { return 1; }
        @Override public int seatsMax() { return 4; }
        @Override public List<Attribute> attributes() { return List.of(Attribute.word("map"), Attribute.number("sum")); }
        @Override public List<String> tags() { return List.of("open"); }
        @Override public Game newGame() { return new Roll(); }

        /** The author's unit test: returns all that it observes. */
        @Override
        public String get()
        {
            final StringBuilder seen = new StringBuilder();
            final Rehearsal first = new Rehearsal(this, 42);
            seen.append(List.of(first.join(0, "ann"), first.join(1, "eve"), first.join(1, "bob"), first.join(2, "cy")));
            first.input(0, bytes("roll"));
            first.tick();
            first.skipTicks(5);
            final Rehearsal second = first.restored();
            first.input(1, bytes("roll"));
            first.input(2, bytes("cheat"));
            first.ticks(2);
            first.leave(1);
            for (final Rehearsal it : List.of(first, second))
            {
                it.input(0, bytes("roll"));
                it.tick();
                it.outputs().forEach((output) ->
                    seen.append("\n" + output.tick() + " " + output.seat() + " " + text(output.payload())));
                final InstanceDescription description = it.description();
                seen.append("\n" + List.of(it.currentTick(), it.isOver(), it.isTaken(1), it.isTaken(2),
                    description.word("map"), description.number("sum", -1), description.isTagged("open"),
                    it.snapshot().length));
            }
            // A game that does not implement leave.
            final Game plain = (stage) -> { };
            plain.leave(0, new Player(1, "ann"), LeaveReason.LEFT);
            return seen + "\n";
        }
    }

    private Stage stage;
    private GameRandom dice;
    private int sum;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
        dice = stage.random();
        stage.description().set("map", "cave").tag("open", true);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return !player.name().equals("eve");
    }

    @Override
    public void join(final int seat, final Player player)
    {
        say(player.name() + " joined");
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        say(seat + " " + reason);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (payload.getByte(offset) == 'c')
        {
            stage.releaseSeat(seat);
            return;
        }
        sum += dice.nextInt(1000) + stage.random().nextInt(1000);
        stage.description().set("sum", sum);
        say("sum " + sum);
    }

    @Override
    public void tick(final long tick)
    {
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putInt(offset, sum);
        return Integer.BYTES;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        sum = buffer.getInt(offset);
    }

    private void say(final String text)
    {
        stage.broadcast(bytes(text), 0, text.length());
    }

    private static DirectBuffer bytes(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String text(final DirectBuffer buffer)
    {
        return buffer.getStringWithoutLengthAscii(0, buffer.capacity());
    }
}
