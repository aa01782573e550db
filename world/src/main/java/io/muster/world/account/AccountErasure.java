package io.muster.world.account;

import io.muster.codecs.RefusalCode;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A change of an account that a restore must not undo. It has no personal data, and so no reason of a ban.
 *
 * @param keyEpoch   after the change, which orders the revocations of an account; 0 if it has revoked nothing.
 * @param banUntilMs after the change.
 * @param isClosing  true for a deletion that can still be undone.
 * @param endedToken the tag of a token that a logout has ended, or 0.
 * @param unlinked   the ids of credentials, and the negated ids of former addresses that have ended.
 */
record AccountErasure(
    long timeMs,
    long accountId,
    int keyEpoch,
    long banUntilMs,
    boolean isDeletion,
    boolean isClosing,
    boolean hasNewPassword,
    long endedToken,
    List<Long> unlinked)
{
    static final int FIXED_NUMBERS = 7;

    private static final long DELETION = 1;
    private static final long CLOSING = 2;

    static Optional<AccountErasure> of(final AccountDifference change, final long nowMs)
    {
        final AccountRow after = change.rowAfter();
        final boolean isRevoked = after.keyEpoch() != change.rowBefore().keyEpoch();
        final List<Long> unlinked = after.isDeleted() ? List.of() :
            Stream.concat(change.unlinked().map(Credential::id), change.endedFormers().map((it) -> -it.id())).toList();
        return Optional.of(new AccountErasure(nowMs, after.id(), isRevoked ? after.keyEpoch() : 0, after.banUntilMs(),
            change.isDeletion(), change.isClosing(), change.hasNewPassword(), 0, unlinked))
            .filter((it) -> isRevoked || !unlinked.isEmpty());
    }

    /** Returns the hold of a muted account's credentials, just before its deletion; or with 0, the end of any hold. */
    static AccountErasure ofHold(final long timeMs, final long accountId, final long untilMs)
    {
        return new AccountErasure(timeMs, accountId, 0, untilMs, false, false, false, 0, List.of());
    }

    static AccountErasure of(final long[] numbers)
    {
        return new AccountErasure(numbers[0], numbers[1], (int)numbers[2], numbers[3], numbers[4] == DELETION,
            numbers[4] == CLOSING, numbers[5] != 0, numbers[6],
            Arrays.stream(numbers).skip(FIXED_NUMBERS).boxed().toList());
    }

    /** Returns a part of the hash, since another token may get the same number after a restore. */
    static long tagOf(final byte[] tokenHash)
    {
        return ByteBuffer.wrap(tokenHash).getLong();
    }

    private Optional<AccountRows.TokenRow> tokenIn(final AccountRows rows)
    {
        return rows.tokens(accountId).stream().filter((it) -> tagOf(it.hash()) == endedToken).findFirst();
    }

    long[] toNumbers()
    {
        final long end = (isDeletion ? DELETION : 0) | (isClosing ? CLOSING : 0);
        return LongStream.concat(
            LongStream.of(timeMs, accountId, keyEpoch, banUntilMs, end, hasNewPassword ? 1 : 0, endedToken),
            unlinked.stream().mapToLong(Long::longValue)).toArray();
    }

    /** True if the database certainly has this change. A missing account or credential may also be a later one. */
    boolean isIn(final AccountRows rows, final boolean mayRepeatEpochs)
    {
        final AccountRow account = keyEpoch == 0 && endedToken == 0 ? null : rows.find(accountId);
        if (account != null && endedToken != 0)
        {
            // The next login deletes an ended token.
            return tokenIn(rows).map((it) -> it.expiresMs() == 0).orElse(account.lastLoginMs() >= timeMs);
        }
        return account != null && (isDeletion ? account.isDeleted() : hasRevocation(rows, account, mayRepeatEpochs));
    }

    /**
     * True if an account has the revocation of this change, or a later one.
     * <p>
     * After revocations were undone, the account gets their key epochs a second time. A backup from the undone period
     * then has the epoch of a later change, but not that change. Only the time tells the two apart.
     */
    private boolean hasRevocation(final AccountRows rows, final AccountRow account, final boolean mayRepeatEpochs)
    {
        return account.keyEpoch() >= keyEpoch &&
            (!mayRepeatEpochs || keyEpoch == 0 || account.isDeleted() ||
            Revocations.lastMsOf(rows, accountId) >= timeMs);
    }

    /** Makes the change again. @return false if there was nothing to do. */
    boolean applyTo(final AccountRows rows, final boolean mayRepeatEpochs)
    {
        final AccountRow account = rows.findLocked(accountId);
        if (account != null && equals(ofHold(timeMs, accountId, banUntilMs)))
        {
            if (!account.isDeleted())
            {
                HeldCredentials.hold(rows, accountId, banUntilMs, timeMs);
            }
            return banUntilMs == 0 && rows.release(accountId);
        }
        if (account == null || account.isDeleted())
        {
            return false;
        }
        if (endedToken != 0)
        {
            final Optional<AccountRows.TokenRow> valid = tokenIn(rows).filter((it) -> it.expiresMs() != 0);
            valid.ifPresent((it) -> rows.endToken(accountId, it.hash()));
            return valid.isPresent();
        }

        final boolean isRevoking = isDeletion || !hasRevocation(rows, account, mayRepeatEpochs);
        if (isRevoking)
        {
            rows.set(accountId, "key_epoch", Math.max(account.keyEpoch(), keyEpoch - 1));
            revoke(rows, rows.get(accountId));
        }
        final List<Long> linked = isDeletion ? List.of() :
            rows.credentials(accountId).stream().map(Credential::id).filter(unlinked::contains).toList();
        linked.forEach((id) -> unlink(rows, id));
        if (!linked.isEmpty() && rows.credentials(accountId).stream().noneMatch(Credential::usesPassword))
        {
            rows.setPassword(accountId, "");
        }
        final boolean hasEndedFormers = FormerCredentials.forget(rows, accountId, (it) -> unlinked.contains(-it.id()));
        return isRevoking || !linked.isEmpty() || hasEndedFormers;
    }

    /** Only a player unlinks without a revocation. */
    private void unlink(final AccountRows rows, final long credentialId)
    {
        if (keyEpoch == 0)
        {
            Recovery.beforeUnlink(rows, accountId, credentialId, timeMs);
        }
        else if (hasNewPassword)
        {
            FormerCredentials.keepDevice(rows, accountId, credentialId);
        }
        rows.removeCredential(accountId, credentialId);
    }

    private void revoke(final AccountRows rows, final AccountRow account)
    {
        if (isDeletion)
        {
            Deletions.begin(rows, account, timeMs);
            return;
        }
        if (isClosing)
        {
            Deletions.keepCredentials(rows, accountId, timeMs);
            Deletions.close(rows, account, timeMs);
            return;
        }
        if (hasNewPassword)
        {
            Deletions.reopen(rows, accountId);
        }
        Revocations.record(
            rows, account, banUntilMs > timeMs ? RefusalCode.ACCOUNT_BANNED : RefusalCode.ACCOUNT_LOGGED_OUT, timeMs);
        if (banUntilMs != account.banUntilMs())
        {
            rows.set(accountId, "ban_reason", "", "ban_until_ms", banUntilMs);
        }
        if (hasNewPassword && account.hasPassword())
        {
            rows.setPassword(accountId, PasswordHash.parse(account.password()).unmatchable().toPhc());
        }
    }
}
