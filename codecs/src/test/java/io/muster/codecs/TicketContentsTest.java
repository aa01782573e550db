package io.muster.codecs;

import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TicketContents;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TicketContentsTest
{
    private final TicketContents contents = new TicketContents();

    @Test
    void shouldSeparateTheJoinDataFromTheAttributes()
    {
        final byte[] joinData = { 1, 2, 3 };

        contents.read(new PlayerAttributes().string("role", "tank").joinData(joinData).encode());

        assertEquals(new UnsafeBuffer(joinData), contents.joinData());
        assertEquals(new PlayerAttributes().string("role", "tank").encode(), contents.attributes());
    }

    @Test
    void shouldTakeAttributesThatFillTheWholeMessage()
    {
        final int room = PlayerAttributes.BYTES_MAX + TicketAttributesEncoder.joinDataHeaderLength() -
            new PlayerAttributes().string("a", "").encode().capacity();
        final PlayerAttributes attributes = new PlayerAttributes().string("a", "x".repeat(room));
        final DirectBuffer message = attributes.encode();

        contents.read(message);

        assertEquals(PlayerAttributes.BYTES_MAX, message.capacity());
        assertTrue(FRAMES.isWhole(message, 0, message.capacity()));
        assertEquals(message, contents.attributes());
        assertEquals(0, contents.joinData().capacity());
        assertThrows(IllegalArgumentException.class, () -> attributes.joinData(new byte[1]).encode());
        assertThrows(IllegalArgumentException.class, () -> new PlayerAttributes().joinData(new byte[257]));
    }

    @Test
    void shouldPassNothingOfAMalformedMessageOn()
    {
        final DirectBuffer message = new PlayerAttributes().number("skill", 1).joinData(new byte[9]).encode();
        contents.read(message);

        contents.read(new UnsafeBuffer(message, 0, message.capacity() - 1));

        assertEquals(0, contents.attributes().capacity());
        assertEquals(0, contents.joinData().capacity());
    }
}
