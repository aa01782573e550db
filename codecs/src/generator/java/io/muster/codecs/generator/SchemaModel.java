package io.muster.codecs.generator;

import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Encoding;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Token;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The parts of a schema that the generator needs, read from SBE's intermediate representation.
 *
 * @param schemaId as in the header of each message.
 * @param version  of the schema.
 * @param messages by template id.
 */
record SchemaModel(int schemaId, int version, List<Message> messages)
{
    /** Suffix of types whose bytes are a complete message, header first. */
    private static final String MESSAGE_TYPE = "Message";

    /** Suffix of types whose bytes are never printed. */
    static final String SECRET_TYPE = "Secret";

    /** The type whose bytes are neither printed nor captured. */
    private static final String CREDENTIAL_TYPE = "credentialSecret";

    static SchemaModel of(final Ir ir)
    {
        return new SchemaModel(ir.id(), ir.version(), ir.messages().stream()
            .map(SchemaModel::message)
            .sorted(Comparator.comparingInt(Message::templateId))
            .toList());
    }

    private static Message message(final List<Token> tokens)
    {
        final Token token = tokens.get(0);
        return new Message(
            token.name(), token.id(), token.version(), token.encoding().semanticType(),
            new Reader(tokens, 1).block(token.name()));
    }

    /** The content of a data field. */
    enum Content
    {
        TEXT, BYTES, MESSAGE, SECRET, CREDENTIAL
    }

    /**
     * A message.
     *
     * @param flow senders and receivers: {@code sender>receiver}.
     */
    record Message(String name, int templateId, int sinceVersion, String flow, Block block)
    {
    }

    /** Fixed fields, followed by groups and data. */
    record Block(List<Field> fields, List<Group> groups, List<Data> data)
    {
        /** Returns the length of the fixed fields in a version of the schema. */
        int lengthIn(final int version)
        {
            return fields.stream().filter((field) -> field.sinceVersion() <= version)
                .mapToInt((field) -> field.offset() + field.type().encodedLength()).max().orElse(0);
        }

        /** Returns the versions that appended fields, latest first. */
        List<Integer> versions()
        {
            final TreeSet<Integer> versions = new TreeSet<>(Comparator.reverseOrder());
            fields.forEach((field) -> versions.add(field.sinceVersion()));
            return List.copyOf(versions);
        }

        /** True if this block or a group in it has a credential or other secret data. */
        boolean hasCredential()
        {
            return data.stream().map(Data::content).anyMatch(Set.of(Content.CREDENTIAL, Content.SECRET)::contains) ||
                data.stream().anyMatch(Data::isAddress) ||
                groups.stream().anyMatch((group) -> group.block().hasCredential());
        }

        /** True if all entries of this form have the same length, so that they can be skipped at once. */
        boolean isFixed()
        {
            return groups.isEmpty() && data.isEmpty();
        }
    }

    /**
     * A field of fixed length.
     *
     * @param values of an enum, or an empty list.
     */
    record Field(String name, int offset, int sinceVersion, Token type, List<Token> values)
    {
        PrimitiveType primitiveType()
        {
            return type.encoding().primitiveType();
        }
    }

    /**
     * A repeating group.
     *
     * @param id     unique in the schema: the names of the enclosing groups and its own.
     * @param excess the refusal code for more entries than {@code entriesMax}; null for the default.
     */
    record Group(String name, String id, int sinceVersion, long entriesMax, String excess, Block block)
    {
    }

    /**
     * A field of variable length.
     *
     * @param lengthType type of the length that precedes the bytes.
     * @param excess     the refusal code for more bytes than {@code bytesMax}; null for the default.
     * @param isAddress  true for a text that may be an e-mail address, and so is not captured.
     */
    record Data(
        String name, int sinceVersion, PrimitiveType lengthType, long bytesMax, String excess, Content content,
        boolean isAddress)
    {
    }

    /** Reads a block and its groups and data from the tokens of a message. */
    private static final class Reader
    {
        private final List<Token> tokens;
        private int at;

        private Reader(final List<Token> tokens, final int at)
        {
            this.tokens = tokens;
            this.at = at;
        }

        private Block block(final String id)
        {
            final Block block = new Block(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            while (true)
            {
                final Token token = tokens.get(at);
                switch (token.signal())
                {
                    case BEGIN_FIELD -> block.fields().add(field(token));
                    case BEGIN_GROUP -> block.groups().add(group(token, id));
                    case BEGIN_VAR_DATA -> block.data().add(data(token));
                    default ->
                    {
                        return block;
                    }
                }
            }
        }

        private Field field(final Token token)
        {
            final Token type = tokens.get(at + 1);
            final List<Token> values = switch (type.signal())
            {
                case ENCODING -> List.of();
                case BEGIN_ENUM -> tokens.subList(at + 2, at + type.componentTokenCount());
                default -> throw new IllegalArgumentException(token.name() + " has a type without a printer");
            };
            at += token.componentTokenCount();
            return new Field(token.name(), token.offset(), token.version(), type, values);
        }

        private Group group(final Token token, final String outer)
        {
            final Token dimensions = tokens.get(at + 1);
            final Encoding count = tokens.get(at + 3).encoding();
            require(tokens.get(at + 2).encoding().primitiveType() == PrimitiveType.UINT16 &&
                count.primitiveType() == PrimitiveType.UINT16, dimensions.name() +
                " has dimensions that are not uint16");
            at += 1 + dimensions.componentTokenCount();
            final String id = outer + capitalised(token.name());
            final Group group = new Group(token.name(), id, token.version(),
                count.applicableMaxValue().longValue(), dimensions.encoding().semanticType(), block(id));
            require(!group.block().isFixed() || group.block().lengthIn(token.version()) > 0,
                id + " may have entries without any bytes, and so an unlimited number of them");
            at++;
            return group;
        }

        private Data data(final Token token)
        {
            final Token type = tokens.get(at + 1);
            final Encoding length = tokens.get(at + 2).encoding();
            final boolean isText = tokens.get(at + 3).encoding().characterEncoding() != null;
            at += token.componentTokenCount();
            final Content content = type.name().endsWith(MESSAGE_TYPE) ? Content.MESSAGE :
                type.name().equals(CREDENTIAL_TYPE) ? Content.CREDENTIAL :
                type.name().endsWith(SECRET_TYPE) ? Content.SECRET :
                isText ? Content.TEXT : Content.BYTES;
            return new Data(token.name(), token.version(), length.primitiveType(),
                length.applicableMaxValue().longValue(), type.encoding().semanticType(), content,
                type.name().equals("subjectString"));
        }
    }

    static void require(final boolean holds, final String otherwise)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(otherwise);
        }
    }

    static String capitalised(final String name)
    {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
