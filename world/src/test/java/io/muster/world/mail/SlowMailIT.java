package io.muster.world.mail;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("nodes")
@Tag("clusterless")
class SlowMailIT
{
    @Test
    void shouldWaitLongerForAConfirmationThanForOtherReplies() throws Exception
    {
        try (ScriptedMailServer server = new ScriptedMailServer(); SmtpClient client = new SmtpClient(server.settings))
        {
            server.confirmsAfterMs = 12_000;

            assertEquals(
                Optional.empty(), client.send(client.messageOf("ada@example.org", new MailText("Code", "1"), false)));
            assertEquals(1, server.messageIds.size());
        }
    }
}
