package io.muster.game.journal;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.seat.RoomLimits;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import io.muster.node.capture.CaptureRing;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The current position in the journal of one instance, and encoded values that each of its states repeats: so that
 * writing a state allocates nothing.
 */
public final class JournalCursor
{
    final long instanceId;
    final byte[] gameType;
    final int seatsMax;
    final long version;
    final long loadedChecksum;
    final long[] parameterNames;
    final long[] parameterValues;
    final AttributeKind[] parameterKinds;
    final Origin origin;
    final long queue;
    final long code;
    final long area;
    /** The names of players and spectators by place, in UTF-8. Those of users who have left are stale. */
    final byte[][] names;
    /** The GameTicket of each place, like the names. */
    final byte[][] tickets;
    long step;
    long tick;
    long userId;
    int key;
    /** The progress of {@link AccountWriter#repeat}: the next seat, and the bytes that the rate has yet to cover. */
    int repeatSeat;
    int statesInRound;
    long repeatDebtBytes;
    /** By seat; null until an account was loaded. */
    private long[] loadIds;

    /** @param loadedChecksum of the data that the game has loaded; 0 for none. */
    public JournalCursor(final long instanceId, final GameSetup setup, final long loadedChecksum)
    {
        this.instanceId = instanceId;
        this.loadedChecksum = loadedChecksum;
        gameType = GameTypes.bytesOf(setup.type().name());
        version = JarVersion.versionOf(setup.type());
        seatsMax = setup.seatsMax();
        repeatSeat = seatsMax;
        origin = setup.origin();
        queue = MessageConverter.keywordOf(origin.queue());
        code = MessageConverter.keywordOf(origin.code());
        area = MessageConverter.keywordOf(origin.area());
        names = new byte[setup.placesMax()][];
        tickets = new byte[names.length][];
        final Map<String, Object> attributes = setup.parameters().attributes();
        parameterNames = attributes.keySet().stream().mapToLong(Keyword::of).toArray();
        parameterValues = attributes.values().stream().mapToLong(MessageConverter::valueOf).toArray();
        parameterKinds = attributes.values().stream().map(MessageConverter::kindOf).toArray(AttributeKind[]::new);
    }

    /** Sets the user of the following steps; 0 for none. */
    JournalCursor forUser(final long newUserId)
    {
        userId = newUserId;
        return this;
    }

    /** Sets the key of the following state. */
    JournalCursor forKey(final int newKey)
    {
        key = newKey;
        return this;
    }

    /** Encodes the name and the ticket of the user who takes a place. */
    void occupy(final int place, final Player player)
    {
        names[place] = player.name().getBytes(StandardCharsets.UTF_8);
        tickets[place] = TicketConverter.toJournal(player.ticket());
    }

    /** Takes the tick and the users of a game whose earlier steps this cursor has not followed. */
    void continueWith(final GameRunner runner)
    {
        // A reader finds the beginning of this part by its first step.
        step = 0;
        tick = runner.stage().tick();
        for (int place = 0; place < names.length; place++)
        {
            if (runner.occupant(place) != null)
            {
                occupy(place, runner.occupant(place));
            }
        }
    }

    /** Returns the seat that messages have for a place. */
    short seatOf(final int place)
    {
        return place < seatsMax ? (short)place : RoomLimits.SPECTATOR_SEAT;
    }

    /** Returns the number of the spectator in a place; 0 for a seat. */
    int spectatorOf(final int place)
    {
        return Math.max(0, place - seatsMax);
    }

    /** Returns the id of the last load for a place, or {@link AccountWriter#EMPTY} or its TOO_LARGE. */
    long loadId(final int seat)
    {
        return loadIds == null || seat >= seatsMax ? AccountWriter.EMPTY : loadIds[seat];
    }

    void setLoadId(final int seat, final long loadId)
    {
        if (loadId != loadId(seat))
        {
            loadIds = loadIds == null ? new long[seatsMax] : loadIds;
            loadIds[seat] = loadId;
        }
    }

    /**
     * Claims space for the next step. Returns its offset in the capture's buffer, or 0 if the capture is off or full.
     */
    int claim(final CaptureRing capture, final int bytesWithoutHeader)
    {
        step++;
        return capture.claim(
            CaptureWay.JOURNAL, instanceId, userId, MessageHeaderEncoder.ENCODED_LENGTH + bytesWithoutHeader);
    }
}
