package io.muster.game.typed;

import io.muster.game.Game;
import io.muster.game.Stage;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.old.OldSampleForm;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.Values;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A game whose state is one object, which the players see. Mark the subclass with {@link Rules}.
 * <pre>
 *   &#64;Rules(name = "counter", seatsMax = 8)
 *   public final class Counter extends TypedGame&lt;Counter.Total&gt;
 *   {
 *       static final class Total { int sum; }
 *
 *       &#64;Input
 *       void add(final int seat, &#64;Range(min = 1, max = 9) final int amount) { state.sum += amount; }
 *   }
 * </pre>
 * The game changes its {@link #state} in inputs, in {@link #update}, and in the other methods of {@link Game}. After
 * each tick the players get the changes. The state is also the snapshot, so the game has no other fields.
 *
 * @param <S> a class with a constructor without parameters.
 */
public abstract class TypedGame<S> implements Game
{
    /** The bits of the byte that says what a snapshot has beyond the snapshot of 25af58f2, if anything. */
    private static final int VIEWERS = 1;
    private static final int OBJECTS = 2;
    private static final int SECRETS = 4;

    /** The state of the game. */
    protected S state;

    /** The access to everything outside the game, from {@link #start} on. */
    protected Stage stage;

    /** Sets teams, and what spectators see, from {@link #start} on. */
    protected Viewers viewers;

    TypedGameType<?, S> type;
    boolean isLevel7;
    /** For {@link StateCheck.Losses}: a sentence, and the name of a field; or null. */
    String snapshotLoss;
    String cut;

    private final RunReader reader = new RunReader();
    private final RunWriter writer = new RunWriter();
    private Class<?> stateType;
    private SlotFit fit;
    private ObjectWriter objects;
    private boolean isExact;

    /** Those of the JDK, and by field of the state its comparator after {@link #start} or null. */
    private Object[] comparators;
    private InputCall inputCall;
    private Publisher publisher;
    private History history;
    private S past;
    private int[] slots;

    /** The slots of an input or an event. */
    private int[] message;

    /** By seat, the tick that the player saw at its last input. */
    private int[] seenTicks;

    interface InputCall
    {
        void call(int number, int seat, int[] slots);
    }

    final void bind(final TypedGameType<?, S> newType, final InputCall newInputCall)
    {
        type = newType;
        inputCall = newInputCall;
        state = type.newState();
        stateType = state.getClass();
    }

    /** Starts the instance with every seat free. It is also called before a snapshot is restored. */
    protected void start()
    {
    }

    /** Advances the game by one step, after the inputs and timers of the tick. */
    protected void update(final long tick)
    {
    }

    /** Ends the instance. The players still get the changes and the events. */
    protected void finish()
    {
    }

    /**
     * Sends an event to one player, once and in order. The player gets it after the state of its tick. Does nothing for
     * a free seat or for {@link Game#NO_SEAT}.
     */
    protected final void send(final int seat, final TypedEvent event)
    {
        if (seat != NO_SEAT || !isExact)
        {
            publisher.sendEvent(seat, numberOf(event), message);
        }
    }

    /** Sends an event to all players and spectators. */
    protected final void broadcast(final TypedEvent event)
    {
        publisher.sendEvent(Publisher.EVERYBODY, numberOf(event), message);
    }

    private int numberOf(final TypedEvent event)
    {
        Arrays.fill(message, 0);
        final int number = type.writeEvent(event, message);
        cut = Warnings.takeCut(cut);
        if (number < 0)
        {
            throw new IllegalArgumentException(event + " is of no class in the game or in its package");
        }

        return number;
    }

    /** Sets the point of view of a player, for {@link Near}. It is 0, 0 for a new player: see {@link Viewers}. */
    protected final void lookAt(final int seat, final int x, final int y)
    {
        publisher.viewers.lookAt(seat, x, y);
    }

    /**
     * Returns the state as it was at the tick that a player saw at its last input, for lag compensation. A player can
     * claim any tick, so the state is at most {@link Rules#rewindTicks} old. Without those it is the present state.
     *
     * @return valid until the next call; not to be changed.
     */
    protected final S seenBy(final int seat)
    {
        final int[] earlier = history.at(seenTicks[seat]);
        if (earlier == null)
        {
            return state;
        }

        if (past == null)
        {
            past = type.newState();
            constants().replaceIn(past, type.shape().state());
        }

        type.readState(past, earlier);
        return past;
    }

    @Override
    public final void init(final Stage newStage)
    {
        if (type == null)
        {
            throw new IllegalStateException("create a typed game with its generated type, which has the suffix Type");
        }

        final OldSampleForm<S> form =
            OldInstanceRule.SAMPLES_IN_FORMAT_1.holdsFor(newStage) ? OldSampleForm.of(state) : null;
        type = form == null ? type : new OldSampleType<>(type, form);
        final GameShape shape = type.shape();
        stage = newStage;
        slots = new int[shape.state().slots()];
        message = new int[Stream.of(shape.inputs(), shape.events()).flatMap((it) -> it.members().stream())
            .mapToInt((it) -> it.shape().slots()).max().orElse(0)];
        seenTicks = new int[stage.seatsMax()];
        history = new History(type.rewindTicks, slots.length);
        isExact = shape.format() == 2 || !OldInstanceRule.TYPED_GAMES_OF_0_3.holdsFor(stage);
        isLevel7 = !OldInstanceRule.SNAPSHOTS_OF_0_4.holdsFor(stage);
        if (isLevel7)
        {
            // The first instance finds the constants before it can fill a static cache.
            type.findConstantsOf(getClass());
        }

        publisher = new Publisher(type, stage, isExact);
        viewers = publisher.viewers;
        if (isExact)
        {
            stage.beforeJoin(publisher::onJoin);
            stage.beforeRelease((place) -> publisher.sendLast(place, Math.toIntExact(stage.tick() + 1), capture()));
        }

        if (!OldInstanceRule.INHERITED_SECRETS.holdsFor(stage))
        {
            publisher.guardSecrets(this::capture);
        }
        start();
        comparators = Stream.concat(Stream.of(Comparator.reverseOrder(), String.CASE_INSENSITIVE_ORDER),
            Stream.of(ObjectFields.of(stateType).fields())
            .map((field) -> ObjectKind.comparatorOf(ObjectFields.valueOf(field, state)))).toArray();
    }

    @Override
    public final void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final List<Shape.Member> inputs = type.shape().inputs().members();
        final int number = reader.wrap(payload, offset, length).getByte();
        final int tick = reader.getVarint();
        final int ticksBehind = reader.getVarint();
        final Shape shape = number == 0 || number > inputs.size() ? null : inputs.get(number - 1).shape();
        Arrays.fill(message, 0);
        reader.getRuns(message, shape == null ? 0 : shape.slots());
        if (reader.isMalformed() || number > inputs.size() || tick < 0 || ticksBehind < 0)
        {
            publisher.refuse(seat, "the input is malformed");
            return;
        }

        publisher.onAck(seat, tick);
        final String misfit = shape == null ? null : shape.misfit(message, 0);
        if (misfit != null)
        {
            publisher.refuse(seat, inputs.get(number - 1).name() + "." + misfit + " is outside its limits");
        }
        else if (shape != null)
        {
            seenTicks[seat] = tick - ticksBehind;
            try
            {
                inputCall.call(number - 1, seat, message);
            }
            catch (final Fields.Rejected rejected)
            {
                publisher.refuse(seat, inputs.get(number - 1).name() + ": " + rejected.getMessage());
            }
        }
    }

    @Override
    public final void tick(final long tick)
    {
        update(tick);
        publish(Math.toIntExact(tick));
    }

    @Override
    public final void terminate()
    {
        finish();
        final int tick = Math.toIntExact(stage.tick() + 1);
        publish(tick);
        for (int seat = 0; seat < stage.seatsMax() && isExact; seat++)
        {
            if (stage.player(seat) != null && stage.isDisconnected(seat))
            {
                publisher.sendLast(seat, tick, slots);
            }
        }
    }

    private void publish(final int tick)
    {
        history.add(tick, capture());
        publisher.publish(tick, slots);
    }

    private int[] capture()
    {
        Arrays.fill(slots, 0);
        type.writeState(state, slots);
        cut = Warnings.takeCut(cut);
        return slots;
    }

    @Override
    public final int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        snapshotLoss = null;
        writer.wrap(buffer, offset).putVarint(type.shape().text().hashCode()).putEnded(capture()).putEnded(seenTicks);
        history.write(writer);
        publisher.write(writer, slots);
        final int more = (publisher.viewers.hasOthers() ? VIEWERS : 0) | (needsObjects() ? OBJECTS : 0) |
            (viewers.secrets.isEmpty() ? 0 : SECRETS);
        if (more != 0)
        {
            writer.putByte(more);
        }

        if ((more & VIEWERS) != 0)
        {
            publisher.viewers.writeOthers(writer);
        }

        if ((more & SECRETS) != 0)
        {
            viewers.secrets.write(writer);
        }
        if ((more & OBJECTS) != 0)
        {
            objects = objects == null ? new ObjectWriter(writer, this) : objects;
            objects.writeState(state);
        }

        return writer.end() - offset;
    }

    final Constants constants()
    {
        return type.constantsOf(getClass(), isLevel7);
    }

    /** Passes the objects that a restored game has anyway, so a snapshot only names them. A free seat is null. */
    final void visitHostObjects(final Consumer<Object> visitor)
    {
        visitor.accept(this);
        visitor.accept(stage);
        visitor.accept(stage.random());
        visitor.accept(viewers);
        for (final Object comparator : comparators)
        {
            visitor.accept(comparator);
        }

        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            visitor.accept(stage.player(seat));
        }
    }

    /** An instance that may share its snapshots with a node of 25af58f2 writes them as that does, if it can. */
    private boolean needsObjects()
    {
        if (type.shape().format() == 2)
        {
            return true;
        }

        fit = fit == null ? new SlotFit(this, stateType, type.shape().state()) : fit;
        final SlotFit.Loss loss = fit.lossOf(state);
        return loss == SlotFit.Loss.VALUES || loss == SlotFit.Loss.IDENTITY && isExact;
    }

    @Override
    public final void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        if (reader.wrap(buffer, offset, length).getVarint() != type.shape().text().hashCode())
        {
            throw new IllegalArgumentException("the snapshot is of a version of the game with other types");
        }

        reader.getEnded(slots);
        reader.getEnded(seenTicks);
        history.read(reader);
        publisher.read(reader, slots);
        final int more = reader.hasMore() ? reader.getByte() : 0;
        if ((more & VIEWERS) != 0)
        {
            publisher.viewers.readOthers(reader);
        }

        viewers.secrets.read((more & SECRETS) == 0 ? null : reader);
        if ((more & OBJECTS) != 0)
        {
            new ObjectReader(reader, this).readInto(state);
        }
        else
        {
            restoreFromSlots();
        }

        if (this instanceof AfterRestore game)
        {
            game.afterRestore();
        }
    }

    private void restoreFromSlots()
    {
        final List<Runnable> undo = constants().replaceIn(state, type.shape().state());
        type.readState(state, slots);
        undo.forEach(Runnable::run);
        if (isLevel7)
        {
            // Only the reader of objects makes a text the same object as its literal.
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new ObjectWriter(writer.wrap(buffer, 0), this).writeState(state);
            new ObjectReader(reader.wrap(buffer, 0, writer.end()), this).readInto(state);
        }
    }

    /** Returns the whole state, with its hidden fields, as {@link Values} has it. */
    public final Map<String, Object> fields()
    {
        final Map<String, Object> fields = Values.readRecord(type.shape().state(), capture(), 0);
        ServerFields.add(fields, state, type.shape().state());
        return fields;
    }

    /** Returns the state as a player may see it now, as {@link Values} has it. @param seat -1 for the spectators. */
    public final Map<String, Object> fieldsVisibleTo(final int seat)
    {
        return Values.readRecord(type.shape().state(), publisher.visibleTo(seat, capture()), 0);
    }

    @Override
    public String toString()
    {
        return slots == null ? super.toString() : fields().toString();
    }
}
