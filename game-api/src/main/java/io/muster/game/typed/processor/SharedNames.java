package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Formerly;
import io.muster.game.Saved;
import io.muster.game.runner.Names;
import io.muster.game.service.Notice;
import io.muster.game.service.Service;
import io.muster.game.typed.Rules;

import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;

/** Reports declarations that have one name outside the code, such as {@code Shop.State} and {@code Quests.State}. */
record SharedNames(ProjectSources project, ValueUses uses, Findings findings)
{
    void check()
    {
        checkGiven(Saved.class, Saved::value, "collection");
        checkGiven(Config.class, Config::value, "file");
        checkGiven(Service.class, Service::value, "service");
        forClashes(project.with(Notice.class), SharedNames::namesOf, (it, both) ->
            findings.unless(false, it, both + ", by which clients know a notice; rename one record"));
        forClashes(project.with(Rules.class), (it) -> List.of(it.getAnnotation(Rules.class).name()),
            (it, both) -> findings.unless(false, it, both + "; give each game its own name"));
        for (final Element timer : uses.timers)
        {
            project.elements.stream().filter((it) -> it.getKind() == ElementKind.RECORD && it != timer).forEach(
                (other) -> forClashes(List.of(timer, other), SharedNames::namesOf, (it, both) ->
                findings.unless(false, it, both + ", by which a timer finds its method; rename one record")));
        }
        project.with(Formerly.class).stream().filter(VariableElement.class::isInstance)
            .map(Element::getEnclosingElement).filter((it) -> it.getKind() != ElementKind.CONSTRUCTOR).distinct()
            .forEach((outer) -> forClashes(outer instanceof ExecutableElement method ? method.getParameters() :
            ValueUses.membersOf(outer), SharedNames::namesOf,
                (it, both) -> findings.unless(false, it, both + "; a name in @Formerly cannot be used again")));
    }

    /** Classes that all give the same name in their annotations share it on purpose. */
    private <A extends Annotation> void checkGiven(
        final Class<A> annotation, final Function<A, String> value, final String noun)
    {
        final Function<Element, String> given = (it) -> value.apply(it.getAnnotation(annotation));
        final Function<Element, List<String>> names = (it) ->
            List.of(given.apply(it).isEmpty() ? Names.wordsOf(namesOf(it).get(0)) : given.apply(it));
        forClashes(project.with(annotation).stream().sorted(Comparator.comparing(given).reversed()).toList(), names,
            (it, both) -> findings.unless(!given.apply(it).isEmpty(), it, both + ", so they share one " + noun +
            "; give one of them another name with @" + annotation.getSimpleName() + "(\"name\")"));
    }

    /** @param onClash gets the later of two elements, and the beginning of a sentence. */
    private static void forClashes(
        final List<? extends Element> elements,
        final Function<Element, List<String>> names,
        final BiConsumer<Element, String> onClash)
    {
        final Map<String, Element> owners = new HashMap<>();
        elements.forEach((element) -> names.apply(element).forEach((name) ->
        {
            final Element first = owners.computeIfAbsent(name, (same) -> element);
            if (first != element)
            {
                onClash.accept(element, first + " and " + element + " both have the name " + name);
            }
        }));
    }

    private static List<String> namesOf(final Element element)
    {
        return Names.of(element.getAnnotation(Formerly.class), element.getSimpleName().toString());
    }
}
