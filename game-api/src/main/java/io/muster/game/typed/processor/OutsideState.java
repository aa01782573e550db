package io.muster.game.typed.processor;

import io.muster.game.service.Service;
import io.muster.game.typed.AfterRestore;
import io.muster.game.typed.Rules;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** Reports state that a service keeps outside its call, or a typed game outside its instance. */
record OutsideState(ProjectSources project, Findings findings)
{
    private static final String MUTABLE = "(java\\.util\\.|java\\.security\\.|java\\.lang\\.StringB).*";
    private static final String CHANGING_CALL =
        "\\.(put|add|remove|clear|set|merge|compute|replace|poll|offer|push|pop|append|next|\\w*[cC]rement|getAnd|" +
        "\\w+AndSet|\\w+AndGet)\\w*\\(";
    private static final String PART = "(\\[[^=;]*]|\\.\\w+)";
    private static final Pattern CLOCK_OR_DICE = Pattern.compile("\\b(System\\.(currentTimeMillis|nanoTime)|" +
        "Math\\.random|UUID\\.randomUUID|ThreadLocalRandom\\.current|(Instant|LocalDate|\\w+DateTime)\\.now)\\b|" +
        "Random\\.Default|new [\\w.]*Random\\(\\)");

    void check()
    {
        ElementFilter.typesIn(project.with(Service.class)).forEach(this::checkService);
        for (final Element game : project.with(Rules.class))
        {
            changingStaticsOf(game, game).forEach((it) -> reportChanging(it, "all instances share the static " +
                Findings.nameOf(it) + ", and a snapshot lacks it; move it into the state"));
            checkTransients((TypeElement)game);
        }
    }

    /** A declaration does not tell a mere buffer from lost state, so the author must decide. */
    private void checkTransients(final TypeElement game)
    {
        final boolean hasCallback =
            lineageOf(game).anyMatch((it) -> it.toString().equals(AfterRestore.class.getName()));
        ElementFilter.fieldsIn(game.getEnclosedElements()).stream()
            .filter((it) -> !it.getModifiers().contains(Modifier.STATIC))
            .forEach((it) -> findings.unless(hasCallback, it, "a move or a takeover resets the transient " +
            Findings.nameOf(it) + "; move it into the state with @SeenBy(NOBODY), or implement AfterRestore and" +
            " rebuild it there"));
    }

    private void checkService(final TypeElement service)
    {
        final String remedy = "; keep it in a @Saved record, of the account 0 if all players share it";
        final Function<Element, String> ofStatic = (it) -> "a refused or repeated call changes the static " +
            Findings.nameOf(it) + " too, and each node has its own" + remedy;
        final List<TypeElement> lineage = lineageOf(service).toList();
        lineage.stream().flatMap((it) -> changingStaticsOf(it, service))
            .forEach((it) -> reportChanging(it, ofStatic.apply(it)));
        ObjectCodecs.fieldsOf(service).stream()
            .filter((it) -> !it.getModifiers().contains(Modifier.TRANSIENT) && isChanging(it, service))
            .forEach((it) -> reportChanging(it, "each call has a new " +
            Findings.nameOf(it) + remedy + ", or mark a mere buffer as transient"));

        final String code = project.codeOf(service);
        final Set<String> words = Set.copyOf(List.of(code.split("\\W+")));
        project.topLevel.stream().filter((it) -> words.contains(it.getSimpleName().toString()) && !lineage.contains(it))
            .flatMap((it) -> changingStaticsOf(it, service))
            .forEach((it) -> findings.warnUnless(false, it, ofStatic.apply(it)));
        CLOCK_OR_DICE.matcher(code).results().limit(1).forEach((it) -> findings.warnUnless(false, service,
            service.getSimpleName() + " uses " + it.group() + ", so a repeated call and a replay differ; use" +
            " call.nowMs() or call.random()"));
    }

    /** {@link KotlinCode} only guesses which collection a method changes, and a guess must not stop a build. */
    private void reportChanging(final Element field, final String sentence)
    {
        final boolean isGuessed =
            field.getModifiers().contains(Modifier.FINAL) && FieldAccess.isKotlin(field.getEnclosingElement());
        findings.unless(isGuessed, field, sentence);
        findings.warnUnless(!isGuessed, field, sentence);
    }

    /** Returns a class with the classes and interfaces above it, except for those of the JDK. */
    static Stream<TypeElement> lineageOf(final TypeElement type)
    {
        return Stream.concat(Stream.of(type), Stream.concat(Stream.of(type.getSuperclass()),
            type.getInterfaces().stream()).filter((it) -> it.getKind() == TypeKind.DECLARED &&
            !it.toString().startsWith("java."))
            .flatMap((it) -> lineageOf((TypeElement)((DeclaredType)it).asElement())));
    }

    private Stream<Element> changingStaticsOf(final Element type, final Element user)
    {
        return ProjectSources.allIn(type).filter((it) -> it.getKind() == ElementKind.FIELD &&
            it.getModifiers().contains(Modifier.STATIC) && isChanging(it, user));
    }

    /** True if a field is not final, or if a method changes its contents. An initializer may fill a table. */
    private boolean isChanging(final Element field, final Element user)
    {
        if (!field.getModifiers().contains(Modifier.FINAL) || field.asType().getKind().isPrimitive())
        {
            return !field.getModifiers().contains(Modifier.FINAL);
        }
        final String name = "\\b" + Pattern.quote(field.getSimpleName().toString());
        final Pattern change = Pattern.compile(name + PART + "(\\+\\+|--| [-+*/|&^]?= )|(\\+\\+|--)" + name + PART +
            (field.asType().toString().matches(MUTABLE) ? "|" + name + CHANGING_CALL : ""));
        return Stream.of(field.getEnclosingElement(), user).distinct().flatMap(ProjectSources::allIn)
            .anyMatch((it) -> it.getKind() == ElementKind.METHOD && change.matcher(project.codeOf(it)).find());
    }
}
