package io.muster.master.engine.match;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.RosterRecordDecoder;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.TableDefinition;

/** The fields of the players of matches. */
final class RosterFields
{
    static final TableDefinition ROSTERS =
        new TableDefinition("rosters", RosterRecordDecoder.TEMPLATE_ID, RosterRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.USERS_MAX)
            .recordBytes(72)
            .firstLevel(4);
    static final Field ID = ROSTERS.id("id", RosterRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    static final Field INSTANCE = ROSTERS.number("instance", RosterRecordDecoder.instanceIdEncodingOffset(), Long.BYTES,
        IndexDefinition.Kind.GROUP);
    static final Field USER = ROSTERS.number("user", RosterRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    /** The rating key of a visitor, or the id of an account. */
    private static final Field RATING_KEY =
        ROSTERS.internal("rating-key", RosterRecordDecoder.ratingKeyEncodingOffset(),
        Long.BYTES);
    static final Field SEAT = ROSTERS.number("seat", RosterRecordDecoder.seatEncodingOffset(), Byte.BYTES);
    static final Field TEAM = ROSTERS.number("team", RosterRecordDecoder.teamEncodingOffset(), Byte.BYTES);
    static final Field RULE_TEAM = ROSTERS.internal("rule-team", RosterRecordDecoder.ruleTeamEncodingOffset(),
        Byte.BYTES);
    static final Field HAS_LEFT = ROSTERS.flag("left", RosterRecordDecoder.hasLeftEncodingOffset());
    private static final Field IS_ACCOUNT =
        ROSTERS.internal("is-account", RosterRecordDecoder.reservedEncodingOffset(), Short.BYTES);
    static final Field CLIENT_TAG =
        ROSTERS.internal("client-tag", RosterRecordDecoder.reservedEncodingOffset() + Short.BYTES, Short.BYTES);

    /** The seat of a player that the game has declined. */
    static final int NO_SEAT = 253;
    /** Upper limit of the rows of one match, which a result must be able to count. */
    static final int PLAYERS_MAX = 254;

    private RosterFields()
    {
    }

    /** Sets the owner of a player's ratings. */
    static void putOwner(final Slab rosters, final int row, final long ratingKey, final long accountId)
    {
        rosters.put(row, RATING_KEY, accountId == 0 ? ratingKey : accountId);
        rosters.put(row, IS_ACCOUNT, accountId == 0 ? 0 : 1);
    }

    /** True if two rows are of one player, which may have logged in anew under the same name or account. */
    static boolean isSamePlayer(final Slab rosters, final int row, final int other)
    {
        return rosters.get(row, USER) == rosters.get(other, USER) || rosters.get(row, RATING_KEY) != 0 &&
            rosters.get(row, RATING_KEY) == rosters.get(other, RATING_KEY) &&
            rosters.get(row, IS_ACCOUNT) == rosters.get(other, IS_ACCOUNT);
    }

    static long ratingKey(final Slab rosters, final int row)
    {
        return rosters.get(row, IS_ACCOUNT) == 0 ? rosters.get(row, RATING_KEY) : 0;
    }

    static long accountId(final Slab rosters, final int row)
    {
        return rosters.get(row, IS_ACCOUNT) == 0 ? 0 : rosters.get(row, RATING_KEY);
    }
}
