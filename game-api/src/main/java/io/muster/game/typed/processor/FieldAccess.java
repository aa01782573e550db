package io.muster.game.typed.processor;

import java.util.Locale;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;

/**
 * The way in which generated code reaches a field. A property of Kotlin is a private field with accessors.
 *
 * @param getter the field itself, or the method that returns it.
 * @param setter the field itself, the method that sets it, or null.
 */
record FieldAccess(VariableElement field, Element getter, Element setter)
{
    static FieldAccess of(final VariableElement field)
    {
        if (!field.getModifiers().contains(Modifier.PRIVATE) || !isKotlin(field.getEnclosingElement()))
        {
            return new FieldAccess(field, field, field);
        }
        final String name = field.getSimpleName().toString();
        final boolean isQuestion = name.matches("is[^a-z].*");
        final String suffix =
            isQuestion ? name.substring(2) : name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        return new FieldAccess(field, method(field, isQuestion ? name : "get" + suffix, 0).orElse(field),
            method(field, "set" + suffix, 1).orElse(null));
    }

    /** True for a class that Kotlin has compiled. */
    static boolean isKotlin(final Element type)
    {
        return type.getAnnotationMirrors().stream()
            .anyMatch((it) -> it.getAnnotationType().toString().equals("kotlin.Metadata"));
    }

    /** Returns the type of a field or a parameter, without the wildcards that Kotlin adds to a read-only list. */
    static TypeMirror typeOf(final VariableElement variable, final Types types)
    {
        return CompiledClasses.placeOf(variable).isEmpty() ? variable.asType() : plain(variable.asType(), types);
    }

    private static TypeMirror plain(final TypeMirror type, final Types types)
    {
        if (type instanceof WildcardType wildcard && wildcard.getExtendsBound() != null)
        {
            return plain(wildcard.getExtendsBound(), types);
        }
        return type instanceof DeclaredType it && !it.getTypeArguments().isEmpty() ?
            types.getDeclaredType((TypeElement)it.asElement(),
            it.getTypeArguments().stream().map((inner) -> plain(inner, types)).toArray(TypeMirror[]::new)) : type;
    }

    private static Optional<Element> method(final VariableElement field, final String name, final int parameters)
    {
        return ElementFilter.methodsIn(field.getEnclosingElement().getEnclosedElements()).stream()
            .filter((it) -> it.getParameters().size() == parameters && it.getModifiers().contains(Modifier.PUBLIC))
            // The name of an internal member ends with that of its module.
            .filter((it) -> it.getSimpleName().toString().split("\\$")[0].equals(name))
            .map(Element.class::cast).findFirst();
    }

    /** Returns the expression for the value, after its object and a dot. */
    String read()
    {
        final boolean isMethod =
            getter instanceof ExecutableElement || field.getEnclosingElement().getKind() == ElementKind.RECORD;
        return getter.getSimpleName() + (isMethod ? "()" : "");
    }

    /** True if the field can be set, or is final and so filled. */
    boolean canWrite()
    {
        return setter != null || field.getModifiers().contains(Modifier.FINAL);
    }

    /** Returns the statement that sets a value, after the object and a dot. */
    String write(final String value)
    {
        return setter.getSimpleName() + (setter instanceof ExecutableElement ? "(" + value + ")" : " = " + value);
    }
}
