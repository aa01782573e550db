package io.muster.node.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.LogFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.List;

import static io.muster.node.process.ProbeProcesses.errorsOf;
import static io.muster.node.process.ProbeProcesses.exitStatus;
import static io.muster.node.process.ProbeProcesses.reader;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts real processes and checks their output and exit status. */
@Tag("nodes")
@Tag("clusterless")
class NodeProcessIT
{
    private final ProbeProcesses probes = new ProbeProcesses();

    @AfterEach
    void endProcesses()
    {
        probes.close();
    }

    @Test
    void shouldPrintReadyAndCloseCleanlyOnASignal() throws Exception
    {
        final Process process = probes.start();
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        process.toHandle().destroy();

        assertEquals("closed", out.readLine());
        assertEquals(0, exitStatus(process));
        assertFalse(new File(probes.aeronDir).exists());
    }

    @Test
    void shouldCloseCleanlyWhenItsParentProcessEnds() throws Exception
    {
        final Process process = probes.start("--stop-with-parent");
        final BufferedReader out = reader(process);
        assertEquals("ready probe 7", out.readLine());

        process.getOutputStream().close();

        assertEquals("closed", out.readLine());
        assertEquals(0, exitStatus(process));
    }

    @Test
    void shouldReportALowLimitOfOpenFilesAndStart() throws Exception
    {
        final Process process =
            probes.startBehind(List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh"), "--stop-with-parent");
        assertEquals("ready probe 7", reader(process).readLine());

        process.getOutputStream().close();

        final String errors = errorsOf(process);
        assertTrue(errors.contains("M0870 the limit of open files is 256, but the process may need 756"), errors);
    }

    @Test
    void shouldPrintItsSettingsWithoutStarting() throws Exception
    {
        final Process process = probes.start("--print-settings");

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
        final Process first = probes.start("--set", "node.host=::1");
        assertEquals("ready probe 7", reader(first).readLine());
        first.destroyForcibly().waitFor();
        assertEquals("ready probe 7", reader(probes.start("--set", "node.host=[::1]")).readLine());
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
        final Process process = probes.start("--set", "node.diskMin=1024g");

        assertTrue(errorsOf(process).startsWith("muster: M0111 the disk for " + probes.aeronDir + " has "));
        assertEquals(3, exitStatus(process));
    }

    @Test
    void shouldUseTheDirectoryOfAKilledProcessButNotOfARunningOne() throws Exception
    {
        final Process first = probes.start();
        assertEquals("ready probe 7", reader(first).readLine());
        assertEnds(3, "muster: M0112 the process " + first.pid() + " uses the directory " + probes.aeronDir);

        first.destroyForcibly().waitFor();
        assertEquals("ready probe 7", reader(probes.start()).readLine());
    }

    @Test
    void shouldReportTheReasonOfAFailedStart() throws Exception
    {
        final Process process = probes.start("--set", "probe.fails=start");

        assertTrue(errorsOf(process).startsWith("muster: M0199 java.lang.IllegalStateException: a bug at the start\n"));
        assertEquals(1, exitStatus(process));
    }

    @Test
    void shouldReportTheReasonOfAFailedAgentAndCloseCleanly() throws Exception
    {
        final Process process = probes.start("--set", "probe.fails=later");

        assertTrue(errorsOf(process).startsWith("muster: M0199 java.lang.IllegalStateException: a bug in an agent\n"));
        assertEquals(1, exitStatus(process));
        assertTrue(reader(process).lines().toList().contains("closed"));
    }

    @Test
    void shouldLogAFailureWithItsCodeAndStackTraceAsOneJsonObject() throws Exception
    {
        final Process process = probes.start("--set", "node.log=json", "--set", "probe.fails=start");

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
            probes.start("--set", "node.log=text", "--set", "probe.lines=20000", "--set", "probe.fails=start");

        assertEquals(1, exitStatus(process));

        final String line = errorsOf(process).lines().findFirst().orElseThrow();
        assertTrue(line.endsWith("Z WARN  [main] line 0\\nhint: none"), line);
        assertEquals("muster: line 0", LogFormat.toPlain(line));
    }

    private void assertEnds(final int status, final String line, final String... arguments) throws Exception
    {
        final Process process = probes.start(arguments);
        assertEquals(line, errorsOf(process).lines().findFirst().orElse(""));
        assertEquals(status, exitStatus(process));
    }
}
