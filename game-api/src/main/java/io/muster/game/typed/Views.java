package io.muster.game.typed;

import io.muster.game.Stage;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import io.muster.game.typed.wire.Shape;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides what each player sees. Unless a field depends on the player, all share the view of the spectators. */
final class Views
{
    static final int SPECTATOR = -1;

    final View common;

    private final Rule rule;
    private final Stage stage;
    private final int[] visible;

    /** Empty if all players share the common view. */
    private final View[] bySeat;

    /** By seat, x and y. */
    private final int[] points;

    /**
     * A part of the state that hides something.
     *
     * @param owner the offset of the seat in the record, or in each entity of a grid; or -1.
     * @param x     the number of that field in the entities of a grid, as y is.
     */
    private record Rule(Shape shape, String role, int offset, int cell, int owner, int x, int y, Rule[] inner)
    {
        static Rule of(final Shape shape, final String role, final int offset)
        {
            final Stream<Rule> parts = shape.element() != null ?
                Stream.of(shape.element()).map((it) -> of(it, "-", 0)) :
                shape.members().stream().map((it) -> of(it.shape(), it.role(), it.offset()));
            final Rule[] inner = parts.filter(Objects::nonNull).toArray(Rule[]::new);
            final int cell = role.matches("[0-9]+") ? Integer.parseInt(role) : 0;
            final Shape owned = cell == 0 ? shape : shape.element();
            return inner.length == 0 && role.matches("-|seat") ? null : new Rule(shape, role, offset, cell,
                owned.members().stream().filter((it) -> it.role().equals("seat")).mapToInt(Shape.Member::offset)
                .findFirst().orElse(-1),
                cell == 0 ? -1 : owned.members().indexOf(owned.member("x")),
                cell == 0 ? -1 : owned.members().indexOf(owned.member("y")), inner);
        }

        boolean dependsOnSeat()
        {
            return !role.equals("nobody") &&
                (!role.matches("-|seat") || Stream.of(inner).anyMatch(Rule::dependsOnSeat));
        }
    }

    Views(final Shape state, final Stage stage)
    {
        this.stage = stage;
        rule = Rule.of(state, "-", 0);
        common = new View(state.slots());
        visible = new int[rule == null ? 0 : state.slots()];
        bySeat = Stream.generate(() -> new View(state.slots()))
            .limit(rule != null && rule.dependsOnSeat() ? stage.seatsMax() : 0).toArray(View[]::new);
        points = new int[2 * stage.seatsMax()];
    }

    boolean isShared()
    {
        return bySeat.length == 0;
    }

    View of(final int seat)
    {
        return isShared() ? common : bySeat[seat];
    }

    void lookAt(final int seat, final int x, final int y)
    {
        points[2 * seat] = x;
        points[2 * seat + 1] = y;
    }

    void update(final int tick, final int[] state)
    {
        common.update(tick, visibleTo(SPECTATOR, state));
        for (int seat = 0; seat < bySeat.length; seat++)
        {
            if (stage.player(seat) != null)
            {
                bySeat[seat].update(tick, visibleTo(seat, state));
            }
        }
    }

    /** Returns the slots that a seat may see; valid until the next call. */
    int[] visibleTo(final int seat, final int[] state)
    {
        if (rule == null)
        {
            return state;
        }

        System.arraycopy(state, 0, visible, 0, state.length);
        hide(rule, 0, seat, SPECTATOR);
        return visible;
    }

    private void hide(final Rule part, final int at, final int seat, final int outerOwner)
    {
        final Shape shape = part.shape;
        if (!maySee(part.role, seat, outerOwner))
        {
            Arrays.fill(visible, at, at + shape.slots(), 0);
        }
        else if (shape.element() == null)
        {
            final int owner = part.owner < 0 ? outerOwner : visible[at + part.owner];
            for (final Rule field : part.inner)
            {
                hide(field, at + field.offset, seat, owner);
            }
        }
        else
        {
            for (int i = 0; i < (shape.kind() == Shape.ValueKind.LIST ? visible[at] : shape.max()); i++)
            {
                hideElement(part, shape.slotOf(at, i), seat, outerOwner);
            }
        }
    }

    private void hideElement(final Rule part, final int at, final int seat, final int owner)
    {
        if (part.shape.kind() == Shape.ValueKind.MAP && visible[at - 1] == 0)
        {
            return;
        }

        if (part.cell > 0 && seat != SPECTATOR && (part.owner < 0 || visible[at + part.owner] != seat) &&
            !(isNear(part, part.x, at, points[2 * seat]) && isNear(part, part.y, at, points[2 * seat + 1])))
        {
            Arrays.fill(visible, at - 1, at + part.shape.element().slots(), 0);
        }
        else if (part.inner.length > 0)
        {
            hide(part.inner[0], at, seat, owner);
        }
    }

    private boolean isNear(final Rule part, final int member, final int at, final int point)
    {
        final Shape.Member axis = part.shape.element().members().get(member);
        final int bits = visible[at + axis.offset()];
        final int place =
            axis.shape().kind() == Shape.ValueKind.INT ? bits : (int)Math.floor(Float.intBitsToFloat(bits));
        return Math.abs((long)Math.floorDiv(place, part.cell) - Math.floorDiv(point, part.cell)) <= 1;
    }

    private boolean maySee(final String role, final int seat, final int owner)
    {
        return switch (role)
        {
            case "nobody" -> false;
            case "owner" -> seat != SPECTATOR && seat == owner;
            case "team" -> seat != SPECTATOR && (seat == owner || teamOf(seat) != 0 && teamOf(seat) == teamOf(owner));
            default -> true;
        };
    }

    private int teamOf(final int seat)
    {
        return seat < 0 || seat >= stage.seatsMax() || stage.player(seat) == null ? 0 : stage.player(seat).team();
    }

    void write(final RunWriter writer)
    {
        writer.putEnded(points).putEnded(common.slots).putEnded(common.stamps);
        for (final View view : bySeat)
        {
            writer.putEnded(view.slots).putEnded(view.stamps);
        }
    }

    void read(final RunReader reader)
    {
        reader.getEnded(points);
        Stream.concat(Stream.of(common), Stream.of(bySeat)).forEach((view) ->
        {
            reader.getEnded(view.slots);
            reader.getEnded(view.stamps);
        });
    }
}
