package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Saved;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Notice;
import io.muster.game.service.On;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/** The purposes for which a project uses each of its records, enums, fields, constants and parameters. */
final class ValueUses
{
    /** The last two are of typed games, and the others are JSON. */
    enum Purpose
    {
        ARGUMENT, STORED, BALANCE_DATA, BACKEND_RESULT, SENT_TO_PLAYERS, TYPED_INPUT, TYPED_OUTPUT
    }

    /** The records that the methods for timers and questions take. */
    final Set<Element> timers = new LinkedHashSet<>();

    private final Map<Element, Set<Purpose>> purposes = new HashMap<>();

    ValueUses(final ProjectSources project)
    {
        project.with(Saved.class).forEach((it) -> add(it, Purpose.STORED));
        project.with(Config.class).forEach((it) -> add(it, Purpose.BALANCE_DATA));
        project.with(Notice.class).forEach((it) -> add(it, Purpose.SENT_TO_PLAYERS));
        for (final ExecutableElement method : ElementFilter.methodsIn(project.with(Callable.class)))
        {
            method.getParameters().stream().skip(1).forEach((it) -> add(it, Purpose.ARGUMENT));
            declaredIn(method.getReturnType())
                .forEach((it) -> add(it, isForPlayers(method) ? Purpose.SENT_TO_PLAYERS : Purpose.BACKEND_RESULT));
        }
        ElementFilter.methodsIn(project.with(On.class)).stream()
            .filter((it) -> it.getAnnotation(On.class).value() == Hook.TIMER ||
                it.getAnnotation(On.class).value() == Hook.ASKED)
            .flatMap((it) -> it.getParameters().stream()).flatMap((it) -> declaredIn(it.asType())).forEach(timers::add);
        timers.forEach((it) -> add(it, Purpose.STORED));
    }

    private static boolean isForPlayers(final Element method)
    {
        return method.getAnnotation(Callable.class).value() == Callable.Callers.PLAYERS;
    }

    /** Notes a field, a parameter or a constant of a typed game. */
    void addTyped(final Site site)
    {
        of(site.variable()).add(site.use() == Site.Use.INPUT ? Purpose.TYPED_INPUT : Purpose.TYPED_OUTPUT);
    }

    boolean has(final Element element, final Purpose purpose)
    {
        return of(element).contains(purpose);
    }

    boolean isJson(final Element element)
    {
        return of(element).stream().anyMatch((it) -> it.compareTo(Purpose.TYPED_INPUT) < 0);
    }

    boolean isTyped(final Element element)
    {
        return has(element, Purpose.TYPED_INPUT) || has(element, Purpose.TYPED_OUTPUT);
    }

    /** Returns a type, and the types of its keys and elements at any depth. The innermost element is last. */
    static Stream<TypeMirror> partsOf(final TypeMirror type)
    {
        if (type instanceof WildcardType wildcard && wildcard.getExtendsBound() != null)
        {
            return partsOf(wildcard.getExtendsBound());
        }
        return Stream.concat(Stream.of(type), type instanceof DeclaredType it ?
            it.getTypeArguments().stream().flatMap(ValueUses::partsOf) : Stream.empty());
    }

    /** Returns the records and enums among the parts of a type. */
    static Stream<Element> declaredIn(final TypeMirror type)
    {
        return partsOf(type).filter(DeclaredType.class::isInstance).map((it) -> ((DeclaredType)it).asElement())
            .filter((it) -> it.getKind() == ElementKind.RECORD || it.getKind() == ElementKind.ENUM);
    }

    /** Returns the fields of a record, or the constants of an enum. */
    static List<VariableElement> membersOf(final Element type)
    {
        return ElementFilter.fieldsIn(type.getEnclosedElements()).stream().filter((it) ->
            it.getKind() == ElementKind.ENUM_CONSTANT ||
            type.getKind() == ElementKind.RECORD && !it.getModifiers().contains(Modifier.STATIC)).toList();
    }

    private void add(final Element element, final Purpose purpose)
    {
        if (of(element).add(purpose))
        {
            Stream.concat(membersOf(element).stream(), declaredIn(element.asType())).forEach((it) -> add(it, purpose));
        }
    }

    private Set<Purpose> of(final Element element)
    {
        return purposes.computeIfAbsent(element, (same) -> EnumSet.noneOf(Purpose.class));
    }
}
