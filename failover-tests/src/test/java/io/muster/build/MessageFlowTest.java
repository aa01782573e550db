package io.muster.build;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The schema names the sender and the receiver of each message. Only the sender may encode it, only the receiver may
 * decode it, and both must.
 */
class MessageFlowTest
{
    private static final MessageFlow FLOW = new MessageFlow(SourceTree.ofBuild());

    @Test
    void shouldUseCodecsOnlyAsTheSchemaSays()
    {
        assertEquals("", String.join("\n", FLOW.violations()));
    }

    @Test
    void shouldSendAndReceiveEveryMessage()
    {
        assertEquals("", String.join("\n", FLOW.unusedCodecs()), "codecs without a use");
    }

    /**
     * Checks, printers and limits are generated: a new message needs only a class that sends it and one that receives.
     */
    @Test
    void shouldNeedOneEncoderAndOneHandlerPerMessage()
    {
        final SourceTree tree = SourceTree.ofBuild();

        assertEquals(
            List.of(
                "game/src/main/java/io/muster/game/instance/SeatPackets.java",
                "session/src/main/java/io/muster/session/backend/GameNodePublisher.java"),
            tree.mainSources().stream()
                .filter((file) -> Pattern.compile("DetachSeat(En|De)coder").matcher(SourceTree.text(file)).find())
                .map(tree::name).sorted().toList());
    }
}
