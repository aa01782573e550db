package io.muster.match.ticket;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.TicketAttributesDecoder;
import io.muster.codecs.ValueKind;
import io.muster.codecs.match.TextHash;
import io.muster.node.settings.SpellingSuggestion;
import org.agrona.AsciiEncoding;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Counts the attributes that players send and no rule reads, and those that rules read and players lack. Both are
 * allowed, but together they are the only trace of a misspelt name. Allocates only for a new name.
 */
public final class AttributeUsage
{
    /** Players can invent names. Further ones are counted, but not named. */
    private static final int UNREAD_NAMES_MAX = 32;
    private static final int NAME_BYTES_MAX = 64;

    private final TicketAttributesDecoder decoder = new TicketAttributesDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final Long2ObjectHashMap<SentAttribute> byName = new Long2ObjectHashMap<>();
    private final List<SentAttribute> read = new ArrayList<>();
    private final List<SentAttribute> unread = new ArrayList<>();
    private long players;
    /** The players whose block list has a text that is no user id. */
    private long blockingTexts;

    private static final class SentAttribute
    {
        private final String name;
        /** Null if no rule reads it. */
        private final Attribute declared;
        private long players;

        SentAttribute(final String name, final Attribute declared)
        {
            this.name = name;
            this.declared = declared;
        }
    }

    /** @param attributes those that rules read. */
    public AttributeUsage(final Collection<Attribute> attributes)
    {
        for (final Attribute attribute : attributes)
        {
            if (attribute.source() == Attribute.AttributeSource.PLAYER &&
                !byName.containsKey(TextHash.of(attribute.from())))
            {
                final SentAttribute sent = new SentAttribute(attribute.from(), attribute);
                read.add(sent);
                attribute.sentNames().forEach((it) -> byName.put(TextHash.of(it), sent));
            }
        }
    }

    /**
     * Counts the attributes of a player.
     *
     * @param message a well-formed {@code TicketAttributes}.
     * @return the number of its attributes that no rule reads, including a block list with other texts than user ids.
     */
    public int count(final DirectBuffer message)
    {
        players++;
        int unreadCount = 0;
        final TicketAttributesDecoder.AttributesDecoder group = decoder.wrapAndApplyHeader(message, 0, header)
            .attributes();
        while (group.hasNext())
        {
            final boolean isBlockList = group.next().kind() == ValueKind.BLOCKED_PLAYERS;
            final TicketAttributesDecoder.AttributesDecoder.ValuesDecoder values = group.values();
            final boolean isEmpty = values.count() == 0;
            boolean blocksText = false;
            while (values.hasNext())
            {
                values.next().wrapText(text);
                blocksText |= isBlockList && !isUserId(text);
            }
            group.wrapName(name);
            final SentAttribute known = byName.get(TextHash.of(name));
            if (blocksText)
            {
                blockingTexts++;
                unreadCount++;
            }
            else if (!isBlockList && known != null && known.declared != null)
            {
                known.players++;
            }
            else if (!isBlockList && !isEmpty)
            {
                countUnread(known);
                unreadCount++;
            }
        }
        return unreadCount;
    }

    private static boolean isUserId(final DirectBuffer text)
    {
        boolean isDecimal = text.capacity() > 0;
        for (int i = 0; isDecimal && i < text.capacity(); i++)
        {
            isDecimal = AsciiEncoding.isDigit(text.getByte(i));
        }
        return isDecimal;
    }

    private void countUnread(final SentAttribute known)
    {
        if (known != null)
        {
            known.players++;
        }
        else if (unread.size() < UNREAD_NAMES_MAX)
        {
            final SentAttribute sent = new SentAttribute(name.getStringWithoutLengthUtf8(0,
                Math.min(name.capacity(), NAME_BYTES_MAX)).replaceAll("\\p{C}", "?"), null);
            sent.players = 1;
            unread.add(sent);
            byName.put(TextHash.of(name), sent);
        }
    }

    /** Returns a sentence for each attribute that no rule reads, and for each default that was used. */
    public List<String> notes()
    {
        final List<String> notes = new ArrayList<>();
        final List<String> lacking = read.stream().filter((it) -> it.players < players).map((it) -> it.name).toList();
        for (final SentAttribute sent : unread)
        {
            final String similar = sent.name.isEmpty() ? null : SpellingSuggestion.find(sent.name, lacking);
            notes.add("no rule reads " + describe(sent) + ", which " + sent.players + " of " + players +
                " players sent" + (similar == null ? "" : "; did you mean " + similar + "?"));
        }
        read.stream().filter((it) -> it.players < players && it.declared.absent() != null).forEach((it) ->
            notes.add(players - it.players + " of " + players + " players lacked " + describe(it) + ", so they " +
            (it.declared.isOptional() ? "were left out of the rules on it" : "got its default")));
        return notes;
    }

    /** Returns the notes for a cluster, where a player is named by its user id. In a file any text names a player. */
    public List<String> notesForUsers()
    {
        final List<String> notes = notes();
        if (blockingTexts > 0)
        {
            notes.add(blockingTexts + " of " + players + " players blocked a text that is no user id, which blocks" +
                " nobody; other ids need a collection rule");
        }
        return notes;
    }

    private static String describe(final SentAttribute sent)
    {
        return sent.name.isEmpty() ? "the latency by region" : "the attribute " + sent.name;
    }
}
