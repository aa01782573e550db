package io.muster.world.account;

import io.muster.codecs.RefusalCode;
import io.muster.node.status.Counters;
import io.muster.world.link.Caller;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Hashes and verifies passwords on a bounded pool, within the limits on guessing. */
final class Passwords implements AutoCloseable
{
    private static final int SALT_BYTES = 16;
    private static final int TAG_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final AccountSettings settings;
    private final AccountDatabase database;
    private final NetworkLimit failures;
    private final EpochClock clock;
    private final BoundedPool pool;
    private final AtomicCounter hashes;

    Passwords(
        final AccountSettings settings,
        final AccountDatabase database,
        final NetworkLimit failures,
        final EpochClock clock,
        final Counters counters)
    {
        this.settings = settings;
        this.database = database;
        this.failures = failures;
        this.clock = clock;
        pool = new BoundedPool("passwords", settings.hashThreads, settings.hashesWaitingMax);
        hashes = counters.counter("password_hashes_total", "passwords that were hashed");
    }

    /** Checks a new password by the rules, and returns its hash in PHC format. */
    CompletableFuture<String> hashNew(final Caller call, final byte[] password)
    {
        PasswordRules.check(password);
        return pool.submit(call, hash(newSalt(), stored(password))).thenApply(PasswordHash::toPhc);
    }

    /** Does the same for an operator. */
    CompletableFuture<String> hashNew(final byte[] password)
    {
        PasswordRules.check(password);
        return pool.submit(hash(newSalt(), stored(password))).thenApply(PasswordHash::toPhc);
    }

    /** Returns the hash to store for a verified password: a new one if the parameters have risen. */
    CompletableFuture<String> upgrade(final AccountRow account, final byte[] password)
    {
        final PasswordHash stored = PasswordHash.parse(account.password());
        final boolean isWeaker =
            (long)stored.memoryKib() * stored.iterations() < (long)settings.hashMemoryKib * settings.hashIterations;
        // A busy pool must not fail a login whose password is right.
        return !isWeaker ? CompletableFuture.completedFuture(account.password()) :
            pool.submit(hash(newSalt(), stored(password)))
                .handle((hash, busy) -> hash == null ? account.password() : hash.toPhc());
    }

    /** Verifies the password of an account. The future fails with CREDENTIAL_WRONG or GUESSES_TOO_MANY. */
    CompletableFuture<Void> verify(final Caller call, final AccountRow account, final byte[] password)
    {
        final PasswordHash stored = PasswordHash.parse(account.password());
        failures.check(call);
        return database.read((rows) -> Guesses.of(rows, account.id(), call, clock.time()).requireNoDelay())
            .thenCompose((ignored) -> pool.submit(call, compare(stored, password)))
            .thenCompose((given) -> database.write((rows) ->
            {
                rows.lock(account.id()).requirePasswordOf(account);
                return Guesses.of(rows, account.id(), call, clock.time()).settle(rows, stored, given);
            }))
            .thenAccept((isRight) ->
            {
                if (!isRight)
                {
                    throw wrong(call, Digests.of(account.id(), Digests.of(password)));
                }
            });
    }

    /** Refuses a login to an account that does not exist, with the reply and the work of a wrong password. */
    <T> CompletableFuture<T> refuseUnknown(final Caller call, final String name, final byte[] password)
    {
        failures.check(call);
        return pool.submit(call, compare(newSalt(), password)).thenApply((ignored) ->
        {
            throw wrong(call, Digests.of(Digests.of(name), Digests.of(password)));
        });
    }

    private AccountRefusal wrong(final Caller call, final long guess)
    {
        failures.count(call, guess);
        return new AccountRefusal(RefusalCode.CREDENTIAL_WRONG);
    }

    private PasswordHash newSalt()
    {
        final byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return new PasswordHash(settings.hashMemoryKib, settings.hashIterations, 1, salt, new byte[TAG_BYTES]);
    }

    /** Devices compose accents differently. */
    private static byte[] stored(final byte[] password)
    {
        return inForm(Normalizer.Form.NFC, password);
    }

    /** Returns the hash of the form of a password that matches, or else that of its composed form. */
    private Supplier<PasswordHash> compare(final PasswordHash stored, final byte[] password)
    {
        return () ->
        {
            final List<PasswordHash> given = Stream.of(
                inForm(Normalizer.Form.NFC, password), password, inForm(Normalizer.Form.NFD, password))
                .map(ByteBuffer::wrap).distinct().map((form) -> hash(stored, form.array()).get()).toList();
            return given.stream().filter(stored::matches).findFirst().orElse(given.get(0));
        };
    }

    private static byte[] inForm(final Normalizer.Form form, final byte[] password)
    {
        final String text = new String(password, StandardCharsets.UTF_8);
        return !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), password) ? password :
            Normalizer.normalize(text, form).getBytes(StandardCharsets.UTF_8);
    }

    private Supplier<PasswordHash> hash(final PasswordHash parameters, final byte[] password)
    {
        return () ->
        {
            hashes.increment();
            return parameters.with(password);
        };
    }

    @Override
    public void close()
    {
        pool.close();
    }
}
