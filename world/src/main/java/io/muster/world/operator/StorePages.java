package io.muster.world.operator;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.HomePaths;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.StoreStatus;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static io.muster.node.text.PlainJson.JSON;

/** The commands that show the store, and the steps that add a shard. Any node may take or repeat each step. */
public final class StorePages
{
    /** With these, the right to add a shard would include running code on a world node, or writing its files. */
    private static final Pattern UNSAFE_PARAMETER =
        Pattern.compile("(?i)[?&][^=&]*(factory|class|callback|verifier|logger|datatype)");

    private final DatabaseStore store;
    private final BooleanSupplier areAccountsAway;

    public StorePages(final DatabaseStore store, final BooleanSupplier areAccountsAway)
    {
        this.store = store;
        this.areAccountsAway = areAccountsAway;
    }

    public void addTo(final OperatorPages pages)
    {
        pages.addReport("/store/status", () ->
            JSON.<ObjectNode>valueToTree(store.status()).put("areAccountsAway", areAccountsAway.getAsBoolean()));
        pages.add("/store/audit", (arguments) -> JSON.valueToTree(store.audit()));
        pages.add("/store/plan-shard",
            (arguments) -> JSON.createObjectNode().put("url", plan(store.status(), arguments.path("url").asText())));
        pages.add("/store/add-shard",
            (arguments) -> JSON.createObjectNode().put("shard", store.addShard(arguments.path("url").asText())));
        pages.add("/store/move-slots", (arguments) -> JSON.valueToTree(store.moveSlots()));
    }

    /**
     * Returns the URL of the shard to add, and changes nothing. The operation records this URL, so that its
     * continuation cannot choose a further file.
     *
     * @param given empty for the next SQLite file, or for the latest file while slots have yet to move there.
     */
    static String plan(final StoreStatus status, final String given)
    {
        final List<DatabaseUrl> urls =
            status.shards().stream().map((shard) -> DatabaseUrl.parse("store.url", shard.url())).toList();
        if (urls.get(0).product() == DatabaseUrl.Product.COUCHBASE)
        {
            throw ErrorCode.STORE_SHARDS_ITSELF.exception("Couchbase distributes " + urls.get(0) + " by itself");
        }
        if (UNSAFE_PARAMETER.matcher(given).find())
        {
            throw ErrorCode.OPTION_INVALID.exception("the URL has a parameter that names a class or a log file");
        }
        if (!given.isEmpty())
        {
            HomePaths.doubtOf(given).ifPresent((doubt) ->
            {
                throw ErrorCode.OPTION_INVALID.exception(doubt);
            });
            return DatabaseUrl.parse("the URL of the shard", given).toString();
        }
        if (urls.get(0).product() != DatabaseUrl.Product.SQLITE)
        {
            throw ErrorCode.OPTION_INVALID.exception("give the URL of an empty database; only SQLite has a default");
        }
        final List<String> files = urls.stream().map((url) -> url.file().getFileName().toString()).toList();
        return "sqlite:" + (status.slotsToMove() > 0 ? files.get(files.size() - 1) :
            IntStream.iterate(files.size(), (number) -> number + 1).mapToObj((number) -> "store-" + number + ".db")
                .filter((file) -> !files.contains(file)).findFirst().orElseThrow());
    }
}
