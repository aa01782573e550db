package io.muster.game.spi.provider;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.runner.CarriedRecords;
import io.muster.game.runner.ConfigFiles;
import io.muster.game.runner.GameTrade;
import io.muster.game.runner.SavedDocuments;
import io.muster.game.spi.RecordMapping;
import org.agrona.DirectBuffer;

import java.util.Map;

/** The mapping that {@link RecordMapping#ofRunner} returns. */
public final class JsonRecords implements RecordMapping<Account, Change>
{
    @Override
    public String collectionOf(final Class<?> record)
    {
        return SavedDocuments.collectionOf(record);
    }

    @Override
    public <T> T load(final Account account, final Class<T> record, final String name)
    {
        return SavedDocuments.load(account, record, name);
    }

    @Override
    public Change saving(final Account account, final String name, final Record value)
    {
        return SavedDocuments.saving(account, name, value);
    }

    @Override
    public Change[] trade(
        final Map<String, Long> given, final long otherAccountId, final Map<String, Long> wanted, final String reason)
    {
        return new GameTrade(otherAccountId, wanted).changes(given, reason);
    }

    @Override
    public <T extends Record> T config(final Class<T> record)
    {
        return ConfigFiles.valueOf(record);
    }

    @Override
    public DirectBuffer bytesOf(final Record value)
    {
        return CarriedRecords.bytesOf(value);
    }

    @Override
    public <T extends Record> T read(final DirectBuffer bytes, final Class<T> record)
    {
        return CarriedRecords.read(bytes, record);
    }
}
