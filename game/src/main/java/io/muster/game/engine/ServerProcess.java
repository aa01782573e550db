package io.muster.game.engine;

import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The process of one engine server. It leads a process group of its own, and has a guard: a shell that kills the server
 * and all its children as soon as the guard's pipe from the node closes. So no server outlives a node that is killed.
 * Windows has no guard.
 */
final class ServerProcess
{
    static final String SHELL = "/bin/sh";
    /** The server waits until its guard runs. A machine without memory kills servers before it kills the node. */
    private static final String LAUNCHER =
        "{ echo 500 > /proc/self/oom_score_adj; } 2> /dev/null; read guarded && exec \"$@\" < /dev/null";
    /** By this variable the guard finds the children that have left the group, as {@code timeout} does. */
    private static final String MARK = "MUSTER_SERVER";
    /** Each process gets one SIGTERM, since some engines take a second as the order to end at once. */
    private static final String GUARD = """
        trap '' HUP INT TERM
        marked() { grep -lsaF "$1" /proc/[0-9]*/environ | cut -d/ -f3; }
        while read terminate
        do
            if [ -d /proc/self ]; then kill $({ echo $0; marked $1; } | sort -u); else kill -- -$0 || kill $0; fi
        done
        kill -s KILL -- -$0 || kill -s KILL $0
        kill -s KILL $(marked $1)
        """;
    /** The only variables of the node that a server gets. */
    private static final Pattern PASSED_ON = Pattern.compile(
        "(?i)PATH|LANG|LC_ALL|TZ|LD_LIBRARY_PATH|JAVA_HOME|DOTNET_ROOT|SYSTEMROOT|WINDIR|COMSPEC|PATHEXT");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    final OutputTail output;
    private final Process process;
    /** Null without a shell. */
    private final Process guard;

    /**
     * @param home      a folder for this server alone.
     * @param isolation null for a server that the operator trusts.
     */
    ServerProcess(
        final String name,
        final List<String> command,
        final Path folder,
        final Path home,
        final Map<String, String> variables,
        final Isolation isolation) throws IOException
    {
        final boolean hasShell = Files.isExecutable(Path.of(SHELL));
        final List<String> words = new ArrayList<>(command);
        if (new File(folder.toFile(), command.get(0)).isFile() && !new File(command.get(0)).isAbsolute())
        {
            words.set(0, folder.resolve(command.get(0)).normalize().toString());
        }
        words.addAll(0, isolation == null ? List.of() : isolation.prefixOf(command, folder, home));
        words.addAll(0, hasShell ? inOwnGroup(LAUNCHER, "engine-server") : List.of());
        final ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(PASSED_ON.asMatchPredicate().negate());
        builder.environment().putAll(variables);
        Stream.of("HOME", "TMPDIR", "TEMP", "TMP", "USERPROFILE", "APPDATA", "LOCALAPPDATA")
            .forEach((variable) -> builder.environment().put(variable, home.toString()));

        final String id = UUID.randomUUID().toString();
        builder.environment().put(MARK, id);

        // The JDK closes the output of a process at its exit. Behind cat, the children of a script can still write.
        final List<Process> pipeline =
            ProcessBuilder.startPipeline(hasShell ? List.of(builder, helper("exec cat", "cat")) : List.of(builder));
        process = pipeline.get(0);
        try (OutputStream input = process.getOutputStream())
        {
            guard = !hasShell ? null : helper(GUARD, String.valueOf(process.pid()), MARK + "=" + id)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            input.write(hasShell ? new byte[]{ '\n' } : new byte[0]);
        }
        output = new OutputTail(name);
        final Thread reader =
            new Thread(() -> output.read(pipeline.get(pipeline.size() - 1).getInputStream()), "engine-output");
        reader.setDaemon(true);
        reader.start();
    }

    private static ProcessBuilder helper(final String script, final String... arguments)
    {
        final ProcessBuilder builder =
            new ProcessBuilder(inOwnGroup(script, arguments)).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        return builder;
    }

    private static List<String> inOwnGroup(final String script, final String... arguments)
    {
        return Stream.of(
            Stream.of("/usr/bin/setsid", "/bin/setsid").filter((it) -> Files.isExecutable(Path.of(it))).limit(1),
            Stream.of(SHELL, "-c", script), Stream.of(arguments)).flatMap(Function.identity()).toList();
    }

    long pid()
    {
        return process.pid();
    }

    /** Returns the ids of the descendants, and of those that have stayed in the session after their parent's end. */
    Stream<Long> children()
    {
        return Stream.concat(process.descendants().map(ProcessHandle::pid),
            allPids().filter((pid) -> sessionOf(pid) == process.pid()).map(Long::valueOf));
    }

    boolean isAlive()
    {
        return process.isAlive();
    }

    int exitStatus()
    {
        return process.exitValue();
    }

    /** Sends SIGTERM to the children too, since the command may be a script around the server. */
    void terminate()
    {
        if (guard == null)
        {
            kill();
            return;
        }
        try
        {
            guard.getOutputStream().write("TERM\n".getBytes(UTF_8));
            guard.getOutputStream().flush();
        }
        catch (final IOException guardIsGone)
        {
            process.toHandle().destroy();
        }
    }

    /** Kills the server, and all its children. */
    void kill()
    {
        if (process.isAlive())
        {
            process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
            // Unlike the process, its handle leaves the output open.
            process.toHandle().destroyForcibly();
        }
        CloseHelper.quietClose(guard == null ? null : guard.getOutputStream());
    }

    /** Returns the resident bytes of servers with their children, by pid. Only Linux has these figures. */
    static Map<Long, Long> residentBytes(final Set<Long> pids)
    {
        final Map<Long, Long> bytes = new HashMap<>();
        allPids().forEach((pid) ->
        {
            final long session = sessionOf(pid);
            if (pids.contains(session))
            {
                RESIDENT.matcher(read(pid, "status")).results()
                    .forEach((found) -> bytes.merge(session, Long.parseLong(found.group(1)) << 10, Long::sum));
            }
        });
        return bytes;
    }

    private static Stream<String> allPids()
    {
        return Stream.ofNullable(new File("/proc").list()).flatMap(Stream::of).filter((it) -> it.matches("\\d+"));
    }

    private static long sessionOf(final String pid)
    {
        final String stat = read(pid, "stat");
        // After the name: state, parent, group, session.
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5);

        return fields.length == 5 ? Long.parseLong(fields[3]) : -1;
    }

    private static String read(final String pid, final String file)
    {
        try
        {
            return Files.readString(Path.of("/proc", pid, file), StandardCharsets.ISO_8859_1);
        }
        catch (final IOException ended)
        {
            return "";
        }
    }
}
