package io.muster.admin;

import io.muster.admin.access.Caller;
import io.muster.admin.access.RequestCredentials;
import io.muster.node.error.ErrorCode;
import io.muster.node.log.NodeLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.AuthenticationHandler;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.openapi.router.OpenAPIRoute;
import io.vertx.ext.web.openapi.router.RouterBuilder;
import io.vertx.openapi.contract.OpenAPIContract;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Routes requests by the contract: reads the body, finds the caller, checks the request, checks the role, then calls
 * the handler. The event loop runs it, and worker threads run the handlers.
 */
final class ApiRouter
{
    /** The definition of a queue has up to 32,000 bytes without its spaces. */
    private static final int BODY_BYTES_MAX = 64 << 10;
    private static final int INTERNAL_ERROR = 500;
    /** Failures for which Vert.x has no exception, or one of its own. */
    private static final List<Integer> FAILURES = List.of(400, 401, 404, 405, 406, 413, 415, 431, INTERNAL_ERROR);
    private static final String CALLER = "caller";
    private static final String IS_HEAD = "isHead";

    private final Vertx vertx;
    private final RequestCredentials credentials;
    private final AuditLog audit;
    private final ApiHandlers handlers;
    private final EventStreams events;

    ApiRouter(
        final Vertx vertx,
        final AuditLog audit,
        final RequestCredentials credentials,
        final ApiHandlers handlers,
        final EventStreams events)
    {
        this.vertx = vertx;
        this.audit = audit;
        this.credentials = credentials;
        this.handlers = handlers;
        this.events = events;
    }

    Router router(final OpenAPIContract contract)
    {
        final RouterBuilder builder = RouterBuilder.create(vertx, contract, RequestContents::extract)
            .rootHandler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX))
            .rootHandler((AuthenticationHandler)this::authenticate);
        builder.getRoutes().forEach(this::add);
        final Router router = builder.createRouter();
        FAILURES.forEach((status) -> router.errorHandler(status, this::fail));
        router.route().order(-1).handler(ApiRouter::routeHeadAsGet);
        router.post("/v1/versions").order(-1).handler((context) -> upload(context,
            contract.operation("uploadVersion").getOpenAPIModel().getString("x-role"),
            (request, caller) -> handlers.versions().upload(vertx, request, caller)));
        router.post("/v1/versions/page").order(-1).handler((context) -> upload(context,
            contract.operation("uploadPageParts").getOpenAPIModel().getString("x-role"),
            (request, _) -> handlers.versions().uploadParts(vertx, request)));
        return router;
    }

    /** The contract lists no HEAD. The response knows the real method, and leaves out the body. */
    private static void routeHeadAsGet(final RoutingContext context)
    {
        final HttpServerRequest request = context.request();
        if (request.method() == HttpMethod.HEAD)
        {
            context.put(IS_HEAD, true)
                .reroute(HttpMethod.GET, request.path() + (request.query() == null ? "" : "?" + request.query()));
        }
        else
        {
            context.next();
        }
    }

    private void add(final OpenAPIRoute route)
    {
        final JsonObject model = route.getOperation().getOpenAPIModel();
        final String required = model.getString("x-role");
        route.setDoSecurity(false).addHandler((context) ->
        {
            context.<Caller>get(CALLER).require(required);
            context.next();
        });
        switch (model.getString("operationId"))
        {
            case "streamEvents" -> route.addHandler(this::stream);
            case "uploadVersion", "uploadPageParts" ->
                route.addHandler((context) -> context.fail(HttpURLConnection.HTTP_NOT_FOUND));
            case "getVersionFile" -> route.addHandler((context) -> handlers.versions()
                .download(vertx, context.pathParam("file"), context.request(), secured(context),
                context.get(IS_HEAD, false)).onFailure(context::fail));
            case "beginSession" -> route.addHandler((context) -> changeSession(context, credentials::beginSession));
            case "endSession" -> route.addHandler((context) -> changeSession(context, credentials::endSession));
            default ->
            {
                final boolean isChange = route.getOperation().getHttpMethod() == HttpMethod.POST &&
                    !model.getBoolean("x-changes-nothing", false);
                final Function<ApiRequest, ApiReply> handler =
                    isChange ? handlers.changeHandlerOf(model) : handlers.handlerOf(model);
                route.addHandler((context) -> serve(context, handler));
            }
        }
    }

    /** Comes before the routes of the contract, which would read the whole body before they know the caller. */
    private void upload(final RoutingContext context, final String role,
        final BiFunction<HttpServerRequest, Caller, Future<ApiReply>> handler)
    {
        final HttpServerRequest request = context.request().pause();
        vertx.executeBlocking(credentials.of(request)::get, false)
            .compose((caller) ->
            {
                context.put(CALLER, caller);
                caller.require(role);
                return handler.apply(request, caller);
            })
            .onSuccess((reply) -> accept(context, reply))
            .onFailure((refusal) ->
            {
                // Most clients read no reply before they have sent their body, which is therefore dropped.
                if (!request.isEnded())
                {
                    request.resume();
                }
                context.fail(refusal);
            });
    }

    private void stream(final RoutingContext context)
    {
        final HttpServerResponse response = secured(context);
        if (context.get(IS_HEAD, false))
        {
            response.putHeader("Content-Type", "text/event-stream").end();
            return;
        }
        events.open(context, context.get(CALLER), credentials.of(context.request()));
    }

    private void changeSession(final RoutingContext context, final Consumer<HttpServerRequest> change)
    {
        change.accept(context.request());
        serve(context, handlers::caller);
    }

    private void authenticate(final RoutingContext context)
    {
        vertx.executeBlocking(credentials.of(context.request())::get, false)
            .onSuccess((caller) -> context.put(CALLER, caller).next())
            .onFailure(context::fail);
    }

    private void serve(final RoutingContext context, final Function<ApiRequest, ApiReply> handler)
    {
        vertx.executeBlocking(() -> handler.apply(requestOf(context)), false)
            .onSuccess((reply) -> accept(context, reply))
            .onFailure(context::fail);
    }

    private void accept(final RoutingContext context, final ApiReply reply)
    {
        if (context.request().method() == HttpMethod.POST)
        {
            audit.accepted(context.get(CALLER), context.request());
        }
        send(context, reply);
    }

    private static ApiRequest requestOf(final RoutingContext context)
    {
        final RequestContents contents = RequestContents.of(context);

        return new ApiRequest(context.get(CALLER), RequestCredentials.via(context.request()), contents.parameters(),
            context.request().getHeader("Idempotency-Key"), contents.body());
    }

    private void send(final RoutingContext context, final ApiReply reply)
    {
        final HttpServerResponse response = secured(context).setStatusCode(reply.status());
        if (reply.location() != null)
        {
            response.putHeader("Location", reply.location());
        }
        response.putHeader("Content-Type", reply.type()).end(reply.body());
    }

    private void fail(final RoutingContext context)
    {
        final ApiProblem problem = ApiProblem.of(context.statusCode(), context.failure());
        if (problem.status() == INTERNAL_ERROR && context.failure() != null)
        {
            System.err.println(NodeLog.withTrace("a request has failed", context.failure()));
        }
        audit.refused(context.get(CALLER), context.request(), problem.error());
        if (context.response().headWritten())
        {
            context.response().reset();
            return;
        }
        final HttpServerResponse response = secured(context).setStatusCode(problem.status());
        if (problem.retryAfterMs() > 0)
        {
            response.putHeader("Retry-After", String.valueOf(problem.retryAfterS()));
        }
        if (problem.error() == ErrorCode.TOKEN_INVALID)
        {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        response.putHeader("Content-Type", "application/problem+json").end(problem.toJson().toPrettyString() + "\n");
    }

    private static HttpServerResponse secured(final RoutingContext context)
    {
        final HttpServerResponse response = context.response()
            .putHeader("Cache-Control", "no-store")
            .putHeader("X-Content-Type-Options", "nosniff")
            .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        return context.request().isSSL() ?
            response.putHeader("Strict-Transport-Security", "max-age=31536000") : response;
    }
}
