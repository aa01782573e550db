package io.muster.client.room;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MusterFrames;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One room of a list.
 *
 * @param isLocked  true if the game accepts no more players.
 * @param isMatched true if only matchmaking fills the seats.
 * @param words     the attributes that have a word as their value.
 * @param numbers   the attributes that have a number as their value.
 * @param label     up to 256 bytes that the game has set, such as a title. The buffer is read-only.
 */
public record ListedRoom(
    long instanceId,
    int seatsTaken,
    int seatsMax,
    int spectators,
    int spectatorsMax,
    boolean isLocked,
    boolean isMatched,
    Map<String, String> words,
    Map<String, Long> numbers,
    Set<String> tags,
    ByteBuffer label)
{
    /** Carries the region, since a further component would break the record patterns of applications. */
    private static final class LocatedWords extends AbstractMap<String, String>
    {
        private final Map<String, String> words;
        private final String region;

        LocatedWords(final Map<String, String> words, final String region)
        {
            this.words = Map.copyOf(words);
            this.region = region;
        }

        @Override
        public Set<Entry<String, String>> entrySet()
        {
            return words.entrySet();
        }
    }

    /** Returns a view of the label that has its own position. */
    @Override
    public ByteBuffer label()
    {
        return label.asReadOnlyBuffer();
    }

    /** Returns the label as UTF-8 text. */
    public String labelText()
    {
        return StandardCharsets.UTF_8.decode(label()).toString();
    }

    /** Returns the region of the room; empty in a cluster without regions. */
    public String region()
    {
        return words instanceof LocatedWords located ? located.region : "";
    }

    /** True if a player may ask for a seat. */
    public boolean isOpen()
    {
        return seatsTaken < seatsMax && !isLocked && !isMatched;
    }

    /** Decodes a room that is nested in another message. The result is empty if the bytes are no such message. */
    static Optional<ListedRoom> decode(final DirectBuffer bytes)
    {
        if (!MusterFrames.FRAMES.isWhole(bytes, 0, bytes.capacity()) ||
            FrameSchema.templateId(bytes, 0) != ListedRoomDecoder.TEMPLATE_ID)
        {
            return Optional.empty();
        }
        final ListedRoomDecoder room = new ListedRoomDecoder().wrapAndApplyHeader(bytes, 0, new MessageHeaderDecoder());
        final Map<String, String> words = new HashMap<>();
        final Map<String, Long> numbers = new HashMap<>();
        for (final ListedRoomDecoder.AttributesDecoder attribute : room.attributes())
        {
            if (attribute.kindRaw() == AttributeKind.KEYWORD.value())
            {
                words.put(text(attribute.name()), text(attribute.value()));
            }
            else
            {
                numbers.put(text(attribute.name()), attribute.value());
            }
        }
        final Set<String> tags = new HashSet<>();
        room.tags().forEach((tag) -> tags.add(text(tag.name())));
        final byte[] label = new byte[room.labelLength()];
        room.getLabel(label, 0, label.length);
        return Optional.of(new ListedRoom(room.instanceId(), room.seatsTaken(), room.seatsMax(), room.spectators(),
            room.spectatorsMax(), room.isLockedRaw() != 0, room.isMatchedRaw() != 0,
            new LocatedWords(words, room.region()), Map.copyOf(numbers), Set.copyOf(tags), ByteBuffer.wrap(label)));
    }

    private static String text(final long word)
    {
        return Keyword.isKeyword(word) ? Keyword.text(word) : "";
    }
}
