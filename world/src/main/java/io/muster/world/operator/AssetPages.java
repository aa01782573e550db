package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.error.ErrorCode;
import io.muster.world.asset.Assets;

/** The commands that list and define tradable assets. */
public record AssetPages(Assets assets)
{
    public void addTo(final OperatorPages pages)
    {
        pages.add("/assets/list", (arguments) -> list());
        pages.add("/assets/put", this::put);
    }

    private ObjectNode list()
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode().put("isStrict", true);
        final ArrayNode items = page.putArray("items");
        OperatorPages.await(assets.list())
            .forEach((asset, isTradable) -> items.addObject().put("asset", asset).put("tradable", isTradable));
        return page;
    }

    private ObjectNode put(final JsonNode arguments)
    {
        final String asset = arguments.path("asset").asText();
        final boolean isTradable = arguments.path("tradable").asBoolean();
        Holdings.checkAsset(asset);
        final RefusalCode code = OperatorPages.await(assets.define(asset, isTradable));
        if (code != RefusalCode.NONE)
        {
            throw code == RefusalCode.ASSETS_FULL ?
                ErrorCode.ASSET_REFUSED.exception(RefusalSentences.of(code)) : OperatorPages.errorOf(code);
        }
        return JsonNodeFactory.instance.objectNode().put("asset", asset).put("tradable", isTradable)
            .put("isStrict", true).put("outcome", isTradable ? "tradable" : "not tradable");
    }
}
