package io.muster.admin.join;

import io.muster.admin.access.Caller;
import io.muster.node.error.ErrorCode;
import io.muster.operations.join.JoinToken;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The tokens for joins that this process has made. They are in memory only. Any thread may use this class. */
public final class JoinTokens
{
    /** A further token replaces the oldest. Until then an expired token gets a precise refusal. */
    static final int TOKENS_MAX = 1_000;

    private final Map<String, IssuedToken> byId = new LinkedHashMap<>();

    /** A token with its use. */
    public static final class IssuedToken
    {
        public final JoinToken token;
        public final Caller creator;
        final String region;

        private final long expiresNs;
        private String machine;
        private int number;

        IssuedToken(final JoinToken token, final String region, final Caller creator, final long expiresNs)
        {
            this.token = token;
            this.region = region;
            this.creator = creator;
            this.expiresNs = expiresNs;
        }

        /**
         * Gives the token to a machine, which may repeat this until the token expires.
         *
         * @param key       the public key of the machine.
         * @param admission returns the number of the machine. If it throws, the token stays unused.
         * @throws io.muster.node.error.CodedException JOIN_TOKEN_SPENT.
         */
        synchronized int use(final String key, final long nowNs, final IntSupplier admission)
        {
            if (machine != null && !machine.equals(key))
            {
                throw ErrorCode.JOIN_TOKEN_SPENT.exception("front-" + number + " has used the token already");
            }
            if (nowNs - expiresNs >= 0)
            {
                throw ErrorCode.JOIN_TOKEN_SPENT.exception("the token has expired");
            }
            if (machine == null)
            {
                number = admission.getAsInt();
                machine = key;
            }

            return number;
        }
    }

    synchronized void add(final IssuedToken issued)
    {
        if (byId.size() == TOKENS_MAX)
        {
            byId.remove(byId.keySet().iterator().next());
        }
        byId.put(issued.token.id(), issued);
    }

    public synchronized Optional<IssuedToken> find(final String id)
    {
        return Optional.ofNullable(byId.get(id));
    }
}
