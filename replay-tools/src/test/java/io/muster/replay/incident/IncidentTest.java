package io.muster.replay.incident;

import io.muster.node.error.CodedException;
import io.muster.replay.incident.Incident.ReplayResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * An example of a test for an incident. This one was found in a cluster's log with {@code ./muster replay DIR --until
 * code=INSTANCE_FULL}, and extracted with {@code ./muster replay extract DIR --around POS --before 40 --after 5}.
 */
class IncidentTest
{
    private static final String FILE = "/releases/85d26fa/full-instance.muster";
    /** Position after the refusal. */
    private static final long POSITION = 15_200;

    @TempDir
    private Path folder;

    private static byte[] bytes() throws IOException
    {
        try (InputStream stream = IncidentTest.class.getResourceAsStream(FILE))
        {
            return stream.readAllBytes();
        }
    }

    private static Incident incident() throws IOException
    {
        return Incident.read(new ByteArrayInputStream(bytes()), FILE);
    }

    @Test
    void shouldLeaveTheUserWithoutASeatInAFullInstance() throws IOException
    {
        final ReplayResult after = incident().replayTo(POSITION);

        assertEquals(2, after.records().all("users", "instance=6").size());
        assertEquals("seatless", after.records().user("bot-1-6").orElseThrow().path("state").asText());
        assertEquals(POSITION, after.position());
    }

    @Test
    void shouldReachTheRecordedState() throws IOException
    {
        final ReplayResult end = incident().replay();

        assertEquals(end.recordedDigest(), end.digest(),
            "Never record the incident again. Put the change of the master behind the next feature level.");
    }

    @Test
    void shouldReadWhatItHasWritten() throws IOException
    {
        final Path file = folder.resolve("again.muster");
        final Incident incident = incident();
        incident.write(file);

        assertEquals(incident.replay().digest(), Incident.read(file).replay().digest());
        assertEquals(incident.entries().size(), Incident.read(file).entries().size());
    }

    @Test
    void shouldRefuseACorruptFile() throws IOException
    {
        final byte[] whole = bytes();
        // The first ten bytes are the header of gzip, which ignores most of it.
        for (int i = 10; i < whole.length; i += 7)
        {
            final int at = i;
            final byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            assertTrue(isRefusedOrTheSame(flipped), () -> "a flipped bit in byte " + at);
            final byte[] cut = Arrays.copyOf(whole, i);
            assertThrows(CodedException.class, () -> Incident.read(new ByteArrayInputStream(cut), "it"));
        }
        final Path text = Files.writeString(folder.resolve("text"), "no incident");
        assertTrue(assertThrows(CodedException.class, () -> Incident.read(text)).getMessage().startsWith("M0237"));
        assertThrows(CodedException.class, () -> Incident.read(folder.resolve("nothing")));
    }

    /** Different compressed bytes can have the same content: a repetition may be copied from another offset. */
    private static boolean isRefusedOrTheSame(final byte[] flipped) throws IOException
    {
        try
        {
            return Incident.read(new ByteArrayInputStream(flipped), "it").replay().digest() ==
                incident().replay().digest();
        }
        catch (final CodedException refused)
        {
            return true;
        }
    }
}
