package author;

import io.muster.codecs.SeatReason;
import io.muster.game.Attribute;
import io.muster.game.Description;
import io.muster.game.Dice;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import io.muster.game.Vocabulary;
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
            first.skip(5);
            final byte[] snapshot = first.snapshot();
            first.input(1, bytes("roll"));
            first.input(2, bytes("cheat"));
            first.ticks(2);
            first.leave(1);
            for (final Rehearsal it : List.of(first, new Rehearsal(this, 7).restored(snapshot)))
            {
                it.input(0, bytes("roll"));
                it.tick();
                it.send(0, bytes("to one"), 0, 6);
                it.release(1);
                it.broadcast(bytes("to all"), 0, 6);
                it.end();
                it.tick();
                it.outputs().forEach((output) ->
                    seen.append("\n" + output.tick() + " " + output.seat() + " " + text(output.payload())));
                final Description description = it.description();
                seen.append("\n" + List.of(it.now(), it.isOver(), it.isTaken(1), it.isTaken(2), it.dice().next(),
                    description.word("map"), description.number("sum", -1), description.isTagged("open"),
                    description.value(0), description.vocabulary().tagName(0), it.restored(it.snapshot()).isOver()));
            }
            final Description own = new Description(new Vocabulary(this)).set("sum", new Dice(1).below(100));
            own.restore(0, first.description().value(0));
            return seen + "\n" + List.of(own.word("map"), own.value(1), own.clear("sum").attributeCount()) + "\n";
        }
    }

    private Stage stage;
    private Dice dice;
    private int sum;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
        dice = stage.dice();
        stage.description().set("map", "cave").tag("open", true);
    }

    @Override
    public boolean joinAttempt(final int seat, final String name)
    {
        return !name.equals("eve");
    }

    @Override
    public void join(final int seat, final String name)
    {
        say(name + " joined");
    }

    @Override
    public void leave(final int seat, final SeatReason reason)
    {
        say(seat + " " + reason);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (payload.getByte(offset) == 'c')
        {
            stage.release(seat);
            return;
        }
        sum += dice.below(1000) + stage.dice().below(1000);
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
