package io.muster.game.limit;

import io.muster.codecs.world.StoreLimits;

import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The rules for refused work, offers and held collections. A code is the name of a refusal, or NONE. */
public final class CallRules
{
    /** In the argument of a purchase's hook, the member with the share of the items, unless that is 1. */
    public static final String PURCHASE_SHARE = "share";
    /** The fact with the balance data that a player's call names, as in CallService. */
    public static final String SEEN_CONFIGS = "configs";

    private static final Set<String> AWAY = Set.of("STORE_AWAY", "SERVICES_AWAY", "RATE_LIMITED");
    private static final Set<String> OBSTACLES =
        Set.of("STORE_REJECTED", "DOCUMENT_IN_PLAY", "OWNER_FULL", "RECEIPT_UNCHECKED");
    private static final Set<String> FAILURES = Set.of("CALL_FAILED", "METHOD_UNKNOWN", "DOCUMENT_UNREADABLE");
    private static final Set<String> MISFITS =
        Set.of("ARGUMENTS_INVALID", "WRITE_MALFORMED", "PAYLOAD_TOO_LARGE", "DOCUMENT_TOO_LARGE", "ACCOUNT_REQUIRED");

    private CallRules()
    {
    }

    /** True if the method may not have run for lack of a database, a game node or room. */
    public static boolean isAway(final String code)
    {
        return AWAY.contains(code);
    }

    /** True if the arguments or the effects have a wrong form, or are beyond a limit. */
    public static boolean isMisfit(final String code)
    {
        return MISFITS.contains(code);
    }

    /** True for a fault of a release, as opposed to a decision of its author or a state of the account. */
    public static boolean isFault(final String code)
    {
        return isMisfit(code) || FAILURES.contains(code);
    }

    /** True if a timer or a hook waits for a repair of the cluster or the code. */
    public static boolean mayPass(final String code)
    {
        return isAway(code) || isFault(code) || OBSTACLES.contains(code);
    }

    /**
     * True if a timer becomes failed work because a balance cannot take its effects. An offer that the timer cannot
     * accept returns to its maker, so nothing is lost then.
     */
    public static boolean awaitsBalance(final String code, final boolean acceptsOffer)
    {
        return !acceptsOffer && (code.equals("BALANCE_TOO_LOW") || code.equals("BALANCE_TOO_HIGH"));
    }

    /** True if this outcome of ACCOUNT_CREATED refuses the calls of the account. */
    public static boolean holdsUpCalls(final String code)
    {
        return mayPass(code) && !isMisfit(code);
    }

    /** True if an account may accept an offer. The maker of an offer may withdraw it until it is refunded. */
    public static boolean mayAccept(final long accountId, final long nowMs, final long receiverId, final long expiresMs)
    {
        return accountId == receiverId && nowMs < expiresMs;
    }

    /** True if a call changes a collection that a seat has loaded. A call gets DOCUMENT_IN_PLAY during that seat. */
    public static boolean changesLoaded(final Stream<String> changed, final Stream<String> loaded)
    {
        return changed.anyMatch(loaded.collect(Collectors.toSet())::contains);
    }

    /** Returns the name under which a document arrives at an owner. */
    public static String freeNameOf(final String name, final Predicate<String> isTaken)
    {
        String stem = name.replaceFirst("~[0-9]+$", "");
        while (stem.getBytes(UTF_8).length > StoreLimits.NAME_BYTES_MAX - "~1024".length())
        {
            stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
        }
        String free = name;
        for (int number = 2; isTaken.test(free); number++)
        {
            free = stem + "~" + number;
        }
        return free;
    }

    /** Returns the UUID by which a store names an account. Stores keep it, so it never changes. */
    public static String purchaseTokenOf(final long accountId)
    {
        return new UUID(0x6d75_7374_6572_4000L, Long.MIN_VALUE | accountId).toString();
    }

    /** True for the hook of a purchase or a refund. Money has moved, so no refusal uses up that hook. */
    public static boolean isOfMoney(final String trigger)
    {
        return trigger.equals("PURCHASED") || trigger.equals("REFUNDED");
    }

    /** Returns the product of a proof of the pretended store, such as {@code gems-500/1}; null for another text. */
    public static String pretendedProductOf(final String proof)
    {
        return proof.matches("[^/]+/[^/]+") ? proof.substring(0, proof.indexOf('/')) : null;
    }

    /** Returns the proof that a proof such as {@code gems-500/1/refund} refunds; null for another text. */
    public static String pretendedRefundOf(final String proof)
    {
        return proof.matches("[^/]+/[^/]+/refund") ? proof.substring(0, proof.lastIndexOf('/')) : null;
    }
}
