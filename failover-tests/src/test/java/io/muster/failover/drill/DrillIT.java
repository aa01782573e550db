package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs the drill in a process of its own, with one injection per fault. The timeout of a test leaves room for a slow
 * drill that still makes progress. The verdict on speed counts only with {@code -Didle}.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("drills")
class DrillIT
{
    private static final int END_S = 300;

    @TempDir
    private Path folder;

    @Test
    void shouldLoseNothingWhenTheLeaderIsKilled() throws Exception
    {
        final Path report = folder.resolve("drill.html");

        assertNothingIsLost(drill("leader-kill", "--report", report.toString()));

        final String page = Files.readString(report);
        assertTrue(page.contains("Passed: 12 players") && page.contains("leader-kill, injection 1</p>"));
    }

    @Test
    void shouldLoseNothingWhileVersionsAreDeployedAndRolledBack() throws Exception
    {
        assertNothingIsLost(drill("deploy"));
    }

    @Test
    void shouldApplyEachCallOnceWhileNodesAndTheDatabaseAreKilled() throws Exception
    {
        assertNothingIsLost(drill("service-kills"));
    }

    @Test
    void shouldKeepEachItemOnceInAnAuctionHouseWhileNodesAndTheDatabaseAreKilled() throws Exception
    {
        assertNothingIsLost(runWithin(2 * END_S, "market-kills", "--fault", "market-kills"));
    }

    @Test
    void shouldCountEachResultOnceWhileEngineServersAndTheirNodeAreKilled() throws Exception
    {
        assertNothingIsLost(runWithin(2 * END_S, "engine-kills", "--fault", "engine-kills"));
    }

    @Test
    void shouldKeepPartiesTogetherAndSaveLootOnceInTheDungeon() throws Exception
    {
        assertNothingIsLost(runWithin(2 * END_S, "dungeon", "--fault", "dungeon"));
    }

    @Test
    void shouldPlayOnInARegionThatIsCutOff() throws Exception
    {
        assertNothingIsLost(runWithin(2 * END_S, "region-cut", "--fault", "region-cut"));
    }

    @Test
    void shouldLoseNothingWhenTheLeaderIsSuspended() throws Exception
    {
        assertNothingIsLost(drill("leader-pause"));
    }

    @Test
    void shouldLoseNothingWhenTheLeaderCannotSendToTheFollowers() throws Exception
    {
        assertNothingIsLost(drill("leader-unheard"));
    }

    @Test
    void shouldElectALeaderAsQuicklyAsEverWhenDnsIsSlow() throws Exception
    {
        assertNothingIsLost(drill("edge-slow-dns"));
    }

    @Test
    void shouldFindAMasterThatHasChangedItsAddress() throws Exception
    {
        assertNothingIsLost(drill("edge-address-change"));
    }

    @Test
    void shouldLoseNothingWhenThePowerOfAllMastersIsCut() throws Exception
    {
        assertNothingIsLost(drill("power-cut-all"));
    }

    @Test
    void shouldLoseNothingWhenABitOfTheLogIsFlipped() throws Exception
    {
        assertNothingIsLost(drill("log-flip"));
    }

    @Test
    void shouldNeedNoOperatorWhenABitInTheLengthOfAFrameIsFlipped() throws Exception
    {
        assertNothingIsLost(drill("log-length-flip"));
    }

    @Test
    void shouldLoseNothingWhenAMajorityOfFiveMastersIsKilled() throws Exception
    {
        assertNothingIsLost(drill("majority-kill", "--masters", "5"));
    }

    @Test
    void shouldStopAMasterThatHasAppliedEntriesWhichTheNextLeaderLacks() throws Exception
    {
        assertNothingIsLost(drill("stale-term-cut"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "3", "5" })
    void shouldLoseNothingWhenALogOfAnOldTermCountsTowardsAMajority(final String masters) throws Exception
    {
        assertNothingIsLost(drill("stale-term", "--masters", masters));
    }

    /** Proves that the test before can fail. The players wait a hundred seconds for lost replies. */
    @Test
    void shouldLoseEntriesCommittedByOneMasterWithoutWitnesses() throws Exception
    {
        final JsonNode row = drill("stale-term", "--set", "master.witness=false");

        assertTrue(row.path("injected").asInt() == 1 && row.path("lost").asInt() > 0, row::toPrettyString);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "world-kill", "store-away", "store-restart", "store-failover", "store-disk-full", "shard-add",
        "auth-store-away" })
    void shouldKeepEveryCoinOnce(final String fault) throws Exception
    {
        assertNothingIsLost(drill(fault));
    }

    @ParameterizedTest
    @ValueSource(strings = { "serve-restart", "serve-kill", "serve-power-cut", "serve-disk-full" })
    void shouldResumeEveryGameOfAServer(final String fault) throws Exception
    {
        assertNothingIsLost(drill(fault));
    }

    /**
     * The drill ends after an amount of bytes, and each backup on the way starts a JVM, so its time depends on the
     * machine. It fails by itself after ten minutes of that work and 90 s for the alerts; two starts come on top.
     */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldPassTenTimesItsVolumeThroughAServer() throws Exception
    {
        assertNothingIsLost(runWithin(3 * END_S, "serve-year", "--fault", "serve-year"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "serve-paused", "serve-starved" })
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldKeepEveryPlayerOfAServerThatCannotRun(final String fault) throws Exception
    {
        assertNothingIsLost(runWithin(2 * END_S, fault, "--fault", fault));
    }

    @Test
    void shouldLoseNothingWhenAFrontNodeIsKilled() throws Exception
    {
        final JsonNode row = drill("front-kill");

        assertNothingIsLost(row);
        assertTrue(row.path("playGapMaxMs").asInt() > 100, "the gap includes the reconnect: " + row);
    }

    @ParameterizedTest
    @ValueSource(strings = { "poison-loop", "poison-memory", "poison-exit" })
    void shouldKeepTheOtherGamesOfAFrontNode(final String fault) throws Exception
    {
        assertNothingIsLost(drill(fault, "--front"));
    }

    @Test
    void shouldLoseNothingInTwoRoundsOfTheSoakOnOneServer() throws Exception
    {
        final JsonNode row = run("soak", "--soak", "--servers", "1", "--seed", "2", "--injections", "2");

        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
        assertTrue(row.path("injected").asInt() >= 2 && row.path("resources").size() > 0, row::toPrettyString);
    }

    @Test
    void shouldKeepPartiesAndRunesInTheSoakOfTheDungeon() throws Exception
    {
        final JsonNode row =
            run("soak", "--soak", "--dungeon", "--servers", "1", "--seed", "7", "--injections", "2");

        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
    }

    @Test
    void shouldNameTheSettingThatAServerRejects() throws Exception
    {
        final JsonNode row = run("soak", "--soak", "--servers", "1", "--set", "foo=1");

        assertTrue(row.toString().contains("M0103"), row::toPrettyString);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldLeaveNoServerAfterASignal(final boolean isKilled)
    {
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of("drill", "--soak", "--servers", "1"));
        final MusterProcess drill = MusterProcess.start(folder, command);
        final ProcessHandle parent = drill.process().toHandle();
        Await.until(END_S, drill::text, () -> drill.text().contains("starting") && parent.children().count() > 0);
        final ProcessHandle server = parent.children().findFirst().orElseThrow();

        assertTrue(isKilled ? parent.destroyForcibly() : parent.destroy());

        Await.until(END_S, () -> "the end of the server", () -> server.info().command().isEmpty());
    }

    @Test
    void shouldKeepTheUsersOfTenThousandPlayersThatReturnAtOnce() throws Exception
    {
        assertNothingIsLost(drill("login-storm"));
    }

    @Test
    void shouldElectALeaderThatLastsWithoutFreeProcessors() throws Exception
    {
        assertNothingIsLost(drill("masters-starved"));
    }

    @Test
    void shouldLoseNothingWhenDatagramsAreBlocked() throws Exception
    {
        assertNothingIsLost(drill("datagrams-blocked"));
    }

    @Test
    void shouldLoseNothingThroughHostileDatagrams() throws Exception
    {
        assertNothingIsLost(drill("hostile-datagrams"));
    }

    @Test
    void shouldDeliverEveryEventAfterTheOutageOfASink() throws Exception
    {
        assertNothingIsLost(drill("sink-away"));
    }

    @Test
    void shouldDeliverEveryChatMessageOnceAndInOrderWhenAWorldNodeIsKilled() throws Exception
    {
        assertNothingIsLost(drill("world-kill-while-chatting"));
    }

    private static void assertNothingIsLost(final JsonNode row)
    {
        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
        assertEquals(0, row.path("lost").asInt(), row::toPrettyString);
        assertEquals(0, row.path("duplicated").asInt(), row::toPrettyString);
        assertTrue(row.path("injected").asInt() == 1 && row.path("acknowledged").asInt() > 0, row::toPrettyString);
        if (Boolean.getBoolean("idle"))
        {
            assertEquals("ok", row.path("speed").asText(), row::toPrettyString);
        }
    }

    /** Runs the drill with one injection. Its output is in the message of a failed assertion. */
    private JsonNode drill(final String fault, final String... more) throws Exception
    {
        return run(fault, Stream.concat(Stream.of("--fault", fault), Stream.of(more)).toArray(String[]::new));
    }

    private JsonNode run(final String fault, final String... more) throws Exception
    {
        return runWithin(END_S, fault, more);
    }

    private JsonNode runWithin(final int endS, final String fault, final String... more) throws Exception
    {
        final Path json = folder.resolve(fault + ".json");
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of("drill", "--minutes", "0", "--players", "12", "--json", json.toString()));
        command.addAll(List.of(more));
        final MusterProcess drill = MusterProcess.start(folder, command).awaitEnd(endS);
        assertTrue(Files.exists(json), drill::text);
        final JsonNode row = new ObjectMapper().readTree(json.toFile());
        final String verdict = row.path("verdict").asText();
        Assumptions.assumeFalse(verdict.startsWith("impossible"), () -> fault + " is " + verdict);
        return row;
    }
}
