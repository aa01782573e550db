package io.muster.master;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import io.muster.node.NodeProgram;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MasterMemoryTest
{
    private static final int LATER = FeatureLevel.NEWEST + 1;
    /** The flag of the master.jvm that releases have installed, and that an upgrade does not overwrite. */
    private static final long INSTALLED_BYTES = 640L << 20;
    /** The level of the releases that have installed that flag. */
    private static final int RELEASED_LEVEL = 4;

    private final Tables tables = new Engine(EngineSettings.DEFAULT).tables();
    private final MasterMemory memory = new MasterMemory(tables, INSTALLED_BYTES);

    /** An operator may have set exactly the flag that a release asked for. */
    @ParameterizedTest
    @CsvSource({ "256, 1000000, 100000", "4096, 1, 1", "2, 10000, 10000", "4096, 20000000, 3000000" })
    void shouldNeedNoMoreAtTheReleasedLevelThanTheReleaseDid(final int nodes, final int users, final int instances)
    {
        final EngineSettings settings = EngineSettings.DEFAULT
            .with(ClusterSetting.OUTBOX_BYTES_MAX, 4 << 20)
            .with(ClusterSetting.NODES_MAX, nodes)
            .with(ClusterSetting.USERS_MAX, users)
            .with(ClusterSetting.INSTANCES_MAX, instances);
        final long released = 256L * users + 708L * instances + 130L * Math.max(users, 1_024) + 288L * 65_536 +
            72L * (users + instances + 65_536) + (32 << 20);

        final long needed = memory.bytesMax(settings, RELEASED_LEVEL);

        assertTrue(needed <= released && needed > released - (1 << 20), needed + " instead of " + released);
    }

    @Test
    void shouldReachTheNewestLevelWithTheInstalledFlag()
    {
        assertEquals(Optional.empty(), memory.shortage(EngineSettings.DEFAULT, FeatureLevel.NEWEST));
    }

    @Test
    void shouldCountATableOnlyFromItsFirstLevel()
    {
        final long before = memory.bytesMax(EngineSettings.DEFAULT, LATER);

        addLaterTable();

        assertEquals(before + 200_000_000, memory.bytesMax(EngineSettings.DEFAULT, LATER));
        assertEquals(before, memory.bytesMax(EngineSettings.DEFAULT, FeatureLevel.NEWEST));
        assertEquals(Optional.empty(), memory.shortage(EngineSettings.DEFAULT, RELEASED_LEVEL));
    }

    @Test
    void shouldNameAFlagThatIsEnoughForALaterLevel()
    {
        addLaterTable();

        final CodedException refusal =
            assertThrows(CodedException.class, () -> memory.require(EngineSettings.DEFAULT, LATER));

        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal.error());
        assertTrue(refusal.getMessage().contains("at feature level " + LATER), refusal.getMessage());
        assertEquals(Optional.empty(),
            new MasterMemory(tables, bytesOf(refusal.getMessage())).shortage(EngineSettings.DEFAULT, LATER));
    }

    @Test
    void shouldGiveLaunchersAFlagForTheNewestLevel()
    {
        final MasterMemory launched = new MasterMemory(tables, bytesOf(NodeProgram.memoryFlag("master")));

        assertEquals(Optional.empty(), launched.shortage(EngineSettings.DEFAULT, FeatureLevel.NEWEST));
    }

    private void addLaterTable()
    {
        final TableDefinition parties = new TableDefinition("parties", 9_999, Long.BYTES)
            .limit(ClusterSetting.USERS_MAX)
            .recordBytes(200)
            .firstLevel(LATER);
        parties.id("id", 0, Long.BYTES);
        tables.add(parties);
    }

    private static long bytesOf(final String text)
    {
        return Long.parseLong(text.replaceFirst(".*-XX:MaxDirectMemorySize=(\\d+)m.*", "$1")) << 20;
    }
}
