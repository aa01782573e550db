package io.muster.node.capture;

import io.muster.codecs.CaptureBatchDecoder;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.CapturedDecoder;
import io.muster.codecs.NodeKind;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/**
 * Iterates over the messages of a capture: batch by batch, and within a batch in the order of their times. The messages
 * of one thread keep their order. The files may be copies, may be corrupt, and may still be written; they are never
 * changed. The memory use does not depend on the number of messages.
 */
public final class CaptureReader implements AutoCloseable
{
    private final CapturedDecoder captured = new CapturedDecoder();
    private final Iterator<Path> files;
    private final boolean isSalvaged;
    private final TimeOrderedBatch order = new TimeOrderedBatch();
    private final SharedFramesReader frames = new SharedFramesReader();
    private CaptureFileReader file;
    private String corruption;
    private long corruptions;
    private boolean isTruncated;
    private NodeKind kind = NodeKind.NULL_VAL;
    private int nodeId;
    private long startMs;
    private long batchSeq;
    private long dropped;

    /**
     * Starts at the beginning of a capture.
     *
     * @param isSalvaged true to continue after corrupt data.
     */
    public CaptureReader(final Path dir, final boolean isSalvaged)
    {
        this(CaptureFileReader.list(dir), isSalvaged);
    }

    private CaptureReader(final List<Path> paths, final boolean isSalvaged)
    {
        files = paths.iterator();
        this.isSalvaged = isSalvaged;
    }

    /** Returns a reader of the newest files of a capture. It continues after corrupt data. */
    public static CaptureReader ofNewest(final Path dir, final int filesMax)
    {
        final List<Path> all = CaptureFileReader.list(dir);
        return new CaptureReader(all.subList(Math.max(0, all.size() - filesMax), all.size()), true);
    }

    /** Returns the number of files of a capture. */
    public static int fileCount(final Path dir)
    {
        return CaptureFileReader.list(dir).size();
    }

    /** True if a directory contains files of a capture. */
    public static boolean isCapture(final Path dir)
    {
        return Files.isDirectory(dir) && !CaptureFileReader.list(dir).isEmpty();
    }

    /**
     * Advances to the next message.
     *
     * @return false at the end of the capture, or at corrupt data; see {@link #corruption}.
     */
    public boolean next()
    {
        while (frames.hasNext() || nextRecord())
        {
            if (!frames.hasNext())
            {
                return true;
            }
            if (frames.next())
            {
                captured.wrap(frames.message, 0, file.batch().capturedBlockLength(), file.version());
                return true;
            }
            fail(file.path() + ": a frame of batch " + batchSeq + " exceeds the end of its record");
        }
        return false;
    }

    private boolean nextRecord()
    {
        while (!order.hasNext())
        {
            if (!order.isWellFormed())
            {
                fail(file.path() + ": a message of batch " + batchSeq + " exceeds the end of the batch");
            }
            if (!nextBatch())
            {
                return false;
            }
        }
        captured.wrap(file.buffer(), order.next(), file.batch().capturedBlockLength(), file.version());
        if (captured.wayRaw() == CaptureWay.TO_PLAYERS.value())
        {
            frames.begin(file.buffer(), captured.offset(), file.batch().capturedBlockLength(), captured.length());
        }
        return true;
    }

    private boolean nextBatch()
    {
        order.clear();
        while (corruption == null || isSalvaged)
        {
            if (file != null && (file.next() || isRegained()))
            {
                if (take())
                {
                    return true;
                }
            }
            else if (!nextFile())
            {
                return false;
            }
        }
        return false;
    }

    /** Handles the end of a file. If corrupt data ended it, more batches may follow. */
    private boolean isRegained()
    {
        isTruncated |= file.isTruncated();
        if (file.corruption() == null)
        {
            return false;
        }
        fail(file.corruption());
        return isSalvaged && file.salvage() && file.next();
    }

    private boolean fail(final String sentence)
    {
        corruption = corruption == null ? sentence : corruption;
        corruptions++;
        order.clear();
        return false;
    }

    private boolean nextFile()
    {
        CloseHelper.quietClose(file);
        file = null;
        while (file == null && files.hasNext())
        {
            file = open(files.next());
        }
        return file != null;
    }

    /**
     * A running process may have deleted its oldest file since the files were listed. Batch numbers reveal other gaps.
     */
    private static CaptureFileReader open(final Path path)
    {
        try
        {
            return new CaptureFileReader(path);
        }
        catch (final UncheckedIOException ex)
        {
            if (ex.getCause() instanceof NoSuchFileException)
            {
                return null;
            }
            throw ex;
        }
    }

    private boolean take()
    {
        final CaptureBatchDecoder batch = file.batch();
        final NodeKind batchKind = batch.nodeKind();
        if (nodeId != 0 && (batch.nodeId() != nodeId || batchKind != kind))
        {
            return fail(file.path() + " belongs to " + name(batchKind, batch.nodeId()) +
                ", but the files before it belong to " + name(kind, nodeId));
        }
        kind = batchKind;
        nodeId = batch.nodeId();
        final long missing = batch.startMs() == startMs ? batch.batchSeq() - batchSeq - 1 : 0;
        startMs = batch.startMs();
        batchSeq = batch.batchSeq();
        dropped = batch.dropped();
        if (missing != 0)
        {
            fail(file.path() + ": batch " + batchSeq + " of the process " +
                (missing > 0 ? "follows " + missing + " missing ones; a file may be missing" : "is a duplicate"));
        }
        if (missing == 0 || isSalvaged)
        {
            order.load(file);
            return true;
        }
        return false;
    }

    private static String name(final NodeKind kind, final int nodeId)
    {
        return kind.name().toLowerCase(Locale.ROOT) + " node " + nodeId;
    }

    /** Returns time, direction and length of the current message. */
    public CapturedDecoder captured()
    {
        return captured;
    }

    /** Returns the direction of the message; SBE_UNKNOWN if only a later build knows it. */
    public CaptureWay direction()
    {
        return captured.way();
    }

    /** Returns the buffer that contains the message, until the next one. */
    public DirectBuffer buffer()
    {
        return captured.buffer();
    }

    /** Returns the offset of the message, which begins with its header. */
    public int offset()
    {
        return captured.offset() + file.batch().capturedBlockLength();
    }

    /** Returns the length of the message in bytes; 0 if there is only an event. */
    public int length()
    {
        return captured.length();
    }

    /** Returns the kind of the node that captured this; NULL_VAL if only a later build knows it. */
    public NodeKind kind()
    {
        return kind;
    }

    /** Returns the id of the node that captured this. */
    public int nodeId()
    {
        return nodeId;
    }

    /** Returns the start time of the process that captured this. It changes where the process was restarted. */
    public long startMs()
    {
        return startMs;
    }

    /** Returns the number of messages that the process had dropped before the present batch. */
    public long dropped()
    {
        return dropped;
    }

    /** Returns the description of the first corruption with file and offset, or null. */
    public String corruption()
    {
        return corruption;
    }

    /** Returns the number of corrupt places. */
    public long corruptions()
    {
        return corruptions;
    }

    /** True if a file ends with an incomplete write, because its process was killed or is still writing. */
    public boolean isTruncated()
    {
        return isTruncated;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(file);
    }
}
