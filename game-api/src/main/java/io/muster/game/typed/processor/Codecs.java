package io.muster.game.typed.processor;

import io.muster.game.typed.IdIn;
import io.muster.game.typed.Max;
import io.muster.game.typed.Range;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Shape;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import static io.muster.game.typed.processor.CodecSource.LINE;
import static io.muster.game.typed.processor.CodecSource.UNLESS_NULL;

/** Checks the types of one game, and generates a writer and a reader for each use of a type. */
final class Codecs
{
    static final int TEXT_BYTES = 32;
    private static final Map<String, String> UNBOXED = Map.of(
        "java.lang.Boolean", "boolean", "java.lang.Byte", "byte", "java.lang.Short", "short",
        "java.lang.Integer", "int", "java.lang.Long", "long", "java.lang.Float", "float", "java.lang.Double", "double");

    /** The fields, parameters and constants that have a codec. */
    final List<Site> sites = new ArrayList<>();
    final CodecSource source;
    final ProcessingEnvironment environment;
    final ReferenceCodecs references;

    private final CollectionCodecs collections;
    private final ObjectCodecs objects;
    private final Element game;

    Codecs(
        final ProcessingEnvironment environment, final Element game, final TypeMirror state, final CodecSource source)
    {
        this.environment = environment;
        this.game = game;
        this.source = source;
        references = new ReferenceCodecs(this, state);
        collections = new CollectionCodecs(this);
        objects = new ObjectCodecs(this);
    }

    /** Returns the codec of a field or a parameter. */
    Codec of(final VariableElement variable, final Site.Use use)
    {
        final Site site = new Site(variable, use, true);
        sites.add(site);
        final Codec codec = of(FieldAccess.typeOf(variable, environment.getTypeUtils()), site);
        final String text = codec.text().replaceFirst("^(optional )+", "");
        site.require(variable.getAnnotation(Range.class) == null || text.matches("(int|float) .*"),
            "@Range is for a byte, a short, an int or a float");
        site.require(variable.getAnnotation(Max.class) == null || text.matches("(text|list|entities|dict) .*"),
            "@Max is for a string, a collection, an array or Entities; a number has a @Range");
        return codec;
    }

    Codec of(final TypeMirror type, final Site site)
    {
        final TypeElement declared = type instanceof DeclaredType it ? (TypeElement)it.asElement() : null;
        final String name = declared != null ? declared.getQualifiedName().toString() :
            type.getKind().name().toLowerCase(Locale.ROOT);
        final Max max = site.limit(Max.class);
        site.require(max == null || max.value() > 0 && max.value() <= GameShape.LARGE_SLOTS_MAX,
            "@Max is 1 to " + GameShape.LARGE_SLOTS_MAX);
        if (collections.isCollection(type, name))
        {
            site.require(max != null, site.isOutermost() ?
                "give the limit of " + site.variable().getSimpleName() + " with @Max" +
                (site.isInState() ? ", or keep it on the server with @SeenBy(NOBODY)" : "") :
                "a collection inside a collection needs a record around it, so that it can have a @Max");
            return collections.of(type, site, max.value());
        }

        if (name.equals("java.util.Optional"))
        {
            return optional(type, site, of(CollectionCodecs.argumentsOf(type, site).get(0), site),
                "v.orElse(null)", "java.util.Optional.ofNullable");
        }

        if (site.variable().getAnnotation(IdIn.class) != null || objects.isOpen(declared))
        {
            return references.of(type, site);
        }

        site.require(!site.mayBeNull() || !type.getKind().isPrimitive(), "@MayBeNull is not for a primitive type");
        final Codec value = value(type, declared, name, site);
        return site.mayBeNull() ? optional(type, site, value, "v", "") : value;
    }

    /** Returns the codec of a value that is no collection and no reference. @param declared may be null. */
    Codec value(final TypeMirror type, final TypeElement declared, final String name, final Site site)
    {
        return switch (UNBOXED.getOrDefault(name, name))
        {
            case "boolean", "byte", "short", "int", "long", "float", "double" ->
                number(type, UNBOXED.getOrDefault(name, name), site);
            case "java.lang.String" -> text(site);
            default ->
            {
                site.require(type.getKind() == TypeKind.DECLARED && !name.startsWith("java.") &&
                    declared.getTypeParameters().isEmpty(), type + " cannot be sent; use a number, a boolean, an" +
                    " enum, a String, a class or a record of your own without type parameters, a List, a Set, a Map," +
                    " an array or Entities, or hide it with @SeenBy(NOBODY)");
                requireVisible(declared, site.variable());
                yield declared.getKind() == ElementKind.ENUM ? constants(declared, site) : objects.of(declared, site);
            }
        };
    }

    /**
     * @param value   the expression for the value in {@code v}, or for null.
     * @param wrapper the function that turns that into the type.
     */
    private Codec optional(
        final TypeMirror type, final Site site, final Codec element, final String value, final String wrapper)
    {
        site.require(site.use() != Site.Use.INPUT, "an input cannot have an optional value; use a List with @Max(1)");
        final boolean isOptional = element.shape().is(Shape.OPTIONAL);
        return source.add(site, type, isOptional ? element.text() : Shape.OPTIONAL + " " + element.text(),
            "if (v == null || " + value + " == null) return;" + LINE +
            (isOptional ? element.write(value, 0) : "s[at] = 1;" + LINE + element.write(value, 1)),
            "return " + wrapper + "(s[at] == 0 ? null : " + element.read("null", isOptional ? 0 : 1) + ");");
    }

    private Codec number(final TypeMirror type, final String kind, final Site site)
    {
        final int limit = kind.equals("byte") ? Byte.MAX_VALUE : kind.equals("short") ? Short.MAX_VALUE :
            Integer.MAX_VALUE;
        final Range range = site.limit(Range.class);
        site.require(range == null || range.min() <= range.max() && range.min() >= ~limit && range.max() <= limit,
            "the @Range is empty, or beyond the type");
        final String bounds = range == null ? ~limit + " " + limit : range.min() + " " + range.max();
        final String zero = !type.getKind().isPrimitive() ? "null" : kind.equals("boolean") ? "false" :
            kind.equals("int") ? "0" : "(" + kind + ")0";
        final List<String> code = switch (kind)
        {
            case "boolean" -> List.of("bool", "s[at] = v ? 1 : 0;", "s[at] != 0");
            case "long" -> List.of("long", "Slots.putLong(v, s, at);", "Slots.getLong(s, at)");
            case "double" -> List.of("double", "Slots.putLong(Double.doubleToLongBits(v), s, at);",
                "Double.longBitsToDouble(Slots.getLong(s, at))");
            case "float" ->
                List.of("float " + bounds, "s[at] = Float.floatToIntBits(v);", "Float.intBitsToFloat(s[at])");
            default -> List.of("int " + bounds, "s[at] = v;", (kind.equals("int") ? "" : "(" + kind + ")") + "s[at]");
        };
        return source.add(site, type, code.get(0), (type.getKind().isPrimitive() ? "" : UNLESS_NULL) + code.get(1),
            "return " + code.get(2) + ";", zero);
    }

    private Codec text(final Site site)
    {
        final Max limit = site.variable().getAnnotation(Max.class);
        final int max = limit == null ? TEXT_BYTES : site.isOutermost() ? limit.value() : limit.text();
        site.require(max > 0, "the text of @Max is at least 1");
        return source.add(site, "String", "text " + max,
            "Fields.putText(v, s, at, " + max + ", " + site.label() + ");", "return Slots.getText(s, at);");
    }

    private Codec constants(final TypeElement type, final Site site)
    {
        final List<String> names = type.getEnclosedElements().stream()
            .filter((it) -> it.getKind() == ElementKind.ENUM_CONSTANT).map(Object::toString).toList();
        Mistake.unless(!names.isEmpty(), type, "the enum needs a constant");
        ValueUses.membersOf(type).forEach((it) -> sites.add(new Site(it, site.use(), false)));
        return source.add(site, type, source.named(type, "enum " + names.size() + " " + String.join(" ", names)),
            "if (!Fields.isMissing(v, " + site.label() + ")) s[at] = v.ordinal();",
            "return " + source.constant(type + "[]", type + ".values()") + "[s[at]];");
    }

    /** Requires that generated code in the package of the game can use an element. */
    void requireVisible(final Element used, final Element at)
    {
        final boolean isInPackage = environment.getElementUtils().getPackageOf(used)
            .equals(environment.getElementUtils().getPackageOf(game));
        Mistake.unless(used.getModifiers().contains(Modifier.PUBLIC) ||
            isInPackage && !used.getModifiers().contains(Modifier.PRIVATE), at,
            used.getSimpleName() + " must be visible in the package of the game, since generated code uses it");
    }
}
