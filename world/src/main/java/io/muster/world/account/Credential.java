package io.muster.world.account;

import io.muster.codecs.CredentialKind;

/**
 * A way to log in to an account, without its secret.
 *
 * @param issuer  of a JWT; otherwise empty.
 * @param subject the e-mail address, the subject of a JWT or the Steam id; empty for DEVICE and NAME.
 */
public record Credential(long id, CredentialKind kind, String issuer, String subject, long createdMs)
{
    boolean usesPassword()
    {
        return kind == CredentialKind.EMAIL || kind == CredentialKind.NAME;
    }

    /** Returns the text by which a player recognizes the credential. */
    String label()
    {
        return kind == CredentialKind.EMAIL ? subject : issuer;
    }
}
