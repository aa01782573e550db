package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.DocumentChange;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies changes of documents to accounts, and finds the changes between two states of an account. */
public final class DocumentChanges
{
    private DocumentChanges()
    {
    }

    /** Returns an account after some changes; the same object if there are none. */
    public static Account apply(final Account account, final List<DocumentChange> changes)
    {
        if (changes.isEmpty())
        {
            return account;
        }
        final Map<List<String>, Document> documents = byKey(account);
        changes.forEach((it) -> documents.compute(List.of(it.collection(), it.name()), (key, old) -> it.document()));
        return new Account(account.id(), account.balances(), List.copyOf(documents.values()));
    }

    /** Returns the new versions in the order of collection and name, and then the deletions in that order. */
    public static List<DocumentChange> between(final Account before, final Account after)
    {
        if (before == after)
        {
            return List.of();
        }
        final Map<List<String>, Document> old = byKey(before);
        final List<DocumentChange> changes = new ArrayList<>();
        for (final Document document : after.documents())
        {
            final Document replaced = old.remove(List.of(document.collection(), document.name()));
            if (replaced == null || replaced.version() != document.version())
            {
                changes.add(DocumentChange.of(document));
            }
        }
        old.values().forEach((it) -> changes.add(new DocumentChange(it.collection(), it.name(), null)));
        return changes;
    }

    private static Map<List<String>, Document> byKey(final Account account)
    {
        final Map<List<String>, Document> documents = new LinkedHashMap<>();
        account.documents().forEach((it) -> documents.put(List.of(it.collection(), it.name()), it));
        return documents;
    }
}
