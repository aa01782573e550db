package io.muster.client.store;

/** A document in the list of a collection, without its contents. */
public record ListedDocument(String name, long version, int bytes)
{
}
