package io.muster.master.engine.findrecords;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DeclareGameTypeEncoder;
import io.muster.codecs.DescribeInstanceEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.List;
import java.util.stream.Stream;

/** Writes commands about attributes and tags. Each method returns the length without the header. */
public final class DescriptionWriter
{
    private DescriptionWriter()
    {
    }

    /** Writes a declaration of attributes and tags: {@code map:word}, {@code rating:number}, {@code #ranked}. */
    public static int declare(
        final MutableDirectBuffer buffer, final int offset, final String game, final String... names)
    {
        final List<String> attributes = Stream.of(names).filter((name) -> !name.startsWith("#")).toList();
        final List<String> tags = Stream.of(names).filter((name) -> name.startsWith("#")).toList();
        final DeclareGameTypeEncoder encoder = new DeclareGameTypeEncoder();
        encoder.wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder()).putGameType(GameTypes.bytesOf(game), 0);
        final DeclareGameTypeEncoder.AttributesEncoder attribute = encoder.attributesCount(attributes.size());
        for (final String text : attributes)
        {
            final String[] parts = text.split(":");
            attribute.next().name(Keyword.of(parts[0]))
                .kind(parts[1].equals("word") ? AttributeKind.KEYWORD : AttributeKind.INTEGER);
        }
        final DeclareGameTypeEncoder.TagsEncoder tag = encoder.tagsCount(tags.size());
        tags.forEach((text) -> tag.next().name(Keyword.of(text.substring(1))));
        return encoder.encodedLength();
    }

    /** Writes all attributes and tags of an instance: {@code map=dust}, {@code rating=12}, {@code #ranked}. */
    public static int describe(
        final MutableDirectBuffer buffer, final int offset, final long instanceId, final String... texts)
    {
        final List<String> attributes = Stream.of(texts).filter((text) -> !text.startsWith("#")).toList();
        final List<String> tags = Stream.of(texts).filter((text) -> text.startsWith("#")).toList();
        final DescribeInstanceEncoder encoder = new DescribeInstanceEncoder();
        encoder.wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder()).instanceId(instanceId)
            .isLocked(BooleanType.FALSE).isUnlisted(BooleanType.FALSE).spectatorsMax(0);
        final DescribeInstanceEncoder.AttributesEncoder attribute = encoder.attributesCount(attributes.size());
        for (final String text : attributes)
        {
            final String[] parts = text.split("=");
            attribute.next().name(Keyword.of(parts[0]))
                .value(parts[1].matches("-?\\d+") ? Long.parseLong(parts[1]) : Keyword.of(parts[1]));
        }
        final DescribeInstanceEncoder.TagsEncoder tag = encoder.tagsCount(tags.size());
        tags.forEach((text) -> tag.next().name(Keyword.of(text.substring(1))));
        return encoder.putLabel(new byte[0], 0, 0).encodedLength();
    }
}
