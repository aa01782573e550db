package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Counts logins, and reports unexpected errors. Any thread may call the methods. */
final class AccountCounters
{
    private final Counters counters;
    private final Consumer<String> warnings;
    private final AtomicCounter accepted;
    private final AtomicCounter refused;
    private final AtomicCounter errors;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    AccountCounters(final Counters counters, final Consumer<String> warnings)
    {
        this.counters = counters;
        this.warnings = warnings;
        accepted = counters.counter("logins_accepted_total", "logins to accounts that were accepted");
        refused = counters.counter("logins_refused_total", "logins to accounts that were refused");
        errors = counters.counter("account_errors_total", "requests about accounts that failed unexpectedly");
    }

    /** Counts a login. Either the accepted login or the refusal is null. */
    void onLogin(final CredentialKind kind, final AcceptedLogin login, final AccountRefusal refusal)
    {
        (refusal == null ? accepted : refused).increment();
        final String result = refusal != null ? refusal.code().name() : login.isCreated() ? "CREATED" : "ACCEPTED";
        counters.sample("muster_world_logins_total", "logins to accounts by the kind of credential and the result",
            "kind", kind.name(), "result", result).incrementAndGet();
    }

    /**
     * Returns the refusal for a failed request. An unexpected error must not end the node, since one damaged row could
     * end all nodes in turn. It is reported once, without its message, which could quote a secret.
     */
    AccountRefusal refusalOf(final Throwable error)
    {
        final AccountRefusal refusal = AccountRefusal.of(error);
        if (refusal != null)
        {
            return refusal;
        }
        errors.increment();
        final Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        final String place = cause.getClass().getName() + " at " + Stream.of(cause.getStackTrace()).limit(8).toList();
        if (reported.add(place))
        {
            warnings.accept(ErrorCode.BUG.exception("a request about an account failed with " + place).getMessage());
        }
        return new AccountRefusal(RefusalCode.ACCOUNTS_AWAY);
    }
}
