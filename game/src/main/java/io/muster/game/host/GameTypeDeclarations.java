package io.muster.game.host;

import io.muster.codecs.DeclareGameTypeEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.Attribute;
import io.muster.game.GameType;
import io.muster.game.AttributeSchema;
import io.muster.game.journal.MessageConverter;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The declarations of all games' attributes and tags. They are the first commands of each incarnation. */
final class GameTypeDeclarations
{
    private final List<UnsafeBuffer> messages = new ArrayList<>();
    private int next;

    /** Encodes the declarations. A game without attributes and tags needs none. */
    GameTypeDeclarations(final List<GameType> types)
    {
        for (final GameType type : types)
        {
            final AttributeSchema schema = new AttributeSchema(type);
            if (!schema.isEmpty())
            {
                messages.add(encode(type.name(), schema));
            }
        }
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

    private static UnsafeBuffer encode(final String gameType, final AttributeSchema schema)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final DeclareGameTypeEncoder encoder = new DeclareGameTypeEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .putGameType(GameTypes.bytesOf(gameType), 0);
        final List<Attribute> attributes = schema.attributes();
        final DeclareGameTypeEncoder.AttributesEncoder attribute = encoder.attributesCount(attributes.size());
        for (int i = 0; i < attributes.size(); i++)
        {
            attribute.next()
                .name(Keyword.of(attributes.get(i).name()))
                .kind(MessageConverter.kindOf(attributes.get(i).kind()));
        }
        final DeclareGameTypeEncoder.TagsEncoder tags = encoder.tagsCount(schema.tags().size());
        schema.tags().forEach((tag) -> tags.next().name(Keyword.of(tag)));
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        return new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), length));
    }
}
