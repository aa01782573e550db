package io.muster.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.admin.access.Caller;
import io.muster.admin.recorded.Recordings;
import io.muster.node.disk.ScratchDirectory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PagePart;
import io.muster.node.version.VersionFile;
import io.muster.operations.cluster.Bundle;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.cluster.DirectCluster;
import io.muster.operations.cluster.PortableJar;
import io.muster.replay.instance.VersionCheck;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

import static io.muster.node.text.PlainJson.JSON;

/** Copies the files of versions between HTTP and the masters, and checks a version against the recorded games. */
final class VersionCalls
{
    private final DirectCluster cluster;
    private final Recordings recordings;
    private final LongUnaryOperator scratchRoom;
    /** The latest check; never changed after it was published. */
    private volatile ObjectNode check = Cluster.arguments();

    VersionCalls(final DirectCluster cluster, final Recordings recordings, final LongUnaryOperator scratchRoom)
    {
        this.scratchRoom = scratchRoom;
        this.cluster = cluster;
        this.recordings = recordings;
    }

    /** Stores the body of a request. The body goes to a file as it arrives, since it may be larger than the heap. */
    Future<ApiReply> upload(final Vertx vertx, final HttpServerRequest request, final Caller caller)
    {
        admit(request, VersionFile.BYTES_MAX, (length) -> Bundle.tooLarge("", length));
        final long length = Long.parseLong(request.getHeader("Content-Length"));
        return vertx.executeBlocking(() -> scratchRoom.applyAsLong(length), false).compose((room) -> room < length ?
            Future.failedFuture(ErrorCode.VERSION_NOT_STORED.exception("the disk has no room: the jar needs " +
            -(-length >> 20) + " MiB, and " + (room >> 20) + " MiB are left above master.diskLow")) :
            receive(vertx, request, caller.name()));
    }

    private Future<ApiReply> receive(final Vertx vertx, final HttpServerRequest request, final String by)
    {
        return withScratch(vertx, (file) -> vertx.fileSystem().open(file, new OpenOptions()).compose(request::pipeTo)
            .recover((cut) -> Future.failedFuture(ErrorCode.VERSION_INCOMPLETE.exception("the upload was cut off")))
            .compose((whole) -> vertx.executeBlocking(() -> PortableJar.upload(cluster, Path.of(file), by), false))
            .map((version) -> ApiReply.of(Cluster.arguments().put("version", version))));
    }

    /** Stores the parts of a large page that are the body of a request. */
    Future<ApiReply> uploadParts(final Vertx vertx, final HttpServerRequest request)
    {
        admit(request, PagePart.REQUEST_BYTES_MAX, (length) -> ErrorCode.VERSION_TOO_LARGE.exception(
            "a request has at most " + (PagePart.REQUEST_BYTES_MAX >> 20) + " MiB of parts"));
        final Future<Buffer> whole = request.body();
        request.resume();
        return whole
            .recover((cut) -> Future.failedFuture(ErrorCode.VERSION_INCOMPLETE.exception("the upload was cut off")))
            .compose((body) -> vertx.executeBlocking(() -> cluster.store(PagePart.decode(body.getBytes())), false))
            .map((offsets) -> ApiReply.of(Cluster.arguments().set("offsets", JSON.valueToTree(offsets))));
    }

    /** Refuses a body that is too long before it is sent. */
    private static void admit(
        final HttpServerRequest request, final int bytesMax, final LongFunction<CodedException> tooLarge)
    {
        final String length = Objects.requireNonNullElse(request.getHeader("Content-Length"), "");
        if (!length.matches("\\d{1,18}"))
        {
            throw ErrorCode.API_REQUEST_INVALID.exception("an upload needs the header Content-Length");
        }
        if (Long.parseLong(length) > bytesMax)
        {
            throw tooLarge.apply(Long.parseLong(length));
        }
        if (request.headers().contains("Expect", "100-continue", true))
        {
            request.response().writeContinue();
        }
    }

    /** A jar gets its large page, so that another cluster can deploy it. @param isHead true to send no body. */
    Future<Void> download(
        final Vertx vertx,
        final String name,
        final HttpServerRequest request,
        final HttpServerResponse response,
        final boolean isHead)
    {
        final boolean wantsPage = !PortableJar.BUNDLE_TYPE.equals(request.getHeader("Accept"));
        return withScratch(vertx, (file) -> vertx.executeBlocking(() ->
        {
            cluster.download(VersionFile.of(name), Path.of(file));
            return wantsPage && !PageIndex.ofAll(Path.of(file)).isEmpty();
        }, false).compose((addsPage) ->
        {
            response.putHeader("Content-Type", "application/zip");
            return !addsPage ? response.sendFile(file) : isHead ? response.setChunked(true).end() :
                StreamedBody.send(response, (out) -> cluster.writeWithPage(Path.of(file), out));
        }));
    }

    private static <T> Future<T> withScratch(final Vertx vertx, final Function<String, Future<T>> task)
    {
        return vertx.executeBlocking(() ->
            File.createTempFile("muster-version-", ".jar", ScratchDirectory.ofThisProcess().toFile()).getPath(), false)
            .compose((file) -> task.apply(file).eventually(() -> vertx.fileSystem().delete(file)));
    }

    /** Begins a check on a thread of its own, unless that of the same version runs. */
    synchronized JsonNode beginCheck(final ApiRequest request)
    {
        final String version = request.parameter("version", "");
        final VersionFile file = VersionFile.of(version + ".jar");
        if (!check.path("state").asText().equals("running"))
        {
            final ObjectNode running = Cluster.arguments().put("version", version).put("state", "running");
            final int instancesMax = request.body().path("instances").asInt(VersionCheck.INSTANCES);
            final Thread thread = new Thread(() -> run(file, instancesMax, running), "version-check");
            check = running;
            thread.setDaemon(true);
            thread.start();
        }
        else if (!check.path("version").asText().equals(version))
        {
            throw ErrorCode.OPERATION_RUNNING.exception("the check of another version must end first");
        }
        return check;
    }

    private void run(final VersionFile file, final int instancesMax, final ObjectNode running)
    {
        try
        {
            check = running.deepCopy().put("state", "done").setAll(VersionFile.<ObjectNode>withScratch((bundle) ->
            {
                cluster.download(file, bundle);
                return recordings.check(bundle, cluster.currentVersion(), instancesMax, cluster.sampleFor(bundle),
                    (text) -> check = running.deepCopy().put("phase", text));
            }));
        }
        catch (final RuntimeException ex)
        {
            check = running.deepCopy().put("state", "failed").put("phase", CodedException.of(ex).getMessage());
        }
    }

    JsonNode check(final ApiRequest request)
    {
        final ObjectNode latest = check;
        if (!latest.path("version").asText().equals(request.parameter("version", "")))
        {
            throw ErrorCode.TARGET_UNKNOWN.exception("the latest check is not of this version");
        }
        return latest;
    }
}
