package io.muster.failover.simulation.invariant;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.failover.simulation.model.ModelUser;
import org.agrona.DirectBuffer;

/** A query result is not older than the position in the query, not newer than the last witnessed entry, and correct. */
final class MonotonicReads implements Invariant
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UserFoundDecoder found = new UserFoundDecoder();
    private final QueryRefusedDecoder refused = new QueryRefusedDecoder();
    private MasterModel model;

    @Override
    public void onStart(final MasterModel newModel)
    {
        model = newModel;
    }

    @Override
    public void onQueryResult(
        final long userId, final long queryPosition, final DirectBuffer result, final LogEntry secured)
    {
        final boolean isFound = header.wrap(result, 0).templateId() == UserFoundDecoder.TEMPLATE_ID;
        final long position = isFound ? found.wrapAndApplyHeader(result, 0, header).position() :
            refused.wrapAndApplyHeader(result, 0, header).position();
        if (position < queryPosition || position > secured.position())
        {
            throw violation("the query for user %d had position %d, two replicas are at %d, and the result is at %d",
                userId, queryPosition, secured.position(), position);
        }
        final ModelUser.UserFacts fact = model.userFactsAt(userId, position);
        final boolean isTrue = fact == null ? !isFound : isFound && fact.requestSeq() == found.requestSeq() &&
            fact.eventSeq() == found.eventSeq() && fact.instanceId() == found.instanceId() &&
            fact.seat() == found.seat();
        if (!isTrue)
        {
            throw violation("the result for user %d is %s, not %s", userId, isFound ? found : refused, fact);
        }
    }
}
