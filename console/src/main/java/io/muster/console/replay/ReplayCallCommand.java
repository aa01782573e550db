package io.muster.console.replay;

import io.muster.codecs.Keyword;
import io.muster.console.command.DebugOption;
import io.muster.console.command.MusterCommand;
import io.muster.game.call.ServiceTools;
import io.muster.game.jar.GameJar;
import io.muster.game.jar.JarVersion;
import io.muster.game.runner.CallInput;
import io.muster.game.runner.CallResult;
import io.muster.game.runner.GameLog;
import io.muster.game.runner.GameLogs;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import io.muster.node.time.DebuggerHold;
import io.muster.replay.call.CallReplay;
import io.muster.replay.text.ValueText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The command {@code replay call}. */
@Command(
    name = "call",
    header = "Run a call of a service again, from its game node's capture.",
    description = "Prints what the call has read and done, and compares that with the live call. The ledger and" +
        " `muster crashes` have the ids. With --debug it waits for a debugger.",
    exitCodeList = {"0:the same as the live call", "1:another result", "2:no capture has the call"},
    footer = {
        "  ./muster replay call 5120498237561034 data/game-1 data/game-2",
        "  ./muster replay call 5120498237561034 data/game-1 --games my-game.jar"
    })
public final class ReplayCallCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", description = "of the call")
    private long callId;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "CAPTURE", description = "capture.dir of each game node")
    private List<Path> captures;

    @Option(names = "--games", paramLabel = "JAR", description = "a jar to run, instead of the version of the call")
    private Path jar;

    @Mixin
    private DebugOption debug;

    @Override
    public Optional<List<String>> ownJvm()
    {
        return debug.flags(true);
    }

    @Override
    public Integer call()
    {
        final CallReplay replay = CallReplay.of(captures, callId);
        final CallInput input = replay.input();
        print(String.format(Locale.ROOT, "%s %s of %s at %s, version %s",
            input.trigger().toLowerCase(Locale.ROOT), input.name(),
            Optional.ofNullable(input.account().document(CallInput.FACTS, "owner")).map((it) -> it.text())
            .orElse("account " + input.account().id()),
            Instant.ofEpochMilli(input.nowMs()), Keyword.text(replay.version())));
        print("  arguments " + input.arguments());
        print("  balances " + input.account().balances());
        input.account().documents().stream().filter((it) -> it.version() != 0)
            .forEach((it) -> print("  document " + it.collection() + "/" + it.name() + " " + it.text()));

        final CallResult result = replay.version() == Keyword.NONE && jar == null ? replay.live() : run(replay);
        CallReplay.linesOf(result).forEach(this::print);
        if (result.failure() != null)
        {
            NodeLog.withTrace("the method threw:", result.failure()).lines().forEach(this::print);
        }
        if (CallReplay.linesOf(result).equals(CallReplay.linesOf(replay.live())))
        {
            print(result.failure() == null ? "identical to the live call" : "the crash is reproduced");
            return 0;
        }
        print(ErrorCode.CALL_DIFFERS.exception("the live call was:").getMessage());
        CallReplay.linesOf(replay.live()).forEach((line) -> print("  " + line));
        return 1;
    }

    /** The threads of a game node stop an endless method here too. They would also stop one at a breakpoint. */
    private CallResult run(final CallReplay replay)
    {
        final ExecutorService threads =
            DebuggerHold.isPossible() ? Executors.newSingleThreadExecutor() : ServiceTools.newThreads();
        try (JarVersion version = JarVersion.of(
            (jar == null ? GameJar.load(replay.bundle(), "the recorded version") : new GameJar(jar).types()).get(0)))
        {
            final GameLog log = (isWarning, line) -> line.lines().forEach((it) -> print("  log " + it));
            return CompletableFuture
                .supplyAsync(() -> GameLogs.call(log, () -> replay.run(version.services())), threads).join();
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    /** The texts may come from a player. */
    private void print(final String line)
    {
        spec.commandLine().getOut().println(ValueText.escaped(line.replace("\t", "    ")));
    }
}
