package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.admin.join.Admissions;
import io.muster.admin.join.JoinTokens.IssuedToken;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import io.muster.node.machine.Endpoint;
import io.muster.operations.join.JoinClient;
import io.muster.operations.join.JoinRequest;
import io.muster.operations.join.JoinSeal;
import io.muster.operations.join.JoinToken;
import io.muster.operations.join.PrivateAddress;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.util.Optional;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The port at which machines join. It opens with the first token, on the address of this machine in the masters'
 * network. It serves only the exchange of {@link JoinSeal}, so the API itself can stay on loopback.
 */
final class JoinPort
{
    private static final int BODY_BYTES_MAX = 4_096;
    private static final int IDLE_S = 90;
    private static final int PORT_MAX = 65_535;

    private final Vertx vertx;
    private final AdminSettings settings;
    private final Admissions admissions;
    private final AuditLog audit;
    private String address;

    JoinPort(final Vertx vertx, final AdminSettings settings, final Admissions admissions, final AuditLog audit)
    {
        this.vertx = vertx;
        this.settings = settings;
        this.admissions = admissions;
        this.audit = audit;
    }

    /** Handles {@code createJoinToken}. */
    ApiReply createToken(final ApiRequest request)
    {
        return ApiReply.created(
            HttpURLConnection.HTTP_CREATED, admissions.invite(request.caller(), request.body(), this::open), null);
    }

    /** Listens on the port after that of the API. Each token names the port, so any other will do if that is taken. */
    private synchronized String open()
    {
        if (address == null)
        {
            final String host = PrivateAddress.towards(settings.masters());
            final Router router = Router.router(vertx);
            router.postWithRegex(JoinClient.PATH + "(?<id>" + JoinToken.ID + ")")
                .handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX)).handler(this::serve)
                .failureHandler((failed) -> failed.response().setStatusCode(HttpURLConnection.HTTP_BAD_REQUEST).end());
            final int port = settings.port() == 0 || settings.port() == PORT_MAX ? 0 : settings.port() + 1;
            address = Endpoint.of(host, server(router).listen(port, host)
                .recover((taken) -> server(router).listen(0, host))
                .toCompletionStage().toCompletableFuture().join().actualPort());
        }

        return address;
    }

    private HttpServer server(final Router router)
    {
        return vertx.createHttpServer(new HttpServerOptions().setIdleTimeout(IDLE_S).setHttp2ClearTextEnabled(false))
            .requestHandler(router);
    }

    private void serve(final RoutingContext context)
    {
        final byte[] sealed = context.body().isEmpty() ? new byte[0] : context.body().buffer().getBytes();
        vertx.executeBlocking(() -> replyTo(context.request(), context.pathParam("id"), sealed), false)
            .onSuccess((reply) -> context.response()
                .setStatusCode(reply.length == 0 ? HttpURLConnection.HTTP_FORBIDDEN : HttpURLConnection.HTTP_OK)
                .end(Buffer.buffer(reply)))
            .onFailure((failure) ->
            {
                System.err.println(NodeLog.withTrace("a join has failed", failure));
                context.fail(failure);
            });
    }

    /** Returns a sealed grant or refusal; no bytes for a sender that lacks the secret of a token. */
    private byte[] replyTo(final HttpServerRequest request, final String id, final byte[] sealed)
        throws IOException, GeneralSecurityException
    {
        final Optional<IssuedToken> issued = admissions.tokens.find(id);
        final Optional<JoinSeal> seal = issued.map((it) -> new JoinSeal(it.token, JoinSeal.newKeyPair()));
        final Optional<byte[]> text = seal.flatMap((it) -> it.openRequest(sealed));
        if (text.isEmpty())
        {
            audit.refused(null, request, ErrorCode.JOIN_TOKEN_INVALID);

            return new byte[0];
        }
        JsonNode reply;
        try
        {
            reply = JSON.valueToTree(admissions.admit(issued.get(), JoinSeal.senderOf(sealed),
                request.remoteAddress().hostAddress(), JSON.readValue(text.get(), JoinRequest.class)));
            audit.accepted(issued.get().creator, request);
        }
        catch (final CodedException refusal)
        {
            audit.refused(issued.get().creator, request, refusal.error());
            reply = ApiProblem.of(0, refusal).toJson();
        }

        return seal.get().sealReply(JSON.writeValueAsBytes(reply), sealed);
    }
}
