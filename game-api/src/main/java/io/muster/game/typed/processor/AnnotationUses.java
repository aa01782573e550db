package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Edition;
import io.muster.game.Formerly;
import io.muster.game.Saved;
import io.muster.game.service.Callable;
import io.muster.game.service.Job;
import io.muster.game.service.Notice;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.typed.IdIn;
import io.muster.game.typed.Input;
import io.muster.game.typed.Max;
import io.muster.game.typed.MayBeNull;
import io.muster.game.typed.Near;
import io.muster.game.typed.Owner;
import io.muster.game.typed.Range;
import io.muster.game.typed.Rules;
import io.muster.game.typed.SeenBy;
import io.muster.game.typed.processor.ValueUses.Purpose;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Reports each annotation of Muster that has no effect at its place. */
record AnnotationUses(ProjectSources project, ValueUses uses, Findings findings)
{
    static final List<Class<? extends Annotation>> ALL = List.of(Range.class, Max.class, SeenBy.class, Owner.class,
        Near.class, IdIn.class, MayBeNull.class, Input.class, Rules.class, Saved.class, Config.class, Formerly.class,
        Edition.class, Service.class, Callable.class, On.class, Job.class, Notice.class);

    private static final String NUMBER = "(?i)int|integer|long|float|double";

    void check()
    {
        declaredWith(Range.class).forEach(this::checkRange);
        declaredWith(Max.class).forEach(this::checkMax);
        declaredWith(Formerly.class).forEach(this::checkFormerly);
        Stream.of(Owner.class, Near.class, IdIn.class, MayBeNull.class).forEach((annotation) -> project.with(annotation)
            .forEach((it) -> require(uses.isTyped(it) || !project.isWhole, annotation, it,
            "it is for a field that a typed game sends" + (annotation == MayBeNull.class ? "; use an Optional" : ""))));
        project.with(SeenBy.class).forEach(this::checkSeenBy);
        project.with(Owner.class).forEach((field) -> require(ObjectCodecs.fieldsOf((TypeElement)field
            .getEnclosingElement()).stream().filter((it) -> it.getAnnotation(Owner.class) != null).limit(1)
            .allMatch(field::equals), Owner.class, field, "an object has only one owner"));
        ElementFilter.typesIn(project.elements).forEach((type) -> require(!hasPublic(type) || !project.isWhole ||
            uses.has(type, Purpose.BALANCE_DATA) && type.getKind() == ElementKind.RECORD, Config.Public.class, type,
            "it is for a record with @Config, and for the records in it"));
        project.topLevel.forEach((type) -> project.localAnnotationsOf(type).forEach((name) -> findings.unless(false,
            type, type.getSimpleName() + " has @" + name + " inside a method, where the compiler and a deployment do" +
            " not see it; declare that class outside the method")));
    }

    /** Leaves out the copies that a compiler puts on the accessor and the constructor of a record or a property. */
    private Stream<Element> declaredWith(final Class<? extends Annotation> annotation)
    {
        return project.with(annotation).stream().filter((it) ->
        {
            final Element outer = it.getEnclosingElement();
            final boolean isCopy =
                outer.getSimpleName().contentEquals("copy") && FieldAccess.isKotlin(outer.getEnclosingElement());
            final Element type =
                isCopy || outer.getKind() == ElementKind.CONSTRUCTOR ? outer.getEnclosingElement() : outer;
            return (FieldAccess.isKotlin(type) ? ObjectCodecs.fieldsOf((TypeElement)type) : ValueUses.membersOf(type))
                .stream().noneMatch((field) -> field != it && field.getSimpleName().equals(it.getSimpleName()) &&
                it.getAnnotation(annotation).equals(field.getAnnotation(annotation)));
        });
    }

    private void checkRange(final Element variable)
    {
        final Range range = variable.getAnnotation(Range.class);
        final List<String> kinds = kindsOf(variable.asType());
        require(uses.isJson(variable) || uses.has(variable, Purpose.TYPED_INPUT) || mayBeCarried(variable) ||
            !project.isWhole, Range.class, variable, "it is for the arguments of @Input and @Callable, and for the" +
            " records of services, documents and balance data");
        if (uses.isJson(variable))
        {
            require(kinds.get(kinds.size() - 1).matches(NUMBER), Range.class, variable, "it is for numbers");
            findings.unless(range.min() <= range.max(), variable, subjectOf(Range.class, variable) + " is empty");
        }
    }

    private void checkMax(final Element variable)
    {
        final Max max = variable.getAnnotation(Max.class);
        final List<String> kinds = kindsOf(variable.asType());
        final boolean hasText = variable.getAnnotationMirrors().stream()
            .filter((it) -> it.getAnnotationType().toString().equals(Max.class.getName()))
            .anyMatch((it) -> it.getElementValues().size() > 1);
        require(uses.isJson(variable) || uses.isTyped(variable) || mayBeCarried(variable) || !project.isWhole,
            Max.class, variable, "it is for what a typed game sends or gets, for the arguments of @Callable, and for" +
            " the records of services, documents and balance data");
        findings.unless(!hasText || kinds.lastIndexOf("String") > 0 || kinds.contains("String[]"), variable,
            "the text of " + subjectOf(Max.class, variable) + " has no effect; it is for the strings in a collection");
        if (uses.isJson(variable))
        {
            require(kinds.get(0).matches("String|List|Map"), Max.class, variable,
                "it is for a String, a List or a Map; a number has a @Range");
            findings.unless(max.value() > 0 && max.text() > 0, variable,
                subjectOf(Max.class, variable) + " is below 1");
        }
    }

    /** No declaration shows that a record is the join data of a player or the parameters of an instance. */
    private boolean mayBeCarried(final Element variable)
    {
        return variable.getEnclosingElement().getKind() == ElementKind.RECORD && !uses.isTyped(variable);
    }

    private void checkSeenBy(final Element field)
    {
        require(!uses.has(field, Purpose.SENT_TO_PLAYERS), SeenBy.class, field,
            "a service sends the whole record; give its result or notice a record without the secret");
        final boolean staysOnServer = field.getAnnotation(SeenBy.class).value() == SeenBy.Audience.NOBODY &&
            !uses.isJson(field);
        require(uses.isTyped(field) || staysOnServer || uses.has(field, Purpose.SENT_TO_PLAYERS) || !project.isWhole,
            SeenBy.class, field, "it is for a field that a typed game sends");
    }

    private void checkFormerly(final Element element)
    {
        final String subject = subjectOf(Formerly.class, element);
        final List<String> names = List.of(element.getAnnotation(Formerly.class).value());
        findings.unless(!names.isEmpty() && names.stream().allMatch((it) -> it.matches("[\\p{L}\\w$-]+")), element,
            subject + " needs simple names, as they were in the source");
        final Saved saved = element.getAnnotation(Saved.class);
        final Config config = element.getAnnotation(Config.class);
        final boolean works = uses.timers.contains(element) || element instanceof VariableElement &&
            uses.isJson(element) || saved != null && saved.value().isEmpty() ||
            config != null && config.value().isEmpty() || Stream.of(Service.class, Notice.class, Callable.class,
            Job.class).anyMatch((it) -> element.getAnnotation(it) != null);
        final boolean isOfGame = uses.isTyped(element) || element.getAnnotation(Input.class) != null;
        final String ofGame = subject + " has no effect in a typed game: its older clients are outdated after a rename";
        findings.unless(works || !isOfGame, element, ofGame);
        findings.warnUnless(!works || !isOfGame, element, ofGame);
        findings.unless(works || saved == null && config == null, element,
            subject + " has no effect, since @Saved or @Config gives the name; keep the earlier name there");
        findings.warnUnless(works || isOfGame || saved != null || config != null || !project.isWhole, element,
            subject + " has no effect: no document, timer, file or call has this name");
    }

    private static boolean hasPublic(final TypeElement type)
    {
        return Stream.concat(Stream.of(type), type.getRecordComponents().stream())
            .anyMatch((it) -> it.getAnnotation(Config.Public.class) != null);
    }

    /** Returns the simple names of the parts of a type, without Optional. */
    private static List<String> kindsOf(final TypeMirror type)
    {
        return ValueUses.partsOf(type).map(Object::toString).filter((it) -> !it.startsWith("java.util.Optional<"))
            .map((it) -> it.replaceFirst("<.*", "").replaceFirst(".*[. ]", "")).toList();
    }

    private void require(final boolean isValid, final Class<?> annotation, final Element at, final String reason)
    {
        findings.unless(isValid, at, subjectOf(annotation, at) + " has no effect: " + reason);
    }

    private static String subjectOf(final Class<?> annotation, final Element element)
    {
        return "@" + annotation.getCanonicalName().substring(annotation.getPackageName().length() + 1) + " on " +
            Findings.nameOf(element);
    }
}
