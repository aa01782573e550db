package io.muster.client;

import io.muster.codecs.BooleanType;
import io.muster.codecs.OutagesEncoder;
import org.junit.jupiter.api.Test;

import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OutageTest
{
    @Test
    void shouldFollowTheOutagesThatTheSessionNodeReports()
    {
        try (PlayerFixture fixture = new PlayerFixture())
        {
            fixture.joinArena();

            report(fixture, BooleanType.TRUE);
            fixture.await(() -> !fixture.player.outages().isEmpty());
            assertEquals(Set.of(Outage.GAME_NODE_SILENT, Outage.WORLD_AWAY), fixture.player.outages());

            report(fixture, BooleanType.FALSE);
            fixture.await(() -> fixture.player.outages().isEmpty());
        }
    }

    private static void report(final PlayerFixture fixture, final BooleanType isAway)
    {
        fixture.send((buffer, header) -> new OutagesEncoder().wrapAndApplyHeader(buffer, 0, header)
            .isGameNodeSilent(isAway).isWorldAway(isAway)
            .isGamePaused(BooleanType.FALSE).isStoreAway(BooleanType.FALSE).limit());
    }
}
