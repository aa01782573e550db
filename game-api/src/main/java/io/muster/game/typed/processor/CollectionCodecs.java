package io.muster.game.typed.processor;

import io.muster.game.typed.Entities;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Shape;

import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import static io.muster.game.typed.processor.CodecSource.LINE;
import static io.muster.game.typed.processor.CodecSource.UNLESS_NULL;

/** Generates the codecs of arrays, collections, maps and {@link Entities}. */
final class CollectionCodecs
{
    private static final String PACKAGE = "java.util.";

    /** The classes that a reader creates for the interfaces. */
    private static final Map<String, String> CLASSES = Map.of(
        "Collection", "ArrayList", "List", "ArrayList", "Queue", "ArrayDeque", "Deque", "ArrayDeque",
        "Set", "LinkedHashSet", "SortedSet", "TreeSet", "NavigableSet", "TreeSet",
        "Map", "LinkedHashMap", "SortedMap", "TreeMap", "NavigableMap", "TreeMap");
    private static final Set<String> OTHER_CLASSES =
        Set.of("LinkedList", "PriorityQueue", "HashSet", "EnumSet", "HashMap", "EnumMap");

    private final Codecs codecs;
    private final CodecSource source;

    CollectionCodecs(final Codecs codecs)
    {
        this.codecs = codecs;
        source = codecs.source;
    }

    boolean isCollection(final TypeMirror type, final String name)
    {
        final String simple = name.startsWith(PACKAGE) ? name.substring(PACKAGE.length()) : "";
        return type instanceof ArrayType || name.equals(Entities.class.getName()) || CLASSES.containsKey(simple) ||
            CLASSES.containsValue(simple) || OTHER_CLASSES.contains(simple);
    }

    static List<? extends TypeMirror> argumentsOf(final TypeMirror type, final Site site)
    {
        final List<? extends TypeMirror> arguments = type instanceof ArrayType array ?
            List.of(array.getComponentType()) : ((DeclaredType)type).getTypeArguments();
        site.require(!arguments.isEmpty(), "name the type of the elements");
        return arguments;
    }

    Codec of(final TypeMirror type, final Site site, final int max)
    {
        final List<? extends TypeMirror> arguments = argumentsOf(type, site);
        final String name = type instanceof DeclaredType it ? it.asElement().getSimpleName().toString() : "";
        final Codec element = arguments.size() == 2 ?
            entry(arguments.get(0), arguments.get(1), site.inner()) : codecs.of(arguments.get(0), site.inner());
        final int extra = name.equals("Entities") ? 2 : 0;
        site.require((long)max * (extra + element.slots()) <= GameShape.LARGE_SLOTS_MAX,
            site.variable().getSimpleName() + " has more than " + GameShape.LARGE_SLOTS_MAX +
            " slots; lower its @Max");

        final String limit = ", " + max + ", " + site.label() + ")";
        final String shape = " " + max + " " + element.text();
        final String writer = ", s, at, " + element.slots() + ", Codecs::w" + element.number() + ");";
        final String reader = element.slots() + ", Codecs::r" + element.number() + ");";
        final Codec codec = switch (name)
        {
            case "" -> array(type, site, element, "list" + shape, "Fields.cut(v.length" + limit);
            case "Entities" ->
            {
                site.require(site.use() != Site.Use.INPUT, "an input cannot have Entities; use a List");
                yield source.add(site, type, Shape.ENTITIES + shape,
                    UNLESS_NULL + "LargeFields.putEntities(v, Fields.placesWithin(v" + limit + writer,
                    "return LargeFields.getEntities(old, s, at, " + max + ", " + reader);
            }
            case "List" -> source.add(site, type, "list" + shape,
                UNLESS_NULL + "LargeFields.putAll(v, Fields.cut(v.size()" + limit + writer,
                "return Fields.getList(old, s, at, " + reader);
            default ->
            {
                final String what = arguments.size() == 2 ? "Map(" : "All(";
                yield source.add(site, type, (arguments.size() == 2 ? Shape.DICT : "list") + shape,
                    UNLESS_NULL + "LargeFields.put" + what + "v, Fields.cut(v.size()" + limit + writer,
                    "final " + type + " v = old != null ? old : " + creationOf(name, arguments.get(0)) + ";" + LINE +
                    "return LargeFields.get" + what + "v, s, at, " + reader);
            }
        };
        return codec.filled(true);
    }

    private static String creationOf(final String name, final TypeMirror key)
    {
        return name.equals("EnumSet") ? "java.util.EnumSet.noneOf(" + key + ".class)" :
            "new " + PACKAGE + CLASSES.getOrDefault(name, name) + (name.equals("EnumMap") ? "<>(" + key + ".class)" :
            "<>()");
    }

    private Codec array(final TypeMirror type, final Site site, final Codec element, final String text, final String n)
    {
        final String offset = "1 + i * " + element.slots();
        final TypeMirror component = codecs.environment.getTypeUtils().erasure(((ArrayType)type).getComponentType());
        return source.add(site, type, text, UNLESS_NULL + "s[at] = " + n + ";" + LINE +
            "for (int i = 0; i < s[at]; i++) " + element.write("v[i]", offset),
            "final " + type + " v = old != null && old.length == s[at] ? old : new " + component + "[s[at]];" + LINE +
            "for (int i = 0; i < v.length; i++) v[i] = " + element.read(element.zero(), offset) + ";" + LINE +
            "return v;");
    }

    private Codec entry(final TypeMirror keyType, final TypeMirror valueType, final Site site)
    {
        site.require(site.use() != Site.Use.INPUT, "an input cannot have a map; use a List of records");
        final TypeElement declared = keyType instanceof DeclaredType it ? (TypeElement)it.asElement() : null;
        final String name = declared == null ? "" : declared.getQualifiedName().toString();
        final Codec key = name.startsWith(PACKAGE) ? null : codecs.value(keyType, declared, name, site);
        site.require(key != null && key.shape().kind().name().matches("INT|LONG|TEXT|ENUM"),
            "the key of a map is a whole number, a String or an enum");
        final Codec value = codecs.of(valueType, site);
        return source.add(site, "java.util.Map.Entry<" + keyType + ", " + valueType + ">",
            "record 2 key - " + key.text() + " value - " + value.text(),
            key.write("v.getKey()", 0) + LINE + value.write("v.getValue()", key.slots()),
            "return new java.util.AbstractMap.SimpleEntry<>(" + key.read("null", 0) + ", " +
            value.read("null", key.slots()) + ");");
    }
}
