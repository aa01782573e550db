package io.muster.master;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import io.muster.master.settings.EngineSettingsParser;
import io.muster.master.settings.SettingRequests;
import io.muster.master.settings.SettingsInForce;
import io.muster.master.settings.SettingsPublisher;
import io.muster.node.NodeProgram;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpPageServer.PageRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MasterMemoryTest
{
    private static final int LATER = FeatureLevel.NEWEST + 1;
    /** The flag of the master.jvm that releases have installed, and that an upgrade does not overwrite. */
    private static final long INSTALLED_BYTES = 640L << 20;
    /** The flag that the upgrade notes ask for. */
    private static final long UPGRADED_BYTES = 730L << 20;
    private static final long HEAP_BYTES = 512L << 20;
    /** The level of the releases that have installed that flag. */
    private static final int RELEASED_LEVEL = 4;
    private static final EngineSettings TOO_LARGE = EngineSettings.DEFAULT.with(ClusterSetting.USERS_MAX, 60_000_000);

    private final List<String> warnings = new ArrayList<>();
    private final Tables tables = new Engine(EngineSettings.DEFAULT).tables();
    private final MasterMemory memory = new MasterMemory(tables, UPGRADED_BYTES, HEAP_BYTES);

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

    /** A higher flag would outgrow the containers of release 0.4, whose clusters could then not finalize. */
    @Test
    void shouldNeedNoHigherFlagThanTheLastRelease()
    {
        assertEquals("-XX:MaxDirectMemorySize=1664m", MasterMemory.jvmFlag());
    }

    @Test
    void shouldRunEachReleaseWithItsInstalledFlagAndTheNewestLevelWithThatOfTheUpgradeNotes()
    {
        assertEquals(Optional.empty(), new MasterMemory(tables, INSTALLED_BYTES, HEAP_BYTES)
            .shortage(EngineSettings.DEFAULT, FeatureLevel.SURVIVAL));
        assertEquals(Optional.empty(), memory.shortage(EngineSettings.DEFAULT, FeatureLevel.NEWEST));
    }

    /** The host agent of {@code up} and the packages keep the flag of the release that has created the cluster. */
    @Test
    void shouldRunTheNewestLevelWithTheFlagThatTheLastReleaseGivesANewCluster()
    {
        assertEquals(Optional.empty(), new MasterMemory(tables, 1_664L << 20, HEAP_BYTES)
            .shortage(EngineSettingsParser.ofNewCluster(), FeatureLevel.NEWEST));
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
            new MasterMemory(tables, bytesOf(refusal.getMessage()), HEAP_BYTES)
            .shortage(EngineSettings.DEFAULT, LATER));
    }

    @Test
    void shouldGiveLaunchersAFlagForTheNewestLevel()
    {
        final MasterMemory launched = new MasterMemory(tables, bytesOf(NodeProgram.memoryFlag("master")), HEAP_BYTES);

        assertEquals(Optional.empty(), launched.shortage(EngineSettingsParser.ofNewCluster(), FeatureLevel.NEWEST));
    }

    @ParameterizedTest
    @CsvSource({
        "usersMax, 60000000", "instancesMax, 200000", "nodesMax, 1000", "outboxMax, 8m", "partiesMax, 100000",
        "guildsMax, 100000", "guildMembersMax, 1000000", "scoresMax, 1000000", "blocksMax, 1000000", "mutesMax, 100000",
        "standbysMax, 100000" })
    void shouldRefuseEachLimitThatDoesNotFit(final String name, final String value)
    {
        final String reply = check(EngineSettings.DEFAULT, name, value);

        assertTrue(reply.matches("M0107 .*; start it with -X.*"), reply);
    }

    @ParameterizedTest
    @CsvSource({ "usersMax, 50000000", "grace, 1h", "guildSizeMax, 1000" })
    void shouldAcceptWhatNeedsNoMoreMemoryWhileTheLimitsDoNotFit(final String name, final String value)
    {
        assertEquals("NONE", check(TOO_LARGE, name, value));
    }

    @Test
    void shouldStartAnInstalledClusterWithItsFlagAndANewSettingsFile()
    {
        start(EngineSettingsParser.ofNewCluster(), inLog(EngineSettings.DEFAULT, FeatureLevel.WORLD));

        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldNotConvertAnOldLogWhoseLimitsDoNotFit()
    {
        final SettingsPublisher publisher =
            new SettingsPublisher(null, EngineSettings.DEFAULT, null, memory::require, null);

        final CodedException refusal =
            assertThrows(CodedException.class, () -> publisher.poll(true, inLog(TOO_LARGE, FeatureLevel.WORLD), 0));

        assertLinesMatch(List.of("M0107 .*-XX:MaxDirectMemorySize=.*"), List.of(refusal.getMessage()));
    }

    @Test
    void shouldStopAStartingReplicaThatLacksTheMemoryForItsLogAndWarnInService()
    {
        final ClusterSettings log = inLog(EngineSettings.DEFAULT, FeatureLevel.NEWEST);
        final MemoryWatch inService = start(EngineSettings.DEFAULT, log);

        log.change(ClusterSettings.valuesOf(TOO_LARGE, 1, FeatureLevel.NEWEST));
        inService.onTick(0, log);

        assertLinesMatch(List.of("M0107 .*"), warnings);
        assertThrows(CodedException.class, () -> start(EngineSettings.DEFAULT, log));
    }

    @Test
    void shouldWriteNoLimitsIntoANewLogThatDoNotFit()
    {
        final SettingsPublisher publisher = new SettingsPublisher(null, TOO_LARGE, null, memory::require, null);

        assertThrows(CodedException.class, () -> publisher.poll(true, new Engine(TOO_LARGE).settings(), 0));
    }

    private String check(final EngineSettings inForce, final String name, final String value)
    {
        final SettingRequests requests = new SettingRequests(
            null, () -> new SettingsInForce(inForce, 1, FeatureLevel.NEWEST), memory::require, memory::needsMore);
        return new String(requests.check(new PageRequest(Map.of("master." + name, value), new byte[0])).body(),
            StandardCharsets.UTF_8).strip();
    }

    private static ClusterSettings inLog(final EngineSettings limits, final int level)
    {
        final ClusterSettings settings = new Engine(EngineSettings.DEFAULT).settings();
        settings.change(ClusterSettings.valuesOf(limits, 1, level));
        return settings;
    }

    private MemoryWatch start(final EngineSettings configured, final ClusterSettings log)
    {
        final MemoryWatch watch = new MemoryWatch(memory, configured, warnings::add);
        watch.onApplied(log);
        watch.onTick(0, log);
        return watch;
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
