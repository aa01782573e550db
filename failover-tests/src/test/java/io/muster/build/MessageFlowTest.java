package io.muster.build;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The schema names the sender and the receiver of each message. Only the sender may encode it, only the receiver may
 * decode it, and both must.
 */
class MessageFlowTest
{
    private final MessageFlow flow = new MessageFlow(SourceTree.ofBuild());

    @Test
    void shouldUseCodecsOnlyAsTheSchemaSays()
    {
        assertEquals("", String.join("\n", flow.violations()));
    }

    @Test
    void shouldSendAndReceiveEveryMessage()
    {
        assertEquals("", String.join("\n", flow.unusedCodecs()), "codecs without a use");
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
                .filter((file) -> SourceTree.text(file).matches("(?s).*DetachSeat(En|De)coder.*"))
                .map(tree::name).sorted().toList());
    }
}
