package io.muster.game.typed;

import io.muster.game.typed.wire.Mirror.Life;
import io.muster.game.typed.wire.Shape;
import org.agrona.collections.Hashing;
import org.agrona.collections.IntArrayList;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which slots of a state are hidden from a seat or from the spectators. */
final class Sightlines
{
    private static final int NO_OWNER = -1;

    private final Viewers viewers;
    private final Rules.Spectators spectatorsSee;

    /** The parts that depend on the seat, those that nobody sees, and those with {@link Near}; null for none. */
    private final Rule bySeat;
    private final Rule secrets;
    private final Rule grids;
    private final Grid grid;
    private final int slots;
    private final Hiding zeroing = (from, to) -> Arrays.fill(this.visible, from, to, 0);
    private int[] visible;

    /** The arguments of the present {@link #hideFrom}. */
    private int seat;
    private int[] state;
    private Hiding hiding;

    /** Receives ranges of slots. */
    interface Hiding
    {
        void hide(int from, int to);
    }

    /**
     * A part of the state that hides something, or contains such a part.
     *
     * @param owner  the offset of the seat in a record, or -1.
     * @param layout of the entities with {@link Near}; otherwise null.
     */
    private record Rule(Shape shape, String role, int offset, int owner, Grid.Layout layout, Rule[] inner)
    {
        boolean isSecret()
        {
            return role.equals("owner") || role.equals("team");
        }

        /** True if this part or one inside it is the secret of a seat. */
        boolean hasSecrets()
        {
            return isSecret() || Stream.of(inner).anyMatch(Rule::hasSecrets);
        }

        static Rule of(final Shape shape, final String role, final int offset, final Predicate<String> isWanted)
        {
            final boolean isSecret = role.equals("nobody");
            final Stream<Rule> parts = isSecret ? Stream.empty() : shape.element() != null ?
                Stream.of(shape.element()).map((it) -> of(it, "-", 0, isWanted)) :
                shape.members().stream().map((it) -> of(it.shape(), it.role(), it.offset(), isWanted));
            final Rule[] inner = parts.filter(Objects::nonNull).toArray(Rule[]::new);
            final String ownRole = isWanted.test(role) ? role : "-";
            return inner.length == 0 && ownRole.equals("-") ? null : new Rule(shape, ownRole, offset, ownerOf(shape),
                ownRole.matches("[0-9]+") ? new Grid.Layout(shape, Integer.parseInt(role)) : null, inner);
        }
    }

    Sightlines(final Shape shape, final Viewers viewers, final Rules.Spectators spectatorsSee)
    {
        this.viewers = viewers;
        this.spectatorsSee = spectatorsSee;
        slots = shape.slots();
        bySeat = Rule.of(shape, "-", 0, (role) -> role.matches("owner|team|[0-9]+"));
        secrets = Rule.of(shape, "-", 0, "nobody"::equals);
        grids = Rule.of(shape, "-", 0, (role) -> role.matches("[0-9]+"));
        grid = grids == null ? null : new Grid(slots);
    }

    /** Returns the offset of the field with {@link Owner} in a record, or -1. */
    static int ownerOf(final Shape record)
    {
        return record.members().stream().filter((it) -> it.role().equals("seat")).mapToInt(Shape.Member::offset)
            .findFirst().orElse(NO_OWNER);
    }

    boolean dependsOnSeat()
    {
        return bySeat != null;
    }

    /** True if a field is for its owner or for its team. */
    boolean hasSecretsOfSeats()
    {
        return bySeat != null && bySeat.hasSecrets();
    }

    /** Fills and returns a list with the hashes of a seat's secrets, but for empty ones, and of their entities. */
    IntArrayList secretsOf(final int owner, final int[] all, final IntArrayList hashes)
    {
        hashes.clear();
        addSecrets(bySeat, 0, NO_OWNER, owner, all, hashes);
        return hashes;
    }

    private static void addSecrets(
        final Rule rule, final int at, final int outerOwner, final int wanted, final int[] all, final IntArrayList to)
    {
        final Shape shape = rule.shape;
        if (rule.isSecret())
        {
            if (outerOwner == wanted && hashOf(rule, at, all) != 0)
            {
                to.addInt(hashOf(rule, at, all));
            }
            return;
        }
        final int owner = rule.owner < 0 ? outerOwner : all[at + rule.owner];
        for (final Rule inner : rule.inner)
        {
            for (int i = 0; i < (shape.element() == null ? 1 : shape.max()); i++)
            {
                final int from = shape.element() == null ? at + inner.offset : shape.slotOf(at, i);
                final int known = to.size();
                addSecrets(inner, from, owner, wanted, all, to);
                if (to.size() > known && shape.is(Shape.ENTITIES))
                {
                    final int birth = all[from + shape.element().slots()] >>> Life.JUMP_BITS;
                    to.addInt(Hashing.hash(Hashing.hash(rule.offset + 1) ^ birth) << 2);
                }
            }
        }
    }

    /** Returns 0 for an empty value, which tells nothing. */
    private static int hashOf(final Rule secret, final int at, final int[] all)
    {
        int hash = secret.offset;
        int bits = 0;
        for (int slot = at + (secret.shape.is(Shape.HIDDEN) ? 1 : 0); slot < at + secret.shape.slots(); slot++)
        {
            hash = Hashing.hash(hash + 1) ^ all[slot];
            bits |= all[slot];
        }
        final int audience = secret.role.equals("team") ? LeftSecrets.OF_TEAM : 0;
        return bits == 0 ? 0 : Hashing.hash(hash) << 2 | LeftSecrets.SECRET | audience;
    }

    /** Passes each part that nobody sees. */
    void visitSecrets(final Hiding visitor)
    {
        visit(secrets, 0, visitor);
    }

    /** Passes each part that some seats may not see. */
    void visitHideable(final Hiding visitor)
    {
        visit(bySeat, 0, visitor);
    }

    private static void visit(final Rule rule, final int at, final Hiding visitor)
    {
        if (rule == null)
        {
            return;
        }

        final Shape shape = rule.shape;
        if (!rule.role.equals("-"))
        {
            visitor.hide(at, at + shape.slots());
        }

        for (int i = 0; rule.layout != null && i < shape.max(); i++)
        {
            visitor.hide(shape.slotOf(at, i) - 1, shape.slotOf(at, i + 1) - 1);
        }

        for (final Rule inner : rule.inner)
        {
            for (int i = 0; i < (shape.element() == null ? 1 : shape.max()); i++)
            {
                visit(inner, shape.element() == null ? at + inner.offset : shape.slotOf(at, i), visitor);
            }
        }
    }

    /** Notes where the entities of a state are. The following methods need that for the same state. */
    void locate(final int[] newState)
    {
        if (grids != null)
        {
            grid.clear();
            locate(grids, 0, newState);
        }
    }

    private void locate(final Rule rule, final int at, final int[] all)
    {
        final Shape shape = rule.shape;
        if (rule.layout != null)
        {
            grid.add(rule.layout, all, at);
        }

        for (final Rule inner : rule.inner)
        {
            for (int i = 0; i < (shape.element() == null ? 1 : shape.max()); i++)
            {
                locate(inner, shape.element() == null ? at + inner.offset : shape.slotOf(at, i), all);
            }
        }
    }

    /** Returns a state with zeros in the slots that a seat may not see; valid until the next call. */
    int[] visibleTo(final int viewer, final int[] all)
    {
        if (bySeat == null && secrets == null)
        {
            return all;
        }

        visible = visible == null ? new int[slots] : visible;
        System.arraycopy(all, 0, visible, 0, slots);
        hideFrom(viewer, all, zeroing);
        visitSecrets(zeroing);
        return visible;
    }

    /** Passes the slots that are hidden from a seat but not from all, in ascending order. */
    void hideFrom(final int viewer, final int[] all, final Hiding receiver)
    {
        seat = viewer == Views.SPECTATOR ? viewers.followedSeat() : viewer;
        state = all;
        hiding = receiver;
        if (bySeat != null)
        {
            hide(bySeat, 0, NO_OWNER);
        }
    }

    private void hide(final Rule rule, final int at, final int outerOwner)
    {
        final Shape shape = rule.shape;
        if (!maySee(rule.role, outerOwner) || viewers.secrets.hasWithheld(outerOwner) && rule.isSecret() &&
            viewers.secrets.isWithheld(outerOwner, hashOf(rule, at, state)))
        {
            hiding.hide(at, at + shape.slots());
        }
        else if (rule.layout != null)
        {
            hideEntities(rule, at, outerOwner);
        }
        else
        {
            final int owner = rule.owner < 0 ? outerOwner : state[at + rule.owner];
            for (final Rule inner : rule.inner)
            {
                for (int i = 0; i < (shape.element() == null ? 1 : shape.max()); i++)
                {
                    hide(inner, shape.element() == null ? at + inner.offset : shape.slotOf(at, i), owner);
                }
            }
        }
    }

    private void hideEntities(final Rule rule, final int at, final int owner)
    {
        final int end = at + rule.shape.slots();
        if (seat != Views.SPECTATOR || spectatorsSee == Rules.Spectators.NEAR)
        {
            grid.markNear(rule.layout, state, at, seat, viewers.xOf(seat), viewers.yOf(seat));
        }
        else if (spectatorsSee != Rules.Spectators.NONE)
        {
            grid.markAll(rule.layout, state, at);
        }

        int from = at;
        for (int entity = grid.takeMarked(at, end); entity < end; entity = grid.takeMarked(from, end))
        {
            hiding.hide(from, entity);
            for (final Rule inner : rule.inner)
            {
                hide(inner, entity + 1, owner);
            }

            from = entity + rule.shape.stride();
        }

        hiding.hide(from, end);
    }

    private boolean maySee(final String role, final int owner)
    {
        return switch (role)
        {
            case "owner" -> seat != Views.SPECTATOR && seat == owner;
            case "team" -> seat != Views.SPECTATOR &&
                (seat == owner || viewers.teamOf(seat) != 0 && viewers.teamOf(seat) == viewers.teamOf(owner));
            default -> true;
        };
    }
}
