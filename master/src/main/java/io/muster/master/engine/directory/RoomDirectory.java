package io.muster.master.engine.directory;

import io.muster.codecs.SeatReason;
import io.muster.codecs.seat.RoomLimits;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntConsumer;

/**
 * The facts of instances as rooms: code, lock, listing, label, spectators, and the end of the game.
 * <p>
 * From feature level 5 on each instance has a record here, at the slot that the instance has. The table is separate
 * because a longer record of the instance would need more memory at the earlier level too. Below that level every
 * fact is false or 0, and must not be changed.
 */
public final class RoomDirectory
{
    private static final int PLAYING = 0;
    private static final int ENDING = 1;
    private static final int OVER = 2;

    private final UnsafeBuffer label = new UnsafeBuffer(0, 0);
    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final UniqueIndex byCode;
    private final SortedIndex byOpenKey;
    private final GroupIndex byPhase;
    private final IntConsumer updateOpen;

    /** @param updateOpen receives each instance that may have opened or closed for players. */
    RoomDirectory(final Tables tables, final IntConsumer updateOpen)
    {
        this.updateOpen = updateOpen;
        table = tables.add(RoomFields.ROOMS);
        slab = table.slab();
        byCode = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, RoomFields.CODE);
        byOpenKey = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, RoomFields.OPEN_KEY);
        byPhase = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, RoomFields.PHASE);
    }

    /** Adds the room of an instance, if the feature level has rooms and the instance has none. */
    void open(final int instance, final long instanceId)
    {
        if (table.isInLevel() && !slab.isLive(instance))
        {
            slab.allocateAt(instance);
            slab.put(instance, RoomFields.ID, instanceId);
            table.link(instance);
        }
    }

    void close(final int instance)
    {
        if (slab.isLive(instance))
        {
            table.remove(instance);
        }
    }

    /**
     * Sets the options with which a player has created a room.
     *
     * @param createKey equal for the rooms among which join or create chooses; not 0.
     * @param code      that no other room has, or 0.
     */
    public void setOptions(final int instance, final long createKey, final long code, final boolean isUnlisted)
    {
        slab.put(instance, RoomFields.CREATE_KEY, createKey);
        slab.put(instance, RoomFields.IS_UNLISTED, isUnlisted ? 1 : 0);
        table.put(instance, RoomFields.CODE, code);
        updateOpen.accept(instance);
    }

    /** Marks an instance that a game or a service has created. It begins unlisted. */
    public void setPrivate(final int instance)
    {
        slab.put(instance, RoomFields.IS_PRIVATE, 1);
        setOptions(instance, 0, 0, true);
    }

    /** Marks an instance whose players travel in groups, and keep their tickets if it is a layer. */
    public void allowTravel(final int instance, final boolean isLayer)
    {
        slab.put(instance, RoomFields.TRAVEL, isLayer ? RoomFields.WITH_TICKETS : RoomFields.IN_GROUPS);
    }

    /** Replaces the facts that the game decides. @param newLabel the whole buffer, at most 256 bytes. */
    public void describe(
        final int instance,
        final boolean isLocked,
        final boolean isUnlisted,
        final int spectatorsMax,
        final DirectBuffer newLabel)
    {
        slab.put(instance, RoomFields.IS_LOCKED, isLocked ? 1 : 0);
        slab.put(instance, RoomFields.IS_UNLISTED, isUnlisted ? 1 : 0);
        slab.put(instance, RoomFields.SPECTATORS_MAX, Math.min(spectatorsMax, RoomLimits.SPECTATORS_MAX));
        slab.put(instance, RoomFields.LABEL_LENGTH, newLabel.capacity());
        slab.putText(instance, RoomFields.LABEL, newLabel, 0, newLabel.capacity());
        updateOpen.accept(instance);
    }

    /** Marks a game that the master has asked to end. @param operationId that has requested the end, or 0. */
    public void setEnding(final int instance, final SeatReason reason, final long operationId, final long endByMs)
    {
        slab.put(instance, RoomFields.ENDED_BY, operationId);
        slab.put(instance, RoomFields.END_BY_MS, endByMs);
        become(instance, ENDING, reason);
    }

    /** Marks a game that has ended. If the game had its own reason, then no operation has ended the game. */
    public void setOver(final int instance, final SeatReason reason)
    {
        if (reason != endReason(instance))
        {
            slab.put(instance, RoomFields.ENDED_BY, 0);
        }
        become(instance, OVER, reason);
    }

    private void become(final int instance, final int phase, final SeatReason reason)
    {
        slab.put(instance, RoomFields.END_REASON, reason.value());
        table.put(instance, RoomFields.PHASE, phase);
        updateOpen.accept(instance);
    }

    /** Counts spectators that come or go. */
    public void addSpectators(final int instance, final int count)
    {
        slab.put(instance, RoomFields.SPECTATORS, spectators(instance) + count);
    }

    /** Sets if join or create may choose the room. */
    void setOpen(final int instance, final boolean isOpen)
    {
        if (slab.isLive(instance))
        {
            table.put(instance, RoomFields.OPEN_KEY, isOpen ? slab.get(instance, RoomFields.CREATE_KEY) : 0);
        }
    }

    /** Returns the oldest instance with a key and a higher id that join or create may choose, or {@link Slab#NONE}. */
    public int openAfter(final long createKey, final long id)
    {
        cursor.seek(byOpenKey.tree(), createKey, id + 1);
        return cursor.slot() != Slab.NONE && cursor.value() == createKey ? cursor.slot() : Slab.NONE;
    }

    /** Returns the instance with a code, or {@link Slab#NONE}. */
    public int byCode(final long code)
    {
        return byCode.find(code);
    }

    /** Returns an instance whose game should have ended by a time and has not, or {@link Slab#NONE}. */
    public int firstOverdue(final long nowMs)
    {
        final int instance = byPhase.first(ENDING);
        return instance != Slab.NONE && slab.get(instance, RoomFields.END_BY_MS) <= nowMs ? instance : Slab.NONE;
    }

    /** Returns the code as a keyword, or 0. */
    public long code(final int instance)
    {
        return get(instance, RoomFields.CODE);
    }

    /** True if the game accepts no more players. */
    public boolean isLocked(final int instance)
    {
        return get(instance, RoomFields.IS_LOCKED) != 0;
    }

    /** True if the creator or the game keeps the room out of lists. */
    public boolean isUnlisted(final int instance)
    {
        return get(instance, RoomFields.IS_UNLISTED) != 0;
    }

    /** True if a game or a service has created the instance. */
    public boolean isPrivate(final int instance)
    {
        return get(instance, RoomFields.IS_PRIVATE) != 0;
    }

    /** True if a player has created the instance. */
    public boolean isOfPlayer(final int instance)
    {
        return get(instance, RoomFields.CREATE_KEY) != 0;
    }

    /** True if the players of an instance may have tickets, and may ask for rooms. */
    public boolean keepsTickets(final int instance)
    {
        return get(instance, RoomFields.TRAVEL) == RoomFields.WITH_TICKETS;
    }

    /** True if a game expects that a player stays although it was handed over, since another member is kept. */
    public boolean knowsGroups(final int instance)
    {
        return get(instance, RoomFields.TRAVEL) != 0;
    }

    /** True if the game has ended, or was asked to end. */
    public boolean isOver(final int instance)
    {
        return get(instance, RoomFields.PHASE) != PLAYING;
    }

    /** True if the room is neither locked nor over. */
    public boolean takesPlayers(final int instance)
    {
        return !isLocked(instance) && !isOver(instance);
    }

    /** Returns the reason for which the game is over, or null. */
    public SeatReason endReason(final int instance)
    {
        return isOver(instance) ? SeatReason.get((short)slab.get(instance, RoomFields.END_REASON)) : null;
    }

    /** Returns the operation that has ended the game, or 0. */
    public long endedBy(final int instance)
    {
        return get(instance, RoomFields.ENDED_BY);
    }

    /** Returns the number of spectators, with those that the game has yet to accept. */
    public int spectators(final int instance)
    {
        return (int)get(instance, RoomFields.SPECTATORS);
    }

    /** Returns the limit of spectators; 0 until the game node has described the instance. */
    public int spectatorsMax(final int instance)
    {
        return (int)get(instance, RoomFields.SPECTATORS_MAX);
    }

    /** Returns the label as a whole buffer, which is valid until the next call. */
    public DirectBuffer label(final int instance)
    {
        final int length = (int)get(instance, RoomFields.LABEL_LENGTH);
        if (length == 0)
        {
            label.wrap(0, 0);
        }
        else
        {
            label.wrap(slab.buffer(instance), slab.offset(instance) + RoomFields.LABEL.offset(), length);
        }
        return label;
    }

    private long get(final int instance, final Field field)
    {
        return slab.isLive(instance) ? slab.get(instance, field) : 0;
    }

    /** Returns the table of rooms. */
    public Table table()
    {
        return table;
    }
}
