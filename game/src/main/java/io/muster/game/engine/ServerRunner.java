package io.muster.game.engine;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs the processes of engine servers. The supervisor's thread calls it. */
interface ServerRunner extends AutoCloseable
{
    /** Begins to put a build on the disk. The future has its folder. */
    CompletableFuture<Path> install(EngineType type);

    /** Frees the disk of all other builds. */
    void keepOnly(List<EngineType> types);

    /** Starts the process of a server. After a failure the server is unhealthy. */
    void start(EngineServer server, Path folder, long nowNs);

    /** Advances the process of a server. Returns true when the process has ended, and its ports are free. */
    boolean poll(EngineServer server, long nowNs);

    /** Lists the crash of a server that has ended, with its last lines. */
    void reportCrash(EngineServer server);

    /** Returns a colon and the most telling of the last lines of a server that has ended; or an empty text. */
    String causeOf(EngineServer server);

    @Override
    void close();
}
