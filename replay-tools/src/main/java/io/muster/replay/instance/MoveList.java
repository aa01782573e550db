package io.muster.replay.instance;

import io.muster.codecs.GameAwayDecoder;
import io.muster.codecs.GameBackDecoder;
import io.muster.codecs.GameDeclinedDecoder;
import io.muster.codecs.GameEndedDecoder;
import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameJoinedDecoder;
import io.muster.codecs.GameLeftDecoder;
import io.muster.codecs.GameReleasedDecoder;
import io.muster.codecs.GameSaidDecoder;
import io.muster.codecs.GameThrewDecoder;
import io.muster.codecs.GameTickedDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.Game;
import io.muster.game.Player;
import io.muster.game.journal.JournalReplay;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.replay.instance.MoveLine.CallKind;
import io.muster.replay.text.MessagePrinter;
import io.muster.replay.text.TypedMessage;
import io.muster.replay.text.ValueText;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Makes a line of each call of a replay that an author wants to read. The calls and the events are those of the live
 * run. The changes are those of the replayed game, whose state is read after each call.
 */
public final class MoveList
{
    /** So many lines wait, since later ticks may show that their effects are routine. */
    private static final int WAITING_MAX = 200;
    private static final int TEXT_CHARS_MAX = 200;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Queue<MoveLine> waiting = new ArrayDeque<>();
    private final RoutineEffects routine = new RoutineEffects();
    private final long fromTick;
    private final Consumer<MoveLine> receiver;
    private Game game;
    /** Null for a game of bytes, as the fields are. */
    private GameShape shape;
    private Map<String, Object> fields;
    /** The line of the latest call, to which further outputs may belong. */
    private MoveLine line;
    private MoveLine crash;
    private long count;

    public MoveList(final long fromTick, final Consumer<MoveLine> receiver)
    {
        this.fromTick = fromTick;
        this.receiver = receiver;
    }

    /** Replays a message of the journal, as {@link JournalReplay#replay} does, and notes its effects. */
    void replay(final JournalReplay rerun, final DirectBuffer buffer, final int offset, final long tick)
    {
        final boolean isCall = JournalReplay.isCall(header.wrap(buffer, offset).templateId());
        final boolean isListed = tick >= fromTick;
        final boolean isRunning = rerun.game() != null;
        if (isCall)
        {
            endLine();
        }
        if (isListed && isRunning && rerun.game() != game)
        {
            game = rerun.game();
            shape = game instanceof TypedGame<?> typed ? TypedGameType.shapeOf(typed) : null;
            fields = null;
            readFields();
        }
        if (isListed && isCall)
        {
            line = isRunning ? lineOf(buffer, offset, tick) : new MoveLine(tick, CallKind.OTHER, -1, null);
            line.player = playerOf(rerun, line.seat);
        }

        final boolean hadFailed = rerun.failure() != null;
        if (!rerun.replay(buffer, offset) || line == null)
        {
            return;
        }
        if (isCall)
        {
            afterCall(rerun);
            line.exception = hadFailed || rerun.failure() == null ? null : rerun.failure().toString();
        }
        else
        {
            onOutput(buffer, offset, rerun);
        }
    }

    private MoveLine lineOf(final DirectBuffer buffer, final int offset, final long tick)
    {
        return switch (header.templateId())
        {
            case GameInputDecoder.TEMPLATE_ID ->
                lineOf(new GameInputDecoder().wrapAndApplyHeader(buffer, offset, header));
            case GameJoinedDecoder.TEMPLATE_ID -> ofSeat(tick, CallKind.JOIN,
                new GameJoinedDecoder().wrapAndApplyHeader(buffer, offset, header).seat(), "join");
            case GameLeftDecoder.TEMPLATE_ID -> ofSeat(tick, CallKind.LEAVE,
                new GameLeftDecoder().wrapAndApplyHeader(buffer, offset, header).seat(), "leave");
            case GameAwayDecoder.TEMPLATE_ID -> ofSeat(tick, CallKind.OTHER,
                new GameAwayDecoder().wrapAndApplyHeader(buffer, offset, header).seat(), "disconnect");
            case GameBackDecoder.TEMPLATE_ID -> ofSeat(tick, CallKind.OTHER,
                new GameBackDecoder().wrapAndApplyHeader(buffer, offset, header).seat(), "reconnect");
            case GameTimerDecoder.TEMPLATE_ID -> new MoveLine(tick, CallKind.TIMER, -1, null);
            case GameTickedDecoder.TEMPLATE_ID ->
                new MoveLine(tick, CallKind.TICK, -1, shape == null ? "tick" : "update");
            default -> new MoveLine(tick, CallKind.OTHER, -1, null);
        };
    }

    private MoveLine lineOf(final GameInputDecoder input)
    {
        final byte[] payload = MessagePrinter.bytesOf(input::wrapPayload);
        final TypedMessage typed = shape == null ? null : TypedMessage.input(shape, payload);
        final boolean isAck = shape != null && TypedMessage.isAck(payload);
        return new MoveLine(input.tick(), isAck ? CallKind.OTHER : CallKind.MOVE, input.seat(), null)
            .with(typed == null ? untyped("input", payload) : typed);
    }

    private static TypedMessage untyped(final String name, final byte[] payload)
    {
        final String words = new String(payload, StandardCharsets.UTF_8);
        return new TypedMessage(name, MessagePrinter.isText(payload, words) ?
            Map.of("text", words) : Map.of("hex", HexFormat.of().formatHex(payload)));
    }

    private static MoveLine ofSeat(final long tick, final CallKind kind, final int seat, final String name)
    {
        return seat == RoomLimits.SPECTATOR_SEAT ?
            new MoveLine(tick, CallKind.OTHER, -1, null) : new MoveLine(tick, kind, seat, name);
    }

    /** Returns the name of the player in a seat, or null. */
    static String playerOf(final JournalReplay rerun, final int seat)
    {
        final Player player = seat < 0 ? null : rerun.stage().player(seat);
        return player == null ? null : player.name();
    }

    private void afterCall(final JournalReplay rerun)
    {
        line.name = line.name == null ? rerun.call() : line.name;
        line.player = line.player == null ? playerOf(rerun, line.seat) : line.player;
        final Map<String, Object> before = fields;
        // Most inputs are acknowledgements, which change no field.
        final boolean isAck = line.kind == CallKind.OTHER && line.call != null;
        if (before != null && !isAck && rerun.game() == game)
        {
            readFields();
            line.changes.addAll(FieldChange.between(before, fields));
        }
    }

    /** A state that cannot be read in the middle of a tick shows its changes with the next call. */
    private void readFields()
    {
        try
        {
            fields = game instanceof final TypedGame<?> typed ? typed.fields() : null;
        }
        catch (final RuntimeException unreadable)
        {
            fields = fields == null ? Map.of() : fields;
        }
    }

    private void onOutput(final DirectBuffer buffer, final int offset, final JournalReplay rerun)
    {
        switch (header.templateId())
        {
            case GameSaidDecoder.TEMPLATE_ID ->
                onEvent(new GameSaidDecoder().wrapAndApplyHeader(buffer, offset, header), rerun);
            case GameReleasedDecoder.TEMPLATE_ID -> line.actions.add("released " +
                placeOf(new GameReleasedDecoder().wrapAndApplyHeader(buffer, offset, header).seat(), rerun));
            case GameDeclinedDecoder.TEMPLATE_ID -> line.actions.add("declined with " + ValueText.of(
                new GameDeclinedDecoder().wrapAndApplyHeader(buffer, offset, header).text(), TEXT_CHARS_MAX));
            case GameEndedDecoder.TEMPLATE_ID -> line.actions.add("ended the game");
            case GameThrewDecoder.TEMPLATE_ID ->
                line.exception = new GameThrewDecoder().wrapAndApplyHeader(buffer, offset, header).exception();
            default ->
            {
                // States, snapshots and loads are no effects that an author has written, and --writes lists writes.
            }
        }
    }

    private void onEvent(final GameSaidDecoder output, final JournalReplay rerun)
    {
        final byte[] payload = MessagePrinter.bytesOf(output::wrapPayload);
        final TypedMessage typed = shape == null ? null : TypedMessage.event(shape, payload);
        if (!(rerun.game() instanceof TypedGame && TypedMessage.isDelta(payload)))
        {
            line.events.add(new MoveLine.SentEvent(
                placeOf(output.seat(), rerun), typed == null ? untyped("output", payload) : typed));
        }
    }

    private static String placeOf(final int place, final JournalReplay rerun)
    {
        final int seats = rerun.stage() == null ? Integer.MAX_VALUE : rerun.stage().seatsMax();
        return place < 0 ? "all" : place < seats ? "seat " + place : "spectator " + (place - seats);
    }

    private void endLine()
    {
        if (line != null && line.name != null)
        {
            crash = line.exception == null ? crash : line;
            routine.count(line);
            routine.removeFrom(line);
            if (line.isListed())
            {
                count++;
                waiting.add(line);
            }
        }
        line = null;
        passOn(WAITING_MAX);
    }

    private void passOn(final int remaining)
    {
        while (waiting.size() > remaining)
        {
            final MoveLine next = waiting.remove();
            routine.removeFrom(next);
            if (next.isListed())
            {
                receiver.accept(next);
            }
        }
    }

    /** Passes on the remaining lines, with that of a call that has not returned. */
    public void finish()
    {
        endLine();
        passOn(0);
    }

    /** Returns the number of lines so far, of which a few may still prove to be routine. */
    long count()
    {
        return count;
    }

    /** Returns the call in which the game threw, or null. */
    public MoveLine crash()
    {
        return crash;
    }

    /** Describes what the lines leave out. */
    public List<String> notes()
    {
        final List<String> notes = new ArrayList<>();
        if (game != null && !(game instanceof TypedGame))
        {
            notes.add("a game of bytes declares no names and no fields, so only its inputs and outputs are listed");
        }
        if (!routine.descriptions().isEmpty())
        {
            notes.add("routine of ticks and timers, not listed: " + String.join(", ", routine.descriptions()));
        }
        return notes;
    }
}
