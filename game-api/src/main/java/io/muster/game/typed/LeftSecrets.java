package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.collections.IntArrayList;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the secrets of a player from the next player of its seat, until the game changes them.
 * <p>
 * A secret is known by a hash of its field and its value, since its object may move in a list. A write of an equal
 * value cannot be seen. But a {@code join} that has set a value for the last player, and adds no object now, has set
 * that value again. That does not hold if only the last player's {@code join} has put an entity with secrets, since
 * such a game deals once for each seat.
 */
final class LeftSecrets
{
    /** The bit of a hash that marks the secret of a team. */
    static final int OF_TEAM = 1;

    /** The bit of a hash that marks a secret. A hash without it stands for an entity that has secrets. */
    static final int SECRET = 2;

    private final IntArrayList found = new IntArrayList();
    private final SeatSecrets[] seats;

    private List<Integer> beforeJoin = List.of();

    private static final class SeatSecrets
    {
        /** Hidden from the present player, or from the last one if the seat is free. */
        final IntArrayList withheld = new IntArrayList();

        /** Set by the join of that player. */
        final IntArrayList dealt = new IntArrayList();

        /** Those of the last player while the seat is free. */
        final IntArrayList left = new IntArrayList();

        /** Of the last player: its account, or its negative user id. */
        long player;
        int team;

        List<IntArrayList> lists()
        {
            return List.of(withheld, dealt, left);
        }
    }

    LeftSecrets(final int seatsMax)
    {
        seats = Stream.generate(SeatSecrets::new).limit(seatsMax).toArray(SeatSecrets[]::new);
    }

    void beforeLeave(final int seat, final Player player, final int team, final List<Integer> owned)
    {
        seats[seat].left.clear();
        seats[seat].left.addAll(owned);
        seats[seat].player = idOf(player);
        seats[seat].team = team;
    }

    private static long idOf(final Player player)
    {
        return player.hasAccount() ? player.accountId() : -player.userId();
    }

    void beforeJoin(final List<Integer> owned)
    {
        beforeJoin = List.copyOf(owned);
    }

    void afterJoin(final int seat, final Player player, final int team, final List<Integer> owned)
    {
        final SeatSecrets of = seats[seat];
        final List<Integer> fresh = new ArrayList<>(owned);
        beforeJoin.forEach(fresh::remove);
        if (owned.size() <= beforeJoin.size() && (hasEntity(fresh) || !hasEntity(of.dealt)))
        {
            owned.stream().filter(of.dealt::contains).forEach(fresh::add);
        }
        beforeJoin = List.of();

        final List<Integer> hidden = (idOf(player) == of.player ? of.withheld : of.left).stream()
            .filter((it) -> (it & SECRET) != 0 && owned.contains(it) && !fresh.contains(it))
            .filter((it) -> (it & OF_TEAM) == 0 || team == 0 || team != of.team).toList();
        of.lists().forEach(List::clear);
        of.withheld.addAll(hidden);
        of.dealt.addAll(fresh.stream().distinct().toList());
    }

    private static boolean hasEntity(final List<Integer> hashes)
    {
        return hashes.stream().anyMatch((it) -> (it & SECRET) == 0);
    }

    /** Shows a seat all that it owns. */
    void inherit(final int seat)
    {
        seats[seat].withheld.clear();
        seats[seat].left.clear();
    }

    /** True if a seat owns secrets that it may not see. */
    boolean hasWithheld(final int seat)
    {
        return seat >= 0 && seat < seats.length && !seats[seat].withheld.isEmpty();
    }

    boolean isWithheld(final int seat, final int hash)
    {
        return seats[seat].withheld.containsInt(hash);
    }

    /** Forgets the secrets that have changed, since the same value may later be the player's own. */
    void forgetChanged(final Sightlines sightlines, final int[] state)
    {
        for (int seat = 0; seat < seats.length; seat++)
        {
            if (hasWithheld(seat))
            {
                seats[seat].withheld.retainAll(sightlines.secretsOf(seat, state, found));
            }
        }
    }

    boolean isEmpty()
    {
        for (final SeatSecrets of : seats)
        {
            if (!of.withheld.isEmpty() || !of.dealt.isEmpty() || !of.left.isEmpty())
            {
                return false;
            }
        }
        return true;
    }

    void write(final RunWriter writer)
    {
        for (final SeatSecrets of : seats)
        {
            final boolean isKnown = !of.withheld.isEmpty() || !of.left.isEmpty();
            writer.putVarint(isKnown ? (int)(of.player >>> Integer.SIZE) : 0).putVarint(isKnown ? (int)of.player : 0)
                .putVarint(isKnown ? of.team : 0);
            write(writer, of.withheld);
            write(writer, of.dealt);
            write(writer, of.left);
        }
    }

    private static void write(final RunWriter writer, final IntArrayList hashes)
    {
        writer.putVarint(hashes.size());
        for (int i = 0; i < hashes.size(); i++)
        {
            writer.putVarint(hashes.getInt(i));
        }
    }

    /** @param reader null for a snapshot without this part. */
    void read(final RunReader reader)
    {
        for (final SeatSecrets of : seats)
        {
            of.lists().forEach(List::clear);
            if (reader != null)
            {
                of.player = (long)reader.getVarint() << Integer.SIZE | Integer.toUnsignedLong(reader.getVarint());
                of.team = reader.getVarint();
                of.lists().forEach((it) -> IntStream.range(0, reader.getVarint())
                    .forEach((i) -> it.addInt(reader.getVarint())));
            }
        }
    }
}
