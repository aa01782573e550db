package io.muster.world.store;

import java.util.List;

/**
 * The events in one database that wait for their sinks, oldest first. Each sink has a queue of its own. An event is a
 * line of text. Methods block, any thread may call them, and a failure is a {@code DatabaseException}.
 */
public interface EventQueue
{
    /** The length at which a row takes no further event. */
    int ROW_BYTES_MAX = 64 << 10;

    /** Events that enter and leave a queue together. */
    record EventRow(long id, List<String> events)
    {
    }

    /** The contents of a queue. @param oldestMs the epoch time at which the first row was added, or 0. */
    record Backlog(long events, long bytes, long oldestMs)
    {
        public static final Backlog EMPTY = new Backlog(0, 0, 0);

        public Backlog plus(final Backlog other)
        {
            if (events == 0 || other.events == 0)
            {
                return events == 0 ? other : this;
            }
            return new Backlog(events + other.events, bytes + other.bytes, Math.min(oldestMs, other.oldestMs));
        }
    }

    /** Appends events for all sinks of this node. */
    void append(List<String> events, long nowMs);

    /** Returns the first rows of a sink, until they have so many bytes. Several nodes may get the same rows. */
    List<EventRow> peek(String sink, int bytes);

    /** Removes rows that {@link #peek} has returned. */
    void remove(String sink, List<EventRow> rows);

    Backlog backlog(String sink);
}
