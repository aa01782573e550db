package io.muster.failover.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;
import io.muster.failover.MusterProcess;
import io.muster.operations.local.JvmCommandLine;
import org.junit.jupiter.api.Assumptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code muster drill} in a process of its own, with as few injections as its fault allows. */
final class DrillProcess
{
    static final int END_S = 600;

    private DrillProcess()
    {
    }

    /** Asserts the verdict on safety, and with {@code -Didle} also that on speed. Returns the result. */
    static JsonNode assertNothingIsLost(final Path folder, final String fault, final String... options)
        throws IOException
    {
        final JsonNode row = run(folder, "--fault " + fault + " " + String.join(" ", options));
        final int injections = FaultCatalog.named(fault).orElseThrow().injectionsMin();

        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
        assertEquals(0, row.path("lost").asInt(), row::toPrettyString);
        assertEquals(0, row.path("duplicated").asInt(), row::toPrettyString);
        assertEquals(injections, row.path("injected").asInt(), row::toPrettyString);
        assertTrue(row.path("acknowledged").asInt() > 0, row::toPrettyString);
        if (Boolean.getBoolean("idle"))
        {
            assertEquals("ok", row.path("speed").asText(), row::toPrettyString);
        }
        return row;
    }

    static void assertSoakLosesNothing(final Path folder, final String options) throws IOException
    {
        final JsonNode row = run(folder, "--soak --injections 2 " + options);

        assertEquals("ok", row.path("verdict").asText(), row::toPrettyString);
        assertTrue(row.path("injected").asInt() >= 2 && row.path("resources").size() > 0, row::toPrettyString);
    }

    /** Returns the result, or skips the test if this machine cannot inject the fault. The report gets the output. */
    static JsonNode run(final Path folder, final String options) throws IOException
    {
        final Path json = folder.resolve("drill.json");
        final List<String> command = Muster.inOwnJvm(JvmCommandLine.QUICK_START);
        command.addAll(List.of(("drill --minutes 0 --players 12 --json drill.json " + options).split(" +")));
        final MusterProcess drill = MusterProcess.start(folder, command).awaitEnd(END_S);
        assertTrue(Files.exists(json), drill::text);
        drill.text().lines().filter((line) -> line.matches(".*(had an effect|logs of the nodes).*"))
            .forEach(System.out::println);
        final JsonNode row = new ObjectMapper().readTree(json.toFile());
        final String verdict = row.path("verdict").asText();
        Assumptions.assumeFalse(verdict.startsWith("impossible"), () -> options + " is " + verdict);
        return row;
    }
}
