package io.muster.game.limit;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for refused work, offers and held collections. A code is the name of a refusal, or NONE. */
public final class CallRules
{
    private static final Set<String> AWAY = Set.of("STORE_AWAY", "SERVICES_AWAY", "RATE_LIMITED");
    private static final Set<String> OBSTACLES = Set.of("STORE_REJECTED", "DOCUMENT_IN_PLAY", "OWNER_FULL");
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

    /** True if a timer or a hook waits for a repair of the cluster or the code. Any other outcome uses it up. */
    public static boolean mayPass(final String code)
    {
        return isAway(code) || isFault(code) || OBSTACLES.contains(code);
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
}
