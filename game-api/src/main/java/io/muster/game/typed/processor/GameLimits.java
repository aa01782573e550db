package io.muster.game.typed.processor;

import io.muster.game.Stage;
import io.muster.game.typed.Rules;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Shape;
import io.muster.game.typed.wire.ShapeParser;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** Checks the limits that concern the whole declaration of a game. */
final class GameLimits
{
    /** The slots of all copies of the state, which must fit into the snapshot for a standby. */
    private static final int COPIED_SLOTS_MAX = 400_000;

    /** The hidden fields outside {@link io.muster.game.typed.Near} times the seats: each tick looks at all of them. */
    private static final int SEEN_FIELDS_MAX = 1_000_000;

    /** The text of a shape is a constant of a class, which has less than 64 KiB. */
    private static final int TEXT_BYTES_MAX = 15 * Stage.OUTPUT_BYTES_MAX;

    private GameLimits()
    {
    }

    static void check(final TypeElement game, final String text)
    {
        final Rules rules = game.getAnnotation(Rules.class);
        final Shape whole = Shape.parse(text);
        final Shape state = whole.member("state").shape();
        for (final Shape.Member part : whole.members())
        {
            Mistake.unless(part.shape().slots() <= GameShape.LARGE_SLOTS_MAX, game,
                "the game has " + part.shape().slots() + " slots in its " + part.name() + ", and the limit is " +
                GameShape.LARGE_SLOTS_MAX + "; lower a @Max");
        }

        Mistake.unless((long)rules.rewindTicks() * state.slots() <= COPIED_SLOTS_MAX, game,
            "the copies of the state have more than " + COPIED_SLOTS_MAX + " slots; lower a @Max or rewindTicks");
        Mistake.unless(rules.seatsMax() * seenFieldsOf(state) <= SEEN_FIELDS_MAX, game, "the fields with @SeenBy" +
            " times the seats are more than " + SEEN_FIELDS_MAX + "; lower a @Max or seatsMax, or use @Near");
        Mistake.unless(depthOf(whole) <= ShapeParser.DEPTH_MAX, game, "the types are nested too deeply");
        Mistake.unless(text.getBytes(StandardCharsets.UTF_8).length <= TEXT_BYTES_MAX, game,
            "the names and types of the game take more than " + TEXT_BYTES_MAX + " bytes");
    }

    private static long seenFieldsOf(final Shape shape)
    {
        return shape.element() != null ? shape.max() * seenFieldsOf(shape.element()) : shape.members().stream()
            .filter((it) -> !it.role().matches("nobody|[0-9]+"))
            .mapToLong((it) -> (it.role().matches("owner|team") ? 1 : 0) + seenFieldsOf(it.shape())).sum();
    }

    private static int depthOf(final Shape shape)
    {
        return Stream.concat(Stream.ofNullable(shape.element()), shape.members().stream().map(Shape.Member::shape))
            .mapToInt((it) -> 1 + depthOf(it)).max().orElse(0);
    }
}
