package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteResult;
import io.muster.codecs.world.StoreLimits;
import io.muster.codecs.world.Writers;
import io.muster.node.error.ErrorCode;
import io.muster.world.friend.FriendLists;
import io.muster.world.profile.Profiles;
import io.muster.world.service.WorkOperations;
import io.muster.world.store.Change;
import io.muster.world.store.Document;
import io.muster.world.store.LedgerEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Store;
import io.muster.world.store.Write;
import io.muster.world.store.WriteOutcome;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static io.muster.node.text.PlainJson.JSON;
import static io.muster.world.operator.OperatorPages.await;

/** Reads what an account has in the store as JSON, and grants assets. Every method blocks. */
record Holdings(Store store)
{
    private static final int ENTRIES = 100;
    private static final int ENTRIES_MAX = 1_000;

    /** Returns the summary of an account that has nothing. */
    static ObjectNode none()
    {
        final ObjectNode summary = JSON.createObjectNode();
        summary.putArray("balances");
        summary.putArray("ratings");
        return summary;
    }

    /** Returns the balances, the assets in open offers, and the ratings. */
    ObjectNode summary(final long owner)
    {
        final OwnerState state = read(owner, Set.of(StoreLimits.RATINGS, StoreLimits.SERVICES));
        final ObjectNode summary = none().set("balances", balancesOf(state.balances()));
        summary.set("offered", balancesOf(WorkOperations.offeredBy(state)));
        state.documents().stream().filter((document) -> document.collection() == StoreLimits.RATINGS)
            .forEach((document) -> summary.withArray("ratings").add(ratingOf(document)));
        return summary;
    }

    private static ObjectNode ratingOf(final Document document)
    {
        try
        {
            return JSON.createObjectNode().put("queue", document.name()).setAll(
                JSON.readValue(document.contents(), ObjectNode.class)
                    .retain("mean", "deviation", "volatility", "games"));
        }
        catch (final IOException ex)
        {
            // The list of documents shows the damaged contents.
            return JSON.createObjectNode().put("queue", document.name());
        }
    }

    private static ArrayNode balancesOf(final Map<String, Long> balances)
    {
        final ArrayNode rows = JSON.createArrayNode();
        new TreeMap<>(balances).forEach((asset, amount) -> rows.addObject().put("asset", asset).put("amount", amount));
        return rows;
    }

    ObjectNode documents(final long owner)
    {
        final ObjectNode page = JSON.createObjectNode();
        page.putArray("items").addAll(read(owner, null).documents().stream()
            .filter((document) -> !StoreLimits.isInternal(document.collection())).map(Holdings::jsonOf).toList());
        return page;
    }

    private static ObjectNode jsonOf(final Document document)
    {
        final ObjectNode json = JSON.createObjectNode().put("collection", Keyword.text(document.collection()))
            .put("name", document.name()).put("version", document.version()).put("bytes", document.contents().length);
        final String text = new String(document.contents(), StandardCharsets.UTF_8);
        final boolean isText = text.indexOf('\0') < 0 &&
            Arrays.equals(text.getBytes(StandardCharsets.UTF_8), document.contents());
        return isText ? json.put("text", text) :
            json.put("base64", Base64.getEncoder().encodeToString(document.contents()));
    }

    ObjectNode friends(final long owner, final Profiles profiles)
    {
        return JSON.createObjectNode().set("items", await(new FriendLists(store).toJson(owner, profiles)));
    }

    OwnerState read(final long owner, final Set<Long> collections)
    {
        final OwnerState state = await(store.read(owner, 0, collections));
        if (state.code() != RefusalCode.NONE)
        {
            throw OperatorPages.errorOf(state.code());
        }
        return state;
    }

    /** @param arguments {@code limit}, and {@code after}, which is {@code next} of the previous page. */
    ObjectNode ledger(final long owner, final JsonNode arguments)
    {
        final long limit = arguments.path("limit").asLong(ENTRIES);
        if (limit < 1 || limit > ENTRIES_MAX)
        {
            throw ErrorCode.OPTION_INVALID.exception("the limit is from 1 to " + ENTRIES_MAX + ", not " + limit);
        }
        final List<LedgerEntry> entries =
            await(store.ledger(owner, arguments.path("after").asLong(Long.MAX_VALUE), (int)limit));
        final ObjectNode page = JSON.createObjectNode().set("items",
            JSON.valueToTree(entries.stream().map(LedgerEntry::toJson).toList()));
        final long oldest = entries.isEmpty() ? 1 : entries.get(entries.size() - 1).entry();
        return oldest > 1 ? page.put("next", Long.toString(oldest)) : page;
    }

    /**
     * Applies a grant once. Its key is a writer of its own with a single write, so the store recognizes a repetition.
     *
     * @param arguments {@code assets}, {@code keyHash} and {@code reason}.
     */
    ObjectNode grant(final long owner, final JsonNode arguments)
    {
        final JsonNode assets = arguments.path("assets");
        if (!assets.isObject() || assets.isEmpty() || assets.size() > StoreLimits.CHANGES_MAX ||
            !arguments.path("keyHash").isIntegralNumber())
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "a grant has a key, and 1 to " + StoreLimits.CHANGES_MAX + " assets");
        }
        final String reason = ledgerReasonOf(arguments.path("reason").asText());
        // The order is part of the digest by which the store compares repetitions.
        final List<Change> changes = assets.propertyStream().sorted(Map.Entry.comparingByKey())
            .map((asset) -> changeOf(asset.getKey(), asset.getValue(), reason)).toList();
        final WriteOutcome outcome = await(store.write(
            new Write(owner, Writers.ofOperator(arguments.path("keyHash").asLong()), 1, 0, 0, false, changes)));
        if (!outcome.isApplied())
        {
            throw OperatorPages.errorOf(outcome.code());
        }
        return JSON.createObjectNode().put("id", owner)
            .put("outcome", outcome.result() == WriteResult.STORED ? "granted" : "repeated")
            .set("balances", balancesOf(outcome.balances()));
    }

    static void checkAsset(final String asset)
    {
        if (asset.isEmpty() || asset.getBytes(StandardCharsets.UTF_8).length > StoreLimits.NAME_BYTES_MAX ||
            asset.chars().anyMatch(Character::isISOControl))
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "the name of an asset has 1 to " + StoreLimits.NAME_BYTES_MAX + " bytes, and no control character");
        }
    }

    private static Change changeOf(final String asset, final JsonNode amount, final String reason)
    {
        checkAsset(asset);
        if (!amount.canConvertToExactIntegral() || !amount.canConvertToLong() || amount.asLong() == 0)
        {
            throw ErrorCode.OPTION_INVALID.exception("the amount of " + asset + " must be a whole number other than 0");
        }
        // Such an asset can still be taken, so that an operator can remove it.
        if (amount.asLong() > 0 && asset.matches(" .*|.* |.*[\\p{Z}\\p{Cf}&&[^ \\u200C\\u200D]].*"))
        {
            throw ErrorCode.OPTION_INVALID.exception("the name of the asset '" + asset +
                "' has a space at an end or an invisible character, so it would look like another asset");
        }

        return Change.add(asset, amount.asLong(), reason);
    }

    /** The ledger has room for the beginning of the reason, and the audit has all of it. */
    private static String ledgerReasonOf(final String reason)
    {
        final ByteBuffer bytes = ByteBuffer.allocate(StoreLimits.NAME_BYTES_MAX);
        StandardCharsets.UTF_8.newEncoder()
            .encode(CharBuffer.wrap(reason.isEmpty() ? "operator" : "operator: " + reason), bytes, true);
        return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
    }
}
