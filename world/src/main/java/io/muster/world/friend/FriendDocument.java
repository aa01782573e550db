package io.muster.world.friend;

import io.muster.codecs.FriendRelation;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.FriendLimits;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The stored relations of one account, as one read has found them. The methods change this copy only. */
final class FriendDocument
{
    static final String NAME = "list";

    private static final byte FORMAT = 1;
    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES + 3 * Integer.BYTES;

    final long owner;
    /** {@link StoreLimits#ABSENT} if the account has no document. */
    final long version;
    /** True if the account was deleted. The copy is then empty. */
    final boolean isErased;
    final SortedSet<Long> blocked = new TreeSet<>();
    /** The accounts whose documents have the relation instead, each with the token of the change that began last. */
    final SortedMap<Long, Long> doubts = new TreeMap<>();

    /** Friends and requests. */
    private final SortedMap<Long, FriendRelation> relations = new TreeMap<>();
    private long lastWriter;
    private long lastNumber;

    /** @throws FriendRefusal if the store has not read the owner. */
    FriendDocument(final long owner, final OwnerState state)
    {
        this.owner = owner;
        isErased = state.code() == RefusalCode.OWNER_DELETED;
        FriendRefusal.require(isErased || state.code() == RefusalCode.NONE, state.code());

        final Optional<Document> stored = state.documents().stream().filter((it) -> it.name().equals(NAME)).findFirst();
        version = stored.map(Document::version).orElse(StoreLimits.ABSENT);
        stored.ifPresent((document) -> read(ByteBuffer.wrap(document.contents())));
    }

    private void read(final ByteBuffer bytes)
    {
        FriendRefusal.require(bytes.get() == FORMAT, RefusalCode.STORE_REJECTED);
        lastWriter = bytes.getLong();
        lastNumber = bytes.getLong();
        for (int left = bytes.getInt(); left > 0; left--)
        {
            relations.put(bytes.getLong(), FriendRelation.get(bytes.get()));
        }
        for (int left = bytes.getInt(); left > 0; left--)
        {
            blocked.add(bytes.getLong());
        }
        for (int left = bytes.getInt(); left > 0; left--)
        {
            doubts.put(bytes.getLong(), bytes.getLong());
        }
    }

    byte[] toBytes()
    {
        final ByteBuffer bytes = ByteBuffer.allocate(
            HEAD_BYTES + relations.size() * (Long.BYTES + 1) + (blocked.size() + 2 * doubts.size()) * Long.BYTES);
        bytes.put(FORMAT).putLong(lastWriter).putLong(lastNumber).putInt(relations.size());
        relations.forEach((id, relation) -> bytes.putLong(id).put((byte)relation.value()));
        bytes.putInt(blocked.size());
        blocked.forEach(bytes::putLong);
        bytes.putInt(doubts.size());
        doubts.forEach((id, token) -> bytes.putLong(id).putLong(token));
        return bytes.array();
    }

    /** Returns the friendship or the request that this document has with another account, or NONE. */
    FriendRelation relationTo(final long otherId)
    {
        return relations.getOrDefault(otherId, FriendRelation.NONE);
    }

    /** Sets a relation, which is then no longer in doubt. */
    void relate(final long otherId, final FriendRelation relation)
    {
        doubts.remove(otherId);
        relations.compute(otherId, (id, before) -> relation == FriendRelation.NONE ? null : relation);
    }

    /** Leaves a relation to the other account's document. @return a token that this owner never uses again. */
    long doubt(final long otherId)
    {
        relations.remove(otherId);
        doubts.put(otherId, version);
        return version;
    }

    /** True if a further friend or request fits, not counting the relations that are in doubt. */
    boolean hasRoomFor(final FriendRelation relation)
    {
        return roomFor(relation) > 0;
    }

    /** True if the relations that are in doubt could decide whether a further friend or request fits. */
    boolean isRoomInDoubt()
    {
        return !doubts.isEmpty() && Stream.of(FriendRelation.FRIEND, FriendRelation.INCOMING, FriendRelation.OUTGOING)
            .anyMatch((relation) -> roomFor(relation) <= doubts.size());
    }

    private long roomFor(final FriendRelation relation)
    {
        return (relation == FriendRelation.FRIEND ? FriendLimits.FRIENDS_MAX : FriendLimits.REQUESTS_MAX) -
            relations.values().stream().filter(relation::equals).count();
    }

    /** Returns the relations that are not in doubt, with the blocks. */
    SortedMap<Long, FriendRelation> listed()
    {
        final SortedMap<Long, FriendRelation> listed = new TreeMap<>(relations);
        blocked.forEach((id) -> listed.put(id, FriendRelation.BLOCKED));
        return listed;
    }

    /** Returns the accounts with which there is a friendship or a request, or may be. */
    List<Long> related()
    {
        return Stream.concat(relations.keySet().stream(), doubts.keySet().stream()).toList();
    }

    /** True if this call of the owner's client, or a later call, is stored. */
    boolean hasCall(final long writer, final long number)
    {
        return number > 0 && writer == lastWriter && number <= lastNumber;
    }

    void setCall(final long writer, final long number)
    {
        lastWriter = writer;
        lastNumber = number;
    }

    /** Returns the same relation as the other account has it. */
    static FriendRelation opposite(final FriendRelation relation)
    {
        return switch (relation)
        {
            case INCOMING -> FriendRelation.OUTGOING;
            case OUTGOING -> FriendRelation.INCOMING;
            default -> relation;
        };
    }
}
