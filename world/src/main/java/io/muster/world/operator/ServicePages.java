package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ValueStringEncoder;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.codecs.world.Owners;
import io.muster.node.error.ErrorCode;
import io.muster.world.account.AccountOperations;
import io.muster.world.service.Reply;
import io.muster.world.service.Services;
import io.muster.world.store.Change;
import io.muster.world.store.Store;

import java.nio.charset.StandardCharsets;

import static io.muster.node.text.PlainJson.JSON;

/** The commands that list and call services, show a shared owner, and correct a document. */
public record ServicePages(Services services, AccountOperations accounts, Store store)
{
    private static final int WORK_MAX = 100;

    public void addTo(final OperatorPages pages)
    {
        pages.addReport("/services/list", services::describe);
        pages.add("/services/owner", this::owner);
        pages.add("/services/call", this::call);
        pages.add("/accounts/put_document", OperatorPages.DOCUMENT_BODY_BYTES_MAX, this::putDocument);
    }

    private ObjectNode owner(final JsonNode request)
    {
        final String key = request.path("key").asText();
        if (!key.matches("guild/[0-9]{1,16}|(?!guild/)[a-z0-9-]{1,12}/.+"))
        {
            throw ErrorCode.OPTION_INVALID.exception("a shared owner is a kind, a slash and an id, such as lot/4711");
        }
        final long owner = Owners.ofShared(key);
        final Holdings holdings = new Holdings(store);
        return holdings.summary(owner).retain("balances")
            .<ObjectNode>set("documents", holdings.documents(owner).get("items"))
            .set("work", OperatorPages.await(services.work().of(owner, 0, WORK_MAX)).get("items"));
    }

    /** The refusal of a method is its result, which a repeat gets again. Any other failure is an error. */
    private ObjectNode call(final JsonNode request)
    {
        final String method = request.path("method").asText();
        final String arguments = request.has("arguments") ? request.get("arguments").toString() : "{}";
        if (!method.matches("[\\w.-]{1,48}") ||
            arguments.getBytes(StandardCharsets.UTF_8).length > ValueStringEncoder.lengthMaxValue())
        {
            throw ErrorCode.OPTION_INVALID.exception("a method is a name such as shop.buy, and its arguments have at" +
                " most " + ValueStringEncoder.lengthMaxValue() + " bytes");
        }
        final long accountId = request.has("id") ? AccountPages.livingId(accounts, request) : 0;
        final Reply reply =
            OperatorPages.await(services.call(accountId, method, arguments, request.path("keyHash").asLong()));
        requireOutcome(reply);
        final ObjectNode result =
            JSON.createObjectNode().put("callId", reply.callId()).put("isRepeat", reply.isRepeat());
        if (reply.code() == RefusalCode.NONE)
        {
            return result.put("outcome", "applied").putRawValue("result", new RawValue(reply.text()));
        }
        final boolean isOwn = reply.code() == RefusalCode.CALL_DECLINED;
        return result.put("outcome", "refused").put("code", isOwn ? reply.text() : reply.code().name())
            .put("detail", isOwn ? "" : reply.explanation()).put("isFinal", reply.isRepeat() || !reply.mayPass());
    }

    private static void requireOutcome(final Reply reply)
    {
        final String cause = RefusalSentences.of(reply.code()) + " (" + reply.code() + ")";
        if (reply.code() == RefusalCode.WRITE_DIVERGED || reply.code() == RefusalCode.OWNER_DELETED)
        {
            throw reply.code() == RefusalCode.OWNER_DELETED ? OperatorPages.errorOf(reply.code()) :
                ErrorCode.KEY_REUSED.exception("the key belongs to another call; nothing was changed");
        }
        if (reply.mayPass() && !reply.isMisfit())
        {
            throw reply.isAway() ? ErrorCode.WORLD_DATABASE_AWAY.exception(cause) :
                reply.code() == RefusalCode.CALL_FAILED ?
                    ErrorCode.CALL_FAILED.exception(reply.text()) :
                ErrorCode.CALL_NOT_MADE.exception(cause);
        }
    }

    private ObjectNode putDocument(final JsonNode request)
    {
        final long accountId = AccountPages.livingId(accounts, request);
        DocumentPages.commit(store, accountId, Change.put(DocumentPages.gameCollectionOf(request),
            request.path("name").asText(), request.path("version").asLong(),
            request.path("text").asText().getBytes(StandardCharsets.UTF_8)));
        return JSON.createObjectNode().put("id", accountId).put("outcome", "stored");
    }
}
