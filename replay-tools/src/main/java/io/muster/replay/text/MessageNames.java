package io.muster.replay.text;

import io.muster.master.engine.schema1.RetiredMessage;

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

    /** Returns the name of a message, also of one that only schema 1 had; or null. */
    public static String of(final int templateId)
    {
        final String name = FRAMES.nameOf(templateId);
        return name != null ? name : RetiredMessage.nameOf(templateId);
    }

    /** Returns the name as the schema spells it; case does not matter. */
    public static Optional<String> find(final String name)
    {
        return IntStream.rangeClosed(0, TEMPLATE_ID_MAX).mapToObj(MessageNames::of)
            .filter(name::equalsIgnoreCase).findFirst();
    }
}
