package io.muster.console.replay;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.ArgumentChecks;
import io.muster.console.command.DebugOption;
import io.muster.console.command.MusterCommand;
import io.muster.game.journal.JournalReplay;
import io.muster.node.ExitCall;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import io.muster.node.text.JarList;
import io.muster.node.time.DebuggerHold;
import io.muster.replay.instance.InstanceList;
import io.muster.replay.instance.InstanceReplay;
import io.muster.replay.instance.MoveList;
import io.muster.replay.instance.ReplayTypes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/** The command {@code replay instance}. */
@Command(
    name = "instance",
    header = "Replay a game instance from its node's capture, and compare it with the live run.",
    description = {
        "Calls the game in this process with everything that it received live, and compares each output and each" +
            " captured state. Without --instance it lists the instances. With --debug it waits for a debugger:" +
            " at the start, or before --from-tick. If the game throws, its stack trace is printed. Exit status 1: the" +
            " game behaved differently, 3: the capture cannot be used, or the game has a fatal fault."
    },
    footer = {
        "  ./muster replay instance data/game-1",
        "  ./muster replay instance data/game-1 --instance 42 --to-tick 600",
        "  ./muster replay instance data/game-1 --instance 42 --moves --games my-game.jar",
        "  ./muster replay instance data/game-1 --instance 42 --from-tick 600 --debug"
    })
public final class InstanceCommand implements MusterCommand
{
    /** The heap that the report gets after an OutOfMemoryError. */
    private static final int RESERVE_BYTES = 4 << 20;

    private final List<String> storeSteps = new ArrayList<>();
    private final List<String> logLines = new ArrayList<>();
    private final ArrayNode movesJson = JSON.createArrayNode();
    /** Null without --moves. */
    private MoveList moves;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "CAPTURE", description = "directory of a game node's capture (capture.dir)")
    private Path capture;

    @Option(names = "--instance", paramLabel = "ID", description = "instance to replay; without it, list them")
    private Long instanceId;

    @Option(names = "--moves", description = "list each move with its arguments, the fields that it changed and the" +
        " events that it sent; also joins, leaves, and timers and ticks that had an effect")
    private boolean isListingMoves;

    @Option(names = "--from-tick", paramLabel = "T",
        description = "start at the last captured state before this tick, and list moves from it on")
    private long fromTick;

    @Option(names = "--to-tick", paramLabel = "T", description = "last tick to replay (default: all)")
    private Long toTick;

    @Option(names = "--games", paramLabel = "JAR", split = ",",
        description = "jars to replay with, instead of the version that the instance ran")
    private List<Path> games = List.of();

    @Option(names = "--also", paramLabel = "CAPTURE",
        description = "the capture of another game node on which the instance has run; may be repeated")
    private List<Path> otherCaptures = new ArrayList<>();

    @Option(names = "--salvage", description = "continue after corrupt or missing data, from the next captured state")
    private boolean isSalvage;

    @Option(names = "--writes", description = "list the loaded accounts, the writes to the store and their outcomes")
    private boolean isListingWrites;

    @Option(names = "--json", description = "print an object instead of lines")
    private boolean isJson;

    @Mixin
    private DebugOption debug;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return instanceId == null ? Optional.empty() : debug.flags(fromTick <= 0);
    }

    @Override
    public Integer call()
    {
        final InstanceReplay replay = new InstanceReplay(
            List.of(capture), instanceId == null ? 0 : instanceId,
            ReplayTypes.ofJars(JarList.rejoined(games), List.of()));
        if (instanceId == null)
        {
            ArgumentChecks.warnOfIgnored(spec.commandLine(), "without --instance", "--to-tick", "--also", "--writes",
                "--moves", "--from-tick", "--debug");
            return list();
        }
        if (toTick != null && fromTick > Math.max(0, toTick))
        {
            throw ErrorCode.OPTION_INVALID.exception("--from-tick " + fromTick + " is after --to-tick " + toTick);
        }
        otherCaptures.forEach(replay::also);
        if (isSalvage)
        {
            replay.salvage();
        }
        if (isListingWrites)
        {
            replay.onStoreStep(isJson ? storeSteps::add : spec.commandLine().getOut()::println);
        }
        replay.onLogLine(isJson ? logLines::add : spec.commandLine().getOut()::println);
        if (isListingMoves)
        {
            moves = new MoveList(
                fromTick, isJson ? (line) -> movesJson.add(line.toJson()) : spec.commandLine().getOut()::println);
            replay.listing(moves);
        }
        if (debug.isGiven() && fromTick > 0)
        {
            replay.beforeFromTick((tick) -> debug.awaitDebugger(spec.commandLine().getErr(), "before tick " + tick));
        }
        run(replay.fromTick(fromTick).toTick(toTick == null ? Long.MAX_VALUE : toTick));
        if (debug.isGiven() && replay.rerun().tick() < fromTick)
        {
            spec.commandLine().getErr().println("muster: " + ErrorCode.VALUE_IGNORED.code() +
                " the replay has ended before --from-tick, so it has not waited for a debugger");
        }
        if (isJson)
        {
            spec.commandLine().getOut().println(json(replay));
        }
        else
        {
            print(spec.commandLine().getOut(), replay);
        }
        return replay.difference() == null ? 0 : 1;
    }

    /** A game that has ended its node does the same to this process, which then must not exit as if all were well. */
    private void run(final InstanceReplay replay)
    {
        final Thread hook = new Thread(() -> ExitCall.find().ifPresent((call) ->
        {
            finishMoves();
            spec.commandLine().getErr().println(fatal(replay, call).report());
            Runtime.getRuntime().halt(ErrorCode.GAME_FATAL.exitStatus());
        }));
        Runtime.getRuntime().addShutdownHook(hook);
        try
        {
            if (DebuggerHold.isPossible())
            {
                // A game thread would take a breakpoint for an endless step.
                runNamingFaults(replay);
            }
            else
            {
                replay.onGameThread(() -> runNamingFaults(replay));
            }
        }
        finally
        {
            Runtime.getRuntime().removeShutdownHook(hook);
            finishMoves();
        }
    }

    private void finishMoves()
    {
        if (moves != null)
        {
            moves.finish();
            spec.commandLine().getOut().flush();
        }
    }

    private void runNamingFaults(final InstanceReplay replay)
    {
        final AtomicReference<byte[]> reserve = new AtomicReference<>(new byte[RESERVE_BYTES]);
        try
        {
            replay.run();
        }
        catch (final VirtualMachineError error)
        {
            reserve.set(null);
            throw fatal(replay, error);
        }
    }

    private CodedException fatal(final InstanceReplay replay, final Throwable fault)
    {
        return ErrorCode.GAME_FATAL.exception(NodeLog.withTrace("instance " + instanceId + " has a fatal fault in " +
            "tick " + replay.rerun().tick() + ", " + replay.rerun().call() + ":", fault));
    }

    private int list()
    {
        final InstanceList list = new InstanceList(capture, isSalvage);
        list.print(spec.commandLine().getOut(), isJson);
        if (list.corruption() != null)
        {
            throw ErrorCode.LOG_CORRUPT.exception(list.corruption());
        }
        return 0;
    }

    private void print(final PrintWriter out, final InstanceReplay replay)
    {
        final JournalReplay rerun = replay.rerun();
        notes(replay).forEach((note) -> out.println("-- " + note));
        out.printf(Locale.ROOT, "%s, tick %,d to %,d: %,d calls made, %,d outputs and %,d states compared%n",
            rerun.type().name(), replay.firstTick(), rerun.tick(), rerun.calls(), rerun.outputsCompared(),
                rerun.states());
        if (rerun.writesCompared() > 0)
        {
            out.printf(Locale.ROOT, "%,d writes to the store compared%n", rerun.writesCompared());
        }
        if (moves == null)
        {
            replay.state().forEach((name, value) -> out.println("state." + name + " = " + JSON.valueToTree(value)));
        }
        if (replay.failure() != null)
        {
            final String trace = NodeLog.withTrace(
                "the game threw" + (replay.difference() == null ? ", as in the live run, in tick " + rerun.tick() +
                ", " + rerun.call() : " in this replay") + ":", replay.failure());
            out.println(trace);
        }
        if (replay.difference() == null)
        {
            out.println(replay.failure() == null ? "identical to the live run" : "the crash is reproduced" +
                (moves == null || moves.crash() == null ? "" :
                ": tick " + moves.crash().tick + " " + moves.crash().subject()));
            return;
        }
        out.println(ErrorCode.INSTANCE_DIFFERS.exception("first difference at " + replay.difference()).getMessage());
        replay.fields().forEach((field) -> out.println("    " + field));
        if (replay.nondeterminism() == null)
        {
            out.println("two more runs are identical: the difference comes from the build, or from something outside" +
                " the game that it read when it ran live");
        }
        else
        {
            out.println("two more runs differ from each other at " + replay.nondeterminism() +
                ": the game depends on something other than its seed, its players and its ticks");
            replay.nondeterministicFields().forEach((field) -> out.println("    " + field));
        }
    }

    private ObjectNode json(final InstanceReplay replay)
    {
        final JournalReplay rerun = replay.rerun();
        final ObjectNode root = JSON.createObjectNode()
            .put("instance", instanceId)
            .put("gameType", rerun.type().name())
            .put("version", replay.version())
            .put("firstTick", replay.firstTick())
            .put("lastTick", rerun.tick())
            .put("calls", rerun.calls())
            .put("outputs", rerun.outputsCompared())
            .put("states", rerun.states())
            .put("same", replay.difference() == null);
        if (replay.failure() != null)
        {
            root.put("exception", replay.failure().toString())
                .put("stackTrace", NodeLog.withTrace("", replay.failure()).strip());
        }
        if (rerun.type().usesStore())
        {
            root.put("writes", rerun.writesCompared());
        }
        if (!replay.state().isEmpty())
        {
            root.set("state", JSON.valueToTree(replay.state()));
        }
        if (isListingWrites)
        {
            storeSteps.forEach(root.putArray("storeSteps")::add);
        }
        if (!logLines.isEmpty())
        {
            logLines.forEach(root.putArray("log")::add);
        }
        if (rerun.difference() != null)
        {
            root.putObject("difference").put("tick", rerun.difference().tick()).put("step", rerun.difference().step())
                .put("call", rerun.difference().call()).put("difference", rerun.difference().what());
            replay.fields().forEach(root.putArray("fields")::add);
            root.put("nondeterministicAt", replay.nondeterminism());
            replay.nondeterministicFields().forEach(root.putArray("nondeterministicFields")::add);
        }
        notes(replay).forEach(root.putArray("notes")::add);
        return moves == null ? root : root.set("moves", movesJson);
    }

    private List<String> notes(final InstanceReplay replay)
    {
        return Stream.concat(replay.notes().stream(), moves == null ? Stream.of() : moves.notes().stream()).toList();
    }
}
