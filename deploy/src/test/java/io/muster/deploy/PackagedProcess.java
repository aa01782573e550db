package io.muster.deploy;

import io.muster.console.Muster;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.HostsFile.ListedNode;
import org.agrona.SystemUtil;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A process of a unit, a compose service or a pod, with the settings that the real program has accepted for it. */
record PackagedProcess(String kind, Map<String, String> settings)
{
    private static final Pattern SETTING = Pattern.compile("(?m)^(\\S+) = \"?(.*?)\"? +# ");
    private static final Pattern MEMORY_FLAG = Pattern.compile("(?m)^-(?:Xmx|XX:MaxDirectMemorySize=)(\\w+)$");
    /** For the JVM itself, and for the JVM of a stop hook. */
    private static final long RESERVE_BYTES = 384L << 20;
    private static final long CLOSE_S = 15;

    /** Runs the program with the JVM flags and the libraries of the archive, until it has checked its settings. */
    static PackagedProcess of(final Map<String, String> environment, final List<String> arguments) throws IOException
    {
        final String printed = printSettings(environment, arguments).requireSuccess();
        assertFalse(Pattern.compile("= \"\" +# \\(required").matcher(printed).find(), printed);
        return new PackagedProcess(arguments.get(0), SETTING.matcher(printed).results()
            .collect(Collectors.toMap((match) -> match.group(1), (match) -> match.group(2))));
    }

    static Execution printSettings(final Map<String, String> environment, final List<String> arguments)
        throws IOException
    {
        final List<String> command = new ArrayList<>(arguments);
        command.add(0, Archive.path("muster-service"));
        command.add("--print-settings");
        final Map<String, String> quickStart = new HashMap<>(environment);
        // The empty hosts file keeps the names of containers from a DNS server, which may be slow to reply.
        quickStart.putIfAbsent("MUSTER_JVM", "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=/dev/null");
        return Execution.of(quickStart, command);
    }

    boolean isAdmin()
    {
        return kind.equals("admin");
    }

    boolean isMaster()
    {
        return kind.equals("master");
    }

    int number(final String setting)
    {
        return Integer.parseInt(settings.get(setting));
    }

    /** Returns the master that this process is. */
    MasterMembers.Member member()
    {
        return MasterMembers.parse(settings.get("master.members")).member(number("master.memberId"));
    }

    /** Returns the port of the status page, or of the admin API. */
    int httpPort()
    {
        return isMaster() ? member().port(ReplicaPort.STATUS) : number(isAdmin() ? "admin.port" : "node.statusPort");
    }

    /** Returns the paths in the settings that the image does not contain, so that a volume must provide them. */
    List<Path> mountedPaths()
    {
        return settings.values().stream().map((value) -> value.replaceFirst("^sqlite:", ""))
            .filter((value) -> value.matches("/(etc|var/lib)/muster/.*"))
            .filter((value) -> !Files.exists(Path.of(value.replace("/etc/muster", Archive.path("conf")))))
            .map(Path::of).toList();
    }

    /** Checks that the web console finds this node, and its log or capture, with the settings of an admin process. */
    void checkKnownTo(final PackagedProcess admin, final String number)
    {
        final String name = kind + "-" + number;
        final ListedNode listed = admin.hosts().stream().filter((node) -> node.name().equals(name)).findFirst()
            .orElseThrow();
        assertEquals(new ListedNode(name, number(isMaster() ? "master.memberId" : "node.id"),
            isMaster() ? member().host() : settings.get("node.statusHost"), httpPort(), 0), listed);
        if (!List.of("match", "world").contains(kind))
        {
            assertEquals(admin.settings.get("admin.dataDir") + "/" + name,
                settings.get(isMaster() ? "master.dir" : "capture.dir"));
        }
    }

    /** Returns the nodes in the hosts file of this admin process. */
    List<ListedNode> hosts()
    {
        final HostsFile file =
            HostsFile.read(Path.of(settings.get("admin.hostsFile").replace("/etc/muster", Archive.path("conf"))));
        assertEquals(settings.get("node.statusTokenFile"), file.statusTokenFile());
        return file.nodes();
    }

    void checkMemory(final long limitBytes, final long sharedBytes) throws IOException
    {
        final long[] flags = MEMORY_FLAG.matcher(Archive.text("conf/" + kind + ".jvm")).results()
            .mapToLong((match) -> SystemUtil.parseSize(kind, match.group(1))).toArray();
        assertEquals(2, flags.length, "limits of the heap and of direct memory");
        final long neededBytes = flags[0] + flags[1] + (isAdmin() ? 0 : sharedBytes) + RESERVE_BYTES;
        assertTrue(neededBytes <= limitBytes, kind + " needs " + (neededBytes >> 20) + " MiB");
    }

    /** Parses a stop hook as the muster command does. The process must have time to close after it. */
    void checkStopHook(final List<String> command, final String script, final long stopS)
    {
        assertEquals(List.of(script, "leave"), command.subList(0, 2));
        final ParseResult leave = Muster.commandLine(true)
            .parseArgs(command.stream().skip(1).toArray(String[]::new)).subcommand();
        assertEquals(Path.of("/etc/muster", kind + ".conf"), leave.matchedOption("--config").getValue());
        final long graceS = TimeUnit.NANOSECONDS.toSeconds(leave.matchedOption("--grace").<Long>getValue());
        assertTrue(graceS + CLOSE_S <= stopS, kind + " is killed after " + stopS + " s");
    }
}
