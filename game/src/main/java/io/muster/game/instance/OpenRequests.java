package io.muster.game.instance;

import io.muster.codecs.StandbyRequestDecoder;
import io.muster.codecs.StandbyRequestEncoder;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import io.muster.game.old.JarMark;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.output.StepBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The transfers that a game has asked for, until the master replies.
 * <p>
 * A reply is lost if it reaches a primary that fails before its standby has the step. The standby knows the same open
 * requests, and repeats them after the takeover. A request can so get two replies, and only the first finds it open.
 */
final class OpenRequests
{
    /** A game that has ended waits so long for the replies. Then its players lose their seats as at any other end. */
    private static final int END_WAIT_SECONDS_MAX = 30;
    /** Without a master the wait begins again each second. So this longer interval piles up no repeats. */
    private static final int REPEAT_SECONDS = 2;
    private static final long NOT_ENDED = -1;
    private static final Request NO_REQUEST = new Request(Game.NO_SEAT, 0, new UnsafeBuffer(new byte[0]));

    private final Map<Long, Request> byId = new LinkedHashMap<>();
    private long lastId;
    private long endTick = NOT_ENDED;

    /**
     * @param seat        of a single player, whose request gets no reply once the seat has ended; NO_SEAT for a group.
     * @param firstUserId of a group; 0 for a single player.
     */
    private record Request(int seat, long firstUserId, DirectBuffer command)
    {
    }

    long nextId()
    {
        return ++lastId;
    }

    /** Opens the request with the last id. */
    void open(final int seat, final long firstUserId, final DirectBuffer command)
    {
        byId.put(lastId, new Request(seat, firstUserId, command));
    }

    /** Returns the oldest request for a single player, or 0. Its reply has no id, but the replies keep their order. */
    long oldestOf(final int seat)
    {
        return byId.entrySet().stream().filter((it) -> it.getValue().seat == seat).mapToLong(Map.Entry::getKey)
            .findFirst().orElse(0);
    }

    /** True if a request for a group with this first member is open, whatever its other members and its target. */
    boolean hasGroup(final long firstUserId)
    {
        return byId.values().stream().anyMatch((it) -> it.firstUserId == firstUserId);
    }

    /** True if a reply has no request, as for a transfer that a player has asked for, or its request is open. */
    boolean isFirstReply(final long requestId)
    {
        return requestId == 0 || byId.containsKey(requestId);
    }

    void close(final long requestId)
    {
        byId.remove(requestId);
    }

    void onSeatEnded(final int seat)
    {
        if (!byId.isEmpty())
        {
            byId.values().removeIf((request) -> request.seat == seat);
        }
    }

    void onGameEnded(final long tick)
    {
        endTick = endTick == NOT_ENDED ? tick : endTick;
    }

    /** Gives a game that has ended its whole time again. */
    void restartWait(final long tick)
    {
        endTick = endTick == NOT_ENDED ? NOT_ENDED : tick;
    }

    /** True if a game that has ended shall still wait for a reply. */
    boolean areAwaited(final Stage stage, final GameType type)
    {
        final boolean waitsOnlyForGroups =
            OldInstanceRule.END_BEFORE_TRANSFER.holdsFor(stage) && JarMark.isOld(type.getClass().getClassLoader());
        return !byId.isEmpty() && stage.tick() - endTick < (long)END_WAIT_SECONDS_MAX * type.ticksPerSecond() &&
            (!waitsOnlyForGroups || oldestOf(Game.NO_SEAT) != 0);
    }

    /** True if a further {@link #REPEAT_SECONDS} since the end of the game have passed between two ticks. */
    boolean isRepeatDue(final long previousTick, final long tick, final int ticksPerSecond)
    {
        final int interval = REPEAT_SECONDS * ticksPerSecond;
        return endTick != NOT_ENDED && (tick - endTick) / interval > (previousTick - endTick) / interval;
    }

    void repeat(final MasterPublisher master)
    {
        byId.values().forEach((request) -> master.forward(request.command, 0, request.command.capacity()));
    }

    /** Appends the open requests to a seed. Writes nothing if there has been none, as below feature level 7. */
    void write(final StepBuffer out)
    {
        byId.forEach((id, request) -> write(id, request, out));
        if (lastId != 0)
        {
            write(lastId, NO_REQUEST, out);
        }
    }

    private void write(final long id, final Request request, final StepBuffer out)
    {
        out.commit(new StandbyRequestEncoder().wrapAndApplyHeader(out.buffer(), out.next(), out.header())
            .requestId(id).endTick(endTick).seat((short)request.seat).firstUserId(request.firstUserId)
            .putMessage(request.command, 0, request.command.capacity()).limit());
    }

    /** The state of a game does not say that the game has ended, so this repeats the end. */
    void read(final StandbyRequestDecoder message, final Stage stage)
    {
        endTick = message.endTick();
        if (endTick != NOT_ENDED)
        {
            stage.end();
        }
        lastId = message.requestId();
        final byte[] command = new byte[message.messageLength()];
        message.getMessage(command, 0, command.length);
        if (command.length > 0)
        {
            open(message.seat(), message.firstUserId(), new UnsafeBuffer(command));
        }
    }
}
