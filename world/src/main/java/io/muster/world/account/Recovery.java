package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.world.link.Caller;

import java.util.Map;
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
        rows.setNumbers(id, Map.of(AccountNumber.FORMER_ADDRESS_MS, 0L));
        FormerCredentials.forget(rows, id, AccountRows.FormerRow::isAddress);
    }

    /**
     * Makes an address the verified one of the account, in place of any other. Removes all devices, and the external
     * logins that came after the address was proven. Earlier ones stay, since many players have no other login on their
     * platform.
     */
    static void byMail(final AccountRows rows, final long id, final CredentialKey key, final long nowMs)
    {
        final AccountRows.LinkedAccount linked = rows.find(key);
        if (linked == null)
        {
            // The deletion of a muted account has held the address, which must not keep it from that same account.
            rows.addCredential(
                id, new AccountRows.CredentialRow(AccountRows.RANDOM.nextLong(1, AccountRows.ID_BOUND), key, nowMs));
        }
        else if (linked.account().id() != id)
        {
            throw AccountRefusal.overtaken();
        }

        final Credential address = rows.credentials(id).stream()
            .filter((it) -> it.kind() == CredentialKind.EMAIL && it.subject().equals(key.subject())).findFirst().get();
        final long sinceMs = sinceMs(rows, id, address);
        remove(rows, id, (it) -> switch (it.kind())
        {
            case DEVICE -> true;
            case EMAIL -> it.id() != address.id();
            case NAME -> false;
            default -> it.createdMs() >= sinceMs;
        });
        rows.verify(id, address.id(), nowMs);
        FormerCredentials.onProven(rows, id, key);
    }

    /**
     * Keeps an address that the player removes. Its time stays too, since a thief could link the address again to make
     * his own logins earlier ones.
     */
    static void beforeUnlink(final AccountRows rows, final long id, final long credentialId, final long nowMs)
    {
        rows.credentials(id).stream().filter((it) -> it.id() == credentialId && it.kind() == CredentialKind.EMAIL)
            .forEach((it) ->
            {
                rows.setNumbers(id, Map.of(AccountNumber.FORMER_ADDRESS_MS, sinceMs(rows, id, it)));
                FormerCredentials.keepAddress(rows, id, credentialId, nowMs);
            });
    }

    private static long sinceMs(final AccountRows rows, final long id, final Credential address)
    {
        final Map<AccountNumber, Long> numbers = rows.numbers(id);
        final long formerMs = AccountNumber.FORMER_ADDRESS_MS.in(numbers);
        return formerMs != 0 ? formerMs : Math.max(address.createdMs(),
            rows.verifiedCredential(id) == address.id() ? AccountNumber.VERIFIED_MS.in(numbers) : 0);
    }

    /** Removes all devices but the one with which the caller has logged in. */
    static void byOldPassword(final AccountRows rows, final AccountRow account, final Caller call)
    {
        final long id = account.id();
        final long ownCredentialId = Tokens.credentialOf(rows, account, call);
        remove(rows, id, (it) -> it.kind() == CredentialKind.DEVICE && it.id() != ownCredentialId);
    }

    private static void remove(final AccountRows rows, final long id, final Predicate<Credential> isRemoved)
    {
        rows.credentials(id).stream().filter(isRemoved).forEach((it) ->
        {
            FormerCredentials.keepDevice(rows, id, it.id());
            rows.unlink(id, it.id());
        });
    }
}
