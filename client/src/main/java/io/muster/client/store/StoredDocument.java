package io.muster.client.store;

import java.nio.charset.StandardCharsets;

/**
 * The contents of a document.
 *
 * @param version the expected version for a write that must not overwrite a later change.
 */
public record StoredDocument(long version, byte[] contents)
{
    /** Returns the contents as UTF-8. */
    public String text()
    {
        return new String(contents, StandardCharsets.UTF_8);
    }
}
