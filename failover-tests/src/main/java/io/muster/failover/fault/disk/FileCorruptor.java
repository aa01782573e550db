package io.muster.failover.fault.disk;

import io.muster.failover.fault.IneffectiveFaultException;
import org.agrona.BitUtil;
import org.agrona.collections.LongArrayList;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;

/** Flips a bit of a file, or cuts off its second half. The seed in the result repeats the same corruption. */
final class FileCorruptor
{
    private static final int TRIES = 10_000;
    private static final int BITS = 8;

    private final Random random;

    FileCorruptor(final long seed)
    {
        random = new Random(seed);
    }

    /** Returns the file below a folder that has the most data and a path with this ending, or null. */
    static Path largest(final Path folder, final String end)
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            final List<Path> found = files.filter((file) -> file.toString().endsWith(end)).toList();
            return found.stream().max(Comparator.comparingLong(FileCorruptor::written)).orElse(null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Returns the recording started last, or null: once there is a snapshot, this is the engine's part of the newest.
     */
    static Path lastRecording(final Path folder)
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            return files.filter((file) -> file.toString().endsWith(".rec"))
                .max(Comparator.comparingLong(FileCorruptor::recordingId)).orElse(null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Segments are named after the recording: {@code 7-0.rec}. */
    private static long recordingId(final Path segment)
    {
        final String name = segment.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }

    /** Returns the end of the written data: files are preallocated. */
    static long written(final Path path)
    {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r"))
        {
            long end = file.length();
            final byte[] block = new byte[4_096];
            while (end > 0)
            {
                final int length = (int)Math.min(block.length, end);
                file.seek(end - length);
                file.readFully(block, 0, length);
                for (int i = length - 1; i >= 0; i--)
                {
                    if (block[i] != 0)
                    {
                        return end - length + i + 1;
                    }
                }
                end -= length;
            }
            return 0;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Flips one bit of a byte that is not 0, so that it changes written data. */
    String flip(final Path path)
    {
        final long written = written(path);
        IneffectiveFaultException.unless(written > 0, path.getFileName() + " is empty");
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            for (int i = 0; i < TRIES; i++)
            {
                final long at = (long)(random.nextDouble() * written);
                file.seek(at);
                final int was = file.read();
                if (was != 0)
                {
                    final int is = was ^ 1 << random.nextInt(BITS);
                    file.seek(at);
                    file.write(is);
                    return String.format(Locale.ROOT,
                        "byte %,d of %s is %02x instead of %02x", at, path.getFileName(), is, was);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        throw new IneffectiveFaultException("no byte of " + path.getFileName() + " has data");
    }

    /** Flips one of the low bits in the length of a frame of a log, which no checksum covers. */
    String flipLength(final Path path)
    {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            final LongArrayList frames = new LongArrayList();
            for (long at = 0; lengthAt(file, at) > 0; at += BitUtil.align(lengthAt(file, at), FRAME_ALIGNMENT))
            {
                frames.addLong(at);
            }
            IneffectiveFaultException.unless(!frames.isEmpty(), path.getFileName() + " has no frames");
            final long at = frames.getLong(random.nextInt(frames.size()));
            final int was = lengthAt(file, at);
            final int is = was ^ 1 << random.nextInt(BITS);
            file.seek(at);
            file.writeInt(Integer.reverseBytes(is));
            return String.format(Locale.ROOT,
                "the frame at %,d of %s has the length %d instead of %d", at, path.getFileName(), is, was);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static int lengthAt(final RandomAccessFile file, final long at) throws IOException
    {
        file.seek(at);
        return at < file.length() ? Integer.reverseBytes(file.readInt()) : 0;
    }

    /** Cuts off the second half of the written data. */
    String truncate(final Path path)
    {
        final long written = written(path);
        IneffectiveFaultException.unless(written > 1, path.getFileName() + " is empty");
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw"))
        {
            file.setLength(written / 2);
            return String.format(Locale.ROOT,
                "%s ends after %,d of %,d bytes", path.getFileName(), written / 2, written);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
