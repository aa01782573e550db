package io.muster.game.journal;

import io.muster.codecs.GameDocumentLoadedDecoder;
import io.muster.codecs.GameJoinedDecoder;
import io.muster.codecs.GameLoadedDecoder;
import io.muster.codecs.Keyword;
import io.muster.game.Account;
import io.muster.game.Document;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The accounts that a replay has read from the journal: the last load of each seat. */
final class CapturedAccounts
{
    /** @param step of the GameLoaded. Its documents have the following steps. */
    private record Load(long id, long step, int documentCount, Map<String, Long> balances, List<Document> documents)
    {
    }

    private final Map<Integer, Load> complete = new HashMap<>();
    private Load reading;
    private int readingSeat;

    void on(final GameLoadedDecoder message)
    {
        readingSeat = message.seat();
        reading = new Load(
            message.loadId(), message.step(), message.documentCount(), new HashMap<>(), new ArrayList<>());
        for (final GameLoadedDecoder.BalancesDecoder balance : message.balances())
        {
            reading.balances.put(balance.asset(), balance.amount());
        }
        keepIfComplete();
    }

    void on(final GameDocumentLoadedDecoder message)
    {
        if (reading != null && message.step() == reading.step + reading.documents.size() + 1)
        {
            final String name = message.name();
            final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
            message.wrapContents(contents);
            reading.documents.add(new Document(Keyword.text(message.collection()), name, message.version(), contents));
            keepIfComplete();
        }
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
        if (reading.documents.size() == reading.documentCount)
        {
            complete.put(readingSeat, reading);
            reading = null;
        }
    }
}
