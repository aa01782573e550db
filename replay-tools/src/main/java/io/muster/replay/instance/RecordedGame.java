package io.muster.replay.instance;

import io.muster.codecs.GameBegunDecoder;
import io.muster.codecs.GameStateDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.game.GameType;
import io.muster.node.capture.CaptureReader;

import java.util.Collection;

/**
 * The game that the beginning or a state of a journal names.
 *
 * @param version {@link Keyword#NONE} for a game on the class path, and in a journal of an earlier release.
 */
record RecordedGame(String name, long version, int seatsMax)
{
    static final RecordedGame UNKNOWN = new RecordedGame("", Keyword.NONE, 0);

    /** Reads the present message, for which {@link JournalTicks#isStart} holds. */
    static RecordedGame of(final CaptureReader reader)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reader.buffer(), reader.offset());
        final boolean hasVersion = header.version() >= GameBegunDecoder.versionSinceVersion();
        if (header.templateId() == GameBegunDecoder.TEMPLATE_ID)
        {
            final GameBegunDecoder begun =
                new GameBegunDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header);
            return new RecordedGame(begun.gameType(), hasVersion ? begun.version() : Keyword.NONE, begun.seatsMax());
        }
        final GameStateDecoder state =
            new GameStateDecoder().wrapAndApplyHeader(reader.buffer(), reader.offset(), header);
        return new RecordedGame(state.gameType(), hasVersion ? state.version() : Keyword.NONE, state.seatsMax());
    }

    /** Returns the name of the version, or null if there is none. */
    String versionName()
    {
        return version == Keyword.NONE ? null : Keyword.text(version);
    }

    /** Returns the type of this game among some types, or null. */
    GameType typeIn(final Collection<GameType> types)
    {
        return types.stream().filter((it) -> it.name().equals(name)).findFirst().orElse(null);
    }
}
