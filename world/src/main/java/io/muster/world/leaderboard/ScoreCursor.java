package io.muster.world.leaderboard;

import io.muster.codecs.RefusalCode;
import io.muster.world.link.ReadRefusal;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A place behind an entry. The master continues behind the values, so that no entry is repeated or skipped because
 * others move. The store continues behind the rank, which is final there.
 */
record ScoreCursor(int season, int rank, long value, int subValue, long sequence)
{
    private static final int BYTES = 3 * Integer.BYTES + 2 * Long.BYTES;

    /** Returns the place before the first entry. @param season 0 for the one that runs. */
    static ScoreCursor first(final int season)
    {
        return new ScoreCursor(season, 0, 0, 0, 0);
    }

    static ScoreCursor after(final int season, final ScoreEntry entry)
    {
        return new ScoreCursor(season, entry.rank(), entry.value(), entry.subValue(), entry.sequence());
    }

    /** @throws ReadRefusal SCORE_CURSOR_INVALID if the text is neither empty nor a cursor of the season. */
    static ScoreCursor parse(final int season, final String text)
    {
        if (text.isEmpty())
        {
            return first(season);
        }
        if (text.matches("[0-9a-f]{" + 2 * BYTES + "}"))
        {
            final ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(text));
            final ScoreCursor cursor =
                new ScoreCursor(bytes.getInt(), bytes.getInt(), bytes.getLong(), bytes.getInt(), bytes.getLong());
            if (cursor.season > 0 && cursor.rank > 0 && (season == 0 || season == cursor.season))
            {
                return cursor;
            }
        }
        throw new ReadRefusal(RefusalCode.SCORE_CURSOR_INVALID);
    }

    String text()
    {
        return HexFormat.of().formatHex(ByteBuffer.allocate(BYTES)
            .putInt(season).putInt(rank).putLong(value).putInt(subValue).putLong(sequence).array());
    }
}
