package io.muster.replay.capture;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.NodeKind;
import io.muster.node.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class RecentMessagesTest
{
    private static final long USER = 7;

    @TempDir
    private Path folder;
    private long startMs = 1_700_000_000_000L;

    /** Writes one file, whose messages all have different times. */
    private void write(final String node, final int messages)
    {
        try (GeneratedCapture capture = new GeneratedCapture(folder.resolve(node), NodeKind.SESSION, 1, startMs++))
        {
            for (int i = 0; i < messages; i++)
            {
                Await.delay(2);
                capture.welcome(1, USER);
            }
        }
    }

    private JsonNode story(final String... nodes)
    {
        final RecentMessages messages = new RecentMessages();
        for (final String node : nodes)
        {
            messages.readUser(folder.resolve(node), USER);
        }
        return messages.toJson();
    }

    @Test
    void shouldBeginAfterTheFilesThatAreNotRead()
    {
        write("quiet", 1);
        write("busy", 1);
        write("busy", 1);
        final JsonNode whole = story("quiet", "busy");
        write("busy", 1);
        final JsonNode cut = story("quiet", "busy");

        assertEquals(whole.at("/events/2/timeMs"), whole.get("sinceMs"));
        assertEquals(3, cut.get("events").size());
        assertEquals(cut.at("/events/1/timeMs"), cut.get("sinceMs"));
        assertFalse(story().has("sinceMs"));
    }

    @Test
    void shouldBeginAtTheOldestEventOfAFullList()
    {
        write("busy", 33);
        final JsonNode story = story("busy");

        assertEquals(story.at("/events/29/timeMs"), story.get("sinceMs"));
    }
}
