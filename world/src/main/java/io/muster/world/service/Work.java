package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.Comparator;

/** A {@link Task} with the document that holds it. */
record Work(Document document, Task task)
{
    /** The due time of work that waits for an operator. */
    static final long NEVER_MS = 9_999_999_999_999L;

    /**
     * What the owner sends, then what it has received, then its timers and offers by their times. The store numbers
     * the commits of an owner, so the first two orders depend on no clock.
     */
    static final Comparator<Work> ORDER = Comparator
        .<Work>comparingLong((it) -> it.isReceived() ? -1 : it.task.waits() ? it.task.timeMs() : -2)
        .thenComparingLong(Work::order).thenComparing(Work::key);

    static Work of(final Document document)
    {
        return new Work(document, Task.of(document));
    }

    String key()
    {
        return DueNames.keyOf(document.name());
    }

    long dueMs()
    {
        return Books.dueMsOf(document);
    }

    long order()
    {
        return task.failure() == null ? document.version() : task.failure().order();
    }

    /** Returns why the last attempt has failed, or NONE if that is not known. */
    RefusalCode cause()
    {
        return task.failure() == null ? RefusalCode.NONE : task.failure().code();
    }

    boolean hasFailed()
    {
        return Failure.isLasting(cause());
    }

    /** True if the method has failed, and another release runs now. */
    boolean mayBeFixedBy(final long release)
    {
        return hasFailed() && task.kind() == Task.Sort.RUN && release != 0 && task.failure().release() != release;
    }

    boolean isInInbox()
    {
        return document.collection() == StoreLimits.INBOX;
    }

    /** True for a send or a hook at its receiver, also from the time before inboxes. */
    boolean isReceived()
    {
        return isInInbox() || task.kind() == Task.Sort.RUN && key().startsWith("w");
    }

    /** Returns the trigger of a call, or null for other work. */
    Trigger trigger()
    {
        return task.kind() == Task.Sort.RUN ? Trigger.valueOf(task.name().split(" ", 2)[0]) : null;
    }

    /** Returns the name of a call or a send, as in RunCall. */
    String called()
    {
        return task.name().substring(task.name().indexOf(' ') + 1);
    }

    /** Returns the change that stores a task under the key of this work. */
    Change put(final Task next, final long dueMs)
    {
        return next.put(document.collection(), dueMs, key());
    }
}
