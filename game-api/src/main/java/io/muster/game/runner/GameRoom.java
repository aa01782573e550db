package io.muster.game.runner;

import io.muster.game.Origin;
import io.muster.game.Room;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/** The room of a game, with the changes that the host has yet to send to the master. */
public final class GameRoom implements Room
{
    private final String code;
    private final UnsafeBuffer label = new UnsafeBuffer(new byte[0]);
    /** Null until the game sets a label. */
    private byte[] labelBytes;
    /** The text from which the label was made, or null. Setting an equal text allocates nothing. */
    private String labelText;
    private boolean isLocked;
    private boolean isUnlisted;
    private boolean wasSentLocked;
    private boolean wasSentUnlisted;
    private boolean isLabelChanged;

    GameRoom(final Origin origin)
    {
        code = origin.code();
        isUnlisted = origin.isUnlisted();
        wasSentUnlisted = isUnlisted;
    }

    @Override
    public void lock(final boolean newIsLocked)
    {
        isLocked = newIsLocked;
    }

    @Override
    public boolean isLocked()
    {
        return isLocked;
    }

    @Override
    public void unlist(final boolean newIsUnlisted)
    {
        isUnlisted = newIsUnlisted;
    }

    @Override
    public boolean isUnlisted()
    {
        return isUnlisted;
    }

    @Override
    public void label(final DirectBuffer newLabel, final int offset, final int length)
    {
        if (length < 0 || length > LABEL_BYTES_MAX)
        {
            throw new IllegalArgumentException("a label has 0 to " + LABEL_BYTES_MAX + " bytes, not " + length);
        }
        if (length > 0)
        {
            newLabel.boundsCheck(offset, length);
        }
        if (!hasLabel(newLabel, offset, length))
        {
            labelBytes = labelBytes == null ? new byte[LABEL_BYTES_MAX] : labelBytes;
            for (int i = 0; i < length; i++)
            {
                labelBytes[i] = newLabel.getByte(offset + i);
            }
            label.wrap(labelBytes, 0, length);
            labelText = null;
            isLabelChanged = true;
        }
    }

    private boolean hasLabel(final DirectBuffer other, final int offset, final int length)
    {
        boolean isEqual = length == label.capacity();
        for (int i = 0; isEqual && i < length; i++)
        {
            isEqual = label.getByte(i) == other.getByte(offset + i);
        }
        return isEqual;
    }

    @Override
    public void label(final String text)
    {
        if (!text.equals(labelText))
        {
            final byte[] bytes = Texts.cut(text, LABEL_BYTES_MAX).getBytes(StandardCharsets.UTF_8);
            label(new UnsafeBuffer(bytes), 0, bytes.length);
            labelText = text;
        }
    }

    @Override
    public DirectBuffer label()
    {
        return label;
    }

    @Override
    public String code()
    {
        return code;
    }

    /** True if the game has changed the lock or the listing since {@link #markSent}. */
    public boolean isAccessChanged()
    {
        return isLocked != wasSentLocked || isUnlisted != wasSentUnlisted;
    }

    /** True if the game has changed the lock, the listing or the label since {@link #markSent}. */
    public boolean isChanged()
    {
        return isLabelChanged || isAccessChanged();
    }

    /** Marks all values as sent to the master. */
    public void markSent()
    {
        wasSentLocked = isLocked;
        wasSentUnlisted = isUnlisted;
        isLabelChanged = false;
    }

    /** Sets all values that a game can change: to restore a state. */
    public void restore(final boolean newIsLocked, final boolean newIsUnlisted, final DirectBuffer newLabel)
    {
        lock(newIsLocked);
        unlist(newIsUnlisted);
        label(newLabel, 0, newLabel.capacity());
    }
}
