package io.muster.replay.instance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.replay.text.TypedMessage;
import io.muster.replay.text.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One call of a game with its effects: a move of a player, a join, a leave, a timer or a tick. */
public final class MoveLine
{
    /** The text of a line has so many changes and so many events, and counts the others. */
    private static final int SHOWN_MAX = 12;
    private static final int NAME_CHARS_MAX = 100;

    enum CallKind
    {
        MOVE, JOIN, LEAVE, TIMER, TICK, OTHER
    }

    /** @param to {@code all}, or such as {@code seat 1}. */
    record SentEvent(String to, TypedMessage event)
    {
        @Override
        public String toString()
        {
            return "sent " + event + " to " + to;
        }
    }

    public final long tick;
    final CallKind kind;
    /** Negative if the call is for no seat. */
    final int seat;
    final List<FieldChange> changes = new ArrayList<>();
    final List<SentEvent> events = new ArrayList<>();
    /** Further actions of the game, such as the release of a seat. */
    final List<String> actions = new ArrayList<>();
    String player;
    String name;
    /** Null unless the call has arguments. */
    TypedMessage call;
    String exception;

    MoveLine(final long tick, final CallKind kind, final int seat, final String name)
    {
        this.tick = tick;
        this.kind = kind;
        this.seat = seat;
        this.name = name;
    }

    MoveLine with(final TypedMessage newCall)
    {
        call = newCall;
        name = newCall.name();
        return this;
    }

    /** True if the passing of time has caused the call. */
    boolean isTimed()
    {
        return kind == CallKind.TICK || kind == CallKind.TIMER;
    }

    /** True for each call of a player, and for other calls that had an effect. */
    boolean isListed()
    {
        return kind == CallKind.MOVE || kind == CallKind.JOIN || kind == CallKind.LEAVE || exception != null ||
            !changes.isEmpty() || !events.isEmpty() || !actions.isEmpty();
    }

    String callText()
    {
        return call == null ? ValueText.escaped(name) : call.toString();
    }

    /** Returns the seat, the player and the call. */
    public String subject()
    {
        return (seat < 0 ? "" : "seat " + seat + (player == null ? "" : " " + ValueText.of(player, NAME_CHARS_MAX)) +
            "  ") + callText();
    }

    /** Describes the changes, the events, the other actions and the exception. */
    List<String> effects()
    {
        return Stream.of(shown(changes, "changes"), shown(events, "events"), shown(actions, "actions"),
            Stream.ofNullable(exception).map((it) -> "threw " + ValueText.escaped(it))).flatMap((it) -> it).toList();
    }

    private static Stream<String> shown(final List<?> all, final String noun)
    {
        return Stream.concat(all.stream().limit(SHOWN_MAX).map(Object::toString),
            Stream.of((all.size() - SHOWN_MAX) + " more " + noun).limit(all.size() > SHOWN_MAX ? 1 : 0));
    }

    /** Returns the tick, the kind, the name, and the seat with its player. */
    ObjectNode headJson()
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("tick", tick)
            .put("kind", kind.name().toLowerCase(Locale.ROOT)).put("name", name);
        return seat < 0 ? json : json.put("seat", seat).put("player", player);
    }

    /** Returns the line with all its values. */
    public ObjectNode toJson()
    {
        final ObjectNode json = call == null ? headJson() : headJson().putPOJO("arguments", call.values());
        final ArrayNode changed = json.putArray("changes");
        for (final FieldChange change : changes)
        {
            final ObjectNode entry = changed.addObject().put("field", change.field());
            if (change.before() != FieldChange.ABSENT)
            {
                entry.putPOJO("old", change.before());
            }
            if (change.after() != FieldChange.ABSENT)
            {
                entry.putPOJO("new", change.after());
            }
        }
        final ArrayNode sent = json.putArray("events");
        events.forEach((it) ->
            sent.addObject().put("to", it.to).put("name", it.event.name()).putPOJO("fields", it.event.values()));
        actions.forEach(json.putArray("actions")::add);
        return exception == null ? json : json.put("exception", exception);
    }

    @Override
    public String toString()
    {
        final List<String> effects = effects();
        return String.format(Locale.ROOT, "tick %-5d %s%s%s", tick, subject(), effects.isEmpty() ? "" : ": ",
            String.join("; ", effects));
    }
}
