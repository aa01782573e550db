package io.muster.master.disk;

import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterException;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicReference;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DiskErrorHandlerTest
{
    private static ErrorCode errorOf(final Throwable thrown)
    {
        final AtomicReference<Throwable> received = new AtomicReference<>();
        new DiskErrorHandler(received::set).onError(thrown);
        return CodedException.of(received.get()).error();
    }

    @Test
    void shouldRecognizeAFullDiskAmongArchiveErrors()
    {
        final ArchiveException noRoom = new ArchiveException("low", ArchiveException.STORAGE_SPACE);
        assertEquals(ErrorCode.DISK_FULL, errorOf(noRoom));
        assertEquals(ErrorCode.DISK_FULL, errorOf(new ClusterException("no log", noRoom)));
        assertEquals(ErrorCode.BUG, errorOf(new ArchiveException("odd", ArchiveException.GENERIC)));
    }

    @Test
    void shouldDistinguishAFailingDiskFromAMissingFile()
    {
        assertEquals(ErrorCode.DISK_FAILED, errorOf(new UncheckedIOException(new IOException("I/O error"))));
        assertEquals(ErrorCode.DISK_FULL, errorOf(new IOException("No space left on device")));
        assertEquals(ErrorCode.BUG, errorOf(new UncheckedIOException(new FileNotFoundException("x"))));
    }
}
