package io.muster.server.page;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.FileSystemAccess;
import io.vertx.ext.web.handler.StaticHandler;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Serves the site of the manual on loopback. An archive has the site, and so has a checkout that built an archive. */
public final class ManualServer implements AutoCloseable
{
    private static final String HOST = "127.0.0.1";

    private final Path home;
    private final int port;
    private Vertx vertx;

    /** @param home the folder of the archive or the checkout. */
    public ManualServer(final Path home, final int port)
    {
        this.home = home.toAbsolutePath();
        this.port = port;
    }

    /** Returns the address of the manual, or nothing if there is no site or its port is taken. */
    public Optional<String> start(final Consumer<String> warnings)
    {
        return Stream.of("site", "deploy/target/site").map(home::resolve)
            .filter((site) -> Files.exists(site.resolve("index.html"))).findFirst()
            .filter((site) -> listen(site, warnings)).map((site) -> "http://" + HOST + ":" + port + "/");
    }

    private boolean listen(final Path site, final Consumer<String> warnings)
    {
        // A breakpoint stops the event loop too.
        final VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true)
            .setMaxEventLoopExecuteTime(Long.MAX_VALUE).setMaxWorkerExecuteTime(Long.MAX_VALUE);
        options.getFileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false);
        vertx = Vertx.vertx(options);
        final Router router = Router.router(vertx);
        // Another release has other pages at the same addresses.
        router.route().handler(StaticHandler.create(FileSystemAccess.ROOT, site.toString())
            .setDefaultContentEncoding("UTF-8").setCachingEnabled(false));
        router.errorHandler(404, (failed) -> failed.response().setStatusCode(404)
            .sendFile(site.resolve("404.html").toString()).onFailure((missing) -> failed.end()));
        // A browser that leaves a page ends its downloads, and the router would print each as an error.
        router.errorHandler(500, (failed) -> failed.request().connection().close());
        try
        {
            vertx.createHttpServer().requestHandler(router).listen(port, HOST).toCompletionStage().toCompletableFuture()
                .join();
            return true;
        }
        catch (final CompletionException ex)
        {
            warnings.accept("the manual is not served on port " + port + ": " + ex.getCause().getMessage());
            return false;
        }
    }

    @Override
    public void close()
    {
        if (vertx != null)
        {
            vertx.close().await();
        }
    }
}
