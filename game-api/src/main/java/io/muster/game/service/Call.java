package io.muster.game.service;

import io.muster.codecs.world.StoreLimits;
import io.muster.game.Document;
import io.muster.game.GameEvent;
import io.muster.game.GameRandom;
import io.muster.game.NewInstance;
import io.muster.game.Saved;
import io.muster.game.limit.CallRules;
import io.muster.game.purchase.Purchase;
import io.muster.game.purchase.Receipt;
import io.muster.game.shared.Answer;
import io.muster.game.shared.OwnerView;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;
import io.muster.game.web.WebRequest;
import io.muster.game.web.WebResponse;
import org.agrona.DirectBuffer;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * One run of a method of a {@link Service}: what it may read, and its effects. The effects happen together and once
 * when the method has returned. None happens if the method throws, or if an effect is not possible; the caller then
 * receives a code such as {@code BALANCE_TOO_LOW}. Reads include the earlier effects of the same call.
 * <p>
 * A name or an amount that is not valid refuses the call with {@code WRITE_MALFORMED}, so both may come from a player.
 * Names have the limits of {@link io.muster.game.Change}.
 */
public interface Call
{
    /**
     * Effects of one call, where an offer, its acceptance and its withdrawal each count as 16. Beyond this limit or the
     * next three the call is refused with PAYLOAD_TOO_LARGE.
     */
    int EFFECTS_MAX = 1_024;

    /** Bytes of all documents that a call saves, and of its other effects. */
    int EFFECT_BYTES_MAX = 512 * 1024;

    /** Bytes of the JSON of a result. */
    int RESULT_BYTES_MAX = StoreLimits.RESULT_BYTES_MAX;

    /** Bytes of the JSON of a notice, and of the value of a timer. */
    int VALUE_BYTES_MAX = 16_000;

    /** Returns the account for which the call runs; 0 for a job, a shared owner, and a backend that names none. */
    long accountId();

    /** Returns the number by which the ledger, the crashes and {@code muster replay call} name this call. */
    long id();

    /** Returns the epoch time at which the call began. */
    long nowMs();

    /** Returns secret random numbers. A repeat of the call gets the first reply, so a player cannot draw again. */
    GameRandom random();

    /** Returns the balance data of a {@link io.muster.game.Config} record. */
    <T> T config(Class<T> record);

    /** Refuses the call unless a condition holds. @see CallRefusal */
    default void require(final boolean condition, final String code)
    {
        if (!condition)
        {
            throw new CallRefusal(code);
        }
    }

    /** Returns the amount of a currency or an item. */
    long balance(String asset);

    /** Returns all amounts that are not zero, in the order of their names. */
    Map<String, Long> balances();

    /** Adds to a balance. An amount of 0 does nothing. The ledger has the name of the method as the reason. */
    void grant(String asset, long amount);

    /** Takes from a balance. An amount of 0 does nothing. */
    void spend(String asset, long amount);

    /** Returns the document {@link Saved#MAIN} of a record, or its defaults if there is none. */
    default <T extends Record> T load(final Class<T> record)
    {
        return load(record, Saved.MAIN);
    }

    /** Returns a document of a {@link Saved} record, or its defaults if there is none. */
    <T extends Record> T load(Class<T> record, String name);

    /** Returns all documents of a {@link Saved} record, in the order of their names. */
    <T extends Record> Map<String, T> loadAll(Class<T> record);

    /** Saves a value as the document {@link Saved#MAIN} of its record. */
    default void save(final Record value)
    {
        save(Saved.MAIN, value);
    }

    /** Saves a value. The call is refused with {@code DOCUMENT_IN_PLAY} while a game has loaded its collection. */
    void save(String name, Record value);

    /** Deletes a document if it exists. */
    void delete(Class<? extends Record> record, String name);

    /** Returns a document of bytes, or null. */
    Document document(String collection, String name);

    /** Creates or replaces a document of bytes with a whole buffer. */
    void store(String collection, String name, DirectBuffer contents);

    /**
     * True if another account exists, has no ban, and has not blocked this account. Do not show a player the cause.
     * Always true in a rehearsal.
     */
    default boolean canReach(final long accountId)
    {
        return true;
    }

    /** Moves an amount of at least 1 to another account, which may be offline. */
    void transfer(long toAccountId, String asset, long amount);

    /**
     * Offers a trade to another account. What is given leaves this account now, and returns if the offer expires.
     *
     * @return the id that {@link #accept} and {@link #withdraw} need. Send it to the other account in a notice.
     */
    long offer(long toAccountId, Map<String, Long> given, Map<String, Long> wanted, long expiresMs);

    /** Completes the trade that another account has offered, or is refused with {@code OFFER_UNKNOWN}. */
    void accept(long fromAccountId, long offerId);

    /** Takes back an own offer, or is refused with {@code OFFER_UNKNOWN}. */
    void withdraw(long offerId);

    /** Claims a key, such as a voucher, for good. If any call has claimed it, this is refused with KEY_CLAIMED. */
    void claim(String key);

    /** Sends a {@link Notice} to an account, which receives it now or at its next login. */
    void notify(long accountId, Record notice);

    /** Reports a score of this account to a leaderboard. */
    void score(String board, long value);

    /** Adds an event of this account to the studio's event stream, and empties the object. */
    void record(GameEvent event);

    /**
     * Sets a timer, which passes a value to the method with {@link Hook#TIMER} for its record.
     *
     * @param name  1 to 32 bytes. The timer replaces an earlier timer of this account with that name.
     * @param dueMs epoch time.
     */
    void schedule(String name, long dueMs, Record value);

    /** Removes a timer of this account, if there is one. */
    void cancel(String name);

    /** Passes a value to the method with {@link Hook#TIMER} for its record, as a later call for any account. */
    void send(long accountId, Record value);

    /**
     * Creates a private instance after the commit, and gives this account's player a seat in it. The player must be
     * logged in, and have no seat or a seat in an area.
     * <pre>
     *   call.spend("key", 1);
     *   call.createInstance(Destination.create("dungeon", GameParameters.of(new Level(2))), new Refund("key", 1));
     * </pre>
     *
     * @param ifFailed is {@link #send sent} to this account, once, unless the player gets the seat. Its method gives
     *                 back what this call has taken.
     */
    default void createInstance(final NewInstance instance, final Record ifFailed)
    {
        throw new UnsupportedOperationException("this call creates no instances");
    }

    /**
     * Creates an instance as {@link #createInstance} does, for the whole party that this account's player leads: all
     * get a seat, or none. A player without a party goes alone.
     */
    default void createPartyInstance(final NewInstance instance, final Record ifFailed)
    {
        throw new UnsupportedOperationException("this call creates no instances");
    }

    /**
     * Asks a shared owner, whose method with {@link Hook#ASKED} decides. A {@link Callable} method must return the
     * result, and may have no other effect. So its call is applied whole and once, or changes nothing.
     * <pre>
     *   return call.ask(SharedOwner.of("lot", id), new Buy()).paying("gold", price);
     * </pre>
     * A guild that does not exist gives {@code RECEIVER_UNKNOWN}.
     */
    default <R> Answer<R> ask(final SharedOwner owner, final Question<R> question)
    {
        throw unsupported();
    }

    /** Returns the shared owner for which the call runs. @throws IllegalStateException in a call of an account. */
    default SharedOwner owner()
    {
        throw unsupported();
    }

    /** Returns the account that has asked, in a method with {@link Hook#ASKED}; otherwise {@link #accountId}. */
    default long callerId()
    {
        throw unsupported();
    }

    /** Returns the amount that came with the question. The balance of the owner already includes it. */
    default long paid(final String asset)
    {
        throw unsupported();
    }

    /** Returns the documents that came with the question, by the names under which the owner now has them. */
    default <T extends Record> Map<String, T> received(final Class<T> record)
    {
        throw unsupported();
    }

    /**
     * Moves a document to another account, or is refused with {@code DOCUMENT_UNKNOWN}. The document waits while the
     * receiver is full or a game holds its collection. If its name is taken, it gets a suffix such as {@code ~2}.
     */
    default void give(final long toAccountId, final Class<? extends Record> record, final String name)
    {
        throw unsupported();
    }

    /** Passes a value to the method with {@link Hook#TIMER} for its record, as a later call of a shared owner. */
    default void send(final SharedOwner owner, final Record value)
    {
        throw unsupported();
    }

    /**
     * Passes a value to the method with {@link Hook#TIMER} for its record, once for each account. The call must be one
     * whose {@link #callerId} is 0, such as a job.
     */
    default void sendToAll(final Record value)
    {
        throw unsupported();
    }

    /** Returns a page of shared owners. */
    default <T extends Record> SearchPage<T> list(final Search<T> search)
    {
        throw unsupported();
    }

    /** Returns a reader of a shared owner. */
    default OwnerView about(final SharedOwner owner)
    {
        throw unsupported();
    }

    /** Returns a reader of any account. */
    default AccountView about(final long accountId)
    {
        throw unsupported();
    }

    /** Returns the names of up to 256 accounts at once, without those that do not exist. */
    default Map<Long, String> names(final Collection<Long> accountIds)
    {
        throw unsupported();
    }

    /**
     * Has a request sent after the commit, with an {@code Idempotency-Key} that is equal in all its attempts.
     *
     * @param then is passed once to the method with {@link Hook#TIMER} for its record, which reads {@link #response}.
     */
    default void request(final WebRequest request, final Record then)
    {
        throw unsupported();
    }

    /** Returns the end of a {@link #request}. @throws IllegalStateException in any other call. */
    default WebResponse response()
    {
        throw unsupported();
    }

    /** Reads the body of the {@link #response} as JSON. Unknown fields are passed over, and missing ones are empty. */
    default <T extends Record> Optional<T> response(final Class<T> record)
    {
        throw unsupported();
    }

    /**
     * Verifies a receipt with its store, and passes the purchase to {@link Hook#PURCHASED}, once across all accounts.
     * The call is refused with {@code RECEIPT_INVALID}, with {@code RECEIPT_UNCHECKED} if the client must try again
     * later, with {@code RECEIPT_REFUNDED}, or with {@code KEY_CLAIMED} if the purchase has been redeemed.
     *
     * @return the purchase; of a bundle, its first product.
     */
    default Purchase redeem(final Receipt receipt)
    {
        throw unsupported();
    }

    /**
     * Returns the share of the items that the hook of a refund or of its reversal is about. It is below 1 only if the
     * store has refunded a part of an item. Then {@link #grant} and {@link #takeBack} apply that share of an amount.
     */
    default double purchaseShare()
    {
        return 1;
    }

    /** Returns the text that binds a purchase to this account: Apple's app account token, Google's account id. */
    default String purchaseToken()
    {
        return CallRules.purchaseTokenOf(accountId());
    }

    /**
     * Takes an amount as far as the balance allows, and keeps the rest as the balance {@code debt.ASSET}. An earlier
     * debt is taken too, so the amount 0 only collects that debt.
     *
     * @return the remaining debt.
     */
    default long takeBack(final String asset, final long amount)
    {
        final String debt = "debt." + asset;
        grant(debt, amount);
        final long taken = Math.min(balance(asset), balance(debt));
        spend(asset, taken);
        spend(debt, taken);
        return balance(debt);
    }

    private static UnsupportedOperationException unsupported()
    {
        return new UnsupportedOperationException("only the calls of Muster have this method");
    }
}
