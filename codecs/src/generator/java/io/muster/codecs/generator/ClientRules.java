package io.muster.codecs.generator;

import org.w3c.dom.Element;
import org.w3c.dom.Node;

import javax.xml.parsers.DocumentBuilderFactory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules that a schema declares for clients of any language. They are in {@code <?client?>} instructions, which
 * SBE's parser skips.
 *
 * @param messages the rule of each message that players send, by its name.
 * @param codes    the classes and marks of each refusal code, by its name.
 */
public record ClientRules(Map<String, Rule> messages, Map<String, List<String>> codes)
{
    public static final List<String> RETRIES =
        List.of("request", "query", "call", "write", "login", "input", "repeat", "none");
    public static final List<String> CLASSES = List.of("final", "temporary", "undecided");
    public static final List<String> MARKS =
        List.of("ends-session", "ends-key", "ends-token", "ends-login", "lost-race", "outage", "overload", "replica");

    /** The retry rules whose one reply repeats the number of its message, with the first fields of that message. */
    private static final Map<String, List<String>> HEADS = Map.of(
        "request", List.of("requestSeq"), "query", List.of("queryId"),
        "call", List.of("callId", "attempt"), "write", List.of("callId", "attempt"));
    private static final List<String> REPLICA_HEAD = List.of("queryId", "position", "userId", "nodeId");
    private static final List<String> EVENT_HEAD = List.of("requestSeq", "eventSeq");
    private static final List<String> WRITE_ID = List.of("writer", "number");

    /** The fields by which an SDK recognises an event, or finds the request of a reply. */
    private static final List<String> NUMBERS = List.of("requestSeq", "eventSeq", "queryId", "callId");

    /** The members that a message has in TypeScript or C#. SBE itself refuses the keywords of the languages. */
    private static final List<String> RESERVED = List.of("message", "length", "read", "write", "encode", "decode",
        "templateId", "schemaVersion", "sinceVersion", "retryRule", "unknownAfter");
    private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+)=\"([^\"]+)\"");

    /**
     * @param unknownAfter the refusal code after which the message may have had its effect, or null.
     * @param isPlain      true if an application may send the message itself.
     * @param filled       the fields that the SDK or the session node sets.
     */
    public record Rule(String retry, List<String> replies, String unknownAfter, boolean isPlain, List<String> filled)
    {
        /** True for a request, a query, a call and a write, which have exactly one reply. */
        boolean isNumbered()
        {
            return HEADS.containsKey(retry);
        }
    }

    /** @throws IllegalArgumentException if a declaration is missing, or does not fit its message. */
    public static ClientRules read(final Path xml) throws Exception
    {
        final Element root =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(xml.toFile()).getDocumentElement();
        final ClientRules rules = new ClientRules(new LinkedHashMap<>(), new LinkedHashMap<>());
        children(root, "types").flatMap((it) -> children(it, "enum"))
            .filter((it) -> nameOf(it).equals(SentencesSource.ENUM)).flatMap((it) -> children(it, "validValue"))
            .forEach((it) -> rules.codes.put(nameOf(it), classesOf(it)));
        final Map<String, List<String>> received = new HashMap<>();
        children(root, "sbe:message").filter((it) -> flows(it, ">.*player"))
            .forEach((it) -> received.put(nameOf(it), fieldsOf(it)));
        children(root, "sbe:message").filter((it) -> flows(it, "player.*>"))
            .forEach((it) -> rules.messages.put(nameOf(it), rules.ruleOf(it, received)));
        return rules;
    }

    /** Returns the codes of each class and mark. The class final has no list, since it includes unknown codes. */
    public Map<String, List<String>> codesByClass()
    {
        final Map<String, List<String>> lists = new LinkedHashMap<>();
        Stream.concat(CLASSES.stream().skip(1), MARKS.stream()).forEach((name) ->
            lists.put(name, codes.keySet().stream().filter((code) -> codes.get(code).contains(name)).toList()));
        return lists;
    }

    private static List<String> classesOf(final Node code)
    {
        final Map<String, String> declared = declarationOf(code, List.of("class", "marks"));
        final List<String> classes = wordsOf(declared.get("class"));
        final List<String> marks = wordsOf(declared.get("marks"));
        require(CLASSES.containsAll(classes), code, "needs a class of " + CLASSES);
        require(classes.size() == 1 || !classes.contains("final"), code, "is final, so it has no other class");
        require(MARKS.containsAll(marks), code, "may have only the marks " + MARKS);
        return Stream.concat(classes.stream(), marks.stream()).toList();
    }

    /** @param received the fields of each message that players receive. */
    private Rule ruleOf(final Node message, final Map<String, List<String>> received)
    {
        final Map<String, String> declared = declarationOf(message, List.of("retry", "reply", "unknownAfter", "plain"));
        final String retry = declared.get("retry");
        final List<String> replies = wordsOf(declared.get("reply"));
        final String unknownAfter = declared.get("unknownAfter");
        final List<String> fields = fieldsOf(message);
        require(RETRIES.contains(retry), message, "needs a retry rule of " + RETRIES);
        require(received.keySet().containsAll(replies), message, "has a reply that no player receives: " + replies);
        require(declared.getOrDefault("plain", "false").equals("false"), message, "may have only plain=\"false\"");
        require(unknownAfter == null || codes.containsKey(unknownAfter) && fields.contains("callId"), message,
            "has unknownAfter, which needs a call or a write, and a refusal code");
        require(retry.equals("request") == flows(message, ">.*master"), message,
            "must have the rule request if it goes to the master, and only then");
        require(retry.equals("query") ? !flows(message, ">.*world") : !flows(message, ">.*replica"), message,
            "must have the rule query if it goes to a replica, and not if it goes to a world node");
        require(retry.equals("write") == fields.containsAll(WRITE_ID), message,
            "must have the rule write if it has the fields " + WRITE_ID + ", and only then");
        if (!HEADS.containsKey(retry))
        {
            return new Rule(retry, replies, unknownAfter, false, List.of());
        }

        final boolean isPlain = !declared.containsKey("plain");
        final List<String> head = flows(message, ">.*replica") ? REPLICA_HEAD : HEADS.get(retry);
        final List<String> replyHead = retry.equals("request") ? EVENT_HEAD : head.subList(0, 1);
        require(Collections.indexOfSubList(fields, head) == 0, message, "must begin with the fields " + head);
        require(replies.size() == 1 && Collections.indexOfSubList(received.get(replies.get(0)), replyHead) == 0,
            message, "needs one reply, which begins with the fields " + replyHead);
        require(!isPlain || received.get(replies.get(0)).stream().skip(replyHead.size()).noneMatch(NUMBERS::contains),
            message, "is plain, so its reply must have no further field of " + NUMBERS);
        return new Rule(retry, replies, unknownAfter, isPlain,
            retry.equals("write") ? Stream.concat(head.stream(), WRITE_ID.stream()).toList() : head);
    }

    /** @param names of the attributes. The first one is required. */
    private static Map<String, String> declarationOf(final Node node, final List<String> names)
    {
        final String text = children(node, "client").map(Node::getNodeValue).findFirst().orElse("");
        final Map<String, String> values = new HashMap<>();
        ATTRIBUTE.matcher(text).results().forEach((it) -> values.put(it.group(1), it.group(2)));
        require(values.containsKey(names.get(0)), node, "needs <?client " + names.get(0) + "=\"...\"?> in its element");
        require(names.containsAll(values.keySet()) && ATTRIBUTE.matcher(text).replaceAll("").isBlank(), node,
            "may declare only " + names + ", each with a value in double quotes");
        return values;
    }

    private static List<String> fieldsOf(final Node message)
    {
        namesIn(message).forEach((it) ->
            require(!RESERVED.contains(it), message, "needs another name for " + it + ", which the SDKs reserve"));
        children(message, "field").forEach((it) ->
        {
            final String type = NUMBERS.contains(nameOf(it)) ? "int64" : nameOf(it).equals("attempt") ? "uint8" : null;
            require(type == null || ((Element)it).getAttribute("type").equals(type), message,
                "needs the type " + type + " for " + nameOf(it));
        });
        return children(message, "field").map(ClientRules::nameOf).toList();
    }

    private static Stream<String> namesIn(final Node block)
    {
        return Stream.of("field", "group", "data").flatMap((kind) -> children(block, kind))
            .flatMap((it) -> Stream.concat(Stream.of(nameOf(it)), namesIn(it)));
    }

    private static boolean flows(final Node message, final String pattern)
    {
        return Pattern.compile(pattern).matcher(((Element)message).getAttribute("semanticType")).find();
    }

    private static Stream<Node> children(final Node parent, final String name)
    {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
            .filter((it) -> it.getNodeName().equals(name));
    }

    private static String nameOf(final Node node)
    {
        return ((Element)node).getAttribute("name");
    }

    private static List<String> wordsOf(final String text)
    {
        return text == null ? List.of() : List.of(text.split(" ", -1));
    }

    private static void require(final boolean holds, final Node node, final String otherwise)
    {
        SchemaModel.require(holds, nameOf(node) + " " + otherwise + "; see \"Add a request\" in CONTRIBUTING.md");
    }
}
