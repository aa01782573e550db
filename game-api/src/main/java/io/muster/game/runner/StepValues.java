package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Saved;
import io.muster.game.old.OldJarRule;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The records that a game has loaded and saved in the method that now runs on this thread. Nothing outlasts that
 * method, because a standby that has restored a snapshot must write the same documents.
 */
final class StepValues
{
    private static final ThreadLocal<StepValues> RUNNING = new ThreadLocal<>();

    private final List<Class<?>> records;

    /** Null until the step uses a document, so that other steps allocate nothing. */
    private Map<Long, StoredValues> byAccount;
    private Map<Object, Map<?, ?>> origins;

    StepValues(final List<Class<?>> records)
    {
        this.records = records;
    }

    void begin()
    {
        if (!records.isEmpty())
        {
            RUNNING.set(this);
        }
    }

    void end()
    {
        if (!records.isEmpty())
        {
            RUNNING.set(null);
            byAccount = null;
            origins = null;
        }
    }

    /** Returns the values of an account. All accounts share the loaded objects, so an item can change its owner. */
    static StoredValues of(final Account account)
    {
        final StepValues step = RUNNING.get();
        if (step == null)
        {
            return new StoredValues();
        }
        if (step.byAccount == null)
        {
            step.byAccount = new HashMap<>();
            step.origins = new IdentityHashMap<>();
        }
        return step.byAccount
            .computeIfAbsent(account.id(), (same) -> new StoredValues(step.origins, new MovedItems(false)));
    }

    /** Like {@link #of}. It also loads the main documents from which an earlier step may have taken an item. */
    static StoredValues forSaving(final Account account, final Class<?> saved)
    {
        final StepValues step = RUNNING.get();
        final StoredValues values = of(account);
        if (step != null && !OldJarRule.DOCUMENTS_OF_0_4.holdsFor(saved))
        {
            final List<Class<?>> items =
                ConfigTypes.recordsIn(saved).stream().filter((it) -> JsonValues.formOf(it).hasId()).toList();
            step.records.stream()
                .filter((it) -> it != saved && items.stream().anyMatch(ConfigTypes.recordsIn(it)::contains))
                .forEach((record) -> account.documents(SavedDocuments.collectionOf(record)).stream()
                .filter((it) -> it.name().equals(Saved.MAIN)).forEach((it) -> values.read(record, it)));
        }
        return values;
    }
}
