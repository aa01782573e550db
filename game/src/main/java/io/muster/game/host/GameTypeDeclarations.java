package io.muster.game.host;

import io.muster.game.GameType;
import io.muster.game.AttributeSchema;
import io.muster.game.version.Declarations;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** The declarations of all games' attributes and tags. They are the first commands of each incarnation. */
final class GameTypeDeclarations
{
    private final List<UnsafeBuffer> messages = new ArrayList<>();
    private int next;

    /** Encodes the declarations. A game without attributes and tags needs none. */
    GameTypeDeclarations(final List<GameType> types)
    {
        types.stream().filter((type) -> !new AttributeSchema(type).isEmpty())
            .forEach((type) -> messages.add(new UnsafeBuffer(Declarations.attributes(type))));
        markSent();
    }

    /** Marks all declarations as unsent: the master does not know them yet. */
    void markUnsent()
    {
        next = 0;
    }

    /** Marks all declarations as sent, since nothing can be sent while the link is down. */
    void markSent()
    {
        next = messages.size();
    }

    /** Sends unsent declarations. Returns false when the link's window is full; the caller retries later. */
    boolean sendPending(final MasterPort master)
    {
        while (next < messages.size() && master.send(messages.get(next), 0, messages.get(next).capacity()))
        {
            next++;
        }
        return next == messages.size();
    }
}
