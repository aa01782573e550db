package io.muster.master.engine.settings;

import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.snapshot.SnapshotException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The engine of a later build, which supports one level more than this one. */
class FeatureLevelTest
{
    private static final int PRESENT = FeatureLevel.NEWEST;
    private static final int LATER = PRESENT + 1;

    private final TestLog log = new TestLog(new Engine(TestLog.SETTINGS, 1, LATER));

    private int level()
    {
        return log.engine().settings().level().inForce();
    }

    @Test
    void shouldStayUntilAnOperatorRaisesIt()
    {
        log.raiseFeatureLevel(PRESENT);
        TestNode.session(log, 1).build(LATER).up();
        assertEquals(PRESENT, level());

        assertEquals(ApplyResult.APPLIED, log.raiseFeatureLevel(LATER));
        assertEquals(LATER, level());
        assertEquals(ApplyResult.APPLIED, log.raiseFeatureLevel(LATER), "a repetition is harmless");
        assertEquals(ApplyResult.SETTINGS_STALE, log.raiseFeatureLevel(PRESENT));
        assertEquals(LATER, level());
    }

    @Test
    void shouldNotRiseWhileANodeOfAnOlderBuildIsUp()
    {
        log.raiseFeatureLevel(PRESENT);
        final TestNode old = TestNode.session(log, 1).up();
        TestNode.session(log, 2).build(LATER).up();
        final long digest = log.engine().digest();

        assertEquals(ApplyResult.BUILD_TOO_OLD, log.raiseFeatureLevel(LATER));
        assertEquals(digest, log.engine().digest());

        old.build(LATER).up();
        assertEquals(ApplyResult.APPLIED, log.raiseFeatureLevel(LATER));
        assertEquals(ApplyResult.BUILD_TOO_OLD, old.build(PRESENT).register());
    }

    @ParameterizedTest
    @ValueSource(ints = { 4, 5, 6 })
    void shouldRiseFromBelowTheFloorAndRefuseTheOldNodesFromThenOn(final int oldLevel)
    {
        log.raiseFeatureLevel(oldLevel);
        final TestNode old = TestNode.session(log, 1).build(FeatureLevel.FLOOR).up();

        assertEquals(ApplyResult.APPLIED, log.raiseFeatureLevel(PRESENT));

        assertEquals(ApplyResult.BUILD_TOO_OLD, old.heartbeat());
        assertEquals(ApplyResult.BUILD_TOO_OLD, old.register());
        assertEquals(ApplyResult.APPLIED, old.build(PRESENT).register());
    }

    @Test
    void shouldStopABuildThatDoesNotSupportItBeforeAnythingChanges()
    {
        final Engine present = new Engine(TestLog.SETTINGS);
        final TestLog other = new TestLog(present);
        TestNode.session(other, 1).build(LATER).up();
        final long digest = present.digest();

        final String sentence =
            assertThrows(LaterLevelException.class, () -> other.raiseFeatureLevel(LATER)).getMessage();
        assertEquals("the cluster was raised to feature level " + LATER +
            ", but this build supports only levels up to " + PRESENT, sentence);
        assertEquals(digest, present.digest());
    }

    @Test
    void shouldBeInSnapshots()
    {
        log.raiseFeatureLevel(LATER);

        assertThrows(SnapshotException.LaterVersion.class, log::addRestoredReplica);
        final Engine restored = new Engine(TestLog.SETTINGS, 2, LATER);
        TestLog.snapshotOf(log.engine()).forEach((record) -> restored.restore(record, 0, record.capacity()));
        restored.finishRestore();
        assertEquals(LATER, restored.settings().level().inForce());
    }
}
