package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Saved;
import io.muster.game.runner.ServiceSet;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Job;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Lists the services of a jar, and the names of their parameters, which class files lack. */
final class ServiceIndex
{
    private final Set<String> lines = new TreeSet<>();
    private final ProcessingEnvironment environment;

    ServiceIndex(final ProcessingEnvironment environment)
    {
        this.environment = environment;
    }

    /** @throws Mistake if an annotation is at the wrong place. */
    void add(final RoundEnvironment round)
    {
        for (final Element type : round.getElementsAnnotatedWithAny(
            Set.of(Service.class, Notice.class, Saved.class, Config.class)))
        {
            final boolean isService = type.getAnnotation(Service.class) != null;
            Mistake.unless(type.getKind() == (isService ? ElementKind.CLASS : ElementKind.RECORD), type,
                isService ? "@Service is for a class" : '@' + (type.getAnnotation(Config.class) != null ? "Config" :
                type.getAnnotation(Saved.class) != null ? "Saved" : "Notice") + " is for a record");
            lines.add(nameOf(type));
        }
        for (final ExecutableElement method : ElementFilter.methodsIn(
            round.getElementsAnnotatedWithAny(Set.of(Callable.class, On.class, Job.class))))
        {
            Mistake.unless(method.getEnclosingElement().getAnnotation(Service.class) != null, method,
                "@Callable, @On and @Job are for a method of a class with @Service");
            Mistake.unless(!method.getParameters().isEmpty() &&
                method.getParameters().get(0).asType().toString().equals(Call.class.getName()), method,
                "the first parameter must be a Call");
            lines.add(nameOf(method.getEnclosingElement()) + " " + method.getSimpleName() + method.getParameters()
                .stream().skip(1).map((it) -> " " + it.getSimpleName()).collect(Collectors.joining()));
        }
    }

    private String nameOf(final Element type)
    {
        return environment.getElementUtils().getBinaryName((TypeElement)type).toString();
    }

    /** Writes the file if there is a method. It keeps the lines of classes that were not compiled again. */
    void write()
    {
        final OutputFile file = new OutputFile(environment, ServiceSet.INDEX);
        final Set<String> compiled = Set.copyOf(lines);
        for (final String line : file.lines())
        {
            final String type = line.split(" ")[0];
            if (!compiled.contains(type) &&
                environment.getElementUtils().getTypeElement(type.replace('$', '.')) != null)
            {
                lines.add(line);
            }
        }
        file.write(lines.stream().anyMatch((it) -> it.contains(" ")) ? lines : List.of());
    }
}
