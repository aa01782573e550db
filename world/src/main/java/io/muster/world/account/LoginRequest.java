package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResetStep;
import io.muster.codecs.world.NameKey;
import io.muster.node.playername.CheckedName;
import io.muster.node.playername.NameRules;
import io.muster.world.link.Caller;

import java.util.List;

/**
 * The contents of an {@code Authenticate} message.
 *
 * @param isFull true if the session node has no place for a new user.
 * @param name   cleaned by the session node, or empty.
 */
record LoginRequest(
    Caller call,
    CredentialKind kind,
    ResetStep reset,
    boolean mayCreate,
    boolean isFull,
    String name,
    NameKey nameKey,
    String subject,
    byte[] secret)
{
    /** Returns this request with a name that a service has returned. */
    LoginRequest with(final String given)
    {
        final CheckedName checked = cleaned(given);
        return new LoginRequest(call, kind, reset, mayCreate, isFull, checked.text(),
            new NameKey(checked.keyHigh(), checked.keyLow()), subject, secret);
    }

    /** @throws AccountRefusal if a service has returned a name that is not valid. */
    static CheckedName cleaned(final String given)
    {
        final CheckedName checked = new NameRules(List.of()).check(given);
        AccountRefusal.require(checked.refusal() == RefusalCode.NONE, checked.refusal());
        return checked;
    }

    @Override
    public String toString()
    {
        return "login by " + kind;
    }
}
