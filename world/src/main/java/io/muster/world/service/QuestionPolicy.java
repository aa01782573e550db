package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;

import java.util.List;

/** The rules for the answer of a shared owner. Its commit is the decision, which {@link Asks} carries to the caller. */
record QuestionPolicy(ServiceParts parts, Request request) implements CallPolicy
{
    @Override
    public String resultOf(final Run run)
    {
        return Task.textOf(new Asks.Answered(run.text(), Goods.of(run)));
    }

    @Override
    public Keeping keepingOf(final Reply refusal)
    {
        return new CallerPolicy(request).keepingOf(refusal);
    }

    /** The first answer gives the owner its key. */
    @Override
    public List<Change> changesFor(final Books books, final Reply reply)
    {
        if (books.has(Books.KEY) || reply.code() != RefusalCode.NONE)
        {
            return List.of();
        }
        OwnerSample.add(parts.store, request.question().key());
        return List.of(Books.keyed(request.question().key(), StoreLimits.ANY_VERSION));
    }

    @Override
    public Commit.Receipt receiptOf(final Reply reply)
    {
        return new CallerPolicy(request).receiptOf(reply);
    }
}
