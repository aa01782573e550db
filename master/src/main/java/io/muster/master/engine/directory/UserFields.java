package io.muster.master.engine.directory;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.UserRecordDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.table.TableDefinition;

import java.util.List;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.UNIQUE_TEXT;

/** The definition of the table of users. */
public final class UserFields
{
    /** The table. */
    public static final TableDefinition USERS =
        new TableDefinition("users", UserRecordDecoder.TEMPLATE_ID, UserRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.USERS_MAX)
            .recordBytes(256)
            .recordBytes(278, FeatureLevel.WORLD)
            .firstLevel(4);

    /** The id, which is never reused. */
    public static final Field ID = USERS.id("id", UserRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    /** The name, unique among existing users. */
    public static final Field NAME = USERS.text(
        "name", UserRecordDecoder.nameEncodingOffset(), UserRecordDecoder.nameEncodingLength(), UNIQUE_TEXT);
    /** The session node's id, or a negative number while the user is detached. */
    public static final Field NODE =
        USERS.number("node", UserRecordDecoder.nodeIdEncodingOffset(), Integer.BYTES, GROUP);
    /** The instance where the user has a seat. */
    public static final Field INSTANCE =
        USERS.number("instance", UserRecordDecoder.instanceIdEncodingOffset(), Long.BYTES, GROUP);
    /** The number of the user's seat, from 0; undefined without an instance. */
    public static final Field SEAT = USERS.number("seat", UserRecordDecoder.seatEncodingOffset(), Byte.BYTES);
    /** The UserState. */
    public static final Field STATE = USERS.words(
        "state", UserRecordDecoder.stateEncodingOffset(), List.of("seatless", "offered", "accepted", "seated"));
    /** The detach time by the log's clock; 0 while the user is attached. */
    public static final Field DETACHED_MS =
        USERS.number("detached-ms", UserRecordDecoder.detachedMsEncodingOffset(), Long.BYTES);
    /** The account, or 0 for a visitor. */
    public static final Field ACCOUNT =
        USERS.number("account", UserRecordDecoder.accountIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);
    /** A random number in the keys of the user. */
    public static final Field KEY_GENERATION =
        USERS.internal("key-gen", UserRecordDecoder.keyGenerationEncodingOffset(), Long.BYTES);

    static final Field NAME_KEY_HIGH =
        USERS.internal("name-key-high", UserRecordDecoder.nameKeyHighEncodingOffset(), Long.BYTES);
    static final Field NAME_KEY_LOW =
        USERS.internal("name-key-low", UserRecordDecoder.nameKeyLowEncodingOffset(), Long.BYTES);
    /** Both numbers as a text of 16 bytes. Names with the same key are the same name. */
    static final Field NAME_KEY =
        USERS.internal("name-key", UserRecordDecoder.nameKeyHighEncodingOffset(), 2 * Long.BYTES, UNIQUE_TEXT);
    /** The operation that drained the session node of a detached user, or 0. */
    public static final Field MOVED_BY =
        USERS.internal("moved-by", UserRecordDecoder.movedByEncodingOffset(), Long.BYTES);
    static final Field CREATES_UNTIL_MS =
        USERS.internal("creates-until", UserRecordDecoder.createsUntilMsEncodingOffset(), Long.BYTES);
    public static final Field CLIENT = USERS.internal("client", UserRecordDecoder.clientIdEncodingOffset(), Long.BYTES);
    static final Field CONNECTION =
        USERS.internal("connection", UserRecordDecoder.connectionIdEncodingOffset(), Long.BYTES);
    static final Field REQUEST_SEQ =
        USERS.internal("request-seq", UserRecordDecoder.requestSeqEncodingOffset(), Long.BYTES);
    /** The number of the user's latest event. */
    public static final Field EVENT_SEQ =
        USERS.internal("event-seq", UserRecordDecoder.eventSeqEncodingOffset(), Long.BYTES);
    static final Field ATTACHMENT =
        USERS.internal("attachment", UserRecordDecoder.attachmentEncodingOffset(), Integer.BYTES);
    /** The kind of the latest reply that the user has not acknowledged. */
    public static final Field REPLY_KIND =
        USERS.internal("reply-kind", UserRecordDecoder.replyKindEncodingOffset(), Byte.BYTES);
    static final Field REPLY_SEQ = USERS.internal("reply-seq", UserRecordDecoder.replySeqEncodingOffset(), Long.BYTES);
    /** The instance of that reply. */
    public static final Field REPLY_INSTANCE =
        USERS.internal("reply-inst", UserRecordDecoder.replyInstanceIdEncodingOffset(), Long.BYTES);
    /** The lower half of its event number. */
    public static final Field REPLY_EVENT =
        USERS.internal("reply-event", UserRecordDecoder.replyNodeIdEncodingOffset(), Integer.BYTES);
    /** The game type of the granted seat. */
    public static final Field REPLY_TYPE =
        USERS.internal("reply-type", UserRecordDecoder.replyGameTypeEncodingOffset(), Short.BYTES);
    /** A tag of the latest OfferSeat, or 0. It takes unused bytes, since a longer record would need more memory. */
    static final Field OFFER_TAG =
        USERS.internal("offer-tag", UserRecordDecoder.replyGameTypeEncodingOffset() + Short.BYTES, Short.BYTES);
    /** The reason of a refusal, or the granted seat. */
    public static final Field REPLY_CODE =
        USERS.internal("reply-code", UserRecordDecoder.replyCodeEncodingOffset(), Short.BYTES);
    public static final Field REPLY_SEAT =
        USERS.internal("reply-seat", UserRecordDecoder.replySeatEncodingOffset(), Byte.BYTES);
    /** The number of seats of the instance. */
    public static final Field REPLY_SEATS_MAX =
        USERS.internal("reply-seats", UserRecordDecoder.replySeatsMaxEncodingOffset(), Byte.BYTES);
    static final Field FACT_SEQ = USERS.internal("fact-seq", UserRecordDecoder.factSeqEncodingOffset(), Long.BYTES);
    static final Field FACT_INSTANCE =
        USERS.internal("fact-inst", UserRecordDecoder.factInstanceIdEncodingOffset(), Long.BYTES);
    static final Field FACT_REASON =
        USERS.internal("fact-reason", UserRecordDecoder.factReasonEncodingOffset(), Byte.BYTES);

    /** The request to which the reply belongs. */
    public static final Field REPLY_REQUEST =
        USERS.internal("reply-req", UserRecordDecoder.replyRequestSeqEncodingOffset(), Long.BYTES);
    public static final Field TICKET_EPOCH =
        USERS.internal("ticket-epoch", UserRecordDecoder.ticketEpochEncodingOffset(), Long.BYTES);

    /** The highest number of 16 bits stands for a missing field. */
    private static final int CLIENT_TAGS = 65_534;

    private UserFields()
    {
    }

    /**
     * Returns the key of a visitor's name, which unlike its user id outlasts a logout. An account has the key 0,
     * because the store keeps its ratings. So no name leads to the ratings of an account.
     */
    public static long ratingKey(final UserDirectory users, final int user)
    {
        return users.accountId(user) == 0 ? users.table().slab().get(user, NAME_KEY_HIGH) : 0;
    }

    /**
     * Returns the number that tells a visitor from others that have had its name, or 0 for an account. It has too few
     * bits to reveal the clientId, which is a secret.
     */
    public static int clientTag(final UserDirectory users, final int user)
    {
        return users.accountId(user) == 0 ? 1 + Math.floorMod(TextHash.mix(users.clientId(user)), CLIENT_TAGS) : 0;
    }
}
