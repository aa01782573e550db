package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.world.account.AccountRows.FormerRow;
import io.muster.world.account.AccountRows.LinkedAccount;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The digests of credentials that an account has lost. A former address can still reset the password, and a former
 * device starts no new account unnoticed. A method that changes an account by its id needs that account locked.
 */
final class FormerCredentials
{
    static final int PERIOD_DAYS = 7;
    static final long PERIOD_MS = TimeUnit.DAYS.toMillis(PERIOD_DAYS);

    /** Of each kind. A further device replaces the oldest. A further address is not kept: it may be a thief's. */
    static final int KEPT_MAX = 32;

    private FormerCredentials()
    {
    }

    /** Keeps a credential that is about to be removed, if it is a device. */
    static void keepDevice(final AccountRows rows, final long id, final long credentialId)
    {
        keep(rows, id, credentialId, CredentialKind.DEVICE, 0);
    }

    /** Keeps a credential that is about to be removed, if it is a verified address. */
    static void keepAddress(final AccountRows rows, final long id, final long credentialId, final long nowMs)
    {
        if (rows.hasRenamesAndMail() && rows.verifiedCredential(id) == credentialId)
        {
            keep(rows, id, credentialId, CredentialKind.EMAIL, nowMs + PERIOD_MS);
        }
    }

    private static void keep(
        final AccountRows rows, final long id, final long credentialId, final CredentialKind kind, final long untilMs)
    {
        rows.credentialRows(id).stream().filter((it) -> it.id() == credentialId && it.key().kind() == kind)
            .forEach((credential) ->
            {
                final List<FormerRow> all = new ArrayList<>(rows.formers(id));
                all.add(new FormerRow(credentialId, kind, credential.key().digest(), untilMs));
                final List<FormerRow> ofKind = all.stream().filter((it) -> it.kind() == kind).toList();
                if (ofKind.size() > KEPT_MAX)
                {
                    all.remove(kind == CredentialKind.DEVICE ? ofKind.getFirst() : ofKind.getLast());
                }
                rows.setFormers(id, all);
            });
    }

    /** Returns true if any credential was forgotten. */
    static boolean forget(final AccountRows rows, final long id, final Predicate<FormerRow> isForgotten)
    {
        final List<FormerRow> kept = new ArrayList<>(rows.formers(id));
        final boolean isChanged = kept.removeIf(isForgotten);
        if (isChanged)
        {
            rows.setFormers(id, kept);
        }
        return isChanged;
    }

    /**
     * Forgets a former address that the player has proven again, and all addresses that were removed after it. Earlier
     * addresses stay, so a thief cannot end the owner's right by proving an address of his own.
     */
    static void onProven(final AccountRows rows, final long id, final CredentialKey address)
    {
        final List<FormerRow> ended = rows.formers(id).stream().filter(FormerRow::isAddress)
            .dropWhile((it) -> !it.isOf(address)).toList();
        forget(rows, id, ended::contains);
    }

    /** Returns the former addresses that can still reset the password. */
    static List<FormerRow> addresses(final AccountRows rows, final long id, final long nowMs)
    {
        return rows.formers(id).stream().filter((it) -> it.isAddress() && nowMs < it.untilMs()).toList();
    }

    /**
     * Returns the account whose password an address resets, or null. For a former address, the id of the credential is
     * negated. Anybody can link an address to an account, so only a verified link comes before a former one.
     */
    static LinkedAccount resetBy(final AccountRows rows, final CredentialKey address, final long nowMs)
    {
        final LinkedAccount linked = rows.find(address);
        if (linked != null && rows.verifiedCredential(linked.account().id()) == linked.credentialId())
        {
            return linked;
        }

        final long id = rows.formerOwner(address.digest());
        return addresses(rows, id, nowMs).stream().filter((it) -> it.isOf(address)).findFirst()
            .map((it) -> new LinkedAccount(rows.get(id), -it.id())).orElse(linked);
    }

    /**
     * True if an unknown credential is a former device, which must not start a new account. The transaction must be
     * committed, since it notes the refusal. A game may have no form for a password, so the device is free once nobody
     * has logged in to the account for a period after a refusal.
     */
    static boolean refuse(final AccountRows rows, final CredentialKey key, final long nowMs)
    {
        final long id = key.kind() == CredentialKind.DEVICE ? rows.formerOwner(key.digest()) : 0;
        if (id == 0)
        {
            return false;
        }

        final long lastLoginMs = rows.lock(id).lastLoginMs();
        final List<FormerRow> all = rows.formers(id).stream().map((it) ->
            it.isOf(key) && lastLoginMs >= it.untilMs() - PERIOD_MS ?
            new FormerRow(it.id(), it.kind(), it.digest(), nowMs + PERIOD_MS) : it).toList();
        final boolean isRefused =
            all.stream().anyMatch((it) -> it.isOf(key) && nowMs < it.untilMs()) && !Deletions.isClosed(rows, id);
        if (isRefused)
        {
            rows.setFormers(id, all);
        }
        return isRefused;
    }
}
