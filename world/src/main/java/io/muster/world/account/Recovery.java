package io.muster.world.account;

import io.muster.codecs.CredentialKind;

import java.util.function.Predicate;

/**
 * The credentials that each way of getting a new password removes, since they may be a thief's. The account must be
 * locked. {@code docs/reference/accounts.md} has the table.
 */
final class Recovery
{
    private Recovery()
    {
    }

    /** Leaves only the name, with which the new password logs in. */
    static void byOperator(final AccountRows rows, final long id)
    {
        remove(rows, id, (it) -> it.kind() != CredentialKind.NAME);
    }

    /**
     * Removes all devices, and the external logins that came after the address was proven. Earlier ones stay, since
     * many players have no other login on their platform.
     */
    static void byMail(final AccountRows rows, final long id, final long addressId)
    {
        final long verifiedMs = rows.verifiedCredential(id) == addressId ?
            AccountNumber.VERIFIED_MS.in(rows.numbers(id)) : 0;
        final long sinceMs = Math.max(verifiedMs,
            rows.credentials(id).stream().filter((it) -> it.id() == addressId).findFirst().orElseThrow().createdMs());

        remove(rows, id, (it) -> it.kind() == CredentialKind.DEVICE || !it.usesPassword() && it.createdMs() >= sinceMs);
    }

    /** Removes all devices but the one with which the caller has logged in. */
    static void byOldPassword(final AccountRows rows, final long id, final long ownCredentialId)
    {
        remove(rows, id, (it) -> it.kind() == CredentialKind.DEVICE && it.id() != ownCredentialId);
    }

    private static void remove(final AccountRows rows, final long id, final Predicate<Credential> isRemoved)
    {
        rows.credentials(id).stream().filter(isRemoved).forEach((it) -> rows.unlink(id, it.id()));
    }
}
