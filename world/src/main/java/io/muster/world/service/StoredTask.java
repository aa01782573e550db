package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;

import java.util.Comparator;

/** A {@link Task} with the document that holds it. */
record StoredTask(Document document, Task task)
{
    /** The due time of work that waits for an operator. */
    static final long NEVER_MS = 9_999_999_999_999L;

    /**
     * The order of sent work, then received work, then timers and offers by their times. The store numbers
     * the commits of an owner, so the first two orders depend on no clock.
     */
    static final Comparator<StoredTask> ORDER = Comparator
        .<StoredTask>comparingLong((it) -> it.isReceived() ? -1 : it.task.waits() ? it.task.timeMs() : -2)
        .thenComparingLong(StoredTask::order).thenComparing(StoredTask::key);

    static StoredTask of(final Document document)
    {
        return new StoredTask(document, Task.of(document));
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
        return TaskFailure.isLasting(cause());
    }

    /** True if the method has failed, and another release runs now. */
    boolean mayBeFixedBy(final long release)
    {
        return hasFailed() && release != 0 && task.failure().release() != release &&
            (task.kind() == Task.Sort.RUN || task.kind() == Task.Sort.ASK || task.kind() == Task.Sort.VISIT);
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

    /** Returns the change that stores a task under the key of this work. */
    Change put(final Task next, final long dueMs)
    {
        return next.put(document.collection(), dueMs, key());
    }
}
