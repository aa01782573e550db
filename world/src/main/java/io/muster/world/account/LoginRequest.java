package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.world.NameKey;
import io.muster.world.link.Caller;

/**
 * The contents of an {@code Authenticate} message.
 *
 * @param name cleaned by the session node, or empty.
 */
record LoginRequest(
    Caller call, CredentialKind kind, boolean mayCreate, String name, NameKey nameKey, String subject, byte[] secret)
{
    @Override
    public String toString()
    {
        return "login by " + kind;
    }
}
