package io.muster.operations.operate;

import io.muster.operations.local.LocalCluster;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The value of a status page that shows whether a node still runs in the same process.
 *
 * @param startMs epoch time.
 */
record ProcessRun(long startMs)
{
    private static final int THREADS = 16;

    /** Returns the nodes that reply, sorted by name. Reads the pages at once, since a silent node costs a timeout. */
    static Map<String, ProcessRun> readAll(final LocalCluster cluster)
    {
        final Map<String, ProcessRun> runs = new ConcurrentSkipListMap<>();
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try
        {
            cluster.nodes().stream().map((node) -> CompletableFuture.runAsync(() -> cluster.page(node, "/status")
                .ifPresent((page) -> runs.put(node.name(), new ProcessRun(page.path("process_start_ms").asLong()))),
                threads)).toList().forEach(CompletableFuture::join);
            return runs;
        }
        finally
        {
            threads.shutdown();
        }
    }

    /** True if this is another process than an earlier one of the same node. */
    boolean follows(final ProcessRun earlier)
    {
        return startMs != earlier.startMs;
    }
}
