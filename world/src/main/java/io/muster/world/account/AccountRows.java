package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

import java.security.SecureRandom;
import java.util.List;
import java.util.Map;

/**
 * One transaction on the rows of accounts, in any database. A transaction changes one account, and locks that account
 * first. A failure is a {@code DatabaseException}. Couchbase stores the records by the names of their components.
 */
interface AccountRows
{
    /** JavaScript holds an id below this bound exactly. */
    long ID_BOUND = 1L << 53;
    SecureRandom RANDOM = new SecureRandom();

    /** A credential, and the account to which it belongs. */
    record LinkedAccount(AccountRow account, long credentialId)
    {
        /** True for a former address, as {@link FormerCredentials#resetBy} returns it. */
        boolean isFormer()
        {
            return credentialId < 0;
        }
    }

    record CredentialRow(long id, CredentialKey key, long createdMs)
    {
    }

    /**
     * A credential that the account has lost.
     *
     * @param id      that the credential had.
     * @param untilMs for an address, the end of its right to a reset. For a device, the end of its refusal, or 0.
     */
    record FormerRow(long id, CredentialKind kind, String digest, long untilMs)
    {
        boolean isAddress()
        {
            return kind == CredentialKind.EMAIL;
        }

        boolean isOf(final CredentialKey key)
        {
            return digest.equals(key.digest());
        }
    }

    /** @param origin the digest of the network to which the token was issued. */
    record TokenRow(long number, byte[] hash, long credentialId, int keyEpoch, long origin, long expiresMs)
    {
    }

    record GuessRow(long origin, int guess, long timeMs)
    {
    }

    /**
     * A code that was mailed.
     *
     * @param call the digest of the call that has asked for the mail.
     */
    record CodeRow(long call, byte[] hash, long credentialId, int keyEpoch, long sentMs, long expiresMs)
    {
    }

    /** A logout that the master has not confirmed. It carries the present ban, since it replaces an earlier one. */
    record Revocation(long accountId, int keyEpoch, RefusalCode code, long banUntilMs, boolean isDeleted)
    {
    }

    /** An event that the store does not have yet. @param line its JSON. */
    record PendingEvent(long number, long timeMs, String line)
    {
    }

    /** A new name that the master has not finally confirmed. */
    record Rename(AccountRow account, long renamedMs)
    {
    }

    /** @param lastId of the accounts that were searched; {@link Long#MAX_VALUE} at the end. */
    record BanPage(List<AccountRow> accounts, long lastId)
    {
    }

    /** True if the database has the tables of renames and of mail. Until it is accepted, one of 0.3 has not. */
    boolean hasRenamesAndMail();

    /** True once the upgrade from 0.5 is finalized. Until then events are not stored, and numbers may be dropped. */
    boolean hasNumbersAndEvents();

    /** Returns an account, or null. */
    AccountRow find(long id);

    /** Locks and returns an account, or returns null. */
    AccountRow findLocked(long id);

    /** Returns the account with a name, or null. */
    AccountRow find(NameKey name);

    /** Returns the account of a credential, or null. */
    LinkedAccount find(CredentialKey key);

    /** Returns the accounts that have a JWT of any issuer with a subject. */
    List<Long> withJwtSubject(String subject, int idsMax);

    /** Returns those accounts that exist and are not deleted. */
    List<AccountRow> findAll(List<Long> ids);

    /** Returns the accounts that follow an account, or the first ones for 0. The order is that of the database. */
    List<AccountRow> after(long id, int accountsMax);

    /** Returns the banned accounts above an id, by ascending id. */
    BanPage bannedAfter(long id, long nowMs, int accountsMax);

    void insert(long id, String name, NameKey key, String password, long call, long nowMs);

    /** Changes columns of an account, which are constants of the caller. A value may be null. */
    void set(long id, Object... columnsAndValues);

    /** Returns the credentials of an account in the order of their creation. */
    List<CredentialRow> credentialRows(long accountId);

    void addCredential(long accountId, CredentialRow credential);

    /** Removes a credential and its tokens. @return false if it is unknown. */
    boolean removeCredential(long accountId, long credentialId);

    /** Returns the former credentials of an account in the order of their removal. */
    List<FormerRow> formers(long accountId);

    /** Replaces all former credentials of an account. Does nothing until the upgrade from 0.5 is finalized. */
    void setFormers(long accountId, List<FormerRow> formers);

    /** Returns the account that was the last to lose a credential, or 0. The account may have forgotten it since. */
    long formerOwner(String digest);

    /** Returns some of the accounts whose deletion is due, or that have an expired former address. */
    List<Long> withExpiries(long nowMs, int idsMax);

    /** Removes all credentials, tokens, guesses, codes and numbers, and records that the store must erase the owner. */
    void beginDeletion(long accountId);

    /** Keeps digests of credentials out of use, and removes the holds that have ended. */
    void hold(long accountId, List<String> digests, long untilMs, long nowMs);

    /** Returns true if the account had held credentials. */
    boolean release(long accountId);

    /** Returns the end of the hold of a digest, or 0. */
    long heldUntilMs(String digest);

    /** Returns the tokens of an account by ascending number. */
    List<TokenRow> tokens(long accountId);

    /** Returns a token, or null. */
    TokenRow token(long accountId, byte[] hash);

    /** Adds a token, and removes those that have expired or have a number up to a bound. */
    void addToken(long accountId, TokenRow token, long droppedNumberMax, long nowMs);

    /** Lets a token expire. The row stays, because it shows that the token's network is known to the account. */
    void endToken(long accountId, byte[] hash);

    /** Returns the wrong passwords of an account by ascending time. */
    List<GuessRow> guesses(long accountId);

    void addGuess(long accountId, GuessRow guess);

    /** Removes the guesses up to a time. @param origin null for all origins. */
    void removeGuesses(long accountId, Long origin, long untilMs);

    /** Returns the mailed codes of an account by ascending time. */
    List<CodeRow> codes(long accountId);

    /** Replaces all mailed codes of an account. */
    void setCodes(long accountId, List<CodeRow> codes);

    /** Returns the credential whose address the player has proven, or 0. */
    long verifiedCredential(long accountId);

    void setVerified(long accountId, long credentialId);

    Map<AccountNumber, Long> numbers(long accountId);

    void setNumbers(long accountId, Map<AccountNumber, Long> numbers);

    void addEvent(long accountId, PendingEvent event);

    /** Returns the events of an account by ascending number. */
    List<PendingEvent> events(long accountId);

    /** Returns some of the accounts that have an event from before a time. */
    List<Long> withEvents(long untilMs, int idsMax);

    void removeEvents(long accountId, long numberMax);

    void addRevocation(long accountId, int keyEpoch, RefusalCode code);

    /** Returns the revocation of an account, or null. */
    Revocation revocation(long accountId);

    List<Revocation> revocations(int rowsMax);

    void removeRevocation(long accountId, int keyEpoch);

    void addRename(long accountId, long nowMs);

    List<Rename> renames(int rowsMax);

    void removeRename(long accountId, long renamedMs);

    /** Returns the time of the deletion while the store has not erased the account, and 0 otherwise. */
    long deletingSinceMs(long accountId);

    /** Returns some of the unfinished deletions in a random order. */
    List<Long> deletions(int idsMax);

    long deletionCount();

    void removeDeletion(long accountId);

    /** Returns an account, or refuses with ACCOUNT_UNKNOWN. */
    default AccountRow get(final long id)
    {
        return known(find(id));
    }

    /** Locks and returns an account, or refuses with ACCOUNT_UNKNOWN. */
    default AccountRow lock(final long id)
    {
        return known(findLocked(id));
    }

    private static AccountRow known(final AccountRow account)
    {
        AccountRefusal.require(account != null, RefusalCode.ACCOUNT_UNKNOWN);
        return account;
    }

    /** Creates an account without credentials. @return its id. */
    default long create(final String name, final NameKey key, final String password, final long call, final long nowMs)
    {
        final long id = RANDOM.nextLong(1, ID_BOUND);
        insert(id, name, key, password, call, nowMs);
        return id;
    }

    default void setPassword(final long id, final String hash)
    {
        set(id, "password", hash);
    }

    default void verify(final long accountId, final long credentialId, final long nowMs)
    {
        if (verifiedCredential(accountId) != credentialId)
        {
            setVerified(accountId, credentialId);
            setNumbers(accountId, Map.of(AccountNumber.VERIFIED_MS, nowMs));
        }
    }

    default void forgetGuesses(final long accountId)
    {
        removeGuesses(accountId, null, Long.MAX_VALUE);
    }

    /** Adds a credential to an account. @return the id of the credential. */
    default long link(final long accountId, final CredentialKey key, final long nowMs)
    {
        final long id = RANDOM.nextLong(1, ID_BOUND);
        HeldCredentials.requireFree(this, key, nowMs);
        addCredential(accountId, new CredentialRow(id, key, nowMs));
        return id;
    }

    /** Removes a credential other than the last one, with the tokens of its logins. @return false if it is unknown. */
    default boolean unlink(final long accountId, final long credentialId)
    {
        final List<Credential> others =
            credentials(accountId).stream().filter((it) -> it.id() != credentialId).toList();
        AccountRefusal.require(!others.isEmpty(), RefusalCode.CREDENTIAL_LAST);
        if (others.stream().noneMatch(Credential::usesPassword))
        {
            setPassword(accountId, "");
            forgetGuesses(accountId);
        }
        return removeCredential(accountId, credentialId);
    }

    default List<Credential> credentials(final long accountId)
    {
        return credentialRows(accountId).stream().map((row) ->
        {
            final boolean isMasked = row.key.kind() == CredentialKind.DEVICE || row.key.kind() == CredentialKind.NAME;
            return new Credential(
                row.id, row.key.kind(), row.key.issuer(), isMasked ? "" : row.key.subject(), row.createdMs);
        }).toList();
    }

    default Account describe(final long id, final long nowMs)
    {
        final AccountRow row = get(id);
        final boolean isBanned = row.isBanned(nowMs);
        final List<Credential> credentials = credentials(id);
        final boolean isVerified = credentials.stream()
            .anyMatch((it) -> it.kind() == CredentialKind.EMAIL && hasRenamesAndMail() &&
                it.id() == verifiedCredential(id));
        return new Account(id, row.name(), stateOf(row, credentials, nowMs), row.createdMs(), row.lastLoginMs(),
            isBanned ? row.banReason() : "", isBanned ? row.banEndMs() : 0, credentials, isVerified);
    }

    private AccountState stateOf(final AccountRow row, final List<Credential> credentials, final long nowMs)
    {
        if (row.isDeleted())
        {
            return deletingSinceMs(row.id()) != 0 ? AccountState.DELETING : AccountState.DELETED;
        }
        if (row.isBanned(nowMs))
        {
            return AccountState.BANNED;
        }
        return credentials.isEmpty() && Deletions.isClosed(this, row.id()) ?
            AccountState.DELETING : AccountState.ACTIVE;
    }
}
