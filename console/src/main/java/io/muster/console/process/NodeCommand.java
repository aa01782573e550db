package io.muster.console.process;

import io.muster.console.command.ForegroundProcess;
import io.muster.console.command.GameJarsOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.NodeProgram;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.JvmCommandLine;
import io.muster.operations.local.ProcessKind;
import org.agrona.SystemUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Runs one node in the foreground, as in production. */
@Command(
    name = "node",
    header = "Run one node, as in production.",
    description = {
        "It runs in the foreground, prints a line that begins with `ready` when it is up, and shuts down gracefully" +
            " on SIGTERM or SIGINT."
    },
    footer = {
        "  ./muster node master --config master-0.conf",
        "  ./muster node session --config session.conf --set session.tcpPort=7000",
        "  ./muster node front --config front.conf  a session node and a game node in one process",
        "  ./muster node game --print-settings      every setting with its default, range and purpose",
        "  ./muster node master --config master-0.conf --jvm -Xmx4g --jvm -XX:+UseZGC"
    })
public final class NodeCommand implements MusterCommand
{
    /** The kinds of nodes, as written on the command line. */
    static final class KindWords implements Iterable<String>, ITypeConverter<String>
    {
        private static final List<String> WORDS =
            Stream.concat(Stream.of(ProcessKind.values()).map(ProcessKind::word), Stream.of(FrontProcess.WORD))
                .toList();

        @Override
        public Iterator<String> iterator()
        {
            return WORDS.iterator();
        }

        @Override
        public String convert(final String word)
        {
            if (!WORDS.contains(word))
            {
                throw new TypeConversionException("expected one of " + WORDS + " but was '" + word + "'");
            }
            return word;
        }
    }

    @Parameters(
        index = "0",
        paramLabel = "KIND",
        completionCandidates = KindWords.class,
        converter = KindWords.class,
        description = "${COMPLETION-CANDIDATES}")
    private String kind;

    @Option(names = "--config", paramLabel = "FILE", description = "settings of the node, in HOCON")
    private Path config;

    @Option(
        names = "--set",
        paramLabel = "NAME=VALUE",
        description = "a setting that overrides the file; may be repeated")
    private List<String> settings = List.of();

    @Option(names = "--print-settings", description = "print every setting and exit")
    private boolean isPrint;

    @Option(names = "--jvm", paramLabel = "FLAG", description = "a JVM flag of the node; may be repeated")
    private List<String> jvmFlags = List.of();

    @Mixin
    private GameJarsOption games;

    @Override
    public Integer call()
    {
        final List<String> arguments = new ArrayList<>();
        if (config != null)
        {
            arguments.addAll(List.of("--config", config.toString()));
        }
        if (!games.setting().isEmpty())
        {
            arguments.addAll(List.of("--set", "game.jars=" + games.setting()));
        }
        settings.forEach((setting) -> arguments.addAll(List.of("--set", setting)));
        if (isPrint)
        {
            arguments.add("--print-settings");
        }
        final List<String> command = JvmCommandLine.node(kind, flags());
        command.addAll(arguments);
        return ForegroundProcess.run(command);
    }

    /**
     * A JVM without flags has as much direct memory as heap, a quarter of the machine's memory. On a small machine that
     * is less than a master needs for the limits of a new cluster.
     */
    private List<String> flags()
    {
        if (!kind.equals(ProcessKind.MASTER.word()) || !jvmFlags.isEmpty() || ManagementFactory.getRuntimeMXBean()
            .getInputArguments().stream().anyMatch((it) -> it.startsWith("-XX:MaxDirectMemorySize")))
        {
            return jvmFlags;
        }
        final String flag = NodeProgram.memoryFlag(kind);
        return SystemUtil.parseSize(flag, flag.split("=")[1]) > Runtime.getRuntime().maxMemory() ?
            List.of(flag) : jvmFlags;
    }
}
