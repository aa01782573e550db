package io.muster.master.engine.command;

import io.muster.codecs.KickRecordDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.operation.OperationDirectory;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;

/**
 * The users that operators have kicked lately. A player that was away would otherwise find its user unknown, and its
 * client would log in again by itself.
 * <p>
 * A resume is always refused, because a player that seemed connected may have missed the closing too. A client whose
 * key has expired logs in instead. That login is refused only if the kick was never sent, since a kick is no ban.
 */
public final class Kicks implements Feature
{
    private static final long KEPT_MS = 24 * 60 * 60_000;
    /** Beyond this number the oldest kick is forgotten early. */
    private static final int RECORDS_MAX = 8_192;

    private static final TableDefinition KICKS =
        new TableDefinition("kicks", KickRecordDecoder.TEMPLATE_ID, KickRecordDecoder.BLOCK_LENGTH)
            .limit(RECORDS_MAX)
            .recordBytes(96)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field ID = KICKS.id("id", KickRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field USER =
        KICKS.number("user", KickRecordDecoder.userIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);
    private static final Field LOGIN =
        KICKS.internal("login", KickRecordDecoder.loginHashEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);
    private static final Field OPERATION =
        KICKS.number("operation", KickRecordDecoder.operationIdEncodingOffset(), Long.BYTES);
    private static final Field UNTIL_MS =
        KICKS.internal("until-ms", KickRecordDecoder.untilMsEncodingOffset(), Long.BYTES);

    private final Table table;
    private final Slab slab;
    private final UniqueIndex byUser;
    private final UniqueIndex byLogin;
    private final UserDirectory users;
    private final OperationDirectory operations;
    private final UserEvents userEvents;
    private final LogClock clock;

    /** @param directories receives the table of kicks. */
    public Kicks(
        final Directories directories, final OperationDirectory operations, final Events events, final LogClock clock)
    {
        table = directories.tables().add(KICKS);
        slab = table.slab();
        byUser = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, USER);
        byLogin = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, LOGIN);
        users = directories.users();
        userEvents = events.users();
        this.operations = operations;
        this.clock = clock;
    }

    /** Records the kick of a user that is about to be removed, and sends the kick if the user is attached. */
    void add(final int user, final long operationId)
    {
        if (slab.isFull())
        {
            table.remove(oldest());
        }
        final long login = users.isDetached(user) ? loginOf(user) : 0;
        final boolean isLoginFree = byLogin.find(login) == Slab.NONE;
        final int kick = table.allocate();
        slab.put(kick, ID, table.takeId());
        slab.put(kick, USER, users.id(user));
        slab.put(kick, LOGIN, isLoginFree ? login : 0);
        slab.put(kick, OPERATION, operationId);
        slab.put(kick, UNTIL_MS, clock.nowMs() + KEPT_MS);
        table.link(kick);
        if (!users.isDetached(user))
        {
            userEvents.userRemoved(user, RefusalCode.KICKED, operations.reasonOf(operationId));
        }
    }

    private long loginOf(final int user)
    {
        return users.accountId(user) != 0 ? loginOfAccount(users.accountId(user)) : loginOfVisitor(
            users.clientId(user), users.nameBuffer(user), users.nameOffset(user), users.nameLength(user));
    }

    private static long loginOfAccount(final long accountId)
    {
        return Hash64.of(accountId) >>> 1;
    }

    private static long loginOfVisitor(final long clientId, final DirectBuffer name, final int offset, final int length)
    {
        return Hash64.of(clientId, name, offset, length) >>> 1;
    }

    /** Refuses the resume of a user that was kicked. @return false if there is no such kick. */
    boolean refuseResume(final Node from, final long connectionId, final long userId)
    {
        return refuse(from, connectionId, byUser.find(userId));
    }

    /** Refuses the login of a visitor that has not learned of its kick. @return false if there is no such kick. */
    boolean refuseVisitor(final Node from, final long connectionId, final long clientId, final DirectBuffer name)
    {
        return refuse(from, connectionId, byLogin.find(loginOfVisitor(clientId, name, 0, name.capacity())));
    }

    /** Refuses the login of an account that has not learned of its kick. @return false if there is no such kick. */
    public boolean refuseAccount(final Node from, final long connectionId, final long accountId)
    {
        return refuse(from, connectionId, byLogin.find(loginOfAccount(accountId)));
    }

    private boolean refuse(final Node from, final long connectionId, final int kick)
    {
        if (kick != Slab.NONE)
        {
            table.put(kick, LOGIN, 0);
            userEvents.userRefused(
                from, connectionId, RefusalCode.KICKED, operations.reasonOf(slab.get(kick, OPERATION)));
        }
        return kick != Slab.NONE;
    }

    @Override
    public void tick()
    {
        while (slab.count() > 0 && slab.get(oldest(), UNTIL_MS) <= clock.nowMs())
        {
            table.remove(oldest());
        }
    }

    private int oldest()
    {
        return table.find(table.nextId() - slab.count());
    }
}
