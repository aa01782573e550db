package io.muster.world.document;

import io.muster.codecs.DeleteDocumentDecoder;
import io.muster.codecs.DocumentWrittenEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteDocumentDecoder;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.Store;
import io.muster.world.store.Write;

import java.util.List;

/**
 * Handles the calls with which players write their own documents. A write whose result is unknown gets no reply, so
 * that the player repeats it with the same id.
 */
public final class PlayerWrites
{
    private final PlayerUploads uploads = new PlayerUploads();
    private final Store store;
    private final Outbox outbox;
    private final DeclaredCollections collections;

    public PlayerWrites(final Store store, final Outbox outbox, final DeclaredCollections collections)
    {
        this.store = store;
        this.outbox = outbox;
        this.collections = collections;
    }

    public void on(final Caller caller, final WriteDocumentDecoder call)
    {
        final String name = call.name();
        final byte[] part = new byte[call.partLength()];
        call.getPart(part, 0, part.length);
        final boolean isWithin = call.start() >= 0 && (long)call.start() + part.length <= call.totalBytes();
        final RefusalCode code =
            isWithin ? refusalOf(caller, call.collection(), call.totalBytes()) : RefusalCode.WRITE_MALFORMED;
        if (code != RefusalCode.NONE)
        {
            outbox.refuse(caller, code);
            return;
        }
        if (collections.get(call.collection()).isPublic() && outbox.refuseMuted(caller, caller.mutedUntilMs()))
        {
            return;
        }

        final byte[] contents = uploads.add(caller, call, part);
        if (contents != null)
        {
            write(caller, call.writer(), call.number(),
                Change.put(call.collection(), name, call.expectedVersion(), contents));
        }
    }

    public void on(final Caller caller, final DeleteDocumentDecoder call)
    {
        final RefusalCode code = refusalOf(caller, call.collection(), 0);
        if (code != RefusalCode.NONE)
        {
            outbox.refuse(caller, code);
            return;
        }
        write(caller, call.writer(), call.number(),
            Change.delete(call.collection(), call.name(), call.expectedVersion()));
    }

    private RefusalCode refusalOf(final Caller caller, final long collection, final int bytes)
    {
        final DeclaredCollections.Declaration declaration = collections.get(collection);
        if (caller.accountId() == 0)
        {
            return RefusalCode.ACCOUNT_REQUIRED;
        }
        if (declaration == null)
        {
            return RefusalCode.COLLECTION_UNKNOWN;
        }
        if (!declaration.isWritable())
        {
            return RefusalCode.COLLECTION_READ_ONLY;
        }
        return bytes > Math.min(declaration.bytesMax(), StoreLimits.DOCUMENT_BYTES_MAX) ?
            RefusalCode.DOCUMENT_TOO_LARGE : RefusalCode.NONE;
    }

    private void write(final Caller caller, final long writer, final long number, final Change change)
    {
        final Write write =
            new Write(caller.accountId(), Writers.ofPlayer(writer), number, 0, 0, false, List.of(change));
        store.write(write).thenAccept((outcome) ->
        {
            if (outcome.isApplied())
            {
                outbox.reply(caller, (buffer, header) -> new DocumentWrittenEncoder()
                    .wrapAndApplyHeader(buffer, 0, header).callId(caller.callId())
                    .version(Math.max(0, outcome.version())).limit());
            }
            else if (outcome.result() != WriteResult.UNKNOWN)
            {
                outbox.refuse(caller, outcome.code());
            }
        });
    }
}
