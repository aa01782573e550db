package io.muster.server.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.error.CodedException;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AlertSenderTest
{
    private final List<String> sent = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final ObjectNode state = JSON.createObjectNode();

    @TempDir
    private Path folder;
    private NodeAlerts own;
    private AlertSender sender;
    private boolean isAway;

    @BeforeEach
    void restart()
    {
        final AlertSettings settings = settingsOf(Map.of());
        settings.channels.put("a test", (notification) ->
        {
            if (isAway)
            {
                throw new IOException("away");
            }
            sent.add((notification.hasEnded() ? "-" : "+") + notification.name());
        });
        own = new NodeAlerts();
        sender = new AlertSender(settings, folder.resolve("alerts.json"), own, log::add);
    }

    @Test
    void shouldSendTheBeginningAndTheEndOnce()
    {
        run(5, AlertKind.DISK_LOW);
        assertEquals(List.of("+MusterDiskLow"), sent);

        run(600, AlertKind.DISK_LOW);
        run(55);
        assertEquals(List.of("+MusterDiskLow"), sent);
        run(600);
        assertEquals(List.of("+MusterDiskLow", "-MusterDiskLow"), sent);
    }

    @Test
    void shouldNotSendWhatLastsAMomentOrMendsItselfAfterAStart()
    {
        run(20, AlertKind.NO_LEADER, AlertKind.BACKUP_OLD);
        run(400, AlertKind.BACKUP_OLD);
        run(600);

        assertEquals(List.of(), sent);
    }

    @Test
    void shouldTurnAFlappingAlertIntoOneLongAlert()
    {
        for (int i = 0; i < 20; i++)
        {
            run(60, AlertKind.FULL);
            run(300);
        }
        assertEquals(List.of("+MusterFull", "-MusterFull", "+MusterFull"), sent);

        run(300);
        assertEquals("-MusterFull", sent.get(3));
    }

    @Test
    void shouldNeitherRepeatNorEndAnAlertAtARestart()
    {
        run(10, AlertKind.CERTIFICATE, AlertKind.BACKUP_FAILED);
        restart();
        run(600, AlertKind.CERTIFICATE);
        assertEquals(List.of("+MusterCertificate", "+MusterBackupFailed"), sent);

        own.set(AlertKind.BACKUP_FAILED, null);
        run(60, AlertKind.CERTIFICATE);
        assertEquals(List.of("+MusterCertificate", "+MusterBackupFailed", "-MusterBackupFailed"), sent);
    }

    @Test
    void shouldEndTheAlertOfAnOldBackupOnlyAfterAGoodOne()
    {
        run(1_000, AlertKind.BACKUP_OLD);
        restart();
        run(100);
        own.set(AlertKind.BACKUP_FAILED, "No space.");
        run(100);
        assertEquals(List.of("+MusterBackupOld"), sent);

        own.set(AlertKind.BACKUP_FAILED, null);
        run(60);
        assertEquals(List.of("+MusterBackupOld", "-MusterBackupOld"), sent);
    }

    @Test
    void shouldRepeatAFailedDeliveryAlsoAfterTheEndAndARestart()
    {
        isAway = true;
        run(100, AlertKind.DISK_LOW);
        run(100);
        assertEquals(1, log.size(), log::toString);
        restart();
        run(10);
        isAway = false;
        run(100);

        assertEquals(List.of("+MusterDiskLow", "-MusterDiskLow"), sent);
    }

    @Test
    void shouldLeaveNewAlertsToTheFirstServerAndKeepThoseOfANodeThatIsDown()
    {
        final ObjectNode first = state.putArray("processes").addObject().put("name", "master-0").put("kind", "master");
        first.putObject("status").put("healthy", true);
        run(100, AlertKind.DISK_LOW);
        assertEquals(List.of(), sent);

        first.put("state", "down").putObject("status");
        run(5, AlertKind.DISK_LOW);
        run(600);
        assertEquals(List.of("+MusterDiskLow"), sent);
    }

    @Test
    void shouldSendAlertsDespiteADamagedFile() throws IOException
    {
        Files.writeString(folder.resolve("alerts.json"), "{\"a test\": [{");
        run(5, AlertKind.DISK_LOW);

        assertEquals(List.of("+MusterDiskLow"), sent);
    }

    @Test
    void shouldKeepTheTextOfAGameFromBeingMarkupOrAMention()
    {
        final JsonNode body = AlertWebhook.bodyOf(new Notification("a", JSON.createObjectNode().put("name", "N")
            .put("text", "@everyone\r\n<!channel> [x](y)").put("advice", "*".repeat(5_000)), false));

        assertEquals("Alert on a: @everyone <!channel> [x](y)", body.path("title").asText());
        assertTrue(body.path("text").asText().startsWith("Alert on a: @\u200beveryone &lt;!channel&gt; [x](y)\nN: *"));
        assertTrue(body.path("content").asText().startsWith("Alert on a: @\u200beveryone \\<!channel\\> \\[x\\](y)\n"));
        assertTrue(body.path("content").asText().length() <= 2_000);
        assertEquals("{\"parse\":[]}", body.path("allowed_mentions").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = { "hooks.example/SECRET", "ftp://hooks.example/SECRET", "https://hooks.example/a SECRET" })
    void shouldRefuseAMalformedAddressWithoutShowingIt(final String url)
    {
        final CodedException refusal =
            assertThrows(CodedException.class, () -> settingsOf(Map.of("server.alertWebhook", url)));

        assertFalse(refusal.report().contains("SECRET"), refusal::report);
    }

    @Test
    void shouldRefuseMailWithoutAServerOrAnAddress()
    {
        assertThrows(CodedException.class, () -> settingsOf(Map.of("server.alertMail", "a@example.com")));
        assertThrows(CodedException.class, () -> settingsOf(Map.of("server.alertMail", "a", "mail.url", "print")));
        assertEquals(List.of("a@example.com", "b@example.com"), List.copyOf(settingsOf(
            Map.of("server.alertMail", "a@example.com, b@example.com", "mail.url", "print")).channels.keySet()));
    }

    private static AlertSettings settingsOf(final Map<String, String> values)
    {
        final Settings settings = Settings.of(null, values);
        return new AlertSettings(settings, () -> settings);
    }

    /** Runs the checks of some time in the server of master-1, while master-0 has some alerts. */
    private void run(final int seconds, final AlertKind... raised)
    {
        state.putArray("alerts");
        for (final AlertKind kind : raised)
        {
            state.withArrayProperty("alerts").addObject()
                .put("name", kind.rule).put("target", "master-0").put("text", kind.name()).put("advice", "");
        }
        for (long ms = 0; ms < 1_000L * seconds; ms += AlertSender.CHECK_MS)
        {
            sender.check("a", "master-1", state);
        }
    }
}
