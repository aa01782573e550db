package io.muster.master.conversion;

import io.muster.master.engine.settings.FeatureLevel;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PeerReleasesTest
{
    private final PeerReleases releases = new PeerReleases(new int[]{ 1, 2, 3, 4 });

    @Test
    void shouldConvertOnlyWithAMajorityOfThisRelease()
    {
        releases.onMessage(1, FeatureLevel.NEWEST);
        assertFalse(releases.checkConversion(6));

        releases.onMessage(4, FeatureLevel.NEWEST);
        assertTrue(releases.checkConversion(6));
        assertTrue(new PeerReleases(new int[0]).checkConversion(6), "a single master is its majority");
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 4, 6, 7 })
    void shouldRefuseWhileAnEarlierReleaseRuns(final int version)
    {
        releases.onMessage(1, FeatureLevel.NEWEST);
        releases.onMessage(2, FeatureLevel.NEWEST);
        releases.onMessage(3, version);

        final CodedException refusal = assertThrows(CodedException.class, () -> releases.checkConversion(4));

        assertEquals(ErrorCode.CLUSTER_TOO_OLD, refusal.error());
        assertTrue(refusal.getMessage().endsWith("finalize on 0.5, or stop everything"), refusal::getMessage);
    }
}
