package io.muster.master.engine.crash;

import io.muster.codecs.Capability;
import io.muster.codecs.CrashKind;
import io.muster.codecs.CrashRecordDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.ReportCrashDecoder;
import io.muster.codecs.ReportTraceLineDecoder;
import io.muster.codecs.TraceLineRecordDecoder;
import io.muster.codecs.crash.CrashLimits;
import io.muster.codecs.world.ServiceCalls;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** The latest crashes, by the ids of their instances, and the lines of their stack traces. */
public final class Crashes
{
    /** The name of the table. Its next id is one more than the number of crashes that were ever reported. */
    public static final String TABLE = "crashes";

    private static final TableDefinition CRASHES =
        new TableDefinition(TABLE, CrashRecordDecoder.TEMPLATE_ID, CrashRecordDecoder.BLOCK_LENGTH)
            .limit(CrashLimits.CRASHES_MAX)
            .neverWarns()
            .recordBytes(896)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field ID = CRASHES.id("id", CrashRecordDecoder.instanceIdEncodingOffset(), Long.BYTES);
    private static final Field GAME =
        CRASHES.text("game", CrashRecordDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH);
    private static final Field NODE = CRASHES.number("node", CrashRecordDecoder.nodeIdEncodingOffset(), Integer.BYTES);
    private static final Field KIND = CRASHES.words("kind", CrashRecordDecoder.kindEncodingOffset(),
        List.of("", "threw", "not-loaded", "not-started", "stuck", "fatal", "engine"));
    private static final Field TICK = CRASHES.number("tick", CrashRecordDecoder.tickEncodingOffset(), Long.BYTES);
    private static final Field TIME_MS =
        CRASHES.number("time-ms", CrashRecordDecoder.timestampMsEncodingOffset(), Long.BYTES);
    private static final Field NEWEST = CRASHES.number("newest", CrashRecordDecoder.newestEncodingOffset(), Long.BYTES);
    private static final Field EXCEPTION =
        CRASHES.text("exception", CrashRecordDecoder.exceptionEncodingOffset(), CrashLimits.TEXT_BYTES_MAX);
    private static final Field CAPTURE =
        CRASHES.text("capture", CrashRecordDecoder.captureEncodingOffset(), CrashLimits.TEXT_BYTES_MAX);
    private static final Field JARS =
        CRASHES.text("jars", CrashRecordDecoder.jarsEncodingOffset(), CrashLimits.TEXT_BYTES_MAX);
    private static final Field REPORTED_MS =
        CRASHES.internal("reported-ms", CrashRecordDecoder.reportedMsEncodingOffset(), Long.BYTES);
    private static final Field LINE_COUNT =
        CRASHES.internal("line-count", CrashRecordDecoder.lineCountEncodingOffset(), Short.BYTES);

    private static final TableDefinition TRACES =
        new TableDefinition("traces", TraceLineRecordDecoder.TEMPLATE_ID, TraceLineRecordDecoder.BLOCK_LENGTH)
            .limit(CrashLimits.CRASHES_MAX * CrashLimits.LINES_MAX)
            .neverWarns()
            .recordBytes(400)
            .firstLevel(CRASHES.firstLevel());
    private static final Field LINE_ID = TRACES.id("id", TraceLineRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field INSTANCE = TRACES.number(
        "instance", TraceLineRecordDecoder.instanceIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field LINE =
        TRACES.text("line", TraceLineRecordDecoder.lineEncodingOffset(), CrashLimits.TEXT_BYTES_MAX);

    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer gameType = new UnsafeBuffer(new byte[GameTypes.LENGTH]);
    private final Directories directories;
    private final LogClock clock;
    private final Table crashes;
    private final Slab slab;
    private final Table lines;
    private final GroupIndex linesByInstance;

    public Crashes(final Directories directories, final LogClock clock)
    {
        this.directories = directories;
        this.clock = clock;
        crashes = directories.tables().add(CRASHES);
        slab = crashes.slab();
        lines = directories.tables().add(TRACES);
        linesByInstance = (GroupIndex)lines.index(IndexDefinition.Kind.GROUP, INSTANCE);
        crashes.show(ResultColumn.number("age-ms", Long.BYTES, (slot, nowMs) -> nowMs - slab.get(slot, REPORTED_MS))
            .insteadOf(NEWEST));
    }

    /** Adds a crash. It replaces an earlier crash of the same instance, or else the oldest crash of a full list. */
    public void on(final Node from, final ReportCrashDecoder command)
    {
        final long instanceId = command.instanceId();
        final boolean isOfCall = directories.settings().level().has(Capability.SERVICES) &&
            ServiceCalls.isId(instanceId);
        final boolean isOfServer = directories.settings().level().has(Capability.ENGINE_SERVERS) &&
            instanceId >= CrashLimits.FIRST_SERVER_ID && command.kindRaw() == CrashKind.ENGINE.value();
        if (instanceId <= 0 || !isOfCall && !isOfServer && !directories.instances().hasExisted(instanceId))
        {
            return;
        }
        final int earlier = crashes.find(instanceId);
        if (earlier != Slab.NONE || slab.isFull())
        {
            remove(earlier == Slab.NONE ? oldest() : earlier);
        }

        final int crash = crashes.allocate();
        slab.put(crash, ID, instanceId);
        slab.put(crash, NEWEST, -crashes.takeId());
        slab.put(crash, NODE, from.nodeId());
        slab.put(crash, KIND, command.kindRaw());
        slab.put(crash, TICK, command.tick());
        slab.put(crash, TIME_MS, clock.timestampMs());
        slab.put(crash, REPORTED_MS, clock.nowMs());
        slab.putText(crash, GAME, gameTypeOf(command), 0, GameTypes.LENGTH);
        command.wrapException(text);
        slab.putText(crash, EXCEPTION, text, 0, text.capacity());
        command.wrapCapture(text);
        slab.putText(crash, CAPTURE, text, 0, text.capacity());
        command.wrapJars(text);
        slab.putText(crash, JARS, text, 0, text.capacity());
        crashes.link(crash);
    }

    /** A node knows only the id of an instance that is stuck or fatal. Such an instance still exists here. */
    private DirectBuffer gameTypeOf(final ReportCrashDecoder command)
    {
        final int instance = directories.instances().byId(command.instanceId());
        if (instance == Slab.NONE)
        {
            gameType.putBytes(
                0, command.buffer(), command.offset() + ReportCrashDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH);
        }
        else
        {
            final int type = directories.instances().type(instance);
            GameTypes.put(gameType, 0, directories.gameTypes().head(type), directories.gameTypes().tail(type));
        }
        return gameType;
    }

    private int oldest()
    {
        int oldest = slab.next(0);
        for (int crash = oldest; crash != Slab.NONE; crash = slab.next(crash + 1))
        {
            oldest = slab.get(crash, NEWEST) > slab.get(oldest, NEWEST) ? crash : oldest;
        }
        return oldest;
    }

    private void remove(final int crash)
    {
        final long instanceId = slab.get(crash, ID);
        for (int line = linesByInstance.first(instanceId); line != Slab.NONE; line = linesByInstance.first(instanceId))
        {
            lines.remove(line);
        }
        crashes.remove(crash);
    }

    /** Appends a line to the stack trace of a listed crash, unless the trace is at its limit. */
    public void on(final ReportTraceLineDecoder command)
    {
        final int crash = command.instanceId() <= 0 ? Slab.NONE : crashes.find(command.instanceId());
        if (crash == Slab.NONE || slab.get(crash, LINE_COUNT) == CrashLimits.LINES_MAX)
        {
            return;
        }
        slab.put(crash, LINE_COUNT, slab.get(crash, LINE_COUNT) + 1);
        final int line = lines.allocate();
        lines.slab().put(line, LINE_ID, lines.takeId());
        lines.slab().put(line, INSTANCE, command.instanceId());
        command.wrapLine(text);
        lines.slab().putText(line, LINE, text, 0, text.capacity());
        lines.link(line);
    }
}
