package io.muster.master.recording;

import io.aeron.archive.checksum.Checksum;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.muster.node.disk.BlockGzip;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

/**
 * Reads the messages of a recording from the archive's files and checks every frame: term offset, type, length and CRC.
 * An archive replay cannot do this. It never ends at a frame with an excessive length, and at a wrong CRC it stops
 * without an error to its reader.
 */
public final class RecordedMessageReader
{
    /** Receives the messages in order. The buffer is reused for the next message. */
    @FunctionalInterface
    public interface Listener
    {
        void onMessage(DirectBuffer buffer, int offset, int length);
    }

    private final File archiveDir;
    private final Checksum checksum;
    private final UnsafeBuffer term = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private ByteBuffer termBytes = ByteBuffer.allocateDirect(0);
    private RecordingLayout layout;
    private long loadedPosition;
    private int loadedLength;
    private int nextFrame;
    private int messageLength;
    private boolean isInMessage;
    private DirectBuffer buffer = term;
    private int offset;
    private int length;

    /** @param checksum with which the frames were recorded; null: none. */
    public RecordedMessageReader(final File archiveDir, final Checksum checksum)
    {
        this.archiveDir = archiveDir;
        this.checksum = checksum;
    }

    /**
     * Reads a recording from its start to its end.
     *
     * @throws CorruptionException if the recording is corrupt.
     * @throws CodedException  if a file cannot be opened, so that its state is unknown.
     */
    public void read(final RecordingLayout recording, final Listener listener)
    {
        read(recording, recording.startPosition(), listener);
    }

    /** Reads a recording from the start of a message to its end. */
    public void read(final RecordingLayout recording, final long from, final Listener listener)
    {
        begin(recording, from);
        while (next())
        {
            listener.onMessage(buffer, offset, length);
        }
    }

    /** Moves to the start of a message or a term. {@link #next} then reads one message at a time. */
    public void begin(final RecordingLayout recording, final long from)
    {
        layout = recording;
        isInMessage = false;
        if (termBytes.capacity() < recording.termBytes())
        {
            termBytes = BufferUtil.allocateDirectAligned(recording.termBytes(), HEADER_LENGTH);
            term.wrap(termBytes);
        }
        loadedPosition = from;
        loadedLength = 0;
        nextFrame = 0;
    }

    /**
     * Reads the next message, which stays valid until the next call.
     *
     * @return false at the end of the recording.
     * @throws CorruptionException if the recording is corrupt.
     */
    public boolean next()
    {
        while (nextFrame < loadedLength || loadNext())
        {
            if (readFrame())
            {
                return true;
            }
        }
        check(!isInMessage, position(), "the recording ends in the middle of a message");
        return false;
    }

    /** Returns the end position of the message, by which Aeron identifies it; before the first one, its start. */
    public long position()
    {
        return loadedPosition + nextFrame;
    }

    /** Returns the buffer that contains the message. */
    public DirectBuffer buffer()
    {
        return buffer;
    }

    /** Returns the offset of the message in its buffer. */
    public int offset()
    {
        return offset;
    }

    /** Returns the length of the message in bytes. */
    public int length()
    {
        return length;
    }

    private boolean loadNext()
    {
        loadedPosition += loadedLength;
        loadedLength = 0;
        nextFrame = 0;
        if (loadedPosition >= layout.stopPosition())
        {
            return false;
        }
        final int lengthToLoad = (int)(layout.termEnd(loadedPosition) - loadedPosition);
        load(loadedPosition, lengthToLoad);
        loadedLength = lengthToLoad;
        return true;
    }

    private void load(final long position, final int lengthToLoad)
    {
        final File file = layout.fileOf(archiveDir, position);
        if (BlockGzip.isCompressed(file.toPath()))
        {
            inflate(file, position, lengthToLoad);
            return;
        }
        try (FileChannel channel = open(file))
        {
            termBytes.clear().limit(lengthToLoad);
            int read = 0;
            while (read >= 0 && termBytes.hasRemaining())
            {
                read = channel.read(termBytes, layout.fileOffset(position) + termBytes.position());
            }
            check(!termBytes.hasRemaining(), position + termBytes.position(), "the file " + file + " ends too early");
        }
        catch (final IOException ex)
        {
            throw new CorruptionException("the file " + file + " cannot be read: " + ex, ex);
        }
    }

    /** Reads a file of a compressed backup. The frames before a damaged place stay readable, as in a plain file. */
    private void inflate(final File file, final long position, final int lengthToLoad)
    {
        try
        {
            BlockGzip.read(file.toPath(), layout.fileOffset(position), termBytes.clear().limit(lengthToLoad));
            term.setMemory(termBytes.position(), termBytes.remaining(), (byte)0);
        }
        catch (final IOException ex)
        {
            throw new CorruptionException("the file " + file + " cannot be read: " + ex, ex);
        }
    }

    /** A missing file is corruption. A file that may not be opened says nothing about the recording. */
    private static FileChannel open(final File file)
    {
        try
        {
            return FileChannel.open(file.toPath(), StandardOpenOption.READ);
        }
        catch (final NoSuchFileException ex)
        {
            throw new CorruptionException("the file " + file + " is missing", ex);
        }
        catch (final IOException ex)
        {
            throw new CodedException(ErrorCode.DIRECTORY_UNWRITABLE, file + " cannot be opened: " + ex, ex);
        }
    }

    /** @return true if a message ends with this frame. */
    private boolean readFrame()
    {
        final int frame = nextFrame;
        final int left = loadedLength - frame;
        check(left >= HEADER_LENGTH, loadedPosition + frame, "the recording ends in the middle of a frame");
        header.wrap(term, frame, HEADER_LENGTH);
        final int frameLength = header.frameLength();
        final int alignedLength = BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        if (frameLength < HEADER_LENGTH || alignedLength <= 0 || alignedLength > left)
        {
            throw corruption(loadedPosition + frame, "a frame has the invalid length " + frameLength);
        }
        checkPosition(loadedPosition + frame);
        final boolean isData = header.headerType() == HeaderFlyweight.HDR_TYPE_DATA;
        check(isData || header.headerType() == HeaderFlyweight.HDR_TYPE_PAD &&
            layout.termOffset(loadedPosition + frame + alignedLength) == 0,
            loadedPosition + frame, "a frame has an unexpected type");
        if (isData)
        {
            checkCrc(loadedPosition + frame, frame, alignedLength);
            assemble(loadedPosition + frame, frame + HEADER_LENGTH, frameLength - HEADER_LENGTH);
        }
        nextFrame = frame + alignedLength;
        return isData && !isInMessage;
    }

    private void checkPosition(final long position)
    {
        check(header.version() == HeaderFlyweight.CURRENT_VERSION && header.streamId() == layout.streamId() &&
            header.termId() == layout.termId(position) && header.termOffset() == layout.termOffset(position),
            position, "a frame belongs to another position");
    }

    /** The archive stores the CRC in place of the session id. */
    private void checkCrc(final long position, final int frame, final int alignedLength)
    {
        if (checksum == null)
        {
            return;
        }
        final int computed =
            checksum.compute(term.addressOffset(), frame + HEADER_LENGTH, alignedLength - HEADER_LENGTH);
        if (header.sessionId() != computed && position == layout.startPosition() &&
            header.sessionId() == layout.sessionId())
        {
            throw new CodedException(ErrorCode.SNAPSHOT_INCOMPATIBLE, "the recording " + layout.recordingId() +
                " was made without checksums; start with master.checksum = off, as before");
        }
        check(header.sessionId() == computed, position, "a frame has a wrong CRC");
    }

    private void assemble(final long position, final int payload, final int payloadLength)
    {
        final int flags = header.flags() & DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
        check(header.flags() == flags && isInMessage == ((flags & DataHeaderFlyweight.BEGIN_FLAG) == 0),
            position, "a fragment does not continue the message before it");
        isInMessage = (flags & DataHeaderFlyweight.END_FLAG) == 0;
        if (flags == DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
        {
            buffer = term;
            offset = payload;
            length = payloadLength;
            return;
        }
        messageLength = (flags & DataHeaderFlyweight.BEGIN_FLAG) == 0 ? messageLength : 0;
        message.putBytes(messageLength, term, payload, payloadLength);
        messageLength += payloadLength;
        buffer = message;
        offset = 0;
        length = messageLength;
    }

    private void check(final boolean isValid, final long position, final String error)
    {
        if (!isValid)
        {
            throw corruption(position, error);
        }
    }

    private CorruptionException corruption(final long position, final String error)
    {
        return new CorruptionException(
            "at position " + position + " of recording " + layout.recordingId() + " " + error);
    }
}
