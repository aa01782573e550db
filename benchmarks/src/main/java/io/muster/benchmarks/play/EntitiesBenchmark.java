package io.muster.benchmarks.play;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.progress.ProgressLine;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Measures a tick of the {@link Herd}, in a new process for each server and each number of entities.
 * <p>
 * The process prints a line for each second: its ticks, microseconds of processor time, allocated bytes and sent bytes.
 * Its last line is from a second room, whose seats decode their states: the number of mobs that they see, and a
 * checksum. That line must be the same on both servers.
 */
final class EntitiesBenchmark
{
    private static final String COST = "usPerTick";

    /** As for an installed game node. The flags of {@code up} would turn off the optimizing compiler. */
    private static final List<String> JVM_FLAGS =
        List.of("-Xmx1024m", "-XX:+UseG1GC", "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=500");

    private final ObjectNode json = JSON.createObjectNode();
    private final List<String> rows = new ArrayList<>();
    private final List<String> ratios = new ArrayList<>();
    private final ProgressLine progress = new ProgressLine();
    private final int warmUpSeconds;
    private final int seconds;

    EntitiesBenchmark(final int warmUpSeconds, final int seconds)
    {
        this.warmUpSeconds = warmUpSeconds;
        this.seconds = seconds;
        json.put("players", Herd.SEATS).put("warmUpSeconds", warmUpSeconds).put("seconds", seconds)
            .put("processors", Runtime.getRuntime().availableProcessors()).putArray("notes");
    }

    /** Prints the result as a table, and returns it as JSON. A server that did not run has no keys. */
    ObjectNode run(final List<PlayServer> servers, final List<Integer> counts, final ColyseusServer colyseus)
    {
        try
        {
            final List<PlayServer> available =
                servers.stream().distinct().filter((it) -> it == PlayServer.TYPED || install(colyseus)).toList();
            for (final int entities : counts)
            {
                final ObjectNode room = json.withArray("rooms").addObject().put("entities", entities);
                for (final PlayServer server : available)
                {
                    add(room, server, play(server + " with " + entities + " entities", entities,
                        server == PlayServer.COLYSEUS ? colyseus.herdCommand() :
                        new ProcessBuilder(JvmCommandLine.command(HerdRoom.class, JVM_FLAGS))));
                }
                compare(room);
            }
        }
        catch (final IOException ex)
        {
            throw ErrorCode.LOAD_ENDED.exception("a server failed: " + ex.getMessage());
        }
        finally
        {
            progress.clear();
        }
        System.out.printf(Locale.ROOT, "%n%-9s %8s %10s %16s %12s %10s %6s%n",
            "server", "entities", "us/tick", "allocated/tick", "sent/tick", "seen/seat", "load");
        Stream.of(rows, List.of(""), ratios).flatMap(List::stream).forEach(System.out::println);
        json.get("notes").forEach((note) -> System.out.println(note.asText()));
        return json;
    }

    private boolean install(final ColyseusServer colyseus)
    {
        try
        {
            progress.begin("installing Colyseus");
            json.put("colyseusVersions", colyseus.install());
            return true;
        }
        catch (final IOException ex)
        {
            json.withArray("notes").add("Colyseus is skipped: " + ex.getMessage());
            return false;
        }
    }

    /** Returns the numbers of each line that the process prints after its warm-up. */
    private List<long[]> play(final String step, final int entities, final ProcessBuilder command) throws IOException
    {
        final int allSeconds = warmUpSeconds + seconds;
        command.command().addAll(List.of(String.valueOf(entities), String.valueOf(allSeconds)));
        final Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader output = process.inputReader())
        {
            final List<long[]> lines = new ArrayList<>();
            output.lines().filter((line) -> line.matches("[0-9]+( [0-9]+)+")).forEach((line) ->
            {
                progress.update(step, lines.size(), allSeconds);
                lines.add(Arrays.stream(line.split(" ")).mapToLong(Long::parseLong).toArray());
            });
            if (lines.size() != allSeconds + 1)
            {
                throw new IOException("the process of " + step + " ended early");
            }
            return lines.subList(warmUpSeconds, lines.size());
        }
        finally
        {
            process.destroyForcibly().onExit().join();
        }
    }

    private void add(final ObjectNode room, final PlayServer server, final List<long[]> lines)
    {
        final long[] views = lines.get(seconds);
        if (room.path("checksum").asLong(views[1]) != views[1])
        {
            throw ErrorCode.LOAD_ENDED.exception("the players of the two servers have decoded different states");
        }
        room.put("checksum", views[1]);
        final double ticks = sum(lines, 0);
        rows.add(String.format(Locale.ROOT, "%-9s %,8d %,10.1f %,16.0f %,12.0f %10.1f %6.2f",
            server, room.get("entities").asInt(),
            put(room, server.key(COST), sum(lines, 1) / ticks),
            put(room, server.key("allocatedBytesPerTick"), sum(lines, 2) / ticks),
            put(room, server.key("sentBytesPerTick"), sum(lines, 3) / ticks),
            put(room, "seenPerSeat", (double)views[0] / Herd.SEATS),
            put(room, server.key("loadAverage"), ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())));
    }

    private long sum(final List<long[]> lines, final int column)
    {
        return lines.stream().limit(seconds).mapToLong((line) -> line[column]).sum();
    }

    private void compare(final ObjectNode room)
    {
        final ObjectNode first = (ObjectNode)json.get("rooms").get(0);
        if (room != first)
        {
            addRatio(room, "ratioToFirst", first.path(PlayServer.TYPED.key(COST)).asDouble(),
                String.format(Locale.ROOT, "with %,d", first.get("entities").asInt()));
        }
        addRatio(room, "ratioToColyseus", room.path(PlayServer.COLYSEUS.key(COST)).asDouble(), "on Colyseus");
    }

    private void addRatio(final ObjectNode room, final String key, final double referenceUs, final String reference)
    {
        final double typedUs = room.path(PlayServer.TYPED.key(COST)).asDouble();
        if (typedUs > 0 && referenceUs > 0)
        {
            ratios.add(String.format(Locale.ROOT, "A typed tick with %,d entities costs %.2f times as much as %s.",
                room.get("entities").asInt(), put(room, key, typedUs / referenceUs), reference));
        }
    }

    private static double put(final ObjectNode room, final String key, final double value)
    {
        room.put(key, Math.round(value * 1_000) / 1_000.0);
        return value;
    }
}
