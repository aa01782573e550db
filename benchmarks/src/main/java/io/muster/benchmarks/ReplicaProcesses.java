package io.muster.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.muster.master.MasterMemory;
import io.muster.node.ProgressDeadline;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.operations.local.PortBlock;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.muster.node.text.PlainJson.JSON;

/** Three replicas on this machine, each in its own process, which end with this one. */
public final class ReplicaProcesses implements AutoCloseable
{
    private static final String HOST = "127.0.0.1";
    public static final int REPLICAS = 3;
    private static final int PORTS_EACH = 8;
    private static final long READY_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int REPLY_TIMEOUT_MS = 1_000;
    /** Aeron's mark files. For ten seconds after a kill they prevent the start of another process. */
    private static final List<String> MARK_FILES =
        List.of("archive/archive-mark.dat", "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat");

    private static final String TOKEN_FILE = "status.token";

    private final AccessToken token = AccessToken.random();
    private final PortBlock ports = PortBlock.claim();
    private final Path dir;
    private final Path driverDir;
    private final MasterMembers members;
    private final List<Process> processes = new ArrayList<>();
    private final Class<?> mainClass;
    private final Map<String, String> settings;

    /**
     * Starts the replicas.
     *
     * @param settings of every replica.
     */
    public ReplicaProcesses(final Class<?> mainClass, final Map<String, String> settings)
    {
        this.mainClass = mainClass;
        this.settings = new HashMap<>(settings);
        // The users of a load create instances in a loop.
        this.settings.putIfAbsent("master.createInterval", "0s");
        try
        {
            dir = Files.createTempDirectory("muster-bench-");
            final Path tokenFile = Files.createFile(dir.resolve(TOKEN_FILE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(tokenFile, token.value());
            driverDir = LoadClient.baseDir().resolve(dir.getFileName());
            members = MasterMembers.parse(membersAt(ports));
            Files.createDirectories(driverDir);
            for (final Member member : members.all())
            {
                processes.add(start(member.memberId()));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public String members()
    {
        final StringBuilder text = new StringBuilder();
        members.all().forEach((member) -> text.append(text.isEmpty() ? "" : ",")
            .append(member.memberId()).append('=').append(member.host()).append(':').append(member.basePort()));
        return text.toString();
    }

    public String ingressEndpoints()
    {
        return members.ingressEndpoints();
    }

    /** Returns the status page of the leader, or null if there is none. */
    public JsonNode leaderStatus()
    {
        return members.all().stream().map(this::status).filter(ReplicaProcesses::leads).findFirst().orElse(null);
    }

    /** Returns the member id of the leader, or -1 if there is none. */
    public int leaderId()
    {
        return members.all().stream().filter((member) -> leads(status(member))).map(Member::memberId)
            .findFirst().orElse(-1);
    }

    /** Returns the term of the leader, or -1 if there is none. */
    public long term()
    {
        final JsonNode status = leaderStatus();
        return status == null ? -1 : status.path("leadership_term").asLong(-1);
    }

    private static boolean leads(final JsonNode status)
    {
        return status.path("is_leader").asInt() == 1;
    }

    /** Returns the status page, or an empty node if the replica does not reply. */
    private JsonNode status(final Member member)
    {
        return read(member, "/status");
    }

    /** True if the replica reports that it leads or follows. */
    public boolean isHealthy(final int memberId)
    {
        return processes.get(memberId).isAlive() && status(members.member(memberId)).path("healthy").asBoolean();
    }

    /** Sends a command to the status page of a replica. Returns false if it was not accepted. */
    public boolean command(final int memberId, final String path)
    {
        return !request(members.member(memberId), path, new byte[0]).isMissingNode();
    }

    private JsonNode read(final Member member, final String page)
    {
        return request(member, page, null);
    }

    private JsonNode request(final Member member, final String page, final byte[] bodyOrNull)
    {
        try
        {
            final HttpReply reply = HttpCaller.of(REPLY_TIMEOUT_MS)
                .send(member.statusPage(page), Map.of("Authorization", token.header()), bodyOrNull);
            if (!reply.isOk())
            {
                return MissingNode.getInstance();
            }
            return page.equals("/status") ? JSON.readTree(reply.body()) : NullNode.instance;
        }
        catch (final IOException ignored)
        {
            return MissingNode.getInstance();
        }
    }

    /** Returns the processor time that all replicas have used so far. */
    public long processorNs()
    {
        return processes.stream()
            .mapToLong((process) -> process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L)).sum();
    }

    /** Returns the part of {@link #processorNs} that the optimizing compilers have used. */
    public long compilerNs()
    {
        return processes.stream().mapToLong((process) -> CompilerTime.nanosOf(process.toHandle())).sum();
    }

    /** Sends SIGKILL, and does not wait until the process has ended. */
    public void kill(final int memberId)
    {
        processes.get(memberId).destroyForcibly();
    }

    /** Restarts a killed replica from its disk. Deletes the mark files, because their process has ended. */
    public void restart(final int memberId)
    {
        try
        {
            processes.get(memberId).waitFor();
            final Path replica = dir.resolve("replica-" + memberId);
            for (final String mark : MARK_FILES)
            {
                Files.deleteIfExists(replica.resolve(mark));
            }
            IoUtil.delete(driverDir.resolve("replica-" + memberId).toFile(), true);
            processes.set(memberId, start(memberId));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a time limit for the replicas to become ready, which is extended while they compute or log. */
    public ProgressDeadline readyDeadline()
    {
        return new ProgressDeadline(READY_NS, () -> processes.stream().map(Process::toHandle),
            () -> members.all().stream().mapToLong((member) -> log(member.memberId()).toFile().length()).sum());
    }

    /** @throws CodedException NODE_FAILED with its output, when a replica has ended unexpectedly. */
    public void requireAlive()
    {
        for (int i = 0; i < processes.size(); i++)
        {
            if (!processes.get(i).isAlive())
            {
                throw ErrorCode.NODE_FAILED.exception("replica " + i + " has ended: " + outputOf(i));
            }
        }
    }

    @Override
    public void close()
    {
        processes.forEach(Process::destroyForcibly);
        processes.forEach((process) -> process.onExit().join());
        IoUtil.delete(dir.toFile(), true);
        IoUtil.delete(driverDir.toFile(), true);
        ports.close();
    }

    private Process start(final int memberId) throws IOException
    {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-XX:+UseSerialGC", "-Xms256m", "-Xmx512m", MasterMemory.jvmFlag()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        command.add("--stop-with-parent");
        set(command, "master.members", members());
        set(command, "master.memberId", Integer.toString(memberId));
        set(command, "master.dir", dir.resolve("replica-" + memberId).toString());
        set(command, "node.aeronDir", driverDir.resolve("replica-" + memberId).toString());
        set(command, "node.statusTokenFile", dir.resolve(TOKEN_FILE).toString());
        settings.forEach((name, value) -> set(command, name, value));
        return new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(memberId).toFile()))
            .start();
    }

    private static void set(final List<String> command, final String name, final String value)
    {
        command.add("--set");
        command.add(name + "=" + value);
    }

    private Path log(final int memberId)
    {
        return dir.resolve("replica-" + memberId + ".log");
    }

    private String outputOf(final int memberId)
    {
        try
        {
            return Files.readString(log(memberId));
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    private static String membersAt(final PortBlock ports)
    {
        return IntStream.range(0, REPLICAS).mapToObj((id) -> id + "=" + HOST + ":" + ports.port(id * PORTS_EACH))
            .collect(Collectors.joining(","));
    }
}
