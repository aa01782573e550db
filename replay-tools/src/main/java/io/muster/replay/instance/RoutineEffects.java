package io.muster.replay.instance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the fields that ticks and timers change all the time, such as a countdown, and the events that they send all
 * the time. A line for each would hide the moves, so these effects are only counted.
 * <p>
 * An effect is routine once it has occurred more than {@value #REPEATS_MAX} times in a row: in successive ticks, or
 * without a move in between. So a round that a tick resolves after the players' moves is always listed.
 */
final class RoutineEffects
{
    private static final int REPEATS_MAX = 4;
    /** Further effects are never routine. Only the keys of a map can make so many. */
    private static final int EFFECTS_MAX = 10_000;

    private final Map<String, Repetition> byEffect = new LinkedHashMap<>();
    private long moves;

    private static final class Repetition
    {
        long count;
        long lastTick = -1;
        long lastMoves;
        int inARow;
    }

    /** Counts the effects of the next line. */
    void count(final MoveLine line)
    {
        moves += line.kind == MoveLine.CallKind.MOVE ? 1 : 0;
        if (line.isTimed())
        {
            Stream.concat(line.changes.stream().map(FieldChange::pattern), line.events.stream().map(this::nameOf))
                .distinct().filter((effect) -> byEffect.size() < EFFECTS_MAX || byEffect.containsKey(effect))
                .forEach((effect) -> count(byEffect.computeIfAbsent(effect, (it) -> new Repetition()), line.tick));
        }
    }

    private void count(final Repetition effect, final long tick)
    {
        final boolean continues =
            effect.inARow > REPEATS_MAX || effect.lastMoves == moves || effect.lastTick == tick - 1;
        effect.inARow = continues ? Math.min(effect.inARow, REPEATS_MAX) + 1 : 1;
        effect.count++;
        effect.lastTick = tick;
        effect.lastMoves = moves;
    }

    private String nameOf(final MoveLine.SentEvent sent)
    {
        return "sent " + sent.event().name();
    }

    /** Removes the routine effects from the line of a tick or a timer. */
    void removeFrom(final MoveLine line)
    {
        if (line.isTimed())
        {
            line.changes.removeIf((change) -> isRoutine(change.pattern()));
            line.events.removeIf((sent) -> isRoutine(nameOf(sent)));
        }
    }

    private boolean isRoutine(final String effect)
    {
        return byEffect.containsKey(effect) && byEffect.get(effect).inARow > REPEATS_MAX;
    }

    /** Describes each routine effect, such as {@code ticksLeft (600 times)}. */
    List<String> descriptions()
    {
        return byEffect.keySet().stream().filter(this::isRoutine)
            .map((effect) -> effect + " (" + byEffect.get(effect).count + " times)").toList();
    }
}
