package io.muster.world.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;
import io.muster.world.couchbase.CouchbaseBucket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One attempt of a transaction in Couchbase. It reads each document once, and changes one account in memory. */
final class AccountDocuments implements AccountRows
{
    private static final String HELD = "muster:held:";
    /** A longer hold has no expiry, since the server counts times only until 2106. */
    private static final Duration HOLD_LIFETIME_MAX = Duration.ofDays(20 * 365);
    private static final int PENDING_MAX = 1_024;

    private final Map<Long, Loaded> loaded = new HashMap<>();
    private final Map<String, Duration> holds = new HashMap<>();
    private final CouchbaseAccounts accounts;
    private final CouchbaseBucket bucket;

    private List<AccountDocument> pending;
    private long changedId;

    private record Loaded(CouchbaseBucket.Versioned stored, AccountDocument document)
    {
    }

    AccountDocuments(final CouchbaseAccounts accounts, final CouchbaseBucket bucket)
    {
        this.accounts = accounts;
        this.bucket = bucket;
    }

    /** Stores the changes. @return false if another transaction was first. */
    boolean commit()
    {
        return changedId == 0 || accounts.commit(changedId, loaded.get(changedId).stored, document(changedId), holds);
    }

    @Override
    public boolean hasRenamesAndMail()
    {
        return true;
    }

    @Override
    public boolean hasNumbersAndEvents()
    {
        return accounts.level.getAsInt() >= AccountTables.NUMBERS_AND_EVENTS.level();
    }

    @Override
    public AccountRow find(final long id)
    {
        return document(id).row();
    }

    @Override
    public AccountRow findLocked(final long id)
    {
        return find(id);
    }

    @Override
    public AccountRow find(final NameKey name)
    {
        final AccountDocument holder = holderOf(AccountDocument.claimOf(name));
        return holder.claims().contains(AccountDocument.claimOf(name)) ? holder.row() : null;
    }

    @Override
    public LinkedAccount find(final CredentialKey key)
    {
        final AccountDocument holder = holderOf(AccountDocument.claimOf(key));
        return holder.credentials.stream().filter((it) -> it.key().equals(key)).findFirst()
            .map((it) -> new LinkedAccount(holder.row(), it.id())).orElse(null);
    }

    @Override
    public List<Long> withJwtSubject(final String subject, final int idsMax)
    {
        return accounts.issuers.stream().map((issuer) -> find(new CredentialKey(CredentialKind.JWT, issuer, subject)))
            .filter(Objects::nonNull).map((it) -> it.account().id()).limit(idsMax).toList();
    }

    @Override
    public List<AccountRow> findAll(final List<Long> ids)
    {
        return rowsOf(ids).filter((account) -> !account.isDeleted()).toList();
    }

    @Override
    public List<AccountRow> after(final long id, final int accountsMax)
    {
        final List<AccountRow> found = new ArrayList<>();
        for (long lastId = id; found.size() < accountsMax && lastId != Long.MAX_VALUE;)
        {
            final List<Long> ids = CouchbaseAccounts.idsAfter(accounts.all, lastId, accountsMax - found.size());
            rowsOf(ids).forEach(found::add);
            lastId = ids.isEmpty() ? Long.MAX_VALUE : ids.get(ids.size() - 1);
        }
        return found;
    }

    @Override
    public BanPage bannedAfter(final long id, final long nowMs, final int accountsMax)
    {
        final List<Long> ids = CouchbaseAccounts.idsAfter(accounts.banned, id, accountsMax);
        return new BanPage(rowsOf(ids).filter((account) -> account.isBanned(nowMs)).toList(),
            ids.size() == accountsMax ? ids.get(accountsMax - 1) : Long.MAX_VALUE);
    }

    @Override
    public void insert(
        final long id, final String name, final NameKey key, final String password, final long call, final long nowMs)
    {
        loaded.put(id, new Loaded(new CouchbaseBucket.Versioned(null, CouchbaseBucket.ABSENT), new AccountDocument()));
        set(id, "id", id, "name", name, "name_high", key.high(), "name_low", key.low(), "password", password,
            "created_ms", nowMs, "created_call", call);
    }

    @Override
    public void set(final long id, final Object... columnsAndValues)
    {
        for (int i = 0; i < columnsAndValues.length; i += 2)
        {
            final Object value = columnsAndValues[i + 1];
            changed(id).columns.compute((String)columnsAndValues[i], (column, old) -> Objects.toString(value, null));
        }
    }

    @Override
    public List<CredentialRow> credentialRows(final long accountId)
    {
        return document(accountId).credentials.stream()
            .sorted(Comparator.comparingLong(CredentialRow::createdMs).thenComparingLong(CredentialRow::id)).toList();
    }

    @Override
    public void addCredential(final long accountId, final CredentialRow credential)
    {
        changed(accountId).credentials.add(credential);
    }

    @Override
    public boolean removeCredential(final long accountId, final long credentialId)
    {
        changed(accountId).tokens.removeIf((token) -> token.credentialId() == credentialId);
        return changed(accountId).credentials.removeIf((credential) -> credential.id() == credentialId);
    }

    @Override
    public List<FormerRow> formers(final long accountId)
    {
        return List.copyOf(document(accountId).formers);
    }

    @Override
    public void setFormers(final long accountId, final List<FormerRow> formers)
    {
        if (accounts.level.getAsInt() >= AccountTables.FORMERS.level())
        {
            changed(accountId).formers.clear();
            changed(accountId).formers.addAll(formers);
        }
    }

    @Override
    public long formerOwner(final String digest)
    {
        return holderOf(AccountDocument.formerKeyOf(digest)).number("id");
    }

    @Override
    public List<Long> withExpiries(final long nowMs, final int idsMax)
    {
        return accounts.expiring.find(nowMs + 1, idsMax);
    }

    @Override
    public void beginDeletion(final long accountId)
    {
        final AccountDocument document = changed(accountId);
        Stream.of(document.credentials, document.tokens, document.guesses, document.codes, document.formers)
            .forEach(List::clear);
        Stream.of(AccountNumber.values()).map(Enum::name).forEach(document.columns::remove);
        document.verifiedCredentialId = 0;
        document.isDeleting = true;
    }

    @Override
    public void hold(final long accountId, final List<String> digests, final long untilMs, final long nowMs)
    {
        if (!digests.isEmpty())
        {
            final long endMs = Math.max(changed(accountId).heldUntilMs, untilMs);
            changed(accountId).heldUntilMs = endMs;
            final Duration lifetime = endMs - nowMs > HOLD_LIFETIME_MAX.toMillis() ?
                Duration.ZERO : Duration.ofDays(1).plusMillis(endMs - nowMs);
            digests.forEach((digest) -> holds.put(HELD + digest, lifetime));
        }
    }

    @Override
    public boolean release(final long accountId)
    {
        final boolean wasHeld = document(accountId).heldUntilMs != 0;
        changed(accountId).heldUntilMs = 0;
        return wasHeld;
    }

    @Override
    public long heldUntilMs(final String digest)
    {
        return holderOf(HELD + digest).heldUntilMs;
    }

    @Override
    public List<TokenRow> tokens(final long accountId)
    {
        return List.copyOf(document(accountId).tokens);
    }

    @Override
    public TokenRow token(final long accountId, final byte[] hash)
    {
        return tokens(accountId).stream().filter((it) -> Arrays.equals(it.hash(), hash)).findFirst().orElse(null);
    }

    @Override
    public void addToken(final long accountId, final TokenRow token, final long droppedNumberMax, final long nowMs)
    {
        changed(accountId).tokens.removeIf((it) -> it.number() <= droppedNumberMax || it.expiresMs() <= nowMs);
        changed(accountId).tokens.add(token);
    }

    @Override
    public void endToken(final long accountId, final byte[] hash)
    {
        changed(accountId).tokens.replaceAll((it) -> !Arrays.equals(it.hash(), hash) ? it :
            new TokenRow(it.number(), hash, it.credentialId(), it.keyEpoch(), it.origin(), 0));
    }

    @Override
    public List<GuessRow> guesses(final long accountId)
    {
        return document(accountId).guesses.stream().sorted(Comparator.comparingLong(GuessRow::timeMs)).toList();
    }

    @Override
    public void addGuess(final long accountId, final GuessRow guess)
    {
        changed(accountId).guesses.add(guess);
    }

    @Override
    public void removeGuesses(final long accountId, final Long origin, final long untilMs)
    {
        changed(accountId).guesses
            .removeIf((it) -> (origin == null || origin == it.origin()) && it.timeMs() <= untilMs);
    }

    @Override
    public List<CodeRow> codes(final long accountId)
    {
        return List.copyOf(document(accountId).codes);
    }

    @Override
    public void setCodes(final long accountId, final List<CodeRow> codes)
    {
        changed(accountId).codes.clear();
        changed(accountId).codes.addAll(codes);
    }

    @Override
    public long verifiedCredential(final long accountId)
    {
        return document(accountId).verifiedCredentialId;
    }

    @Override
    public void setVerified(final long accountId, final long credentialId)
    {
        changed(accountId).verifiedCredentialId = credentialId;
    }

    @Override
    public Map<AccountNumber, Long> numbers(final long accountId)
    {
        return Stream.of(AccountNumber.values())
            .collect(Collectors.toMap((it) -> it, (it) -> document(accountId).number(it.name())));
    }

    @Override
    public void setNumbers(final long accountId, final Map<AccountNumber, Long> numbers)
    {
        numbers.forEach((name, number) -> set(accountId, name.name(), number));
    }

    @Override
    public void addEvent(final long accountId, final PendingEvent event)
    {
        changed(accountId).events.add(event);
    }

    @Override
    public List<PendingEvent> events(final long accountId)
    {
        return List.copyOf(document(accountId).events);
    }

    @Override
    public List<Long> withEvents(final long untilMs, final int idsMax)
    {
        return pending().filter((it) -> it.events.stream().anyMatch((event) -> event.timeMs() <= untilMs))
            .map((it) -> it.number("id")).limit(idsMax).toList();
    }

    @Override
    public void removeEvents(final long accountId, final long numberMax)
    {
        changed(accountId).events.removeIf((it) -> it.number() <= numberMax);
    }

    @Override
    public void addRevocation(final long accountId, final int keyEpoch, final RefusalCode code)
    {
        changed(accountId).revocation = code;
    }

    @Override
    public Revocation revocation(final long accountId)
    {
        return revocationOf(document(accountId));
    }

    @Override
    public List<Revocation> revocations(final int rowsMax)
    {
        return pending().map(AccountDocuments::revocationOf).filter(Objects::nonNull).limit(rowsMax).toList();
    }

    @Override
    public void removeRevocation(final long accountId, final int keyEpoch)
    {
        if (get(accountId).keyEpoch() == keyEpoch)
        {
            changed(accountId).revocation = null;
        }
    }

    @Override
    public void addRename(final long accountId, final long nowMs)
    {
        changed(accountId).renamedMs = nowMs;
    }

    @Override
    public List<Rename> renames(final int rowsMax)
    {
        return pending().filter((it) -> it.renamedMs != 0).map((it) -> new Rename(it.row(), it.renamedMs))
            .limit(rowsMax).toList();
    }

    @Override
    public void removeRename(final long accountId, final long renamedMs)
    {
        if (document(accountId).renamedMs == renamedMs)
        {
            changed(accountId).renamedMs = 0;
        }
    }

    @Override
    public long deletingSinceMs(final long accountId)
    {
        return document(accountId).isDeleting ? document(accountId).number("deleted_ms") : 0;
    }

    @Override
    public List<Long> deletions(final int idsMax)
    {
        final List<Long> ids = new ArrayList<>(pending().filter((it) -> it.isDeleting).map((it) -> it.number("id"))
            .toList());
        Collections.shuffle(ids);
        return ids.subList(0, Math.min(idsMax, ids.size()));
    }

    @Override
    public long deletionCount()
    {
        return pending().filter((it) -> it.isDeleting).count();
    }

    @Override
    public void removeDeletion(final long accountId)
    {
        changed(accountId).isDeleting = false;
    }

    private static Revocation revocationOf(final AccountDocument it)
    {
        return it.revocation == null ? null : new Revocation(
            it.number("id"), it.row().keyEpoch(), it.revocation, it.row().banUntilMs(), it.row().isDeleted());
    }

    private AccountDocument document(final long id)
    {
        return loaded.computeIfAbsent(id, (same) ->
        {
            final CouchbaseBucket.Versioned stored = bucket.get(AccountDocument.keyOf(id));
            return new Loaded(stored, AccountDocument.of(stored.json()));
        }).document;
    }

    private AccountDocument changed(final long id)
    {
        if (changedId != 0 && changedId != id)
        {
            throw new IllegalStateException("a transaction changes two accounts");
        }
        changedId = id;
        return document(id);
    }

    /** Returns the document to which a claim points, or an empty one. */
    private AccountDocument holderOf(final String claim)
    {
        final JsonNode json = bucket.get(claim).json();
        return json == null ? new AccountDocument() : document(json.path("account").asLong());
    }

    private Stream<AccountDocument> documentsOf(final List<Long> ids)
    {
        return bucket.getAll(ids.stream().map(AccountDocument::keyOf).toList()).stream().map(AccountDocument::of);
    }

    private Stream<AccountRow> rowsOf(final List<Long> ids)
    {
        return documentsOf(ids).map(AccountDocument::row).filter(Objects::nonNull);
    }

    private Stream<AccountDocument> pending()
    {
        pending = pending != null ? pending : documentsOf(accounts.pending.find(1, PENDING_MAX)).toList();
        return pending.stream();
    }
}
