package io.muster.client.request;

import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.function.Predicate;

/**
 * The requests of a player without a reply, at most eight. They are sent in order, and again with the same number until
 * there is a reply, so that each is applied once. Allocates only for the first requests.
 */
public final class RequestWindow
{
    /** Maximum number of requests without a reply. */
    public static final int REQUESTS_MAX = 8;

    private final Request[] requests = new Request[REQUESTS_MAX];
    private int count;
    private long lastSeq;

    /** Adds a request with the next number; the caller writes its message. Returns null if there are too many. */
    public Request add()
    {
        if (count == REQUESTS_MAX)
        {
            return null;
        }
        if (requests[count] == null)
        {
            requests[count] = new Request();
        }
        final Request request = requests[count++];
        request.seq = ++lastSeq;
        request.firstSeq = lastSeq;
        request.repeatsLeft = 0;
        request.isSent = false;
        request.resendNs = Request.NEVER;
        return request;
    }

    /** Returns the next request to be sent, or null. A request that must be sent again delays later ones. */
    public Request nextToSend(final long nowNs)
    {
        for (int i = 0; i < count; i++)
        {
            final Request request = requests[i];
            if (!request.isSent || request.resendNs != Request.NEVER)
            {
                return !request.isSent || nowNs - request.resendNs >= 0 ? request : null;
            }
        }
        return null;
    }

    /** The request was sent. */
    public void onSent(final Request request)
    {
        request.isSent = true;
        request.resendNs = Request.NEVER;
    }

    /** Sends all requests again that the master has not applied. */
    public void resendAfter(final long appliedSeq)
    {
        for (int i = 0; i < count; i++)
        {
            requests[i].isSent = requests[i].seq <= appliedSeq;
            requests[i].resendNs = Request.NEVER;
        }
    }

    /** Sends a request again at this time, unless there is a reply before. Returns false if it already has a reply. */
    public boolean resendAt(final long seq, final long timeNs)
    {
        final int index = indexOf(seq);
        if (index < count)
        {
            requests[index].resendNs = timeNs;
        }
        return index < count;
    }

    /** Removes a request after its reply. Returns false if it already had one. */
    public boolean onReply(final long seq)
    {
        final int index = indexOf(seq);
        if (index == count)
        {
            return false;
        }
        final Request completed = requests[index];
        System.arraycopy(requests, index + 1, requests, index, count - index - 1);
        requests[--count] = completed;
        return true;
    }

    /** Makes a refused request again under the next number. Returns false if it has no repetition left. */
    public boolean repeat(final long seq)
    {
        final int index = indexOf(seq);
        if (index == count || requests[index].repeatsLeft == 0)
        {
            return false;
        }
        final Request request = requests[index];
        System.arraycopy(requests, index + 1, requests, index, count - index - 1);
        requests[count - 1] = request;
        request.repeatsLeft--;
        request.seq = ++lastSeq;
        request.isSent = false;
        request.resendNs = Request.NEVER;
        request.write(request.buffer(), request.length());
        return true;
    }

    /** Returns the number that a request had before it was {@link #repeat repeated}. */
    public long firstSeqOf(final long seq)
    {
        final int index = indexOf(seq);
        return index < count ? requests[index].firstSeq : seq;
    }

    /** Returns the numbers of the sent requests whose messages pass a test. */
    public long[] sentSeqs(final Predicate<DirectBuffer> test)
    {
        return Arrays.stream(requests, 0, count).filter((it) -> it.isSent && test.test(it.buffer()))
            .mapToLong(Request::seq).toArray();
    }

    /** Drops applied requests whose replies are lost. */
    public void dropUpTo(final long appliedSeq)
    {
        while (count > 0 && requests[0].seq <= appliedSeq)
        {
            onReply(requests[0].seq);
        }
    }

    /** Drops all requests. The next one has the following number. */
    public void startAfter(final long seq)
    {
        count = 0;
        lastSeq = seq;
    }

    /** Returns the index of a request, or {@code count}. */
    private int indexOf(final long seq)
    {
        int index = 0;
        while (index < count && requests[index].seq != seq)
        {
            index++;
        }
        return index;
    }
}
