package io.muster.master.engine.event;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The text that a game or an operator gives to a player, in UTF-8. It always takes a whole buffer. */
public final class CauseText
{
    /** No text. */
    public static final DirectBuffer NONE = new UnsafeBuffer(new byte[0]);

    private CauseText()
    {
    }
}
