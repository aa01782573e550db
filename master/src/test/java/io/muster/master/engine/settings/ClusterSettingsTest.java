package io.muster.master.engine.settings;

import io.muster.codecs.Capability;
import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RulesChangedDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class ClusterSettingsTest
{
    private final Engine engine = new Engine(EngineSettings.DEFAULT);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[256]);
    private long position;

    @Test
    void shouldApplyFromTheirEntryOn()
    {
        final long digest = engine.digest();

        assertEquals(ApplyResult.APPLIED, change(0, ClusterSetting.GRACE_MS, 20_000));

        assertEquals(20_000, engine.settings().inForce().graceMs());
        assertEquals(EngineSettings.DEFAULT.leaseMs(), engine.settings().inForce().leaseMs());
        assertEquals(1, engine.settings().changes());
        assertNotEquals(digest, engine.digest());
    }

    @Test
    void shouldKeepTheIdOfTheClusterWhenOthersChange()
    {
        change(0, ClusterSetting.CLUSTER_ID, -77);
        change(1, ClusterSetting.GRACE_MS, 20_000);

        assertEquals(-77, engine.settings().clusterId());
        assertEquals(-77, TestLog.restore(EngineSettings.DEFAULT, TestLog.snapshotOf(engine)).settings().clusterId());
    }

    @Test
    void shouldRefuseAStaleChange()
    {
        change(0, ClusterSetting.GRACE_MS, 20_000);
        final long digest = engine.digest();

        assertEquals(ApplyResult.SETTINGS_STALE, change(0, ClusterSetting.GRACE_MS, 30_000));

        assertEquals(digest, engine.digest());
    }

    @Test
    void shouldRefuseValuesOutOfRange()
    {
        final long digest = engine.digest();

        assertEquals(ApplyResult.MALFORMED, change(0, ClusterSetting.USERS_MAX, 0));
        assertEquals(ApplyResult.MALFORMED, change(0, ClusterSetting.USERS_MAX, 1L << 32));
        assertEquals(ApplyResult.MALFORMED, change(0, ClusterSetting.NULL_VAL, 1));
        assertEquals(ApplyResult.MALFORMED, change(0, ClusterSetting.OUTBOX_BYTES_MAX, 64 * 1024));

        assertEquals(digest, engine.digest());
    }

    @Test
    void shouldBeRestoredFromASnapshot()
    {
        change(0, ClusterSetting.USERS_MAX, 7);
        change(1, ClusterSetting.OUTBOX_BYTES_MAX, 4 * 1024 * 1024);

        final Engine restored = TestLog.restore(EngineSettings.DEFAULT, TestLog.snapshotOf(engine));

        assertEquals(engine.settings().inForce(), restored.settings().inForce());
        assertEquals(2, restored.settings().changes());
        assertNull(restored.differenceFrom(engine));
    }

    @Test
    void shouldKnowASettingOnlyFromItsLevelOn()
    {
        assertEquals(ApplyResult.MALFORMED, change(0, ClusterSetting.SCORES_MAX, 7));
        assertEquals(ApplyResult.APPLIED, change(0, ClusterSetting.FEATURE_LEVEL, 5));
        assertEquals(ApplyResult.APPLIED, change(1, ClusterSetting.SCORES_MAX, 7));

        final Engine restored = TestLog.restore(EngineSettings.DEFAULT, TestLog.snapshotOf(engine));

        assertEquals(7, restored.settings().inForce().scoresMax());
    }

    @Test
    void shouldSendTheRulesToNodesFromTheirLevelOn()
    {
        change(0, ClusterSetting.FEATURE_LEVEL, FeatureLevel.WORLD);
        final TestLog log = new TestLog(engine);
        final TestNode session = TestNode.session(log, 1).up();
        assertEquals(ApplyResult.MALFORMED, change(1, ClusterSetting.STRICT, 1));

        log.raiseFeatureLevel(Capability.STRICT_RULES.level());
        assertEquals(ApplyResult.MALFORMED, change(2, ClusterSetting.STRICT, 2));
        change(2, ClusterSetting.STRICT, 1);
        change(3, ClusterSetting.USERS_MAX, 7);

        assertEquals(List.of("6 FALSE", "6 TRUE"), session.receive(RulesChangedDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final RulesChangedDecoder rules =
                new RulesChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return rules.featureLevel() + " " + rules.isStrict();
        }));
    }

    /** A replay can use another limit, but the state stays that of the log. */
    @Test
    void shouldBeOverriddenByAReplay()
    {
        final long digest = engine.digest();
        engine.override((inForce) -> inForce.with(ClusterSetting.USERS_MAX, 9));

        assertEquals(digest, engine.digest());
        change(0, ClusterSetting.USERS_MAX, 7);

        assertEquals(9, engine.settings().inForce().usersMax());
    }

    private ApplyResult change(final long changesSeen, final ClusterSetting setting, final long value)
    {
        final ChangeSettingsEncoder encoder = new ChangeSettingsEncoder();
        encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .changesSeen(changesSeen)
            .settingsCount(1).next().value(value).setting(setting);
        position += 64;
        return engine.apply(
            1_000 + position, position, message, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }
}
