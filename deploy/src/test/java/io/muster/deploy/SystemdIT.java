package io.muster.deploy;

import io.muster.operations.local.ProcessKind;
import io.muster.operations.local.ServerPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("packages")
@Tag("clusterless")
class SystemdIT
{
    private static final String INSTALLED = "/opt/muster/current/";
    private static final String SHARED = ".d/10-shared.conf";
    private static final String BACKUP = "systemd/muster-backup.service";
    /** Tenths, on the scale of systemd from 0 (fully restricted) to 10. */
    private static final int EXPOSURE_MAX = 20;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("units")
    @ValueSource(strings = { "backup", "server", "front@", "joined" })
    void shouldHaveAValidAndRestrictedUnit(final String name) throws IOException
    {
        Execution.assumeInstalled("systemd-analyze");
        final Path current = Files.createSymbolicLink(folder.resolve("current"), Archive.ROOT);
        final String file = "muster-" + name + ".service";
        Execution.of("cp", "-R", Archive.path("systemd/" + file + ".d"), folder.toString()).requireSuccess();
        final String unit = Files.writeString(
            folder.resolve(file), Archive.text("systemd/" + file).replace(INSTALLED, current + "/")).toString();

        final Execution verify = name.equals("backup") ?
            Execution.of("systemd-analyze", "verify", unit, copyOf("muster-backup.timer")) :
            Execution.of("systemd-analyze", "verify", unit);
        Files.delete(current);

        verify.requireSuccess();
        // An unknown key is only a warning. Other warnings are about the units of this machine.
        assertFalse(verify.err().contains("muster-"), verify.err());
        Execution.of("systemd-analyze", "security", "--offline=true", "--threshold=" + EXPOSURE_MAX, unit)
            .requireSuccess();
    }

    private String copyOf(final String file) throws IOException
    {
        return Files.writeString(folder.resolve(file), Archive.text("systemd/" + file)).toString();
    }

    @ParameterizedTest
    @MethodSource("units")
    void shouldHaveCommandsThatTheProgramsAccept(final String name) throws IOException
    {
        Execution.assumeInstalled("openssl");
        final String file = "systemd/muster-" + name + ".service";
        final String unit = (Archive.text(file) + Archive.text(file + SHARED)).replace("%i", "1");
        final Map<String, String> environment = words(unit, "Environment").stream()
            .map((word) -> word.replace("/etc/muster", Archive.path("conf")).split("=", 2))
            .collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]));
        final List<String> start = words(unit, "ExecStart");

        final PackagedProcess process = PackagedProcess.of(environment, start.subList(1, start.size()));

        assertEquals(List.of(INSTALLED + "muster-service", name.replace("@", "")), start.subList(0, 2));
        if (!process.isAdmin())
        {
            process.checkStopHook(words(unit, "ExecStop"), "-" + INSTALLED + "muster",
                Long.parseLong(words(unit, "TimeoutStopSec").get(0)));
            process.checkKnownTo(PackagedProcess.of(Map.of(), List.of("admin")), "1");
            assertEquals("compact", process.settings().get("node.threads"));
        }
        Execution.of(Archive.path("muster-secrets"), folder.toString()).requireSuccess();
        final Path state = Path.of("/var/lib", words(unit, "StateDirectory").get(0));
        process.mountedPaths().stream().filter((path) -> !path.startsWith(state))
            .forEach((path) -> assertTrue(Files.exists(folder.resolve(path.getFileName())), "no secret " + path));
    }

    @ParameterizedTest
    @ValueSource(strings = { "server", "game@", "front@", "joined" })
    void shouldLetAUnitIsolateEngineServersAndOutliveThem(final String name) throws IOException
    {
        final String shared = Archive.text("systemd/muster-" + name + ".service" + SHARED);

        assertTrue(words(shared, "SystemCallFilter")
            .containsAll(List.of("landlock_create_ruleset", "landlock_add_rule", "landlock_restrict_self")));
        assertEquals(List.of("continue"), words(shared, "OOMPolicy"));
    }

    @Test
    void shouldGiveAFrontNodeTheIdsPortsAndFilesOfBothNodes() throws IOException
    {
        final Map<String, String> number = Map.of("MUSTER_NUMBER", "1");
        final String unit = Archive.text("systemd/muster-front@.service");
        final PackagedProcess front = PackagedProcess.of(number, words(unit, "ExecStart").subList(1, 2));
        final Map<String, String> game = PackagedProcess.of(number, List.of("game")).settings();

        assertTrue(front.settings().entrySet()
            .containsAll(PackagedProcess.of(number, List.of("session")).settings().entrySet().stream()
                .filter((setting) -> !setting.getKey().equals("node.aeronDir")).toList()));
        Map.of("front.gameId", "node.id", "front.gameStatusPort", "node.statusPort", "front.gameCaptureDir",
            "capture.dir", "game.spoolDir", "game.spoolDir")
            .forEach((name, ofGame) -> assertEquals(game.get(ofGame), front.settings().get(name), name));
        front.checkStopHook(words(unit, "ExecStop"), "-" + INSTALLED + "muster",
            Long.parseLong(words(unit, "TimeoutStopSec").get(0)));
    }

    @Test
    void shouldHaveAServerCommandAndSettingsThatTheProgramAccepts() throws IOException
    {
        final String unit = Archive.text("systemd/muster-server.service");
        Files.createFile(folder.resolve("game.jar"));

        final String printed = Execution.of(Stream.concat(words(unit, "ExecStart").stream(),
            Stream.of("--print-settings")).map((word) -> word.replace(INSTALLED, Archive.ROOT + "/")
            .replace("/etc/muster", Archive.path("conf")).replace("$MUSTER_PROJECT", folder.toString()))
            .toArray(String[]::new)).requireSuccess();

        assertTrue(printed.contains("session.webSocketPort = 443 "), printed);
        assertTrue(Long.parseLong(words(unit, "TimeoutStopSec").get(0)) > ServerPlan.STOP_S);
    }

    @Test
    void shouldBackUpTheNodesOfTheMachineForTheWebConsole() throws IOException
    {
        final Map<String, String> number = Map.of("MUSTER_NUMBER", "1");
        final String dropIns = Archive.text(BACKUP + SHARED) + Archive.text(BACKUP + ".d/20-oneshot.conf");
        final Path state = Path.of("/var/lib", words(dropIns, "StateDirectory").get(0));

        backup().checkDirectories(
            PackagedProcess.of(number, List.of("world")), PackagedProcess.of(Map.of(), List.of("admin")));
        backup().checkRatings(PackagedProcess.of(number, List.of("match")));
        assertEquals(INSTALLED + "muster-backup", backup().command().get(0));
        assertTrue(Path.of(backup().option("--to")).startsWith(state), "the only directory that a unit may write");
        assertEquals(List.of("exec", "oneshot"), words(dropIns, "Type"));
        assertEquals(List.of("hourly"), words(Archive.text("systemd/muster-backup.timer"), "OnCalendar"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "reboot", "soft-reboot", "poweroff" })
    void shouldGiveAShutdownTheTimeToStopAllUnitsInTurn(final String target) throws IOException
    {
        long stopS = 0;
        for (final String name : units().toList())
        {
            final String unit = Archive.text("systemd/muster-" + name + ".service");
            stopS += Long.parseLong(words(unit, "TimeoutStopSec").get(0));
        }

        final String dropIn = Archive.text("systemd/" + target + ".target.d/10-muster-drain.conf");

        assertTrue(Long.parseLong(words(dropIn, "JobTimeoutSec").get(0)) > stopS, "the units need " + stopS + " s");
    }

    static PackagedBackup backup() throws IOException
    {
        return new PackagedBackup(words(Archive.text(BACKUP), "ExecStart"));
    }

    private static List<String> words(final String unit, final String key)
    {
        return unit.lines().filter((line) -> line.startsWith(key + "="))
            .flatMap((line) -> Stream.of(line.substring(key.length() + 1).split(" "))).toList();
    }

    static Stream<String> units()
    {
        return Stream.concat(Stream.of(ProcessKind.values()).map((kind) -> kind.word() + "@"), Stream.of("admin"));
    }
}
