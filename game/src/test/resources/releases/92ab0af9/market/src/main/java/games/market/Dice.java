package games.market;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/** A durable game of bytes, whose state is the list of its calls. It throws when Rex joins. */
public final class Dice implements Game
{
    public static final class Type implements GameType
    {
        @Override public String name() { return "dice"; }
        @Override public int ticksPerSecond() { return 5; }
        @Override public int seatsMax() { return 4; }
        @Override public boolean isDurable() { return true; }
        @Override public Game newGame() { return new Dice(); }
    }

    private Stage stage;
    private String story = "";

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        tell(player.name() + " joins");
        if (player.name().equals("Rex"))
        {
            throw new IllegalStateException("no dogs");
        }
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        tell(player.name() + " leaves");
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (payload.getByte(offset) == 'x')
        {
            stage.releaseSeat(1);
        }
        tell(stage.random().nextInt(1_000_000) + (stage.player(1) == null ? " without" : " with") + " seat 1");
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return buffer.putStringWithoutLengthAscii(offset, story);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        story = buffer.getStringWithoutLengthAscii(offset, length);
    }

    private void tell(final String text)
    {
        story += text + "; ";
        stage.broadcastState(0, new UnsafeBuffer(story.getBytes(StandardCharsets.US_ASCII)), 0, story.length());
    }
}
