package io.muster.session.version;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.thread.DaemonThreads;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.node.version.ZipFiles;
import org.agrona.SystemUtil;

import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** Fetches the public files of versions from the masters, on a thread of its own. */
public final class PublicFileSource implements AutoCloseable
{
    /** The delay of a failure, so that players which retry do not keep the masters busy. */
    private static final long FAILURE_DELAY_MS = 500;

    private final ScheduledExecutorService thread = DaemonThreads.scheduled("public-files");
    private final VersionTransfer masters;
    private final Consumer<String> warnings;
    private long warnedOf;

    public PublicFileSource(final VersionTransfer masters, final Consumer<String> warnings)
    {
        this.masters = masters;
        this.warnings = warnings;
    }

    /** Returns the files by their paths; null if they cannot be fetched now. The future never fails. */
    public CompletableFuture<Map<String, byte[]>> fetch(final long version)
    {
        return CompletableFuture.supplyAsync(() -> read(version), thread).exceptionally((failure) ->
        {
            if (warnedOf != version)
            {
                warnedOf = version;
                warnings.accept(failure.getCause().getMessage());
            }
            return null;
        });
    }

    private Map<String, byte[]> read(final long version)
    {
        final Path file = Path.of(SystemUtil.tmpDirName(), "muster-" + UUID.randomUUID() + ".zip");
        try
        {
            masters.fetch(VersionFile.publicOf(version), file);
            return ZipFiles.read(file, (path) -> true, VersionFile.BYTES_MAX);
        }
        catch (final CodedException ex)
        {
            Await.delay(FAILURE_DELAY_MS);
            throw ex;
        }
        finally
        {
            file.toFile().delete();
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
