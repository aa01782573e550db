package io.muster.game.journal;

import io.muster.codecs.BooleanType;
import io.muster.codecs.GameDocumentChangedDecoder;
import io.muster.codecs.GameDocumentLoadedDecoder;
import io.muster.codecs.GameJoinedDecoder;
import io.muster.codecs.GameLoadedDecoder;
import io.muster.codecs.Keyword;
import io.muster.game.Account;
import io.muster.game.Document;
import io.muster.game.DocumentChange;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The accounts that a replay has read from the journal: the last load of each seat. */
final class CapturedAccounts
{
    /**
     * @param step    of the GameLoaded. Its documents have the following steps.
     * @param changes the last change of each read-only document since the join.
     */
    private record Load(
        long id, long step, int documentCount, Map<String, Long> balances, List<Document> documents,
        List<DocumentChange> changes)
    {
        int readCount()
        {
            return documents.size() + changes.size();
        }
    }

    private static final Load EMPTY = new Load(AccountWriter.EMPTY, 0, 0, Map.of(), List.of(), List.of());

    private final Map<Integer, Load> complete = new HashMap<>();
    private Load reading;
    private int readingSeat;

    void on(final GameLoadedDecoder message)
    {
        readingSeat = message.seat();
        reading = new Load(message.loadId(), message.step(), message.documentCount(), new HashMap<>(),
            new ArrayList<>(), new ArrayList<>());
        for (final GameLoadedDecoder.BalancesDecoder balance : message.balances())
        {
            reading.balances.put(balance.asset(), balance.amount());
        }
        keepIfComplete();
    }

    void on(final GameDocumentLoadedDecoder message)
    {
        if (reading != null && message.step() == reading.step + reading.readCount() + 1)
        {
            final String name = message.name();
            if (message.isChange() == BooleanType.TRUE)
            {
                reading.changes.add(MessageConverter.documentChange(
                    message.collection(), name, message.version(), message::wrapContents));
            }
            else
            {
                final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
                message.wrapContents(contents);
                reading.documents
                    .add(new Document(Keyword.text(message.collection()), name, message.version(), contents));
            }
            keepIfComplete();
        }
    }

    /** Continues the load of a seat under a new id, unless the journal lacks that load or an earlier change. */
    void on(final GameDocumentChangedDecoder message)
    {
        final int seat = message.seat();
        final Load before = message.loadId() == AccountWriter.EMPTY ? EMPTY : complete.get(seat);
        if (before != null && before.id == message.loadId())
        {
            final DocumentChange change = MessageConverter.documentChange(
                message.collection(), message.name(), message.version(), message::wrapContents);
            final List<DocumentChange> changes = new ArrayList<>(before.changes);
            changes.removeIf((it) -> it.name().equals(change.name()) && it.collection().equals(change.collection()));
            changes.add(change);
            complete.put(seat, new Load(message.step(), 0, 0, before.balances, before.documents, changes));
        }
    }

    /** Returns the changes of read-only documents that belong to an {@link #account}. */
    List<DocumentChange> changes(final int seat, final long loadId)
    {
        final Load load = complete.get(seat);
        return load != null && load.id == loadId ? load.changes : List.of();
    }

    /**
     * Returns the account to which a call or a state refers.
     *
     * @param accountId the null value in a journal from before accounts.
     * @throws JournalException when the journal has not had the load.
     */
    Account account(final int seat, final long accountId, final long loadId)
    {
        if (accountId == 0 || accountId == GameJoinedDecoder.accountIdNullValue())
        {
            return Account.NONE;
        }
        if (loadId == AccountWriter.EMPTY)
        {
            return new Account(accountId);
        }
        final Load load = complete.get(seat);
        if (load == null || load.id != loadId)
        {
            throw new JournalException(JournalException.Reason.LOAD_MISSING,
                "the balances and documents of account " + accountId + " in seat " + seat +
                (loadId == AccountWriter.TOO_LARGE ? " were too large for the capture's ring (capture.ring)" :
                " were loaded in step " + loadId + ", which is missing from the capture"));
        }
        return new Account(accountId, load.balances, load.documents);
    }

    private void keepIfComplete()
    {
        if (reading.readCount() == reading.documentCount)
        {
            complete.put(readingSeat, reading);
            reading = null;
        }
    }
}
