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
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The process of one engine server. It leads a process group of its own, and has a guard: a shell that kills this
 * group as soon as its pipe from the node closes. So no server outlives a node that is killed. Windows has no guard.
 */
final class ServerProcess
{
    private static final String SHELL = "/bin/sh";
    /** The server waits until its guard runs. A machine without memory kills servers before it kills the node. */
    private static final String LAUNCHER =
        "{ echo 500 > /proc/self/oom_score_adj; } 2> /dev/null; read guarded && exec \"$@\" < /dev/null";
    private static final String GUARD = "trap '' HUP INT TERM; send() { kill -s $1 -- -$0 || kill -s $1 $0; }; " +
        "while read signal; do send $signal; done; send KILL";
    /** The only variables of the node that a server gets. */
    private static final Pattern PASSED_ON = Pattern.compile(
        "(?i)PATH|LANG|LC_ALL|TZ|LD_LIBRARY_PATH|JAVA_HOME|DOTNET_ROOT|SYSTEMROOT|WINDIR|COMSPEC|PATHEXT");
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    final OutputTail output;
    private final Process process;
    /** Null without a shell. */
    private final Process guard;

    /** @param home a folder for this server alone. */
    ServerProcess(
        final String name,
        final List<String> command,
        final Path folder,
        final Path home,
        final Map<String, String> variables) throws IOException
    {
        final boolean hasShell = Files.isExecutable(Path.of(SHELL));
        final List<String> words = new ArrayList<>(command);
        if (new File(folder.toFile(), command.get(0)).isFile() && !new File(command.get(0)).isAbsolute())
        {
            words.set(0, folder.resolve(command.get(0)).normalize().toString());
        }
        words.addAll(0, hasShell ? inOwnGroup(LAUNCHER, "engine-server") : List.of());
        final ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(PASSED_ON.asMatchPredicate().negate());
        builder.environment().putAll(variables);
        Stream.of("HOME", "TMPDIR", "TEMP", "TMP", "USERPROFILE", "APPDATA", "LOCALAPPDATA")
            .forEach((variable) -> builder.environment().put(variable, home.toString()));

        process = builder.start();
        try (OutputStream input = process.getOutputStream())
        {
            guard = hasShell ? startGuard(process.pid()) : null;
            input.write(hasShell ? new byte[]{ '\n' } : new byte[0]);
        }
        output = new OutputTail(name);
        final Thread reader = new Thread(() -> output.read(process.getInputStream()), "engine-output");
        reader.setDaemon(true);
        reader.start();
    }

    private static Process startGuard(final long pid) throws IOException
    {
        final ProcessBuilder builder = new ProcessBuilder(inOwnGroup(GUARD, String.valueOf(pid)))
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        return builder.start();
    }

    private static List<String> inOwnGroup(final String script, final String argument)
    {
        return Stream.concat(Stream.of("/usr/bin/setsid", "/bin/setsid").filter((it) -> Files.isExecutable(Path.of(it)))
            .limit(1), Stream.of(SHELL, "-c", script, argument)).toList();
    }

    long pid()
    {
        return process.pid();
    }

    boolean isAlive()
    {
        return process.isAlive();
    }

    int exitStatus()
    {
        return process.exitValue();
    }

    /** Sends SIGTERM to the whole group, since the command may be a script around the server. */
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

    /** Kills the server, the rest of its group, and its children that have left the group. */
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
        for (final String pid : Objects.requireNonNullElse(new File("/proc").list(), new String[0]))
        {
            try
            {
                final String stat = pid.matches("\\d+") ? read(pid, "stat") : "";
                // After the name: state, parent, group, session.
                final String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5);
                if (fields.length == 5 && pids.contains(Long.valueOf(fields[3])))
                {
                    RESIDENT.matcher(read(pid, "status")).results().forEach((found) ->
                        bytes.merge(Long.valueOf(fields[3]), Long.parseLong(found.group(1)) << 10, Long::sum));
                }
            }
            catch (final IOException ended)
            {
                // The process has no memory any more.
            }
        }
        return bytes;
    }

    private static String read(final String pid, final String file) throws IOException
    {
        return Files.readString(Path.of("/proc", pid, file), StandardCharsets.ISO_8859_1);
    }
}
