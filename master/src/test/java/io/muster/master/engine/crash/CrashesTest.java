package io.muster.master.engine.crash;

import io.muster.codecs.CrashKind;
import io.muster.codecs.CrashRecordDecoder;
import io.muster.codecs.InstanceRecordDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReportCrashEncoder;
import io.muster.codecs.ReportTraceLineEncoder;
import io.muster.codecs.TraceLineRecordDecoder;
import io.muster.codecs.crash.CrashLimits;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class CrashesTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TestLog log = TestLog.atLevel(FeatureLevel.ROOMS);
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode session = TestNode.session(log, 1).up();

    @BeforeEach
    void createAnInstance()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").create(1, 1, "arena", 0));
    }

    @Test
    void shouldNameTheGameOfAnInstanceThatStillExists()
    {
        report(1, "", 0);

        final Table crashes = table(CrashRecordDecoder.TEMPLATE_ID);
        final int slot = crashes.find(1);
        final CrashRecordDecoder record = new CrashRecordDecoder().wrap(new UnsafeBuffer(crashes.slab().buffer(slot)),
            crashes.slab().offset(slot), CrashRecordDecoder.BLOCK_LENGTH, CrashRecordDecoder.SCHEMA_VERSION);
        assertEquals("arena, node 2, tick 7: failed", record.gameType() + ", node " + record.nodeId() + ", tick " +
            record.tick() + ": " + record.exception());
    }

    @Test
    void shouldKeepOneCrashOfAnInstanceAndLimitItsTrace()
    {
        report(1, "arena", CrashLimits.LINES_MAX + 5);
        assertEquals(CrashLimits.LINES_MAX, table(TraceLineRecordDecoder.TEMPLATE_ID).slab().count());

        report(1, "arena", 2);
        assertEquals(1, table(CrashRecordDecoder.TEMPLATE_ID).slab().count());
        assertEquals(2, table(TraceLineRecordDecoder.TEMPLATE_ID).slab().count());
    }

    @Test
    void shouldIgnoreAnInstanceThatHasNeverExisted()
    {
        List.of(-1, 0, 2).forEach((instanceId) -> report(instanceId, "arena", 1));

        assertEquals(0, table(CrashRecordDecoder.TEMPLATE_ID).slab().count());
        assertEquals(0, table(TraceLineRecordDecoder.TEMPLATE_ID).slab().count());
    }

    @Test
    void shouldReplaceTheOldestCrashAlsoAfterASnapshot()
    {
        table(InstanceRecordDecoder.TEMPLATE_ID).restoreNextId(1_000);
        for (int id = CrashLimits.CRASHES_MAX; id > 0; id--)
        {
            report(id, "arena", CrashLimits.LINES_MAX);
        }
        log.addRestoredReplica();
        report(500, "arena", CrashLimits.LINES_MAX);

        final Table crashes = table(CrashRecordDecoder.TEMPLATE_ID);
        assertEquals(Slab.NONE, crashes.find(CrashLimits.CRASHES_MAX));
        assertNotEquals(Slab.NONE, crashes.find(500));
        assertEquals(CrashLimits.CRASHES_MAX, crashes.slab().count());
    }

    private Table table(final int templateId)
    {
        return log.engine().tables().get(log.engine().tables().indexOf(templateId));
    }

    private void report(final long instanceId, final String gameType, final int lines)
    {
        assertEquals(ApplyResult.APPLIED, game.send((batch) ->
        {
            batch.add((buffer, at) -> new ReportCrashEncoder().wrapAndApplyHeader(buffer, at, header)
                .instanceId(instanceId).tick(7).gameType(gameType).kind(CrashKind.THREW).exception("failed")
                .capture("").jars("").encodedLength());
            for (int i = 0; i < lines; i++)
            {
                batch.add((buffer, at) -> new ReportTraceLineEncoder().wrapAndApplyHeader(buffer, at, header)
                    .instanceId(instanceId).line("at Arena.tick").encodedLength());
            }
        }));
    }
}
