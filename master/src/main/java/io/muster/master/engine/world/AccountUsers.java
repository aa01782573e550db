package io.muster.master.engine.world;

import io.muster.codecs.AccountRevokedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.NameChangedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameUserDecoder;
import io.muster.codecs.RestateBanDecoder;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.UserRenamedEncoder;
import io.muster.master.engine.command.UserCommands;
import io.muster.master.engine.command.UserPlaces;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.PlayerName;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.event.UserEvents;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;

/** Logs accounts in and out. An account has one user, which a second login moves to the new connection. */
final class AccountUsers
{
    private final AccountRevokedEncoder accountRevoked = new AccountRevokedEncoder();
    private final UserRenamedEncoder userRenamed = new UserRenamedEncoder();
    private final NameChangedEncoder nameChanged = new NameChangedEncoder();
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final UserDirectory users;
    private final FeatureLevel level;
    private final UserCommands userCommands;
    private final UserPlaces places;
    private final Revocations revocations;
    private final Features features;
    private final UserEvents userEvents;
    private final PlayerMessages players;
    private final OutboxWriter outboxes;
    private final Bans bans;

    AccountUsers(
        final Directories directories,
        final Events events,
        final UserCommands userCommands,
        final Revocations revocations,
        final Features features,
        final Bans bans)
    {
        users = directories.users();
        level = directories.settings().level();
        userEvents = events.users();
        players = events.players();
        outboxes = events.outboxes();
        this.userCommands = userCommands;
        places = new UserPlaces(directories);
        this.revocations = revocations;
        this.features = features;
        this.bans = bans;
    }

    void on(final Node from, final UserEnterDecoder command)
    {
        if (userCommands.kicks().refuseAccount(from, command.connectionId(), command.accountId()))
        {
            return;
        }
        command.wrapName(name);
        final int known = users.byAccount(command.accountId());
        final RefusalCode refusal = refusalOf(from, command, known);
        if (refusal != RefusalCode.NONE)
        {
            userEvents.userRefused(from, command.connectionId(), refusal);
        }
        else if (known == UserDirectory.NONE)
        {
            open(from, command);
        }
        else if (users.keyEpoch(known) < command.keyEpoch())
        {
            // The login has overtaken a revocation, which would spare this user and leave its old keys valid.
            userCommands.logOut(known, RefusalCode.ACCOUNT_LOGGED_OUT);
            open(from, command);
        }
        else if (userCommands.isSuperseded(known, command))
        {
            userEvents.userRefused(from, command.connectionId(), RefusalCode.USER_MOVED);
        }
        else
        {
            userCommands.beginLogin(known, command);
            users.setAccount(known, command.accountId(), command.keyEpoch());
            userCommands.enter(known, from, command.connectionId(), command.eventSeq());
        }
    }

    private RefusalCode refusalOf(final Node from, final UserEnterDecoder command, final int known)
    {
        final RefusalCode revocation = revocations.refusalOf(command.accountId(), command.keyEpoch());
        if (revocation != RefusalCode.NONE || known != UserDirectory.NONE)
        {
            return revocation;
        }
        final RefusalCode full = places.refusalOf(from, command);
        return full != RefusalCode.NONE ? full : PlayerName.refusalOf(name);
    }

    private void open(final Node from, final UserEnterDecoder command)
    {
        takeNameFrom(users.byNameKey(command.nameKeyHigh(), command.nameKeyLow()));
        takeNameFrom(users.byName(name));

        final int user = userCommands.open(0, name, command.keyGeneration());
        users.setNameKey(user, command.nameKeyHigh(), command.nameKeyLow());
        users.setAccount(user, command.accountId(), command.keyEpoch());
        users.attach(user, from, command.connectionId());
        userEvents.userEntered(user, false);
        features.onAccountLoggedIn(user);
    }

    /** The database of accounts decides who owns a name. The other user is a visitor, or of a deleted account. */
    private void takeNameFrom(final int user)
    {
        if (user != UserDirectory.NONE)
        {
            userCommands.logOut(user, RefusalCode.NAME_TAKEN);
        }
    }

    /** Another account's user may still have the name, if the command that renames that user comes later. */
    void on(final Node from, final RenameUserDecoder command)
    {
        command.wrapName(name);
        final int user = users.byAccount(command.accountId());
        final int holder = users.byNameKey(command.nameKeyHigh(), command.nameKeyLow());
        final boolean mustWait = holder != UserDirectory.NONE && holder != user && users.accountId(holder) != 0 &&
            command.isFinalRaw() != BooleanType.TRUE.value();
        if (user != UserDirectory.NONE && !mustWait && PlayerName.refusalOf(name) == RefusalCode.NONE &&
            users.byName(name) != user)
        {
            takeNameFrom(holder == user ? UserDirectory.NONE : holder);
            takeNameFrom(users.byName(name));
            users.rename(user, name, command.nameKeyHigh(), command.nameKeyLow());
            nameChanged.wrapAndApplyHeader(players.buffer(), 0, players.header()).putName(name, 0, name.capacity());
            players.notify(user, MailboxMessage.NAME, NameChangedEncoder.eventSeqEncodingOffset(), nameChanged.limit());
            features.onUserRenamed(user);
        }
        userRenamed.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandId(command.commandId());
        outboxes.send(from, userRenamed.limit());
    }

    /** A user that has logged in after the revocation stays, so the world node may repeat the command. */
    void on(final Node from, final RevokeAccountDecoder command)
    {
        final RefusalCode code = level.codeOf(command.codeRaw(), RefusalCode.ACCOUNT_LOGGED_OUT);
        if (command.accountId() > 0)
        {
            revocations.add(command.accountId(), command.keyEpoch(), code);
        }
        final int user = users.byAccount(command.accountId());
        if (user != UserDirectory.NONE && users.keyEpoch(user) < command.keyEpoch())
        {
            final boolean isClosed =
                code == RefusalCode.ACCOUNT_LOGGED_OUT && command.isClosedRaw() == BooleanType.TRUE.value();
            userCommands.logOut(user, isClosed ? RefusalCode.OWNER_DELETED : code);
        }

        if (code == RefusalCode.OWNER_DELETED && command.accountId() > 0)
        {
            features.onAccountDeleted(command.accountId());
        }
        if (command.banUntilMs() >= 0 && isLatest(command.accountId(), command.keyEpoch()))
        {
            bans.set(command.accountId(), command.banUntilMs());
        }
        accountRevoked.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandId(command.commandId());
        outboxes.send(from, accountRevoked.limit());
    }

    void on(final RestateBanDecoder command)
    {
        if (isLatest(command.accountId(), command.keyEpoch()))
        {
            bans.restate(command.accountId(), command.untilMs());
        }
    }

    /** Each world node may send a ban, so the command can arrive after a later revocation, or after a new login. */
    private boolean isLatest(final long accountId, final int keyEpoch)
    {
        return revocations.refusalOf(accountId, keyEpoch) == RefusalCode.NONE &&
            users.byAccount(accountId) == UserDirectory.NONE;
    }
}
