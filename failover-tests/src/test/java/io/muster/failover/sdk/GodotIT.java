package io.muster.failover.sdk;

import io.muster.build.docs.PageSample;
import io.muster.failover.MusterProcess;
import io.muster.failover.conversation.PlantedFault;
import io.muster.failover.conversation.RunnerReport;
import io.muster.failover.operate.Operator;
import io.muster.failover.sdk.declared.DeclaredRun;
import io.muster.failover.shared.TavernJar;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The add-on in the real Godot, without a cluster. Godot reports errors of scripts, and leaks, on standard error. */
@Tag("engines")
@Tag("clusterless")
class GodotIT
{
    @TempDir
    private static Path folder;
    private static Path declaredJar;
    private static GodotProject godot;

    @BeforeAll
    static void prepare() throws IOException
    {
        GodotProject.assumeGodot();
        final Path tag = Files.writeString(folder.resolve("Tag.java"), PageSample.all("java").stream()
            .map(PageSample::source).filter((source) -> source.contains("class Tag ")).findFirst().orElseThrow());
        declaredJar =
            TavernJar.writeDeclaredTo(folder, DeclarationsIT.SEEDS, tag, Path.of("src/test/awkward/Awkward.java"));
        godot = GodotProject.prepare(folder, TavernJar.writeTo(folder));
        new Operator(folder).run("generate " + declaredJar + " --godot godot/declared");
    }

    @Test
    void shouldParseAllSourcesAndTheSamplesWithoutAWarning() throws IOException
    {
        final List<PageSample> samples = PageSample.all("gdscript");
        assertFalse(samples.isEmpty());
        for (final PageSample sample : samples)
        {
            // A member stands for the autoload, which this project lacks.
            Files.writeString(godot.folder().resolve(sample.name() + ".gd"),
                sample.source().replace("generated/", "declared/") + "var Muster: MusterClient\n");
        }
        assertEquals("", godot.run("check").err());

        final Path planted = Files.writeString(godot.folder().resolve("addons/planted.gd"), "var a\nvar b := 3 / 2\n");
        final String findings = godot.run("check").err();
        Files.delete(planted);
        assertTrue(findings.contains("has no static type") && findings.contains("Integer division"), findings);
    }

    @Test
    void shouldReplayEachConversation()
    {
        RunnerReport.of(godot.command("conversation_driver")).assertAllPassed();
    }

    @Test
    void shouldFindEachPlantedFault(@TempDir final Path client) throws IOException
    {
        final GodotProject faulty = GodotProject.prepare(client);
        for (final PlantedFault fault : PlantedFault.of("godot"))
        {
            final Path file = client.resolve(Path.of("client").relativize(Path.of(fault.file())));
            final String source = Files.readString(file);
            Files.writeString(file, fault.faultySource());
            fault.assertFoundBy(faulty.command("conversation_driver"));
            Files.writeString(file, source);
        }
    }

    @Test
    void shouldShowEachUserItsViewOfGeneratedGames() throws Exception
    {
        try (URLClassLoader games = new URLClassLoader(new URL[]{ declaredJar.toUri().toURL() });
            Driver driver = godot.driver("mirror_driver"))
        {
            for (final int seed : DeclarationsIT.SEEDS)
            {
                new DeclaredRun(games, seed).check(driver);
            }
        }
    }

    /** With "browser" the client uses the socket of a web export, on the native WebSocketPeer. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        cut_message,               !FRAME_MALFORMED plays
        cut_message browser,       !FRAME_MALFORMED plays
        oversized_message,         !FRAME_TOO_LARGE plays
        oversized_message browser, !FRAME_TOO_LARGE plays
        endless_frame,             !FRAME_TOO_LARGE plays
        text_frame,                !FRAME_MALFORMED plays
        fragments_and_ping,        whole plays
        malformed_state,           !FRAME_MALFORMED plays
        awaited_token,             JWT late
        unknown_refusal,           !UNKNOWN Not today plays
        kick_with_last_event,      bye !KICKED Be nice
        freed_client,              9 7 true
        quit_while_waiting,        waiting
        wrong_values,              !RANGE !RANGE !RANGE !RANGE !RANGE !RANGE !RANGE !RANGE !RANGE
        numbers_of_json,           '!RANGE 4 [1,1.5]'
        write_during_login,        shop.buy
        names_of_steps,            6 6
        predicted_record,          '{x: 0.0, y: 0.0, health: 5, name: } 0 room 50 of crowd'
        event_during_scene_change, new plays
        listener_of_each_game,     1 plays chess
        watch_without_listener,    plays selected 0
        hidden_tab,                hidden 1
        request_after_grace_time,  USER_GONE chess
        damaged_storage,           !STORAGE_FAILED 1 true
        second_copy,               default default default.2 default
        """)
    void shouldOutlastAFaultWithoutAScriptErrorOrALeak(final String fault, final String seen)
    {
        final MusterProcess run = godot.run(("faults " + fault).split(" "));

        assertEquals(seen, run.out().strip(), run::text);
        assertEquals("", run.err());
    }

    /** Godot logs each text that is no UTF-8. */
    @Test
    void shouldDecodeRandomBytesWithoutAScriptError()
    {
        final MusterProcess run = godot.run("faults", "random_bytes");

        assertEquals("true", run.out().strip());
        assertEquals(List.of(), run.err().lines().filter((it) -> !it.startsWith("Unicode parsing error")).toList());
    }

    @Test
    void shouldPlayOnAfterAScriptErrorOfAListener()
    {
        final MusterProcess run = godot.run("faults", "failing_listener");

        assertEquals("one plays", run.out().strip(), run::text);
        assertEquals(List.of(true), run.err().lines().filter((it) -> it.matches(".*(ERROR|WARNING).*"))
            .map((it) -> it.contains("planted_mistake")).distinct().toList(), run::text);
    }

    @Test
    void shouldReportAWrongStepOrWatch()
    {
        final MusterProcess run = godot.run("faults", "wrong_callables");

        assertEquals("plays", run.out().strip(), run::text);
        for (final String report : List.of("has no input mvoe", "Invalid call", "not a value of the type Array"))
        {
            assertTrue(run.err().contains(report), run::text);
        }
    }

    @Test
    void shouldReachTheSameStateAsJsonInTheBenchmark()
    {
        final MusterProcess run = godot.run("benchmark");

        assertTrue(run.err().isEmpty() && run.out().contains("10000 entities"), run::text);
    }
}
