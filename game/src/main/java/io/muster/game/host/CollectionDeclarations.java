package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DeclareCollectionEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.DocumentCollection;
import io.muster.game.GameType;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** The declarations of all games' collections. They follow the first slot table of each incarnation. */
final class CollectionDeclarations
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final DeclareCollectionEncoder encoder = new DeclareCollectionEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    private List<DocumentCollection> collections;
    private int next;
    private boolean hasStore;

    /** Begins the declarations again, with or without those of the samples. */
    void select(final SampleSwitch samples)
    {
        collections = samples.declarations(GameType::collections, DocumentCollection::name);
        next = 0;
    }

    /** Handles a slot table, which shows that the master knows the command. */
    void onSlotsChanged()
    {
        hasStore = true;
    }

    void linkDown()
    {
        hasStore = false;
        next = 0;
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        for (; hasStore && next < collections.size(); next++)
        {
            final DocumentCollection collection = collections.get(next);
            encoder.wrapAndApplyHeader(buffer, 0, header).collection(Keyword.of(collection.name()))
                .bytesMax(collection.bytesMax())
                .isPublic(collection.isPublic() ? BooleanType.TRUE : BooleanType.FALSE)
                .isWritable(collection.isWritable() ? BooleanType.TRUE : BooleanType.FALSE);
            if (!master.send(buffer, 0, encoder.limit()))
            {
                return false;
            }
        }
        return true;
    }
}
