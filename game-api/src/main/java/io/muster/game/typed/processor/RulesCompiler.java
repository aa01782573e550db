package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Edition;
import io.muster.game.Formerly;
import io.muster.game.GameType;
import io.muster.game.Saved;
import io.muster.game.runner.Editions;
import io.muster.game.service.Service;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedGameType;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;

/** Generates the game type of each class with {@link Rules}, lists those types and the services, and checks them. */
public final class RulesCompiler extends AbstractProcessor
{
    private static final String SERVICES = "META-INF/services/" + GameType.class.getName();

    private final Set<String> generated = new TreeSet<>();
    private final Set<String> classes = new TreeSet<>();
    private final List<Site> sites = new ArrayList<>();

    private ServiceIndex services;
    private EditionFile edition;
    private boolean hasFailed;
    private boolean isFirstRound = true;

    @Override
    public synchronized void init(final ProcessingEnvironment environment)
    {
        super.init(environment);
        services = new ServiceIndex(environment);
        edition = new EditionFile(environment);
    }

    @Override
    public Set<String> getSupportedAnnotationTypes()
    {
        return Set.of(Rules.class.getPackageName() + ".*", Config.class.getName(), Config.class.getName() + ".*",
            Saved.class.getName(), Service.class.getPackageName() + ".*", Edition.class.getName(),
            Formerly.class.getName());
    }

    @Override
    public Set<String> getSupportedOptions()
    {
        return Set.of(CompiledClasses.OPTION);
    }

    @Override
    public SourceVersion getSupportedSourceVersion()
    {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(final Set<? extends TypeElement> annotations, final RoundEnvironment ofSources)
    {
        try
        {
            final RoundEnvironment round = isFirstRound ? CompiledClasses.addTo(ofSources, processingEnv) : ofSources;
            isFirstRound = false;
            round.getElementsAnnotatedWith(Input.class).stream()
                .filter((method) -> method.getEnclosingElement().getAnnotation(Rules.class) == null)
                .forEach((method) -> report(new Mistake(method, "@Input is for a method of a class with @Rules")));
            edition.add(round);
            services.add(round);
            final ProjectSources project = new ProjectSources(processingEnv, round, classesFile().lines());
            for (final TypeElement game : ElementFilter.typesIn(round.getElementsAnnotatedWith(Rules.class)))
            {
                generate(game, project.packageOf(game));
            }

            // Later rounds have only generated sources.
            if (classes.isEmpty() && !hasFailed)
            {
                check(project);
            }

            if (round.processingOver())
            {
                classesFile().write(hasFailed ? classesFile().lines() : classes);
                services.write();
                register();
                edition.write();
            }
        }
        catch (final Mistake mistake)
        {
            report(mistake);
        }
        catch (final IOException ex)
        {
            report(new Mistake(null, "cannot write the generated files: " + ex));
        }

        return true;
    }

    private OutputFile classesFile()
    {
        return new OutputFile(processingEnv, Editions.CLASSES);
    }

    private void check(final ProjectSources project)
    {
        project.topLevel.forEach((it) -> classes.add(it.toString()));
        final Findings findings = new Findings(processingEnv.getMessager(), edition.isDeclared());
        final ValueUses uses = new ValueUses(project);
        sites.forEach(uses::addTyped);
        new AnnotationUses(project, uses, findings).check();
        new SharedNames(project, uses, findings).check();
        new ServiceChecks(project, uses, findings).check();
        new OutsideState(project, findings).check();
    }

    private void generate(final TypeElement game, final List<TypeElement> inPackage) throws IOException
    {
        final int declared = game.getAnnotation(Rules.class).format();
        Mistake.unless(declared != 1 || !edition.isDeclared(), game, "the edition has format 2; remove format = 1");
        final int format = edition.isDeclared() ? 2 : declared;
        Mistake mistake = generate(game, inPackage, format == 2 ? 2 : 1);
        mistake = mistake != null && format == 0 ? generate(game, inPackage, 2) : mistake;
        if (mistake != null)
        {
            report(mistake);
        }
    }

    /** Returns the first reason why a game does not fit a format, or null if its type has been generated. */
    private Mistake generate(final TypeElement game, final List<TypeElement> inPackage, final int format)
        throws IOException
    {
        try
        {
            final TypeSource type = new TypeSource(processingEnv, game, inPackage, format, edition.isDeclared());
            final String source = type.generate();
            final String name = (type.packageName.isEmpty() ? "" : type.packageName + ".") + type.simpleName;
            try (Writer out = processingEnv.getFiler().createSourceFile(name, game).openWriter())
            {
                out.write(source);
            }

            generated.add(name);
            sites.addAll(type.codecs.sites);
            type.advise();
            return null;
        }
        catch (final Mistake mistake)
        {
            return mistake;
        }
        catch (final IllegalArgumentException tooLarge)
        {
            return new Mistake(game, tooLarge.getMessage());
        }
    }

    /** Keeps the lines of an existing file, which may list games of bytes. */
    private void register()
    {
        final OutputFile file = new OutputFile(processingEnv, SERVICES);
        final Set<String> lines = new LinkedHashSet<>(file.lines());
        lines.removeIf((line) -> typeOf(line) == null);
        lines.forEach((line) -> Mistake.unless(!edition.isNew() || generated.contains(line) ||
            !typeOf(line).getSuperclass().toString().startsWith(TypedGameType.class.getName()), null,
            line + " has been generated without the edition; build the whole project again"));
        if (!generated.isEmpty())
        {
            lines.addAll(generated);
            file.write(lines);
        }
    }

    /** Returns null for the type of a game that has been renamed. */
    private TypeElement typeOf(final String line)
    {
        return processingEnv.getElementUtils().getTypeElement(line.split("#", -1)[0].strip().replace('$', '.'));
    }

    private void report(final Mistake mistake)
    {
        hasFailed = true;
        processingEnv.getMessager().printMessage(
            Diagnostic.Kind.ERROR, CompiledClasses.placeOf(mistake.element) + mistake.getMessage(), mistake.element);
    }
}
