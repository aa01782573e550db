package io.muster.world.account;

/** The state of an account. While it is DELETING, it is closed, or the store may still have its documents. */
public enum AccountState
{
    ACTIVE, BANNED, DELETING, DELETED
}
