package io.muster.master;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MasterSettingsTest
{
    @Test
    void shouldHaveConsistentDefaults()
    {
        final Settings settings = Settings.of(null, Map.of());
        final MasterSettings master = new MasterSettings(settings);
        settings.validate();

        assertTrue(master.isWitnessRequired);
        assertEquals(1, master.fileSyncLevel);
        assertArrayEquals(new int[]{ 1, 2 }, master.peerIds());
        assertTrue(settings.toText().contains("master.leaderTimeout = 500ms"), settings.toText());
    }

    @Test
    void shouldAcceptStrictWithoutListingItAndRefuseToTurnItOff()
    {
        final Settings settings = Settings.of(null, Map.of("master.strict", "true"));
        new MasterSettings(settings);
        settings.validate();

        assertEquals(-1, settings.toText().indexOf("master.strict"));
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.strict", "false"));
    }

    @Test
    void shouldRefuseInconsistentTimes()
    {
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.leaderTimeout", "100ms"));
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.canvassTimeout", "900ms"));
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.logTerm", "3m"));
    }

    @Test
    void shouldRefuseAWitnessWithoutASecondReplica()
    {
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.members", "0=127.0.0.1:20000"));
    }

    @Test
    void shouldRefuseAnUnknownMember()
    {
        assertEquals(ErrorCode.SETTING_MALFORMED, refusal("master.memberId", "3"));
    }

    @Test
    void shouldRefuseLimitsThatExceedTheMemory()
    {
        assertEquals(ErrorCode.SETTINGS_CONTRADICT, refusal("master.instancesMax", "67108864"));
    }

    private static ErrorCode refusal(final String name, final String value)
    {
        return assertThrows(
            CodedException.class, () -> new MasterSettings(Settings.of(null, Map.of(name, value)))).error();
    }
}
