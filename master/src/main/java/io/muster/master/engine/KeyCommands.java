package io.muster.master.engine;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RevokeKeysDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.command.UserCommands;

/** Applies RevokeKeys, which an operator sends outside of any link. */
final class KeyCommands
{
    private static final long ALL_USERS = 0;

    private final UserCommands users;

    KeyCommands(final UserCommands users)
    {
        this.users = users;
    }

    /** Returns USER_UNKNOWN, or APPLIED: then {@link #apply} must follow. */
    ApplyResult refusalOf(final RevokeKeysDecoder command)
    {
        return command.userId() == ALL_USERS || users.exists(command.userId()) ?
            ApplyResult.APPLIED : ApplyResult.USER_UNKNOWN;
    }

    /** Revokes the keys. If all are revoked the users stay connected, so that they do not all reconnect at once. */
    void apply(final RevokeKeysDecoder command)
    {
        if (command.userId() == ALL_USERS)
        {
            users.revokeAllKeys();
        }
        else
        {
            users.revokeKeys(command.userId(), command.isClientIdRevokedRaw() == BooleanType.TRUE.value());
        }
    }
}
