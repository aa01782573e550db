package io.muster.client.account;

import io.muster.codecs.CredentialKind;

import java.util.List;

/**
 * An account as its world node describes it.
 *
 * @param createdMs epoch time.
 */
public record AccountDescription(long id, String name, long createdMs, List<LinkedCredential> credentials)
{
    /**
     * A credential of the account, without its secret.
     *
     * @param id    for {@link PlayerAccount#unlink}.
     * @param label the e-mail address, the issuer, or empty.
     */
    public record LinkedCredential(long id, CredentialKind kind, String label)
    {
    }
}
