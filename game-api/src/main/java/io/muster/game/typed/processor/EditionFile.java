package io.muster.game.typed.processor;

import io.muster.game.Edition;
import io.muster.game.runner.Editions;

import java.util.List;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/**
 * Finds the {@link Edition} of a project, and writes {@link Editions#FILE}. The file also names the package or the
 * class with the annotation, which an incremental build may not compile again.
 */
final class EditionFile
{
    private final OutputFile file;
    private final boolean wasDeclared;

    /** Null without an edition. */
    private Element holder;

    /** Deletes the file if its annotation is gone, since a project without annotations has no round of processing. */
    EditionFile(final ProcessingEnvironment environment)
    {
        final Elements elements = environment.getElementUtils();
        file = new OutputFile(environment, Editions.FILE);
        holder = file.lines().stream().map((line) -> line.substring(line.indexOf(' ') + 1))
            .flatMap((name) -> Stream.<Element>of(elements.getTypeElement(name), elements.getPackageElement(name)))
            .filter((it) -> it != null && it.getAnnotation(Edition.class) != null).findFirst().orElse(null);
        wasDeclared = holder != null;
        if (!wasDeclared)
        {
            file.write(List.of());
        }
    }

    /** @throws Mistake for an unknown or a second edition. */
    void add(final RoundEnvironment round)
    {
        for (final Element element : round.getElementsAnnotatedWith(Edition.class))
        {
            final int number = element.getAnnotation(Edition.class).value();
            Mistake.unless(number == 1, element, "there is no edition " + number + "; the only edition is 1");
            Mistake.unless(holder == null || holder.toString().equals(element.toString()), element,
                "a project has one @Edition, and " + holder + " has it already");
            holder = element;
        }
    }

    boolean isDeclared()
    {
        return holder != null;
    }

    /** True if the classes of an earlier build have been compiled without the edition. */
    boolean isNew()
    {
        return isDeclared() && !wasDeclared;
    }

    void write()
    {
        file.write(isDeclared() ? List.of("1 " + holder) : List.of());
    }
}
