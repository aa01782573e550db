package io.muster.match.ticket;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ShortGroupEncoder;
import io.muster.codecs.TicketAttributesDecoder;
import io.muster.codecs.ValueKind;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.match.AttributeValues;
import io.muster.codecs.match.PackedUuids;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.codecs.match.TextHash;
import io.muster.node.settings.SpellingSuggestion;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Checks the attributes of a player against those of a rule set, and stores their values. Undeclared attributes are
 * skipped, since a ticket may be in several queues. Allocates only for errors, longer values and new regions.
 */
public final class AttributeReader
{
    public static final int PLAYER_ID_SLOT = 0;
    private static final Flow RECEIVED = Flow.of("player>match");
    private static final int REGIONS_MAX = 4_096;
    private static final int REGION_BYTES_MAX = 32;
    /** Sums and squares of such numbers stay finite. */
    private static final double NUMBER_MAX = 1e30;
    private static final byte[] NO_REGION = {};

    private final TicketAttributesDecoder decoder = new TicketAttributesDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ShortGroupEncoder dimensions = new ShortGroupEncoder();
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final PackedUuids uuids = new PackedUuids();
    private final byte[] digits = new byte[20];
    private final Long2ObjectHashMap<Attribute> byName = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<byte[]> regions = new Long2ObjectHashMap<>();
    private final LongHashSet ratingNames = new LongHashSet();
    private final Attribute[] attributes;
    /** For each slot, the first one that is read from the same name. */
    private final int[] firstSlots;
    private double[] values;
    private int length;
    private int blocked;
    private boolean hasNegativeNumbers;

    public AttributeReader(final List<Attribute> declared)
    {
        attributes = declared.toArray(Attribute[]::new);
        declared.stream().filter((it) -> it.source() == Attribute.AttributeSource.PLAYER)
            .forEach((it) -> byName.putIfAbsent(TextHash.of(it.from()), it));
        declared.stream().filter((it) -> it.source() == Attribute.AttributeSource.PLAYER).forEach((it) ->
            it.sentNames().forEach((name) -> byName.putIfAbsent(TextHash.of(name), it)));
        declared.stream().filter((it) -> it.source() == Attribute.AttributeSource.RATING)
            .map((it) -> TextHash.of(it.name())).forEach(ratingNames::add);
        firstSlots = declared.stream().mapToInt((it) -> it.source() == Attribute.AttributeSource.PLAYER ?
            byName.get(TextHash.of(it.from())).slot() : it.slot()).toArray();
        values = new double[PlayerAttributes.BYTES_MAX + declared.stream()
            .mapToInt((it) -> 2 + (it.absent() == null ? 0 : it.absent().length)).sum()];
    }

    /**
     * Reads a message {@code TicketAttributes} into a member that has its user id.
     *
     * @return null, or the reason why the attributes are invalid.
     */
    public String read(final Member member, final DirectBuffer message, final double rating, final long lastMatchId)
    {
        if (message.capacity() > PlayerAttributes.BYTES_MAX ||
            FRAMES.check(RECEIVED, message, 0, message.capacity()) != RefusalCode.NONE)
        {
            return "the attributes are malformed";
        }
        length = attributes.length;
        blocked = 0;
        Arrays.fill(values, 0, length, Double.NaN);
        String problem = null;
        final TicketAttributesDecoder.AttributesDecoder group = decoder.wrapAndApplyHeader(message, 0, header)
            .attributes();
        while (problem == null && group.hasNext())
        {
            problem = read(group.next());
        }
        for (int slot = 0; slot < firstSlots.length; slot++)
        {
            values[slot] = values[firstSlots[slot]];
        }
        for (int i = 0; problem == null && i < attributes.length; i++)
        {
            problem = complete(attributes[i], member.userId, rating, lastMatchId) ? null :
                nameOf(attributes[i]) + " is missing" + hintFor(attributes[i], message);
        }
        member.values = member.values.length < length ? new double[length] : member.values;
        System.arraycopy(values, 0, member.values, 0, length);
        member.blocked = (short)blocked;
        return problem;
    }

    private String read(final TicketAttributesDecoder.AttributesDecoder entry)
    {
        final ValueKind kind = entry.kind() == ValueKind.PACKED_STRING_LIST ? ValueKind.STRING_LIST : entry.kind();
        final int start = length++;
        final boolean isValid = readValues(entry.kind(), entry.values());
        values[start] = length - start - 1;
        entry.wrapName(text);
        if (kind == ValueKind.BLOCKED_PLAYERS)
        {
            final boolean isFirst = blocked == 0;
            blocked = start;
            return isFirst ? null : "the block list is given twice";
        }
        final Attribute attribute = byName.get(TextHash.of(text));
        if (attribute == null)
        {
            length = start;
            return null;
        }
        if (kind != attribute.kind() || attribute.isScalar() && values[start] != 1)
        {
            return nameOf(attribute) + " must be of the type " + attribute.kind().name().toLowerCase(Locale.ROOT);
        }
        if (!isValid || !Double.isNaN(values[attribute.slot()]))
        {
            return nameOf(attribute) + (isValid ? " is given twice" : " has a value that is out of range");
        }
        values[attribute.slot()] = attribute.isScalar() ? values[start + 1] : start;
        length = attribute.isScalar() ? start : length;
        return null;
    }

    private boolean readValues(final ValueKind kind,
        final TicketAttributesDecoder.AttributesDecoder.ValuesDecoder entries)
    {
        boolean isValid = kind != ValueKind.LATENCIES || entries.count() > 0;
        while (entries.hasNext())
        {
            final double number = entries.next().number();
            entries.wrapText(text);
            final int packed = PackedUuids.mayOccurIn(kind) ? PackedUuids.count(text) : 0;
            for (int i = 0; i < packed; i++)
            {
                values[length++] = TextHash.of(uuids.unpack(text, i));
            }
            if (kind != ValueKind.NUMBER && packed == 0)
            {
                values[length++] = TextHash.of(text);
            }
            if (kind == ValueKind.LATENCIES)
            {
                isValid &= number >= 0 && storeRegion((long)values[length - 1]);
            }
            if (kind == ValueKind.NUMBER || kind == ValueKind.STRING_NUMBER_MAP || kind == ValueKind.LATENCIES)
            {
                isValid &= Math.abs(number) <= NUMBER_MAX;
                values[length++] = number + 0.0;
            }
        }
        return isValid;
    }

    /**
     * Corrects what a player has sent under the name of a rating, since a game might trust it. A number becomes the
     * real rating, and any other value is removed.
     *
     * @return the remaining length of the message.
     */
    public int correctRatings(final MutableDirectBuffer validMessage, final double rating)
    {
        final int groupAt = decoder.wrapAndApplyHeader(validMessage, 0, header).limit();
        final TicketAttributesDecoder.AttributesDecoder group = decoder.attributes();
        int kept = 0;
        int end = decoder.limit();
        while (group.hasNext())
        {
            final int start = decoder.limit();
            final boolean isNumber = group.next().kind() == ValueKind.NUMBER;
            final TicketAttributesDecoder.AttributesDecoder.ValuesDecoder entries = group.values();
            final int first = decoder.limit();
            while (entries.hasNext())
            {
                entries.next().sbeSkip();
            }
            group.wrapName(text);
            final boolean isClaim = ratingNames.contains(TextHash.of(text));
            if (isClaim && (!isNumber || entries.count() != 1))
            {
                continue;
            }
            if (isClaim)
            {
                validMessage.putDouble(first, rating, ByteOrder.LITTLE_ENDIAN);
            }
            validMessage.putBytes(end, validMessage, start, decoder.limit() - start);
            end += decoder.limit() - start;
            kept++;
        }
        dimensions.wrap(validMessage, groupAt).numInGroup(kept);
        final int rest = validMessage.capacity() - decoder.limit();
        validMessage.putBytes(end, validMessage, decoder.limit(), rest);
        return end + rest;
    }

    private boolean storeRegion(final long hash)
    {
        final boolean isShort = text.capacity() <= REGION_BYTES_MAX;
        if (isShort && !regions.containsKey(hash))
        {
            if (regions.size() == REGIONS_MAX)
            {
                // Players can invent regions. The real ones come back with the next tickets.
                regions.clear();
            }
            final byte[] name = new byte[text.capacity()];
            text.getBytes(0, name);
            regions.put(hash, name);
        }
        return isShort;
    }

    /** Returns false if a required attribute is missing. */
    private boolean complete(final Attribute attribute, final long userId, final double rating, final long lastMatchId)
    {
        final int slot = attribute.slot();
        values[slot] = switch (attribute.source())
        {
            case PLAYER -> Double.isNaN(values[slot]) ? absentValueOf(attribute) : values[slot];
            case RATING -> rating;
            case PLAYER_ID -> hashOf(userId);
            case LAST_MATCH -> lastMatchId == 0 ? Double.NaN : lastMatchId;
        };
        hasNegativeNumbers |= values[slot] < 0;
        return !Double.isNaN(values[slot]) || attribute.isOptional();
    }

    private String hintFor(final Attribute missing, final DirectBuffer message)
    {
        final String similar = SpellingSuggestion.find(missing.from(), AttributeValues.decode(message).stream()
            .map(AttributeValues::name).filter((name) -> !name.isEmpty() && !byName.containsKey(TextHash.of(name)))
            .toList());
        return similar == null ? "" : "; the ticket has " + similar.replaceAll("\\p{C}", "?");
    }

    private double absentValueOf(final Attribute attribute)
    {
        final double[] absent = attribute.absent();
        if (absent == null || attribute.isOptional() || attribute.isScalar())
        {
            return absent == null ? Double.NaN : absent[0];
        }
        final int start = length;
        values[start] = absent.length;
        System.arraycopy(absent, 0, values, start + 1, absent.length);
        length += 1 + absent.length;
        return start;
    }

    private long hashOf(final long userId)
    {
        text.wrap(digits);
        text.wrap(digits, 0, text.putLongAscii(0, userId));
        return TextHash.of(text);
    }

    private static String nameOf(final Attribute attribute)
    {
        return attribute.kind() == ValueKind.LATENCIES ? "the latency by region" : "the attribute " + attribute.from();
    }

    /** Returns the name of a region in UTF-8. It is empty for NaN, and after a flood of other names. */
    public byte[] regionOf(final double hash)
    {
        return regions.getOrDefault((long)hash, NO_REGION);
    }

    /** Returns the memory for the slots and the defaults of one player. */
    public int declaredBytes()
    {
        return Double.BYTES * Arrays.stream(attributes)
            .mapToInt((it) -> 1 + (it.absent() == null || it.isScalar() ? 0 : 1 + it.absent().length)).sum();
    }

    /** True if any player had a negative number. Until then a sum can only rise with more players. */
    public boolean hasNegativeNumbers()
    {
        return hasNegativeNumbers;
    }
}
