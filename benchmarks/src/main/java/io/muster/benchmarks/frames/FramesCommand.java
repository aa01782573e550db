package io.muster.benchmarks.frames;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.console.command.MusterCommand;
import io.muster.console.command.OptionRange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code muster bench frames}: measures the check that every frame passes before it is decoded. */
@Command(
    name = "frames",
    header = "Measure the generated frame check against a handwritten one.",
    description = {
        "Both check the same frames of players: inputs, acknowledgements, joins and logins. The command prints the" +
            " processor time and the allocated bytes of one check, as medians of 15 rounds." },
    footer = { "  ./muster bench frames --json frames.json" })
public final class FramesCommand implements MusterCommand
{
    @Option(names = "--checks", paramLabel = "N", defaultValue = "10000000", description = "checks in each round")
    @OptionRange(min = 100_000, max = 1_000_000_000)
    private int checks;

    @Mixin
    private JsonFileOption json;

    /** The JVM of the console may run without the optimizing compiler. */
    @Override
    public Optional<List<String>> ownJvm()
    {
        return Optional.of(List.of("-XX:+UseSerialGC"));
    }

    @Override
    public Integer call()
    {
        final ObjectNode result = new FramesBenchmark(checks).run();
        System.out.printf(Locale.ROOT, "%-12s %8s %16s%n", "one check", "ns", "allocated bytes");
        for (final String check : List.of("generated", "handwritten"))
        {
            System.out.printf(Locale.ROOT, "%-12s %8.1f %16.3f%n",
                check, result.get(check + "Ns").asDouble(), result.get(check + "Bytes").asDouble());
        }
        System.out.printf(Locale.ROOT, "%nThe generated check takes %.2f times as long.%n",
            result.get("ratio").asDouble());
        json.write(result);
        return 0;
    }
}
