package io.muster.world.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.RefusalSentences;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.node.status.StatusPage;
import io.muster.node.time.RunTimeout;
import io.muster.world.account.AccountRefusal;
import io.muster.world.link.ReadRefusal;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Puts commands on a status page. The arguments of a command are a JSON object in the body, since some are personal.
 * The reply is JSON too: a result, or an {@code error} with the name of its code and a {@code sentence}.
 */
public final class OperatorPages
{
    /** Commands that run at the same time. Further ones are refused, so that the probes always get a connection. */
    static final int COMMANDS_MAX = 16;

    /** Bytes of a command with a document, in which JSON may double each character. */
    static final int DOCUMENT_BODY_BYTES_MAX = 160 << 10;

    private static final int BODY_BYTES_MAX = 20 << 10;
    /** Below the time for which callers wait, so that they learn the cause. */
    private static final int WAIT_S = 12;

    private final Semaphore permits = new Semaphore(COMMANDS_MAX);
    private final StatusPage page;
    private final BooleanSupplier isServing;

    /** @param isServing true when the master has accepted the databases of this node. */
    public OperatorPages(final StatusPage page, final BooleanSupplier isServing)
    {
        this.page = page;
        this.isServing = isServing;
    }

    /** Adds a command, which may block, and throws a {@link CodedException} to refuse. */
    void add(final String path, final Function<JsonNode, ObjectNode> command)
    {
        add(path, BODY_BYTES_MAX, command);
    }

    void add(final String path, final int bodyBytesMax, final Function<JsonNode, ObjectNode> command)
    {
        page.command(path, bodyBytesMax, (request) -> isServing.getAsBoolean() ? limited(command, request) :
            PageReply.of(503, "the master has not accepted the databases of this node\n"));
    }

    /** Adds a command that uses no database, and so replies in every state of the node. */
    void addReport(final String path, final Supplier<ObjectNode> report)
    {
        page.command(path, BODY_BYTES_MAX, (request) -> replyOf(report.get()));
    }

    private PageReply limited(final Function<JsonNode, ObjectNode> command, final PageRequest request)
        throws IOException
    {
        if (!permits.tryAcquire())
        {
            return PageReply.of(503, "too many commands are running; retry, or ask another world node\n");
        }
        try
        {
            return replyOf(command.apply(JSON.readTree(request.body())));
        }
        catch (final JsonProcessingException ex)
        {
            return PageReply.of(400, "the body is not JSON\n");
        }
        catch (final CodedException ex)
        {
            return replyOf(JSON.createObjectNode().put("error", ex.error().name()).put("sentence", sentenceOf(ex)));
        }
        finally
        {
            permits.release();
        }
    }

    private static PageReply replyOf(final ObjectNode result)
    {
        return PageReply.of(200, "application/json", result.toString());
    }

    static String sentenceOf(final CodedException error)
    {
        return error.getMessage().substring(error.error().code().length() + 1);
    }

    /** Waits for a result of the store or the accounts. @throws CodedException the reason why there is none. */
    static <T> T await(final CompletableFuture<T> result)
    {
        try
        {
            return RunTimeout.failAfter(result.copy(), WAIT_S, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException ex)
        {
            final AccountRefusal refusal = AccountRefusal.of(ex);
            final RefusalCode code = refusal != null ? refusal.code() : ReadRefusal.codeOf(ex, RefusalCode.NONE);
            throw code != RefusalCode.NONE ? errorOf(code) : ErrorCode.WORLD_DATABASE_AWAY.exception(
                ex.getCause() instanceof TimeoutException ? "no database has replied within " + WAIT_S + " s" :
                String.valueOf(ex.getCause().getMessage()), ex);
        }
    }

    static CodedException errorOf(final RefusalCode code)
    {
        final ErrorCode error = switch (code)
        {
            case ACCOUNT_UNKNOWN, OWNER_DELETED -> ErrorCode.ACCOUNT_NOT_FOUND;
            case STORE_AWAY, ACCOUNTS_AWAY, AUTH_BUSY, MASTER_UNAVAILABLE -> ErrorCode.WORLD_DATABASE_AWAY;
            case REPORT_UNKNOWN -> ErrorCode.REPORT_NOT_FOUND;
            case WRITE_DIVERGED -> ErrorCode.KEY_REUSED;
            case WRITE_MALFORMED -> ErrorCode.OPTION_INVALID;
            default -> ErrorCode.ACCOUNT_CHANGE_REFUSED;
        };
        return error.exception(code == RefusalCode.WRITE_DIVERGED ?
            "the key belongs to a grant with other contents; nothing was changed" :
            RefusalSentences.of(code) + " (" + code + ")");
    }
}
