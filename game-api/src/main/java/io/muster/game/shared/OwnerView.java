package io.muster.game.shared;

import java.util.Map;
import java.util.Optional;

/** Reads a {@link SharedOwner}. The owner may change before the call is applied, so only a question can rely on it. */
public interface OwnerView
{
    /** Returns the document of a saved record that has no name of its own. */
    <T extends Record> Optional<T> load(Class<T> record);

    /** Returns a document of a saved record. */
    <T extends Record> Optional<T> load(Class<T> record, String name);

    /** Returns the amount of a currency or an item. */
    long balance(String asset);

    /** Returns the ranks of the members of a guild by their accounts, and nothing for another owner. */
    Map<Long, Integer> members();
}
