package io.muster.server.front;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FrontNodeTest
{
    @ParameterizedTest
    @CsvSource({
        "front.gameId, 11", "front.gameStatusPort, 8081", "front.gameStatusPort, 7000", "front.gameEventPort, 9001",
        "front.gamePlayPort, 9001", "front.gameCaptureDir, captures/./session/" })
    void shouldNameTheSettingThatTheGameNodeCannotShare(final String name, final String value)
    {
        final Settings settings = Settings.of(null, Map.of(name, value, "node.id", "11", "node.statusPort", "8081",
            "session.tcpPort", "7000", "node.playPort", "9001", "capture.dir", "captures/session"));

        final CodedException refusal = assertThrows(CodedException.class, () -> new FrontNode(settings));

        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal.error());
        assertTrue(refusal.getMessage().contains(name), refusal::getMessage);
    }

    @Test
    void shouldNotStartWithoutTheIdOfItsGameNode()
    {
        try (FrontNode node = new FrontNode(Settings.of(null, Map.of())))
        {
            assertTrue(assertThrows(CodedException.class, () -> node.start((failure) -> {})).getMessage()
                .contains("front.gameId must be given"));
        }
    }
}
