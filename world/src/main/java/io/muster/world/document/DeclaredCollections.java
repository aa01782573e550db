package io.muster.world.document;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CollectionDeclaredDecoder;
import io.muster.codecs.world.StoreLimits;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The collections that games have declared, as the master sends them. Any thread may read them. */
public final class DeclaredCollections
{
    private static final Declaration RATINGS = new Declaration(StoreLimits.DOCUMENT_BYTES_MAX, true, false);

    private final Map<Long, Declaration> declarations = new ConcurrentHashMap<>();

    /**
     * The rules of a collection.
     *
     * @param isPublic   true if every player may read its documents.
     * @param isWritable true if a player may write its own documents.
     */
    public record Declaration(int bytesMax, boolean isPublic, boolean isWritable)
    {
    }

    public void on(final CollectionDeclaredDecoder event)
    {
        declarations.put(event.collection(), new Declaration(
            event.bytesMax(), event.isPublic() == BooleanType.TRUE, event.isWritable() == BooleanType.TRUE));
    }

    /** Returns the rules of a collection, or null if it is unknown. */
    public Declaration get(final long collection)
    {
        return collection == StoreLimits.RATINGS ? RATINGS : declarations.get(collection);
    }
}
