package io.muster.replay.text;

import java.util.Optional;
import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Finds messages of the schema by name. */
public final class MessageNames
{
    private static final int TEMPLATE_ID_MAX = 0xFFFF;

    private MessageNames()
    {
    }

    /** Returns the name as the schema spells it; case does not matter. */
    public static Optional<String> find(final String name)
    {
        return IntStream.rangeClosed(0, TEMPLATE_ID_MAX).mapToObj(FRAMES::nameOf)
            .filter(name::equalsIgnoreCase).findFirst();
    }
}
