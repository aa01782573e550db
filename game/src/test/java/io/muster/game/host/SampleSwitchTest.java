package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.codecs.SamplesListedEncoder;
import io.muster.game.DocumentCollection;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.jar.GameJar;
import io.muster.game.samples.HeroHall;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SampleSwitchTest
{
    private record Studio(String name, int seatsMax, Game newGame, List<DocumentCollection> collections)
        implements GameType
    {
    }

    private static final DocumentCollection NOTES = DocumentCollection.of("hall.notes", 8);

    private final GameType sample = new HeroHall.Type();
    private final GameType own = new Studio("poker", 2, null, List.of(NOTES));

    @Test
    void shouldDeclareNothingOfASampleBesideOwnGames()
    {
        final SampleSwitch samples = new SampleSwitch(List.of(own, sample), true);

        assertEquals(List.of(NOTES), declared(samples));
        assertTrue(samples.runs(own));
        assertFalse(samples.runs(sample));
    }

    @Test
    void shouldFollowTheMasterOnANodeWithoutOwnGames()
    {
        final SampleSwitch samples = new SampleSwitch(List.of(sample), true);
        assertEquals(List.of(), declared(samples));

        samples.on(listed(BooleanType.FALSE));
        assertEquals(sample.collections(), declared(samples));

        samples.on(listed(BooleanType.TRUE));
        assertEquals(List.of(), declared(samples));
        assertFalse(samples.runs(sample));
    }

    @Test
    void shouldHaveNoSampleWithMoreLeaderboardsThanItsDeclarationHolds()
    {
        GameJar.typesOnClassPath().forEach((type) -> assertTrue(type.leaderboards().size() <= 1, type.name()));
    }

    private static List<DocumentCollection> declared(final SampleSwitch samples)
    {
        return samples.declarations(GameType::collections);
    }

    private static SamplesListedDecoder listed(final BooleanType hasOwnGames)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        new SamplesListedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .hasOwnGames(hasOwnGames).samplesCount(0);
        return new SamplesListedDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
    }
}
