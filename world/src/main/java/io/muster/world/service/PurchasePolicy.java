package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Commit;
import io.muster.world.store.NewEntry;
import io.muster.world.store.Retention;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The rules for the hook of a purchase or a refund. Money has moved, so no refusal uses up that hook. */
record PurchasePolicy(Request request) implements CallPolicy
{
    private static final Retention OF_ACCOUNT = new Retention(100_000, Retention.FOR_EVER);

    @Override
    public Reply onRefused(final Reply refusal, final Run runOrNull)
    {
        return refusal.mayPass() ? refusal : new Reply(RefusalCode.CALL_FAILED, "the hook is refused with " +
            (refusal.code() == RefusalCode.CALL_DECLINED ? refusal.text() : refusal.code()), refusal.callId());
    }

    /** The entry shows {@link Purchases} and an export that the hook was applied. */
    @Override
    public Commit.Receipt receiptOf(final Reply reply)
    {
        return new Commit.Receipt(StoreLimits.PURCHASES, OF_ACCOUNT, new NewEntry(
            Task.of(request.work()).id(), (request.trigger() + " " + request.arguments()).getBytes(UTF_8)));
    }
}
