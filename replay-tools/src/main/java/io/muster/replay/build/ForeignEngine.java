package io.muster.replay.build;

import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.snapshot.SnapshotSink;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.log.LogEntry;
import io.muster.replay.log.LogEntryKind;
import io.muster.replay.state.OutboxPoller;
import org.agrona.DirectBuffer;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** The engine of another build, called by reflection. */
public final class ForeignEngine
{
    private static final String ENGINE = "io.muster.master.engine.Engine";
    private static final String SETTINGS = "io.muster.master.engine.settings.EngineSettings";
    private static final String SINK = "io.muster.master.engine.snapshot.SnapshotSink";
    private static final String READER = "io.muster.master.engine.outbox.OutboxReader";
    private static final String OUTBOX = "io.muster.master.engine.outbox.Outbox";

    private final BuildLoader loader;
    private final Object engine;
    private final Method apply;
    private final Method tick;
    private final Method onLeader;
    private final Method digest;

    /** @throws CodedException BUILD_UNUSABLE if there is no engine, or its interface is too different. */
    public ForeignEngine(final BuildLoader loader, final EngineSettings settings)
    {
        this.loader = loader;
        try
        {
            final Class<?> engineClass = loader.loadClass(ENGINE);
            if (engineClass == Engine.class)
            {
                throw ErrorCode.BUILD_UNUSABLE.exception("--engine-jar has no " + ENGINE);
            }
            final Class<?> settingsClass = loader.loadClass(SETTINGS);
            engine = engineClass.getConstructor(settingsClass).newInstance(settings(settingsClass, settings));
            apply = engineClass.getMethod(
                "apply", long.class, long.class, DirectBuffer.class, int.class, int.class);
            tick = engineClass.getMethod("tick", long.class, long.class);
            onLeader = engineClass.getMethod("onLeader", long.class, long.class, int.class);
            digest = engineClass.getMethod("digest");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unusable(ex);
        }
    }

    /** Copies limits by name; one that this build does not have keeps the other build's default. */
    private static Object settings(final Class<?> settingsClass, final EngineSettings ours)
        throws ReflectiveOperationException
    {
        final Object defaults = settingsClass.getField("DEFAULT").get(null);
        final RecordComponent[] components = settingsClass.getRecordComponents();
        final Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++)
        {
            final String name = components[i].getName();
            final boolean isOurs = Stream.of(EngineSettings.class.getRecordComponents())
                .anyMatch((it) -> it.getName().equals(name));
            values[i] = isOurs ? EngineSettings.class.getMethod(name).invoke(ours) :
                components[i].getAccessor().invoke(defaults);
        }
        final Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        final Constructor<?> constructor = settingsClass.getConstructor(types);
        return constructor.newInstance(values);
    }

    private static CodedException unusable(final ReflectiveOperationException ex)
    {
        final Throwable cause = ex instanceof InvocationTargetException ? ex.getCause() : ex;
        return ErrorCode.BUILD_UNUSABLE.exception("the engine of --engine-jar cannot be used: " + cause);
    }

    private static Object call(final Method method, final Object target, final Object... arguments)
    {
        try
        {
            return method.invoke(target, arguments);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unusable(ex);
        }
    }

    private static Object call(final Object target, final String name)
    {
        try
        {
            return target.getClass().getMethod(name).invoke(target);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unusable(ex);
        }
    }

    /** Applies an entry. @return the outcome as the other build names it, or null if the entry is no batch. */
    String apply(final LogEntry entry)
    {
        if (entry.kind() == LogEntryKind.BATCH)
        {
            return apply(entry.timestampMs(), entry.position(), entry.buffer(), entry.offset(), entry.length());
        }
        if (entry.kind() == LogEntryKind.TICK)
        {
            tick(entry.timestampMs(), entry.position());
        }
        else if (entry.kind() == LogEntryKind.TERM)
        {
            call(onLeader, engine, entry.timestampMs(), entry.position(), entry.leaderId());
        }
        return null;
    }

    /** Applies a message. @return the outcome as the other build names it. */
    public String apply(
        final long timestampMs, final long position, final DirectBuffer buffer, final int offset, final int length)
    {
        return call(apply, engine, timestampMs, position, buffer, offset, length).toString();
    }

    /** Applies a tick of the log. */
    public void tick(final long timestampMs, final long position)
    {
        call(tick, engine, timestampMs, position);
    }

    /** Returns the digest of the state. */
    public long digest()
    {
        return (long)call(digest, engine);
    }

    /** Restores the state of an engine of this build. */
    public void restore(final Engine source)
    {
        source.writeSnapshot(this::restoreRecord);
        finishRestore();
    }

    /** Restores the next record of a snapshot. */
    public void restoreRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            call(engine.getClass().getMethod("restore", DirectBuffer.class, int.class, int.class),
                engine, buffer, offset, length);
        }
        catch (final NoSuchMethodException ex)
        {
            throw unusable(ex);
        }
    }

    /** Completes the restore, after the last record. */
    public void finishRestore()
    {
        call(engine, "finishRestore");
    }

    /** Copies the state to an engine of this build that has no state yet. */
    void copyTo(final Engine target)
    {
        writeSnapshot(target::restore);
        target.finishRestore();
    }

    /** Writes a snapshot of the state. */
    public void writeSnapshot(final SnapshotSink target)
    {
        try
        {
            final Class<?> sink = loader.loadClass(SINK);
            final Object proxy = Proxy.newProxyInstance(loader, new Class<?>[]{sink}, (self, method, arguments) ->
            {
                target.record((DirectBuffer)arguments[0], (int)arguments[1], (int)arguments[2]);
                return null;
            });
            call(engine.getClass().getMethod("writeSnapshot", sink), engine, proxy);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unusable(ex);
        }
    }

    /** Passes on the events that the engine has sent since {@code before}, which follows an engine of this build. */
    void pollEvents(final OutboxPoller before, final OutboxPoller.NodeEventListener listener)
    {
        try
        {
            final Object nodes = call(engine, "nodes");
            final int slotsUsed = (int)call(nodes, "slotsUsed");
            for (int slot = 0; slot < slotsUsed; slot++)
            {
                if ((boolean)ofSlot(nodes, "isTaken", slot))
                {
                    pollEvents(nodes, slot, before, listener);
                }
            }
        }
        catch (final ReflectiveOperationException ex)
        {
            throw unusable(ex);
        }
    }

    private void pollEvents(final Object nodes, final int slot, final OutboxPoller before,
        final OutboxPoller.NodeEventListener listener)
        throws ReflectiveOperationException
    {
        final Object outbox = ofSlot(nodes, "outbox", slot);
        final long from = before.lastSeq(slot, (long)ofSlot(nodes, "incarnation", slot));
        if ((long)call(outbox, "lastSeq") <= from)
        {
            return;
        }
        final Object reader = loader.loadClass(READER).getConstructor(loader.loadClass(OUTBOX)).newInstance(outbox);
        call(reader.getClass().getMethod("seek", long.class), reader, from + 1);
        while ((boolean)call(reader, "hasEvent"))
        {
            listener.onEvent((int)ofSlot(nodes, "nodeId", slot), (long)call(reader, "eventSeq"),
                (DirectBuffer)call(reader, "buffer"), (int)call(reader, "offset"), (int)call(reader, "length"));
            call(reader, "advance");
        }
    }

    private static Object ofSlot(final Object nodes, final String name, final int slot)
        throws ReflectiveOperationException
    {
        return call(nodes.getClass().getMethod(name, int.class), nodes, slot);
    }
}
