package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.Edition;
import io.muster.game.Formerly;
import io.muster.game.GameType;
import io.muster.game.Saved;
import io.muster.game.old.JarMark;
import io.muster.game.runner.JarIndex;
import io.muster.game.service.Service;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;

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
    private boolean hasFailed;
    private boolean isFirstRound = true;

    @Override
    public synchronized void init(final ProcessingEnvironment environment)
    {
        super.init(environment);
        services = new ServiceIndex(environment);
        // A project without annotations has no round of processing.
        new OutputFile(environment, JarMark.FILE).write(List.of(JarMark.TEXT));
    }

    @Override
    public Set<String> getSupportedAnnotationTypes()
    {
        // The sources beside the classes of Kotlin may have no annotation.
        return hasCompiledClasses() ? Set.of("*") : Set.of(Rules.class.getPackageName() + ".*", Config.class.getName(),
            Config.class.getName() + ".*", Saved.class.getName(), Service.class.getPackageName() + ".*",
            Edition.class.getName(), Formerly.class.getName());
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
            round.getElementsAnnotatedWith(Edition.class).stream()
                .filter((it) -> it.getAnnotation(Edition.class).value() != 1)
                .forEach((it) -> report(new Mistake(
                    it, "remove @Edition, since all projects have the same rules; see the upgrade notes")));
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

        return !hasCompiledClasses();
    }

    private boolean hasCompiledClasses()
    {
        return processingEnv.getOptions().containsKey(CompiledClasses.OPTION);
    }

    private OutputFile classesFile()
    {
        return new OutputFile(processingEnv, JarIndex.CLASSES);
    }

    private void check(final ProjectSources project)
    {
        project.topLevel.forEach((it) -> classes.add(it.toString()));
        final Findings findings = new Findings(processingEnv.getMessager());
        final ValueUses uses = new ValueUses(project);
        sites.forEach(uses::addTyped);
        new AnnotationUses(project, uses, findings).check();
        new SharedNames(project, uses, findings).check();
        new ServiceChecks(project, uses, findings).check();
        new OutsideState(project, findings).check();
    }

    private void generate(final TypeElement game, final List<TypeElement> inPackage) throws IOException
    {
        try
        {
            final TypeSource type = new TypeSource(processingEnv, game, inPackage);
            final String source = type.generate();
            final String name = (type.packageName.isEmpty() ? "" : type.packageName + ".") + type.simpleName;
            try (Writer out = processingEnv.getFiler().createSourceFile(name, game).openWriter())
            {
                out.write(source);
            }

            generated.add(name);
            sites.addAll(type.codecs.sites);
        }
        catch (final Mistake mistake)
        {
            report(mistake);
        }
        catch (final IllegalArgumentException tooLarge)
        {
            report(new Mistake(game, tooLarge.getMessage()));
        }
    }

    /** Keeps the lines of an existing file, which may list games of bytes. */
    private void register()
    {
        final OutputFile file = new OutputFile(processingEnv, SERVICES);
        final Set<String> lines = new LinkedHashSet<>(file.lines());
        lines.removeIf((line) -> typeOf(line) == null);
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
