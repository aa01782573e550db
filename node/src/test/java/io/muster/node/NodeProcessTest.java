package io.muster.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.aeron.CommonContext;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogFormat;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts real processes and checks their output and exit status. */
class NodeProcessTest
{
    private static final int SUSPENDED_MS = 12_000;

    private final String aeronDir = CommonContext.generateRandomDirName();
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void endProcesses()
    {
        processes.forEach(Process::destroyForcibly);
        IoUtil.delete(new File(aeronDir), true);
    }

    @Test
    void shouldPrintReadyAndCloseCleanlyOnASignal() throws Exception
    {
        final Process process = start();
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        process.toHandle().destroy();

        assertEquals("closed", out.readLine());
        assertEquals(0, exitStatus(process));
        assertFalse(new File(aeronDir).exists());
    }

    @Test
    void shouldCloseCleanlyWhenItsParentProcessEnds() throws Exception
    {
        final Process process = start("--stop-with-parent");
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        process.getOutputStream().close();

        assertEquals("closed", out.readLine());
        assertEquals(0, exitStatus(process));
    }

    @Test
    void shouldPrintItsSettingsWithoutStarting() throws Exception
    {
        final Process process = start("--print-settings");

        final List<String> lines = reader(process).lines().toList();

        assertTrue(lines.contains("node.id = 7  # (1, 1 to 1000000) permanent and unique id of this node"));
        assertEquals(0, exitStatus(process));
    }

    @Test
    void shouldExitWithStatusTwoWhenASettingIsInvalid() throws Exception
    {
        assertEnds(2, "muster: M0103 command line: node.playprt: there is no such setting; did you mean node.playPort?",
            "--set", "node.playprt=1");
    }

    @Test
    void shouldRefuseUnknownArguments()
    {
        assertRefused(
            "M0100 '--help-me' is not --config FILE, --set name=value, --print-settings or --stop-with-parent",
            "--help-me");
        assertRefused("M0100 --config needs a value", "--config");
        assertRefused("M0100 --set needs name=value, not 'node.id'", "--set", "node.id");
    }

    private static void assertRefused(final String sentence, final String... arguments)
    {
        final CodedException refusal = assertThrows(CodedException.class, () -> NodeArguments.parse(arguments));
        assertEquals(ErrorCode.ARGUMENT_UNKNOWN, refusal.error());
        assertEquals(sentence, refusal.getMessage());
    }

    /** Both forms of an address are accepted where no port follows. */
    @Test
    void shouldBindAnIpv6Address() throws Exception
    {
        assertEquals("ready probe 7", reader(start("--set", "node.host=::1")).readLine());
        processes.get(0).destroyForcibly().waitFor();
        assertEquals("ready probe 7", reader(start("--set", "node.host=[::1]")).readLine());
    }

    @Test
    void shouldExitWithStatusThreeWhenThePortIsInUse() throws Exception
    {
        try (DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0)))
        {
            final int port = ((InetSocketAddress)channel.getLocalAddress()).getPort();

            assertEnds(3, "muster: M0110 UDP port " + port + " of 127.0.0.1 is in use by another process",
                "--set", "node.playPort=" + port);
        }
    }

    @Test
    void shouldExitWithStatusThreeWhenTheDiskIsFull() throws Exception
    {
        final Process process = start("--set", "node.diskMin=1024g");

        assertTrue(errorsOf(process).startsWith("muster: M0111 the disk for " + aeronDir + " has "));
        assertEquals(3, exitStatus(process));
    }

    @Test
    void shouldUseTheDirectoryOfAKilledProcessButNotOfARunningOne() throws Exception
    {
        final Process first = start();
        assertEquals("ready probe 7", reader(first).readLine());
        assertEnds(3, "muster: M0112 the process " + first.pid() + " uses the directory " + aeronDir);

        first.destroyForcibly().waitFor();
        assertEquals("ready probe 7", reader(start()).readLine());
    }

    @Test
    void shouldReportTheReasonOfAFailedStart() throws Exception
    {
        final Process process = start("--set", "probe.fails=start");

        assertTrue(errorsOf(process).startsWith("muster: M0199 java.lang.IllegalStateException: a bug at the start\n"));
        assertEquals(1, exitStatus(process));
    }

    @Test
    void shouldReportTheReasonOfAFailedAgentAndCloseCleanly() throws Exception
    {
        final Process process = start("--set", "probe.fails=later");

        assertTrue(errorsOf(process).startsWith("muster: M0199 java.lang.IllegalStateException: a bug in an agent\n"));
        assertEquals(1, exitStatus(process));
        assertTrue(reader(process).lines().toList().contains("closed"));
    }

    @Test
    void shouldLogAFailureWithItsCodeAndStackTraceAsOneJsonObject() throws Exception
    {
        final Process process = start("--set", "node.log=json", "--set", "probe.fails=start");

        final List<String> lines = errorsOf(process).lines().toList();

        assertEquals(List.of("muster: M0199 java.lang.IllegalStateException: a bug at the start", "closed"),
            lines.stream().map(LogFormat::toPlain).toList());
        final JsonNode event = new ObjectMapper().readTree(lines.get(0));
        assertEquals("ERROR M0199", event.get("level").asText() + " " + event.get("code").asText());
        assertTrue(event.get("message").asText().contains("ProbeNode.start"), event::toString);
        assertEquals(1, exitStatus(process));
    }

    @Test
    void shouldNeitherBlockNorStayAliveWhenItsLogIsNotRead() throws Exception
    {
        final Process process =
            start("--set", "node.log=text", "--set", "probe.lines=20000", "--set", "probe.fails=start");

        assertEquals(1, exitStatus(process));

        final String line = errorsOf(process).lines().findFirst().orElseThrow();
        assertTrue(line.endsWith("Z WARN  [main] line 0\\nhint: none"), line);
        assertEquals("muster: line 0", LogFormat.toPlain(line));
    }

    @Test
    void shouldEndAtOnceAfterALongSuspension() throws Exception
    {
        final Process process = start();
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        signal(process, "STOP");
        Await.delay(SUSPENDED_MS);
        assertTrue(process.isAlive());
        signal(process, "CONT");

        final String errors = errorsOf(process);
        assertTrue(errors.matches("muster: M0121 the process was suspended for \\d+ ms\nhint: .*\n"), errors);
        assertEquals(3, exitStatus(process));
        assertNull(out.readLine(), "halted, not closed");
    }

    private static void signal(final Process process, final String name) throws Exception
    {
        assertEquals(0, new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor());
    }

    private void assertEnds(final int status, final String line, final String... arguments) throws Exception
    {
        final Process process = start(arguments);
        assertEquals(line, errorsOf(process).lines().findFirst().orElse(""));
        assertEquals(status, exitStatus(process));
    }

    private Process start(final String... arguments) throws IOException
    {
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((argument) -> argument.startsWith("--add-opens")).forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
            System.getProperty("java.class.path"), ProbeNode.class.getName()));
        command.addAll(List.of("--set", "node.aeronDir=" + aeronDir, "--set", "node.id=7"));
        command.addAll(List.of(arguments));

        final Process process = new ProcessBuilder(command).start();
        processes.add(process);
        return process;
    }

    private static BufferedReader reader(final Process process)
    {
        return new BufferedReader(new InputStreamReader(process.getInputStream()));
    }

    /** Waits for the exit first; the few lines of output fit into the pipe. */
    private static String errorsOf(final Process process) throws IOException
    {
        exitStatus(process);
        return new String(process.getErrorStream().readAllBytes());
    }

    private static int exitStatus(final Process process)
    {
        Await.until(30, () -> "the end of the process", () -> !process.isAlive());
        return process.exitValue();
    }
}
