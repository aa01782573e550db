package io.muster.failover.conversation.runner;

import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/** The layouts of the messages of players. They come from the schema itself, and from no generator of an SDK. */
final class WireSchema
{
    final int id;
    final int version;
    private final Map<String, Element> types = new HashMap<>();
    private final Map<String, WireBlock> messages = new HashMap<>();

    /** A message, or the entry of a group. */
    record WireBlock(
        String name, int id, String flow, List<WireField> fields, List<WireBlock> groups, List<WireField> data)
    {
        int length()
        {
            return fields.stream().mapToInt(WireField::bytes).sum();
        }

        WireBlock withFieldsOf(final int version)
        {
            return new WireBlock(
                name, id, flow, fields.stream().filter((it) -> it.since() <= version).toList(), groups, data);
        }
    }

    WireSchema(final Path file) throws IOException
    {
        final Element root;
        try
        {
            root = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file.toFile())
                .getDocumentElement();
        }
        catch (final ParserConfigurationException | SAXException ex)
        {
            throw new IOException(file + ": " + ex.getMessage(), ex);
        }
        id = Integer.parseInt(root.getAttribute("id"));
        version = Integer.parseInt(root.getAttribute("version"));
        children(root, "types").flatMap((it) -> children(it, ""))
            .forEach((it) -> types.put(it.getAttribute("name"), it));
        children(root, "message").filter((it) -> it.getAttribute("semanticType").contains("player"))
            .map(this::blockOf).forEach((it) -> messages.put(it.name, it));
        messages.put("Unknown", new WireBlock("Unknown", 60_000, "session>player", List.of(), List.of(), List.of()));
    }

    WireBlock message(final String name)
    {
        Phrase.require(messages.containsKey(name), "the schema has no message " + name + " for players");
        return messages.get(name);
    }

    WireBlock message(final int templateId)
    {
        return messages.values().stream().filter((it) -> it.id == templateId).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no message of players has the template " + templateId));
    }

    private WireBlock blockOf(final Element block)
    {
        return new WireBlock(
            block.getAttribute("name"),
            Integer.parseInt(block.getAttribute("id")),
            block.getAttribute("semanticType"),
            children(block, "field").map(this::fieldOf).toList(),
            children(block, "group").map(this::blockOf).toList(),
            children(block, "data")
                .map((it) -> new WireField(it.getAttribute("name"), "char", 0, Map.of(), 0)).toList());
    }

    private WireField fieldOf(final Element field)
    {
        final String name = field.getAttribute("type");
        final Element type = types.getOrDefault(name, field);
        final String primitive =
            type == field ? name : type.getAttribute("primitiveType") + type.getAttribute("encodingType");
        final int bytes = switch (primitive)
        {
            case "char" -> Integer.parseInt(type.getAttribute("length"));
            case "double" -> Double.BYTES;
            default -> Integer.parseInt(primitive.replaceAll("\\D", "")) / Byte.SIZE;
        };
        return new WireField(field.getAttribute("name"), name.equals("Keyword") ? name : primitive, bytes,
            children(type, "validValue")
                .collect(Collectors.toMap((it) -> it.getAttribute("name"), (it) -> it.getTextContent().strip())),
            Integer.parseInt("0" + field.getAttribute("sinceVersion")));
    }

    private static Stream<Element> children(final Element parent, final String endOfTag)
    {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
            .filter((it) -> it instanceof Element && it.getNodeName().endsWith(endOfTag)).map(Element.class::cast);
    }
}
