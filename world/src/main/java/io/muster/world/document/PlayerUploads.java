package io.muster.world.document;

import io.muster.codecs.WriteDocumentDecoder;
import io.muster.world.link.Caller;

import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The documents of which players have sent some parts, one for each account. Any of them may be dropped, since each
 * attempt of a write sends all parts again. Owned by the agent's thread.
 */
final class PlayerUploads
{
    /** Incomplete documents, together at most 32 MiB. The oldest one makes room for a new one. */
    static final int UPLOADS_MAX = 512;

    private final Map<Long, Upload> byAccount = new LinkedHashMap<>();

    private record Upload(long writer, long number, int totalBytes, ByteArrayOutputStream contents)
    {
        boolean continuesWith(final WriteDocumentDecoder call)
        {
            return writer == call.writer() && number == call.number() && totalBytes == call.totalBytes() &&
                contents.size() == call.start();
        }
    }

    /** Adds a part that lies within its document. @return the contents once they are complete, otherwise null. */
    byte[] add(final Caller caller, final WriteDocumentDecoder call, final byte[] part)
    {
        if (part.length == call.totalBytes())
        {
            return part;
        }
        if (call.start() == 0)
        {
            byAccount.remove(caller.accountId());
            if (byAccount.size() == UPLOADS_MAX)
            {
                byAccount.remove(byAccount.keySet().iterator().next());
            }
            byAccount.put(caller.accountId(), new Upload(
                call.writer(), call.number(), call.totalBytes(), new ByteArrayOutputStream(call.totalBytes())));
        }
        final Upload upload = byAccount.get(caller.accountId());
        if (upload == null || !upload.continuesWith(call))
        {
            return null;
        }
        upload.contents.writeBytes(part);
        if (upload.contents.size() < upload.totalBytes)
        {
            return null;
        }
        byAccount.remove(caller.accountId());
        return upload.contents.toByteArray();
    }
}
