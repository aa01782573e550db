package io.muster.console.rules;

import io.muster.console.Muster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.console.rules.TryRulesCommandTest.RULES;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With a heap of 128 MB, {@code match try} gives a result or a refusal that states the limit. */
@Tag("operators")
@Tag("clusterless")
class SmallHeapIT
{
    @TempDir
    private Path directory;

    @Test
    void shouldMatchSixtyThousandTickets() throws IOException
    {
        expect("Tickets: 60000, matches: 30000,", RULES, tickets(60_000, 0));
    }

    /** No two of these tickets match, so all of them wait at once. */
    @Test
    void shouldRunAsManyTicketsAsItsRefusalStates() throws IOException
    {
        final int limit =
            Integer.parseInt(expect("M0910 .* holds at most (\\d+) ", RULES, tickets(150_000, 10)).group(1));
        expect("Tickets: " + limit + ", matches: 0,", RULES, tickets(limit, 10));
    }

    @Test
    void shouldRefuseARuleSetOfFourMegabytes() throws IOException
    {
        expect("M0401 .* at most 100000 values", "{\"rules\": [" + "{},".repeat(1_400_000) + "]}", "[]");
    }

    private static String tickets(final int count, final int levelStep)
    {
        return IntStream.range(0, count).mapToObj((i) -> String.format(Locale.ROOT, """
            {"TicketId": "ticket-%d", "Players": [{"PlayerId": "player-%<d", "PlayerAttributes": {"level": {"N": %d}},
             "LatencyInMs": {"eu-west-1": 20, "us-east-1": 90}}]}""", i, i * levelStep))
            .collect(Collectors.joining(",", "{\"TicketList\": [", "]}"));
    }

    private Matcher expect(final String pattern, final String rules, final String tickets) throws IOException
    {
        final List<String> command = new ArrayList<>(
            Muster.inOwnJvm(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")));
        command.addAll(List.of("match", "try", Files.writeString(directory.resolve("rules.json"), rules).toString(),
            Files.writeString(directory.resolve("tickets.json"), tickets).toString(),
            "--json", directory.resolve("result.json").toString()));
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final Matcher matcher = Pattern.compile(pattern).matcher(output);
        assertTrue(matcher.find() && !output.contains("OutOfMemoryError"), output);
        return matcher;
    }
}
