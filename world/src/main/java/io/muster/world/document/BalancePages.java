package io.muster.world.document;

import io.muster.codecs.BalancesReadEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ReadBalancesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Store;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Lists the balances of an account for its player, in pages that are all of one moment. The last entry of the ledger is
 * the version of a list. Thread-safe.
 */
final class BalancePages
{
    /** A page holds as many balances as a guild may have, also with the longest names. */
    private static final int PAGE_BYTES_MAX = 30_000;
    private static final int ENTRY_BYTES = Long.BYTES + Short.BYTES;

    /** Lists of which players await further pages. Beyond that the oldest list is dropped, and read again. */
    private static final int KEPT_MAX = 16;

    /** By account and version. Without them, an account that changes all the time would never be listed. */
    private final Map<List<Long>, OwnerState> kept = new LinkedHashMap<>();
    private final Store store;
    private final Outbox outbox;

    BalancePages(final Store store, final Outbox outbox)
    {
        this.store = store;
        this.outbox = outbox;
    }

    void on(final Caller caller, final ReadBalancesDecoder call)
    {
        final boolean takesParts = call.takesParts() == BooleanType.TRUE;
        final int start = takesParts ? Math.max(0, call.start()) : 0;
        final long version = call.version();
        final OwnerState known = caller.accountId() == 0 ? OwnerState.refused(RefusalCode.ACCOUNT_REQUIRED) :
            start > 0 ? keptOf(caller, version) : null;
        (known != null ? CompletableFuture.completedFuture(known) : store.read(caller.accountId(), 0, Set.of()))
            .thenAccept((state) -> reply(caller, state, state.entry() == version ? start : 0, takesParts));
    }

    /** A client that takes no parts is refused a list of several pages, since it would show a part as the whole. */
    void reply(final Caller caller, final OwnerState state, final int start, final boolean takesParts)
    {
        final List<String> page = firstPageOf(state.balances().keySet().stream().sorted().skip(start).toList());
        final boolean hasMore = start + page.size() < state.balances().size();
        if (state.code() != RefusalCode.NONE || hasMore && !takesParts)
        {
            outbox.refuse(caller, hasMore ? RefusalCode.PAYLOAD_TOO_LARGE : state.code(),
                hasMore ? "so many balances need a newer SDK" : "");
            return;
        }
        if (hasMore)
        {
            keep(caller, state);
        }
        outbox.reply(caller, (buffer, header) ->
        {
            final BalancesReadEncoder reply = new BalancesReadEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(caller.callId()).version(state.entry()).hasMore(hasMore ? BooleanType.TRUE : BooleanType.FALSE);
            final BalancesReadEncoder.BalancesEncoder balances = reply.balancesCount(page.size());
            page.forEach((asset) -> balances.next().amount(state.balances().get(asset)).asset(asset));
            return reply.limit();
        });
    }

    private static List<String> firstPageOf(final List<String> assets)
    {
        for (int i = 0, bytes = 0; i < assets.size(); i++)
        {
            bytes += ENTRY_BYTES + assets.get(i).getBytes(StandardCharsets.UTF_8).length;
            if (bytes > PAGE_BYTES_MAX)
            {
                return assets.subList(0, i);
            }
        }
        return assets;
    }

    private synchronized OwnerState keptOf(final Caller caller, final long version)
    {
        return kept.get(List.of(caller.accountId(), version));
    }

    private synchronized void keep(final Caller caller, final OwnerState state)
    {
        kept.put(List.of(caller.accountId(), state.entry()), state);
        if (kept.size() > KEPT_MAX)
        {
            kept.remove(kept.keySet().iterator().next());
        }
    }
}
