package io.muster.game.typed.processor;

import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/**
 * A round that also has the classes which Kotlin has compiled before. The usual tool, kapt, cannot pass on a record.
 *
 * @param classes the top-level classes.
 */
record CompiledClasses(RoundEnvironment round, List<TypeElement> classes) implements RoundEnvironment
{
    /** The option of the processor that names the folder of these classes. The folder is also on the class path. */
    static final String OPTION = "muster.kotlinClasses";

    static RoundEnvironment addTo(final RoundEnvironment round, final ProcessingEnvironment environment)
        throws IOException
    {
        final String given = environment.getOptions().get(OPTION);
        if (given == null || !Files.isDirectory(Path.of(given)))
        {
            return round;
        }
        try (Stream<Path> files = Files.walk(Path.of(given)))
        {
            return new CompiledClasses(round, files.map((file) -> Path.of(given).relativize(file).toString())
                .filter((name) -> name.matches("[^$]*\\.class")).sorted()
                .map((name) -> name.replaceFirst("\\.class$", "").replace(File.separatorChar, '.'))
                .map(environment.getElementUtils()::getTypeElement).filter(Objects::nonNull)
                .filter(FieldAccess::isKotlin).toList());
        }
    }

    /** Returns the start of a message. The compiler knows no line of a compiled class, so the text names the place. */
    static String placeOf(final Element element)
    {
        final List<Element> path = Stream.iterate(element, Objects::nonNull, Element::getEnclosingElement).toList();
        return path.stream().noneMatch(FieldAccess::isKotlin) ? "" :
            path.stream().takeWhile((it) -> it.getKind() != ElementKind.PACKAGE)
            .map((it) -> it.getSimpleName().toString()).reduce((inner, outer) -> outer + "." + inner).get() + ": ";
    }

    @Override
    public boolean processingOver()
    {
        return round.processingOver();
    }

    @Override
    public boolean errorRaised()
    {
        return round.errorRaised();
    }

    @Override
    public Set<? extends Element> getRootElements()
    {
        return joined(round.getRootElements(), classes::contains);
    }

    @Override
    public Set<? extends Element> getElementsAnnotatedWith(final TypeElement annotation)
    {
        return joined(round.getElementsAnnotatedWith(annotation), (element) -> element.getAnnotationMirrors().stream()
            .anyMatch((it) -> annotation.equals(it.getAnnotationType().asElement())));
    }

    @Override
    public Set<? extends Element> getElementsAnnotatedWith(final Class<? extends Annotation> annotation)
    {
        return joined(round.getElementsAnnotatedWith(annotation), (it) -> it.getAnnotation(annotation) != null);
    }

    private Set<Element> joined(final Set<? extends Element> ofSources, final Predicate<Element> isWanted)
    {
        return Stream.concat(ofSources.stream(), classes.stream().flatMap(ProjectSources::allIn).filter(isWanted))
            .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
