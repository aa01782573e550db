package io.muster.game.typed.processor;

import io.muster.game.Saved;
import io.muster.game.service.Callable;
import io.muster.game.service.Job;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.typed.processor.ValueUses.Purpose;

import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reports the declarations of services and documents that load, but do not do what they appear to do. */
record ServiceChecks(ProjectSources project, ValueUses uses, Findings findings)
{
    void check()
    {
        ElementFilter.typesIn(project.with(Service.class)).forEach(this::checkService);
        ElementFilter.typesIn(project.elements).stream()
            .filter((it) -> it.getKind() == ElementKind.RECORD && uses.has(it, Purpose.STORED))
            .forEach(this::checkStored);
        project.elements.stream().filter((it) -> uses.isJson(it) || it.getAnnotation(Callable.class) != null)
            .forEach((it) -> findings.unless(it.getAnnotationMirrors().stream()
            .noneMatch((mark) -> mark.getAnnotationType().toString().equals("org.jetbrains.annotations.Nullable")) ||
            CompiledClasses.placeOf(it).isEmpty(), it, Findings.nameOf(it) + " cannot be null; use an Optional"));
    }

    private void checkService(final TypeElement service)
    {
        findings.unless(!service.getModifiers().contains(Modifier.ABSTRACT), service,
            "the service " + service.getSimpleName() + " must not be abstract, since each call creates an object");
        final List<String> own = calledIn(service).map(Object::toString).toList();
        OutsideState.lineageOf(service).flatMap(ServiceChecks::calledIn).forEach((it) -> findings.unless(
            own.contains(it.toString()), service, service.getSimpleName() + " does not offer the inherited " +
            Findings.nameOf(it) + "; declare the method with its annotation in the service itself"));
    }

    private static Stream<? extends Element> calledIn(final TypeElement type)
    {
        return type.getEnclosedElements().stream().filter((member) ->
            Stream.of(Callable.class, On.class, Job.class).anyMatch((it) -> member.getAnnotation(it) != null));
    }

    private void checkStored(final TypeElement record)
    {
        final Saved saved = record.getAnnotation(Saved.class);
        final boolean hasOwn =
            record.getEnclosedElements().stream().anyMatch((it) -> it.toString().equals("initial()"));
        ElementFilter.typesIn(record.getEnclosedElements()).stream().filter(FieldAccess::isKotlin)
            .flatMap((companion) -> companion.getEnclosedElements().stream()).forEach((it) -> findings.unless(
            hasOwn || !it.toString().equals("initial()"), it, Findings.nameOf(it) + " needs @JvmStatic"));
        for (final ExecutableElement method : ElementFilter.methodsIn(record.getEnclosedElements()))
        {
            final boolean isStatic = method.getModifiers().contains(Modifier.STATIC);
            findings.unless(!method.toString().startsWith("upgrade(int,java.util.Map") ||
                isStatic && saved != null && saved.version() > 1, method, Findings.nameOf(method) +
                " is never called: it must be static, in a record with @Saved(version = 2) or higher");
            findings.unless(!method.toString().equals("initial()") || isStatic ||
                !method.getReturnType().equals(record.asType()), method, Findings.nameOf(method) + " must be static");
        }
    }
}
