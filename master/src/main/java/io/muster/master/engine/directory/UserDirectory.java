package io.muster.master.engine.directory;

import io.muster.codecs.UserState;
import io.muster.codecs.seat.RoomLimits;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.function.IntConsumer;

/**
 * All users, found by id, by name, by session node, by the instance where they have a seat, and by detach time. A user
 * is identified by its slot while it exists.
 */
public final class UserDirectory
{
    /** The result if there is no user. */
    public static final int NONE = Slab.NONE;

    /** Detached users are in three groups of the index of nodes. This group is in the order of detachment. */
    private static final int DETACHED = -1;
    /** Those that have had a seat with a grace time of its own since they were detached. */
    private static final int TIMED = -2;
    /** Those that are past the general grace time, and exist only for their seats. */
    private static final int LAPSED = -3;

    private final Table table;
    private final Slab slab;
    private final UniqueTextIndex byName;
    private final UniqueTextIndex byNameKey;
    private final UniqueIndex byAccount;
    private final UnsafeBuffer nameKey = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private final GroupIndex byNode;
    private final GroupIndex byInstance;
    private final ReplyFields replies;
    private final NodeDirectory nodes;

    /**
     * @param tables   receives the table of users.
     * @param nodes    the session nodes, whose load is updated.
     */
    public UserDirectory(final Tables tables, final NodeDirectory nodes)
    {
        this.nodes = nodes;
        table = tables.add(UserFields.USERS);
        slab = table.slab();
        byName = (UniqueTextIndex)table.index(IndexDefinition.Kind.UNIQUE_TEXT, UserFields.NAME);
        byNameKey = (UniqueTextIndex)table.index(IndexDefinition.Kind.UNIQUE_TEXT, UserFields.NAME_KEY);
        byAccount = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, UserFields.ACCOUNT);
        byNode = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, UserFields.NODE);
        byInstance = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, UserFields.INSTANCE);
        replies = new ReplyFields(slab);
        table.show(ResultColumn.number("node", Integer.BYTES, (user, nowMs) -> isDetached(user) ? 0 : nodeId(user))
            .insteadOf(UserFields.NODE));
        table.show(ResultColumn.number("away-ms", Long.BYTES, (user, nowMs) ->
            isDetached(user) ? Math.max(0, nowMs - detachedMs(user)) : 0).insteadOf(UserFields.DETACHED_MS));
    }

    /** Sets a secret seed for the hashes of names, before there are users. */
    public void seedNames(final long seed)
    {
        byName.seed(seed);
        byNameKey.seed(seed);
    }

    /** Adds a user that is detached. The caller must attach it at once. */
    public int open(final long clientId, final DirectBuffer name, final long nowMs)
    {
        check(byName(name) == NONE, "name is taken");
        final int user = table.allocate();
        check(user != NONE, "directory is full");

        slab.put(user, UserFields.ID, table.takeId());
        slab.put(user, UserFields.CLIENT, clientId);
        slab.putText(user, UserFields.NAME, name, 0, name.capacity());
        slab.put(user, UserFields.NODE, DETACHED);
        slab.put(user, UserFields.DETACHED_MS, nowMs);
        table.link(user);
        return user;
    }

    /** Gives a user a name that no other user has. */
    public void rename(final int user, final DirectBuffer name, final long keyHigh, final long keyLow)
    {
        table.putText(user, UserFields.NAME, name);
        table.put(user, UserFields.NAME_KEY_HIGH, keyHigh, UserFields.NAME_KEY_LOW, keyHigh == 0 ? 0 : keyLow);
    }

    /** Sets the key of the user's name, unless the user has one. */
    public void setNameKey(final int user, final long keyHigh, final long keyLow)
    {
        if (slab.get(user, UserFields.NAME_KEY_HIGH) == 0 && keyHigh != 0)
        {
            slab.put(user, UserFields.NAME_KEY_LOW, keyLow);
            table.put(user, UserFields.NAME_KEY_HIGH, keyHigh); // Last, since it adds the user to the index.
        }
    }

    /**
     * Sets the account of a user, and the key epoch of its login. The key epoch takes the place of the client's id,
     * which only visitors have: a longer record would need more memory at the earlier feature level too.
     */
    public void setAccount(final int user, final long accountId, final int keyEpoch)
    {
        table.put(user, UserFields.ACCOUNT, accountId);
        slab.put(user, UserFields.CLIENT, keyEpoch);
    }

    /** Returns the account of a user, or 0 for a visitor. */
    public long accountId(final int user)
    {
        return slab.get(user, UserFields.ACCOUNT);
    }

    /** Returns the key epoch of the latest login of an account, or 0 for a visitor. */
    public int keyEpoch(final int user)
    {
        return accountId(user) == 0 ? 0 : (int)slab.get(user, UserFields.CLIENT);
    }

    /** Returns the user of an account, or {@link #NONE}. */
    public int byAccount(final long accountId)
    {
        return byAccount.find(accountId);
    }

    /** Removes a user without a seat. */
    public void remove(final int user)
    {
        check(slab.isLive(user) && instanceId(user) == 0, "user is not here, or has a seat");

        leaveNode(user);
        table.remove(user);
    }

    /** Attaches a user to a connection of a session node. An earlier attachment ends. */
    public void attach(final int user, final Node session, final long connectionId)
    {
        leaveNode(user);
        table.put(user, UserFields.NODE, session.nodeId());
        session.addLoad(1);
        slab.put(user, UserFields.CONNECTION, connectionId);
        slab.put(user, UserFields.DETACHED_MS, 0);
        slab.put(user, UserFields.ATTACHMENT, attachment(user) + 1);
    }

    /** Detaches a user. */
    public void detach(final int user, final long nowMs)
    {
        check(!isDetached(user), "user is detached");

        leaveNode(user);
        table.put(user, UserFields.NODE, DETACHED);
        slab.put(user, UserFields.CONNECTION, 0);
        slab.put(user, UserFields.DETACHED_MS, nowMs);
    }

    /** Takes a detached user out of the order of detachment, because its seat has a grace time of its own. */
    public void beginOwnGrace(final int user)
    {
        if (slab.get(user, UserFields.NODE) == DETACHED)
        {
            table.put(user, UserFields.NODE, TIMED);
        }
    }

    /** Marks a detached user that is past the general grace time. The mark ends when the user is attached. */
    public void lapse(final int user)
    {
        check(isDetached(user), "user is attached");

        table.put(user, UserFields.NODE, LAPSED);
    }

    /** True if the user exists only for its seat. Other players see it as offline. */
    public boolean isLapsed(final int user)
    {
        return slab.get(user, UserFields.NODE) == LAPSED;
    }

    private void leaveNode(final int user)
    {
        if (!isDetached(user))
        {
            nodes.byId(nodeId(user)).addLoad(-1);
        }
    }

    /** Gives the user a seat that the game has yet to accept. */
    public void seat(final int user, final long instanceId, final int seat)
    {
        check(instanceId(user) == 0, "user has a seat");

        table.put(user, UserFields.INSTANCE, instanceId);
        slab.put(user, UserFields.SEAT, seat);
        become(user, UserState.OFFERED);
    }

    /** Records that the user's seat is offered with the user's latest event number. */
    public void tagOffer(final int user)
    {
        slab.put(user, UserFields.OFFER_TAG, tagOf(eventSeq(user)));
    }

    /** True unless a game's reply belongs to an earlier offer. @param offerSeq negative if the reply names no offer. */
    public boolean isLatestOffer(final int user, final long offerSeq)
    {
        final long tag = slab.get(user, UserFields.OFFER_TAG);
        return offerSeq < 0 || tag == 0 || tag == tagOf(offerSeq);
    }

    /** Two offers that a game node has at the same time are only a few events apart. */
    private static long tagOf(final long offerSeq)
    {
        return offerSeq % Short.MAX_VALUE + 1;
    }

    /** True if the user's place in its instance is that of a spectator. */
    public boolean isSpectator(final int user)
    {
        return instanceId(user) != 0 && seat(user) == RoomLimits.SPECTATOR_SEAT;
    }

    /** Marks the seat as accepted by the game. */
    public void accept(final int user, final boolean isInstanceRunning)
    {
        check(instanceId(user) != 0, "user has no seat");

        become(user, isInstanceRunning ? UserState.SEATED : UserState.ACCEPTED);
    }

    /** Takes the seat from the user. */
    public void unseat(final int user)
    {
        check(instanceId(user) != 0, "user has no seat");

        table.put(user, UserFields.INSTANCE, 0);
        become(user, UserState.SEATLESS);
    }

    private void become(final int user, final UserState state)
    {
        table.put(user, UserFields.STATE, state.value());
    }

    /** Sets the last applied request. Its reply goes into the mailbox. */
    public void applyRequest(final int user, final long requestSeq)
    {
        slab.put(user, UserFields.REQUEST_SEQ, requestSeq);
    }

    /** Returns the number for the user's next event. */
    public long nextEventSeq(final int user)
    {
        final long eventSeq = eventSeq(user) + 1;
        slab.put(user, UserFields.EVENT_SEQ, eventSeq);
        return eventSeq;
    }

    /** Returns the fields about replies to users. */
    public ReplyFields replies()
    {
        return replies;
    }

    /** True if the limit of users is reached. */
    public boolean isFull()
    {
        return slab.isFull();
    }

    /** Returns the number of users, attached or detached. */
    public int count()
    {
        return slab.count();
    }

    /** Returns the number of detached users. */
    public int countDetached()
    {
        return byNode.count(DETACHED) + byNode.count(TIMED) + countLapsed();
    }

    /** Returns the number of the detached users that have lapsed. */
    public int countLapsed()
    {
        return byNode.count(LAPSED);
    }

    /** Returns the user with an id, or {@link #NONE}. */
    public int byId(final long id)
    {
        return table.find(id);
    }

    /** Returns the user with a name, which is the whole buffer, or {@link #NONE}. */
    public int byName(final DirectBuffer name)
    {
        return byName.find(name, 0, name.capacity());
    }

    /** Returns the user whose name has a key, or {@link #NONE}. */
    public int byNameKey(final long keyHigh, final long keyLow)
    {
        if (keyHigh == 0)
        {
            return NONE;
        }
        nameKey.putLong(0, keyHigh, ByteOrder.LITTLE_ENDIAN);
        nameKey.putLong(Long.BYTES, keyLow, ByteOrder.LITTLE_ENDIAN);
        return byNameKey.find(nameKey, 0, nameKey.capacity());
    }

    /** Returns the user that got its seat in an instance first, or {@link #NONE}. */
    public int firstIn(final long instanceId)
    {
        return byInstance.first(instanceId);
    }

    /** Returns the next user of the same instance, or {@link #NONE}. Call it before the user loses its seat. */
    public int nextIn(final int user)
    {
        return byInstance.next(user);
    }

    /** Returns the number of users with a seat in an instance. */
    public int countIn(final long instanceId)
    {
        return byInstance.count(instanceId);
    }

    /** Visits the users that are attached to a session node, in the order of attachment. It may detach them. */
    public void visitAttachedTo(final Node session, final IntConsumer visitor)
    {
        int user = byNode.first(session.nodeId());
        while (user != NONE)
        {
            final int next = byNode.next(user);
            visitor.accept(user);
            user = next;
        }
    }

    /** Lets the grace time of no detached user begin before a time, which may be in the future. Their order stays. */
    public void restartGrace(final long beginMs)
    {
        for (int group = DETACHED; group >= LAPSED; group--)
        {
            for (int user = byNode.first(group); user != NONE; user = byNode.next(user))
            {
                slab.put(user, UserFields.DETACHED_MS, Math.max(beginMs, detachedMs(user)));
            }
        }
    }

    /**
     * Visits the users of {@link #beginOwnGrace}, which are in no order of time. If there are more than the limit, the
     * next call continues with the others. The visitor may remove a user, or let it lapse.
     *
     * @param usersMax of those that have lapsed, and of the others.
     */
    public void visitWithOwnGrace(final int usersMax, final IntConsumer visitor)
    {
        for (int group = LAPSED; group <= TIMED; group++)
        {
            final boolean takesTurns = byNode.count(group) > usersMax;
            int user = byNode.first(group);
            for (int left = usersMax; left > 0 && user != NONE; left--)
            {
                final int next = byNode.next(user);
                if (takesTurns)
                {
                    table.put(user, UserFields.NODE, 0);
                    table.put(user, UserFields.NODE, group);
                }
                visitor.accept(user);
                user = next;
            }
        }
    }

    /**
     * Visits the users that were detached up to a time, in the order of detachment, but none of {@link #beginOwnGrace}.
     * The visitor may remove them.
     */
    public void visitDetachedSince(final long detachedMs, final IntConsumer visitor)
    {
        int user = byNode.first(DETACHED);
        while (user != NONE && detachedMs(user) <= detachedMs)
        {
            final int next = byNode.next(user);
            visitor.accept(user);
            user = next;
        }
    }

    /** Returns the id, which is never reused. */
    public long id(final int user)
    {
        return slab.get(user, UserFields.ID);
    }

    /** Returns the id of the client that created the user. */
    public long clientId(final int user)
    {
        return slab.get(user, UserFields.CLIENT);
    }

    /** Returns the id of the session node; undefined while the user is detached. */
    public int nodeId(final int user)
    {
        return Math.max(DETACHED, (int)slab.get(user, UserFields.NODE));
    }

    /** True if the user is detached. */
    public boolean isDetached(final int user)
    {
        return nodeId(user) == DETACHED;
    }

    /** True if the user is detached, or its region is cut off. Nobody should wait for such a user. */
    public boolean isAbsent(final int user)
    {
        return isDetached(user) || nodes.byId(nodeId(user)).isSuspended();
    }

    /** Returns the connection to which the user is attached, or 0. */
    public long connectionId(final int user)
    {
        return slab.get(user, UserFields.CONNECTION);
    }

    /** True if the user is attached to this connection of this node. */
    public boolean isAttachedBy(final int user, final Node node, final long connectionId)
    {
        return nodeId(user) == node.nodeId() && connectionId(user) == connectionId;
    }

    /** Returns the detach time by the log's clock; 0 while the user is attached. */
    public long detachedMs(final int user)
    {
        return slab.get(user, UserFields.DETACHED_MS);
    }

    /** Returns the number of times that the user was attached. */
    public int attachment(final int user)
    {
        return (int)slab.get(user, UserFields.ATTACHMENT);
    }

    /** Returns the instance where the user has a seat, accepted or not, or 0. */
    public long instanceId(final int user)
    {
        return slab.get(user, UserFields.INSTANCE);
    }

    /** Returns the seat, from 0; undefined without an instance. */
    public int seat(final int user)
    {
        return (int)slab.get(user, UserFields.SEAT);
    }

    /** True if the game has accepted the user, even if the instance is still starting. */
    public boolean isAccepted(final int user)
    {
        return slab.get(user, UserFields.STATE) >= UserState.ACCEPTED.value();
    }

    /** True if the user has a seat in a running instance. */
    public boolean isSeated(final int user)
    {
        return slab.get(user, UserFields.STATE) == UserState.SEATED.value();
    }

    /** True if a request for a seat has no reply yet. */
    public boolean isPending(final int user)
    {
        return instanceId(user) != 0 && !isSeated(user);
    }

    /** Returns the number of the last applied request. */
    public long requestSeq(final int user)
    {
        return slab.get(user, UserFields.REQUEST_SEQ);
    }

    /** Returns the number of the last event. */
    public long eventSeq(final int user)
    {
        return slab.get(user, UserFields.EVENT_SEQ);
    }

    /** Returns the buffer with the user's name. */
    public DirectBuffer nameBuffer(final int user)
    {
        return slab.buffer(user);
    }

    /** Returns the offset of the name in {@link #nameBuffer}. */
    public int nameOffset(final int user)
    {
        return slab.offset(user) + UserFields.NAME.offset();
    }

    /** Returns the length of the name in bytes, without its padding. Names contain no zeros. */
    public int nameLength(final int user)
    {
        int length = 0;
        long word = -1;
        for (int at = 0; at < UserFields.NAME.bytes() && word != 0; at += Long.BYTES)
        {
            word = slab.getLong(user, UserFields.NAME.offset() + at);
            length += Long.BYTES - Long.numberOfLeadingZeros(word) / Byte.SIZE;
        }
        return length;
    }

    /** Returns the table of users. */
    public Table table()
    {
        return table;
    }

    private static void check(final boolean isValid, final String error)
    {
        if (!isValid)
        {
            throw new IllegalStateException(error);
        }
    }
}
