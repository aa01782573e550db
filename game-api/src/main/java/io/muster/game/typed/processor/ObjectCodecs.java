package io.muster.game.typed.processor;

import io.muster.game.typed.Near;
import io.muster.game.typed.Owner;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.wire.Shape;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

import static io.muster.game.typed.processor.CodecSource.LINE;

/** Generates the codecs of classes, records and sealed hierarchies. */
final class ObjectCodecs
{
    /** One generated method writes all fields of a class, and a method has at most 64 KiB. */
    private static final int FIELDS_MAX = 2_000;

    private final Deque<TypeElement> open = new ArrayDeque<>();
    private final Map<List<?>, Codec> records = new HashMap<>();
    private final Codecs codecs;
    private final CodecSource source;

    ObjectCodecs(final Codecs codecs)
    {
        this.codecs = codecs;
        source = codecs.source;
    }

    /** True if the present field is inside that type, directly or not. */
    boolean isOpen(final TypeElement type)
    {
        return open.contains(type);
    }

    Codec of(final TypeElement type, final Site site)
    {
        final boolean isUnion = type.getModifiers().contains(Modifier.SEALED) && site.variable().getKind().isField();
        final Codec codec = isUnion ? union(type, site) : record(type, site);
        final String read = "return " + codec.read("old", 0) + ";";
        // A constructor may reject what a player has sent, or the zeros that stand for null in a past state.
        final String rejected = site.use() == Site.Use.INPUT ?
            "throw new Fields.Rejected(\"" + type.getSimpleName() + "\");" : "return null;";
        return source.add(site, type, codec.text(),
            "if (!Fields.isMissing(v, " + site.label() + ")) " + codec.write("v", 0), codec.isFilled() ? read :
            "try { " + read + " } catch (RuntimeException ex) { " + rejected + " }").filled(codec.isFilled());
    }

    private Codec union(final TypeElement type, final Site site)
    {
        site.require(site.use() != Site.Use.INPUT, "an input cannot have a sealed type; declare an input for each");
        final List<TypeElement> variants = variantsOf(type).distinct().toList();
        final StringBuilder text = new StringBuilder(Shape.UNION + " " + variants.size());
        final StringBuilder write = new StringBuilder();
        final StringBuilder read = new StringBuilder();
        int offset = 0;
        open.push(type);
        for (final TypeElement variant : variants)
        {
            codecs.requireVisible(variant, variant);
            site.require(!open.contains(variant) || variant.equals(type), variant + " contains itself");
            final Codec codec = record(variant, site);
            text.append(" ").append(codec.text().substring("use ".length())).append(" - optional ")
                .append(codec.text());
            write.append("if (" + variant + ".class.isInstance(v)) { s[at + " + offset + "] = 1; " +
                codec.write("(" + variant + ")v", offset + 1) + " return; }" + LINE);
            read.append("if (s[at + " + offset + "] != 0) return " + codec.read(
                variant + ".class.isInstance(old) ? (" + variant + ")old : null", offset + 1) + ";" + LINE);
            offset += 1 + codec.slots();
        }

        open.pop();
        return source.add(site, type, source.named(type, text.toString()), write.toString(), read + "return null;");
    }

    /** Returns each subclass before its superclass. */
    private static Stream<TypeElement> variantsOf(final TypeElement type)
    {
        final boolean isOnlyAbove = type.getModifiers().containsAll(List.of(Modifier.SEALED, Modifier.ABSTRACT));
        return Stream.concat(type.getPermittedSubclasses().stream().filter((it) -> type.getKind() != ElementKind.ENUM)
            .flatMap((it) -> variantsOf((TypeElement)((DeclaredType)it).asElement())),
            isOnlyAbove ? Stream.empty() : Stream.of(type));
    }

    private Codec record(final TypeElement type, final Site site)
    {
        final List<?> key = List.of(type, site.use());
        if (!records.containsKey(key))
        {
            final boolean isRecord = type.getKind() == ElementKind.RECORD;
            Mistake.unless(isRecord || type.getKind() == ElementKind.CLASS && type.getTypeParameters().isEmpty(), type,
                type.getSimpleName() + " must be a record, a class, or a sealed hierarchy of them");
            Mistake.unless(isRecord || !source.isRead(site) || isCreatable(type), type, type.getSimpleName() +
                " must be a record, or a static class with a constructor without parameters that is not private," +
                " since inputs and past states are created from their fields");
            open.push(type);
            records.put(key, fields(type, site, isRecord));
            open.pop();
        }

        return records.get(key);
    }

    /** Returns the fields of the objects of a class, beginning with those of its superclasses. */
    static List<VariableElement> fieldsOf(final TypeElement type)
    {
        return Stream.concat(
            type.getSuperclass() instanceof DeclaredType it ? fieldsOf((TypeElement)it.asElement()).stream() :
            Stream.empty(), ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
            .filter((it) -> !it.getModifiers().contains(Modifier.STATIC))).toList();
    }

    private Codec fields(final TypeElement type, final Site site, final boolean isRecord)
    {
        final List<VariableElement> fields = fieldsOf(type);
        final boolean isOwned = fields.stream().anyMatch((it) -> it.getAnnotation(Owner.class) != null);
        final Site.Use use = site.use() == Site.Use.STATE && isOwned ? Site.Use.OWNED_STATE : site.use();
        Mistake.unless(fields.stream().map(Object::toString).distinct().count() == fields.size(), type,
            "a field has the name of a field of a superclass");
        Mistake.unless(fields.size() <= FIELDS_MAX, type, "a class has at most " + FIELDS_MAX + " fields");
        final StringBuilder text = new StringBuilder();
        final List<String> writes = new ArrayList<>();
        final List<String> reads = new ArrayList<>();
        int offset = 0;
        for (final VariableElement field : fields)
        {
            final Codec codec = ofField(new Site(field, use, true), isRecord);
            if (codec == null)
            {
                continue;
            }

            final FieldAccess access = FieldAccess.of(field);
            final String value = "v." + access.read();
            final boolean isHidden = field.getAnnotation(SeenBy.class) != null;
            final boolean isFinal = !isRecord && field.getModifiers().contains(Modifier.FINAL);
            final boolean isKept = isFinal || !isRecord && codec.shape().is(Shape.ENTITIES);
            text.append(String.join(" ", "", field.getSimpleName(), roleOf(field, codec, use),
                (isHidden ? Shape.HIDDEN + " " : "") + codec.text()));
            final String present = isSecret(field) && !field.asType().getKind().isPrimitive() ?
                "if (" + value + " != null) " : "";
            writes.add((isHidden ? "s[at + " + offset++ + "] = 1; " : "") + present + codec.write(value, offset));
            final String read = codec.read(isKept ? value : codec.zero(), offset);
            reads.add(isRecord || isFinal || !source.isRead(site) ? read : "v." + access.write(read));
            offset += codec.slots();
        }

        return source.add(site, type, source.named(type, "record " + reads.size() + text), String.join(LINE, writes),
            isRecord ? "return new " + type + "(" + String.join(", ", reads) + ");" :
            "final var v = old != null ? old : new " + type + "();" +
            reads.stream().map((it) -> LINE + it + ";").collect(Collectors.joining()) + LINE + "return v;")
            .filled(!isRecord);
    }

    /** Returns null for a field that stays on the server and cannot have slots. Snapshots keep it as an object. */
    private Codec ofField(final Site site, final boolean isInRecord)
    {
        final VariableElement field = (VariableElement)site.variable();
        final int depth = open.size();
        if (field.getModifiers().contains(Modifier.TRANSIENT))
        {
            return null;
        }

        try
        {
            final Codec codec = codecs.of(field, site.use());
            if (!isInRecord)
            {
                site.require(!field.getModifiers().contains(Modifier.FINAL) || codec.isFilled() || !source.isRead(site),
                    field + " must not be final, so that an input or a past state can set it");
                // A private secret has no slots, also in Kotlin.
                final FieldAccess access = FieldAccess.of(field);
                codecs.requireVisible(isSecret(field) ? field : access.getter(), field);
                site.require(access.canWrite() || !source.isRead(site),
                    field + " needs a public setter, so that an input or a past state can set it");
            }

            return codec;
        }
        catch (final Mistake mistake)
        {
            if (!isSecret(field) || isInRecord && source.isRead(site) || !site.isInState())
            {
                throw mistake;
            }

            while (open.size() > depth)
            {
                open.pop();
            }

            return null;
        }
    }

    /** True for a field that no player sees, so that null is no mistake. */
    private static boolean isSecret(final VariableElement field)
    {
        final SeenBy seenBy = field.getAnnotation(SeenBy.class);
        return seenBy != null && seenBy.value() == SeenBy.Audience.NOBODY;
    }

    static boolean isCreatable(final TypeElement type)
    {
        return !type.getModifiers().contains(Modifier.ABSTRACT) &&
            (!type.getNestingKind().isNested() || type.getModifiers().contains(Modifier.STATIC)) &&
            ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
            .anyMatch((it) -> it.getParameters().isEmpty() && !it.getModifiers().contains(Modifier.PRIVATE));
    }

    private static String roleOf(final VariableElement field, final Codec codec, final Site.Use use)
    {
        final SeenBy seenBy = field.getAnnotation(SeenBy.class);
        final Near near = field.getAnnotation(Near.class);
        final Owner owner = field.getAnnotation(Owner.class);
        final Site site = new Site(field, use, true);
        final long marks = Stream.of(seenBy, near, owner).filter(Objects::nonNull).count();
        site.require(marks <= 1, "a field has at most one of @SeenBy, @Near and @Owner");
        site.require(marks == 0 || site.isInState(), field.getEnclosingElement().getSimpleName() + " is in an " +
            use.name().toLowerCase(Locale.ROOT) + ", but " + field + " has @SeenBy, @Near or @Owner, which are only" +
            " for the state; send the id, or a record of its own");
        site.require(owner == null || codec.text().startsWith("int "), "@Owner is for an int with a seat");
        site.require(seenBy == null || seenBy.value() == SeenBy.Audience.NOBODY || use == Site.Use.OWNED_STATE,
            "mark the seat of the owner with @Owner, in this class or in one around it");
        site.require(near == null || near.value() > 0 && codec.shape().kind() == Shape.ValueKind.MAP &&
            hasPosition(codec.shape().element()),
            "@Near needs a positive width, and Entities with the int or float fields x and y");
        return near != null ? String.valueOf(near.value()) : owner != null ? "seat" :
            seenBy != null ? seenBy.value().name().toLowerCase(Locale.ROOT) : "-";
    }

    private static boolean hasPosition(final Shape entity)
    {
        return entity.is(Shape.UNION) ? entity.members().stream().allMatch((it) -> hasPosition(it.shape().element())) :
            Stream.of("x", "y").map(entity::member).allMatch((axis) -> axis != null &&
            (axis.shape().kind() == Shape.ValueKind.INT || axis.shape().kind() == Shape.ValueKind.FLOAT));
    }
}
