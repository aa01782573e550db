package io.muster.replay.instance;

import io.muster.codecs.GameInputDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.GameTimerDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.journal.FollowingReplay;
import io.muster.game.journal.JournalReplay;
import io.muster.game.journal.ReplayedAction;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.replay.text.TypedMessage;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a new version of a typed game in lockstep with the recorded version. Any change of its types changes its bytes,
 * so this compares by name, after each call: the fields and the events that both versions have, and all other actions.
 */
final class TypedVersionComparison implements VersionComparison
{
    /** Events for analytics, and the reasons for declining a player, have no effect on a game. */
    private static final Set<String> IGNORED = Set.of("recorded", "declined");

    private final List<ReplayedAction> oldActions = new ArrayList<>();
    private final List<ReplayedAction> newActions = new ArrayList<>();
    private final JournalReplay recorded;
    private final FollowingReplay follower;
    private final GameShape oldShape;
    private final GameShape newShape;
    private final InputTranslation inputs;
    private Finding finding;
    private String obstacle;
    private boolean isInput;

    /** The step of the last timer, or 0 once it is compared. The versions may number and order timers otherwise. */
    private long timerStep;

    /** @param value the fields of a typed event; otherwise null. */
    private record NamedAction(String name, String text, Map<String, Object> value)
    {
    }

    TypedVersionComparison(final JournalReplay recorded, final GameShape oldShape, final TypedGameType<?, ?> type)
    {
        this.recorded = recorded;
        this.oldShape = oldShape;
        newShape = type.shape();
        inputs = new InputTranslation(oldShape, newShape);
        follower = new FollowingReplay(recorded, type, inputs::translate);
    }

    @Override
    public void prepare(final int nextTemplateId)
    {
        if (timerStep != 0 && JournalReplay.isCall(nextTemplateId) && nextTemplateId != GameTimerDecoder.TEMPLATE_ID)
        {
            compare(timerStep);
        }
    }

    @Override
    public void take(final DirectBuffer message)
    {
        final int templateId = FrameSchema.templateId(message, 0);
        final boolean isRestore = follower.game() == null && templateId == GameStateDecoder.TEMPLATE_ID;
        if (finding != null || recorded.game() == null)
        {
            return;
        }

        isInput = templateId == GameInputDecoder.TEMPLATE_ID;
        follower.follow(message, 0);
        if (isRestore && (follower.game() == null || changeOfFields() != null))
        {
            obstacle = InstanceCheck.NOT_RESTORED;
        }
        if (!JournalReplay.isCall(templateId))
        {
            return;
        }

        oldActions.addAll(recorded.actions());
        newActions.addAll(follower.actions());
        if (follower.failure() != null)
        {
            report(new Finding(recorded.step(), recorded.tick(), call(), null, follower.failure()));
        }
        else if (templateId == GameTimerDecoder.TEMPLATE_ID)
        {
            timerStep = recorded.step();
        }
        else if (!isInput || inputs.name != null || !oldActions.isEmpty())
        {
            compare(recorded.step());
        }
    }

    private void compare(final long step)
    {
        ValueChange change = recorded.failure() != null ? null : changeOfFields();
        change = change != null || recorded.failure() != null ? change : changeOfActions();
        if (change != null)
        {
            report(new Finding(step, recorded.tick(), call(), change, null));
        }
        timerStep = 0;
        oldActions.clear();
        newActions.clear();
    }

    private void report(final Finding found)
    {
        timerStep = 0;
        finding = isInput && inputs.doubt != null ? null : found;
        obstacle = finding == null ? inputs.doubt + ", and then " + found : null;
    }

    private ValueChange changeOfFields()
    {
        try
        {
            return ValueChange.between("", oldShape.state(),
                ((TypedGame<?>)recorded.game()).fields(), ((TypedGame<?>)follower.game()).fields());
        }
        catch (final RuntimeException ignore)
        {
            // A state must be valid only at the end of a tick, where the game itself would throw.
            return null;
        }
    }

    /** The order counts only among actions of the same name. */
    private ValueChange changeOfActions()
    {
        final Map<String, List<NamedAction>> was = byName(oldActions, oldShape);
        final Map<String, List<NamedAction>> now = byName(newActions, newShape);
        return ValueChange.first(Stream.concat(was.keySet().stream(), now.keySet().stream()).distinct().map((name) ->
        {
            final List<NamedAction> old = was.getOrDefault(name, List.of());
            final List<NamedAction> all = now.getOrDefault(name, List.of());
            return ValueChange.first(IntStream.range(0, Math.max(old.size(), all.size())).mapToObj((i) ->
                between(name, i < old.size() ? old.get(i) : null, i < all.size() ? all.get(i) : null)));
        }));
    }

    private ValueChange between(final String name, final NamedAction was, final NamedAction now)
    {
        if (was == null || now == null || !was.text.equals(now.text))
        {
            return new ValueChange(
                name, was == null ? ValueChange.NOTHING : was.text, now == null ? ValueChange.NOTHING : now.text);
        }
        return was.value == null ? null : ValueChange.between(
            name, oldShape.events().member(name.substring("event ".length())).shape(), was.value, now.value);
    }

    private Map<String, List<NamedAction>> byName(final List<ReplayedAction> actions, final GameShape shape)
    {
        return actions.stream().map((it) -> named(it, shape)).filter(Objects::nonNull)
            .collect(Collectors.groupingBy(NamedAction::name, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns null for an action that does not count. Deltas follow from the fields. */
    private NamedAction named(final ReplayedAction action, final GameShape shape)
    {
        final boolean isEvent = action.kind().equals("event");
        final boolean isState = action.kind().equals("state");
        if (IGNORED.contains(action.kind()) || isEvent && TypedMessage.isDelta(action.payload()) ||
            isState && action.key() >= GameShape.FIRST_PART_KEY)
        {
            return null;
        }

        final TypedMessage event = isEvent ? TypedMessage.event(shape, action.payload()) : null;
        if (event == null)
        {
            return new NamedAction(action.kind(),
                action.description() + (isEvent || isState ? ": " + HexFormat.of().formatHex(action.payload()) : ""),
                null);
        }
        if (event.name().equals(Mirror.Event.REFUSED))
        {
            return new NamedAction("refusal", "sent to seat " + action.seat(), null);
        }
        return oldShape.events().member(event.name()) == null || newShape.events().member(event.name()) == null ? null :
            new NamedAction("event " + event.name(),
            action.seat() < 0 ? "sent to all" : "sent to seat " + action.seat(), event.values());
    }

    @Override
    public Finding finding()
    {
        return finding;
    }

    @Override
    public String obstacle()
    {
        return obstacle;
    }

    @Override
    public String call()
    {
        return isInput && inputs.name != null ? inputs.name + " of seat " + follower.inputSeat() : recorded.call();
    }
}
