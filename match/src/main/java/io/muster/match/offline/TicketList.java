package io.muster.match.offline;

import io.muster.match.json.JsonValue;
import io.muster.match.offline.RecordedTicket.RecordedPlayer;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;
import org.agrona.collections.Object2IntHashMap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The tickets of a file so far. It gives each player a user id, and refuses more players than a run has memory for. */
final class TicketList
{
    static final int PLAYERS_MAX = 1_000_000;
    /** Later times are dates, and earlier times count from the start of the run. */
    private static final long DATE_MIN_MS = TimeUnit.DAYS.toMillis(365);
    /** The heap that a run needs for itself, and for a waiting player besides two copies of its attributes. */
    private static final long RUN_BYTES = 16 << 20;
    private static final int PLAYER_BYTES = 640;

    private final List<RecordedTicket> tickets = new ArrayList<>();
    private final Object2IntHashMap<String> userIds = new Object2IntHashMap<>(0);
    private final long heapBytes;
    private final int valueBytes;
    private long neededBytes = RUN_BYTES;
    private int players;

    /** @param valueBytes the memory that the declarations of the rules add to each player. */
    TicketList(final long heapBytes, final int valueBytes)
    {
        this.valueBytes = valueBytes;
        this.heapBytes = heapBytes;
    }

    int size()
    {
        return tickets.size();
    }

    /** Returns a player, which has the same user id in all its tickets. */
    RecordedPlayer player(final JsonValue place, final String playerId, final DirectBuffer attributes,
        final double rating)
    {
        neededBytes += PLAYER_BYTES + valueBytes + 2L * (attributes.capacity() + playerId.length());
        if (++players > PLAYERS_MAX || neededBytes > heapBytes)
        {
            throw ErrorCode.TICKETS_TOO_MANY.exception(place.place() + ": " + (players > PLAYERS_MAX ?
                "a file has at most a million players" :
                "a heap of " + (heapBytes >> 20) + " MiB holds at most " + (players - 1) + " of these players"));
        }
        if (userIds.containsKey(playerId))
        {
            place.note("this player has an earlier ticket, which is cancelled if it still waits");
        }
        else
        {
            userIds.put(playerId, userIds.size() + 1);
        }
        return new RecordedPlayer(userIds.getValue(playerId), playerId, attributes, rating, 0);
    }

    /** Adds a ticket, whose times may be dates. */
    void add(final RecordedTicket ticket)
    {
        tickets.add(ticket);
    }

    /** Returns the tickets in the order of their creation. The earliest date becomes second 0. */
    List<RecordedTicket> finish()
    {
        final long startMs = tickets.stream().mapToLong(RecordedTicket::createdMs).filter((ms) -> ms >= DATE_MIN_MS)
            .min().orElse(0);
        tickets.replaceAll((it) -> new RecordedTicket(it.name(), since(startMs, it.createdMs()),
            since(startMs, it.cancelledMs()), it.players()));
        tickets.sort(Comparator.comparingLong(RecordedTicket::createdMs));
        final int[] latest = new int[userIds.size() + 1];
        Arrays.fill(latest, -1);
        for (int i = 0; i < tickets.size(); i++)
        {
            for (final RecordedPlayer player : tickets.get(i).players())
            {
                final int earlier = latest[(int)player.userId()];
                if (earlier >= 0 && tickets.get(earlier) != null)
                {
                    tickets.set(earlier, replaced(tickets.get(earlier), tickets.get(i)));
                }
                latest[(int)player.userId()] = i;
            }
        }
        tickets.removeIf(Objects::isNull);
        return tickets;
    }

    private static long since(final long startMs, final long timeMs)
    {
        return timeMs < DATE_MIN_MS || timeMs == RecordedTicket.NEVER ? timeMs : timeMs - startMs;
    }

    /** Returns a ticket that ends when a later one begins; null if both are one ticket, as in a series of events. */
    private static RecordedTicket replaced(final RecordedTicket earlier, final RecordedTicket later)
    {
        return earlier.name().equals(later.name()) && earlier.createdMs() == later.createdMs() ? null :
            new RecordedTicket(earlier.name(), earlier.createdMs(), Math.min(earlier.cancelledMs(), later.createdMs()),
            earlier.players());
    }
}
