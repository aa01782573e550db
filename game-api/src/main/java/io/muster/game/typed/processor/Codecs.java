package io.muster.game.typed.processor;

import io.muster.game.typed.Max;
import io.muster.game.typed.Near;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Range;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.wire.Shape;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Checks the types of one game, and generates a writer and a reader for each use of a type. */
final class Codecs
{
    private static final int TEXT_BYTES = 32;
    private static final String UNLESS_NULL = "if (v == null) return;\n        ";
    private static final Map<String, String> UNBOXED = Map.of(
        "java.lang.Boolean", "boolean", "java.lang.Byte", "byte", "java.lang.Short", "short",
        "java.lang.Integer", "int", "java.lang.Long", "long", "java.lang.Float", "float", "java.lang.Double", "double");

    /** The generated methods. */
    final StringBuilder source = new StringBuilder();

    private final Deque<TypeElement> open = new ArrayDeque<>();
    private final ProcessingEnvironment environment;
    private final Element game;
    private int count;

    /** The message that a type is part of. */
    enum Use
    {
        STATE, OWNED_STATE, INPUT, EVENT
    }

    /**
     * A use of a type. Its methods are {@code wN(value, slots, at)} and {@code rN(old, slots, at)} for its number N.
     *
     * @param isFilled true if the reader fills the old value, which may therefore be in a final field.
     */
    record Codec(int number, String shape, String zero, boolean isFilled)
    {
        int slots()
        {
            return Shape.parse(shape).slots();
        }
    }

    Codecs(final ProcessingEnvironment environment, final Element game)
    {
        this.environment = environment;
        this.game = game;
    }

    /** Returns the codec of a field or a parameter. */
    Codec of(final VariableElement variable, final Use use)
    {
        final Codec codec = of(variable.asType(), variable, use, true);
        final boolean isNumber = codec.shape.matches("(int|float) .*");
        Mistake.unless(variable.getAnnotation(Range.class) == null || isNumber, variable,
            "@Range is for a byte, a short, an int or a float");
        Mistake.unless(variable.getAnnotation(Max.class) == null || codec.shape.matches("(text|list|map) .*"), variable,
            "@Max is for a string, a list, an array or Entities; a number has a @Range");
        return codec;
    }

    /** @param isOutermost false for the element of a collection, to which the limits of the variable do not apply. */
    Codec of(final TypeMirror type, final Element variable, final Use use, final boolean isOutermost)
    {
        final TypeElement declared = type instanceof DeclaredType it ? (TypeElement)it.asElement() : null;
        final String name = declared != null ? declared.getQualifiedName().toString() :
            type.getKind().name().toLowerCase(Locale.ROOT);
        final Max max = isOutermost ? variable.getAnnotation(Max.class) : null;
        Mistake.unless(max == null || max.value() > 0 && max.value() <= Shape.SLOTS_MAX, variable,
            "@Max is 1 to " + Shape.SLOTS_MAX);
        final String label = '"' + variable.getEnclosingElement().getSimpleName().toString() + '.' +
            variable.getSimpleName() + '"';
        return switch (UNBOXED.getOrDefault(name, name))
        {
            case "boolean", "byte", "short", "int", "long", "float", "double" ->
                number(type, UNBOXED.getOrDefault(name, name), isOutermost ? variable : null);
            case "java.lang.String" -> text(max == null ? TEXT_BYTES : max.value(), label);
            case "array", "java.util.List", "io.muster.game.typed.Entities" ->
            {
                Mistake.unless(max != null, variable, isOutermost ?
                    "give the limit of " + variable.getSimpleName() + " with @Max" :
                    "a collection inside a collection needs a record around it, so that it can have a @Max");
                yield collection(type, variable, use, max.value(), label);
            }
            default ->
            {
                Mistake.unless(declared != null && !name.startsWith("java.") && declared.getTypeParameters().isEmpty(),
                    variable, type + " cannot be sent; use a number, a boolean, an enum, a String, a class or a" +
                    " record of such fields, a List, an array or Entities, or hide it with @SeenBy(NOBODY)");
                requireVisible(declared, variable);
                yield declared.getKind() == ElementKind.ENUM ? constants(declared, label) :
                    object(declared, variable, use, label);
            }
        };
    }

    private Codec number(final TypeMirror type, final String kind, final Element variable)
    {
        final int limit = kind.equals("byte") ? Byte.MAX_VALUE : kind.equals("short") ? Short.MAX_VALUE :
            Integer.MAX_VALUE;
        final Range range = variable == null ? null : variable.getAnnotation(Range.class);
        Mistake.unless(range == null || range.min() <= range.max() && range.min() >= ~limit && range.max() <= limit,
            variable, "the @Range is empty, or beyond the type");
        final String bounds = range == null ? ~limit + " " + limit : range.min() + " " + range.max();
        final String zero = !type.getKind().isPrimitive() ? "null" : kind.equals("boolean") ? "false" :
            kind.equals("int") ? "0" : "(" + kind + ")0";
        final String unlessNull = type.getKind().isPrimitive() ? "" : UNLESS_NULL;
        return switch (kind)
        {
            case "boolean" -> add(type, "bool", zero, unlessNull + "s[at] = v ? 1 : 0;", "return s[at] != 0;");
            case "long" ->
                add(type, "long", zero, unlessNull + "Slots.putLong(v, s, at);", "return Slots.getLong(s, at);");
            case "double" -> add(type, "double", zero, unlessNull + "Slots.putLong(Double.doubleToLongBits(v), s, at);",
                "return Double.longBitsToDouble(Slots.getLong(s, at));");
            case "float" -> add(type, "float " + bounds, zero, unlessNull + "s[at] = Float.floatToIntBits(v);",
                "return Float.intBitsToFloat(s[at]);");
            default -> add(type, "int " + bounds, zero, unlessNull + "s[at] = v;",
                "return " + (kind.equals("int") ? "" : "(" + kind + ")") + "s[at];");
        };
    }

    private Codec text(final int max, final String label)
    {
        return add("String", "text " + max, "null",
            "Fields.putText(v, s, at, " + max + ", " + label + ");", "return Slots.getText(s, at);");
    }

    private Codec constants(final TypeElement type, final String label)
    {
        final List<String> names = type.getEnclosedElements().stream()
            .filter((it) -> it.getKind() == ElementKind.ENUM_CONSTANT).map(Object::toString).toList();
        Mistake.unless(!names.isEmpty(), type, "the enum needs a constant");
        source.append(
            String.format(Locale.ROOT, "    private static final %s[] C%d = %1$s.values();\n\n", type, count));
        return add(type, "enum " + names.size() + " " + String.join(" ", names), "null",
            "if (!Fields.isMissing(v, " + label + ")) s[at] = v.ordinal();", "return C" + count + "[s[at]];");
    }

    private Codec collection(
        final TypeMirror type, final Element variable, final Use use, final int max, final String label)
    {
        final List<? extends TypeMirror> inner = type instanceof ArrayType array ?
            List.of(array.getComponentType()) : ((DeclaredType)type).getTypeArguments();
        Mistake.unless(!inner.isEmpty(), variable, "name the type of the elements");
        final Codec element = of(inner.get(0), variable, use, false);
        final String limit = ", " + max + ", " + label + ")";
        final String stride = "s, at, " + element.slots() + ", Codecs::";
        final String shape = max + " " + element.shape;
        Mistake.unless((long)max * (1 + element.slots()) <= Shape.SLOTS_MAX, variable,
            variable.getSimpleName() + " has more than " + Shape.SLOTS_MAX + " values; lower its @Max");
        final Codec codec;
        if (type instanceof ArrayType)
        {
            final String slot = "s, at + 1 + i * " + element.slots() + ");";
            codec = add(type, "list " + shape, "null", UNLESS_NULL + "s[at] = Fields.cut(v.length" + limit +
                ";\n        for (int i = 0; i < s[at]; i++) w" + element.number + "(v[i], " + slot,
                "final var v = old != null && old.length == s[at] ? old : new " + inner.get(0) + "[s[at]];\n        " +
                "for (int i = 0; i < v.length; i++) v[i] = r" + element.number + "(" + element.zero + ", " + slot +
                "\n        return v;");
        }
        else if (type.toString().startsWith("java.util.List"))
        {
            codec = add(type, "list " + shape, "null", UNLESS_NULL + "Fields.putList(v, Fields.cut(v.size()" + limit +
                ", " + stride + "w" + element.number + ");",
                "return Fields.getList(old, " + stride + "r" + element.number + ");");
        }
        else
        {
            Mistake.unless(use != Use.INPUT, variable, "an input cannot have Entities; use a List");
            codec = add(type, "map " + shape, "null", UNLESS_NULL + "Fields.putEntities(v, Fields.placesWithin(v" +
                limit + ", " + stride + "w" + element.number + ");",
                String.format(Locale.ROOT, "return Fields.getEntities(old, s, at, %d, %d, Codecs::r%d);",
                max, element.slots(), element.number));
        }

        return new Codec(codec.number, codec.shape, codec.zero, true);
    }

    private Codec object(final TypeElement type, final Element variable, final Use outerUse, final String label)
    {
        final boolean isRecord = type.getKind() == ElementKind.RECORD;
        Mistake.unless(!open.contains(type), variable, type.getSimpleName() + " contains itself; refer to it by an id");
        Mistake.unless(isRecord || isPlainClass(type), type, type.getSimpleName() + " must be a record, or a" +
            " static class that extends nothing and has a constructor without parameters that is not private");
        final List<VariableElement> fields = ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
            .filter((it) -> !it.getModifiers().contains(Modifier.STATIC)).toList();
        final boolean isOwned = fields.stream().anyMatch((it) -> it.getAnnotation(Owner.class) != null);
        final Use use = outerUse == Use.STATE && isOwned ? Use.OWNED_STATE : outerUse;
        final StringBuilder shape = new StringBuilder();
        final StringBuilder write = new StringBuilder("if (Fields.isMissing(v, " + label + ")) return;");
        final List<String> reads = new ArrayList<>();
        int offset = 0;
        open.push(type);
        for (final VariableElement field : fields)
        {
            final Codec codec = ofField(field, use, isRecord);
            if (codec == null)
            {
                continue;
            }

            final String name = field.getSimpleName().toString();
            final String at = ", s, at + " + offset + ")";
            final boolean isFinal = !isRecord && field.getModifiers().contains(Modifier.FINAL);
            shape.append(String.join(" ", "", name, roleOf(field, codec, use), codec.shape));
            write.append("\n        w").append(codec.number).append("(v.").append(name).append(isRecord ? "()" : "")
                .append(at).append(';');
            reads.add((isRecord || isFinal ? "" : "v." + name + " = ") + "r" + codec.number + "(" +
                (isFinal ? "v." + name : codec.zero) + at);
            offset += codec.slots();
        }

        open.pop();
        final Codec codec = add(type, "record " + reads.size() + shape, "null", write.toString(), isRecord ?
            "return new " + type + "(" + String.join(", ", reads) + ");" :
            "final var v = old != null ? old : new " + type + "();" +
            reads.stream().map((it) -> "\n        " + it + ";").collect(Collectors.joining()) + "\n        return v;");
        return new Codec(codec.number, codec.shape, codec.zero, !isRecord);
    }

    /** Returns null for a field that stays on the server and cannot have slots. Snapshots keep it as an object. */
    private Codec ofField(final VariableElement field, final Use use, final boolean isInRecord)
    {
        final int sourceLength = source.length();
        final int depth = open.size();
        try
        {
            final Codec codec = of(field, use);
            if (!isInRecord)
            {
                Mistake.unless(!field.getModifiers().contains(Modifier.FINAL) || codec.isFilled, field,
                    field + " must not be final, so that it can be restored");
                requireVisible(field, field);
            }

            return codec;
        }
        catch (final Mistake mistake)
        {
            final SeenBy seenBy = field.getAnnotation(SeenBy.class);
            if (seenBy == null || seenBy.value() != SeenBy.Audience.NOBODY || isInRecord || use == Use.INPUT ||
                use == Use.EVENT)
            {
                throw mistake;
            }

            source.setLength(sourceLength);
            while (open.size() > depth)
            {
                open.pop();
            }

            return null;
        }
    }

    /** True if generated code can create objects of a class, and the class declares all their fields. */
    private static boolean isPlainClass(final TypeElement type)
    {
        return type.getKind() == ElementKind.CLASS && type.getSuperclass().toString().equals("java.lang.Object") &&
            isCreatable(type);
    }

    static boolean isCreatable(final TypeElement type)
    {
        return !type.getModifiers().contains(Modifier.ABSTRACT) &&
            (!type.getNestingKind().isNested() || type.getModifiers().contains(Modifier.STATIC)) &&
            ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
            .anyMatch((it) -> it.getParameters().isEmpty() && !it.getModifiers().contains(Modifier.PRIVATE));
    }

    private static String roleOf(final VariableElement field, final Codec codec, final Use use)
    {
        final SeenBy seenBy = field.getAnnotation(SeenBy.class);
        final Near near = field.getAnnotation(Near.class);
        final Owner owner = field.getAnnotation(Owner.class);
        final long marks = Stream.of(seenBy, near, owner).filter(Objects::nonNull).count();
        Mistake.unless(marks <= (use == Use.STATE || use == Use.OWNED_STATE ? 1 : 0), field,
            "a field has at most one of @SeenBy, @Near and @Owner, and only in the state");
        Mistake.unless(owner == null || codec.shape.startsWith("int "), field, "@Owner is for an int with a seat");
        Mistake.unless(seenBy == null || seenBy.value() == SeenBy.Audience.NOBODY || use == Use.OWNED_STATE, field,
            "mark the seat of the owner with @Owner, in this class or in one around it");
        if (near != null)
        {
            final Shape shape = Shape.parse(codec.shape);
            Mistake.unless(near.value() > 0 && shape.kind() == Shape.ValueKind.MAP && Stream.of("x", "y")
                .map(shape.element()::member).allMatch((axis) -> axis != null &&
                (axis.shape().kind() == Shape.ValueKind.INT || axis.shape().kind() == Shape.ValueKind.FLOAT)), field,
                "@Near needs a positive width, and Entities with the int or float fields x and y");
        }

        return near != null ? String.valueOf(near.value()) : owner != null ? "seat" :
            seenBy != null ? seenBy.value().name().toLowerCase(Locale.ROOT) : "-";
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

    private Codec add(final Object type, final String shape, final String zero, final String write, final String read)
    {
        source.append(String.format(Locale.ROOT, """
                static void w%1$d(final %2$s v, final int[] s, final int at)
                {
                    %3$s
                }

                static %2$s r%1$d(final %2$s old, final int[] s, final int at)
                {
                    %4$s
                }

            """, count, type, write, read));
        return new Codec(count++, shape, zero, false);
    }
}
