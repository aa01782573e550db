package io.muster.world;

import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.world.sql.DatabasePassword;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.StoreSettings;

import java.util.concurrent.TimeUnit;

/** The settings of a world node that name its databases. */
final class WorldSettings
{
    final long replacedStoreId;

    private final String storeUrl;
    private final String storePasswordFile;
    private final long holderLostAfterNs;
    private final long slowAfterNs;

    WorldSettings(final Settings settings)
    {
        storeUrl = settings.text("store.url", null,
            "database of the store: sqlite:PATH, postgresql://HOST:PORT/DATABASE?user=USER or " +
            "couchbase://HOST/BUCKET?user=USER");
        storePasswordFile = settings.file("store.passwordFile", "", "file with the password of all shards");
        final String replaces = settings.text("store.replaces", "",
            "id of the cluster's present store or accounts, if the databases of this node take their place");
        holderLostAfterNs = settings.durationNs("store.holderLostAfter", "60s", "1s", "86400s",
            "time for which joins wait for the last saves of a silent game, which are then given up");
        slowAfterNs = settings.durationNs("store.slowAfter", "100ms", "1ms", "60s",
            "time above which an operation of the store is logged");

        final boolean isId = replaces.matches("[0-9]{1,16}");
        settings.require(isId || replaces.isEmpty(), "store.replaces must be an id that ./muster find store shows");
        replacedStoreId = isId ? Long.parseLong(replaces) : 0;
        // The node prints its settings, so a URL with a password must be refused before.
        if (!storeUrl.isEmpty())
        {
            DatabaseUrl.parse("store.url", storeUrl).doubt()
                .ifPresent((doubt) -> settings.warn(ErrorCode.VALUE_DOUBTFUL, "store.url", doubt));
        }
    }

    /** Returns the settings of the store, with the password from its file. */
    StoreSettings store()
    {
        final DatabaseUrl url = DatabaseUrl.parse("store.url", storeUrl);
        return new StoreSettings(
            url.product() == DatabaseUrl.Product.SQLITE ? DatabaseUrl.ofFile(url.file().toAbsolutePath()) : url,
            new DatabasePassword("store.passwordFile", storePasswordFile),
            TimeUnit.NANOSECONDS.toMillis(holderLostAfterNs), TimeUnit.NANOSECONDS.toMillis(slowAfterNs));
    }
}
