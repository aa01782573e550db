package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.GameType;
import io.muster.game.Saved;
import io.muster.game.service.Service;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

/** Generates the game type of each class with {@link Rules}, and lists those types and the services. */
public final class RulesCompiler extends AbstractProcessor
{
    private static final String SERVICES = "META-INF/services/" + GameType.class.getName();

    private final Set<String> generated = new TreeSet<>();

    private ServiceIndex services;

    @Override
    public Set<String> getSupportedAnnotationTypes()
    {
        return Set.of(Rules.class.getPackageName() + ".*", Config.class.getName(), Config.class.getName() + ".*",
            Saved.class.getName(), Service.class.getPackageName() + ".*");
    }

    @Override
    public SourceVersion getSupportedSourceVersion()
    {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(final Set<? extends TypeElement> annotations, final RoundEnvironment round)
    {
        round.getElementsAnnotatedWith(Input.class).stream()
            .filter((method) -> method.getEnclosingElement().getAnnotation(Rules.class) == null)
            .forEach((method) -> report(new Mistake(method, "@Input is for a method of a class with @Rules")));
        services = services == null ? new ServiceIndex(processingEnv) : services;
        try
        {
            services.add(round);
            if (round.processingOver())
            {
                services.write();
            }
            for (final TypeElement game : ElementFilter.typesIn(round.getElementsAnnotatedWith(Rules.class)))
            {
                generate(game);
            }

            if (round.processingOver() && !generated.isEmpty())
            {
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

        return true;
    }

    private void generate(final TypeElement game) throws IOException
    {
        final int format = game.getAnnotation(Rules.class).format();
        Mistake mistake = generate(game, format == 2 ? 2 : 1);
        mistake = mistake != null && format == 0 ? generate(game, 2) : mistake;
        if (mistake != null)
        {
            report(mistake);
        }
    }

    /** Returns the first reason why a game does not fit a format, or null if its type has been generated. */
    private Mistake generate(final TypeElement game, final int format) throws IOException
    {
        try
        {
            final TypeSource type = new TypeSource(processingEnv, game, format);
            final String source = type.generate();
            final String name = (type.packageName.isEmpty() ? "" : type.packageName + ".") + type.simpleName;
            try (Writer out = processingEnv.getFiler().createSourceFile(name, game).openWriter())
            {
                out.write(source);
            }

            generated.add(name);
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
    private void register() throws IOException
    {
        final Set<String> lines = new LinkedHashSet<>();
        final Path file =
            Path.of(processingEnv.getFiler().getResource(StandardLocation.CLASS_OUTPUT, "", SERVICES).toUri());
        if (Files.exists(file))
        {
            Files.readAllLines(file).stream().filter(this::isCurrent).forEach(lines::add);
        }

        lines.addAll(generated);
        try (Writer out = processingEnv.getFiler().createResource(StandardLocation.CLASS_OUTPUT, "", SERVICES)
            .openWriter())
        {
            out.write(String.join("\n", lines) + "\n");
        }
    }

    /** False for the type of a game that has been renamed. */
    private boolean isCurrent(final String line)
    {
        return processingEnv.getElementUtils().getTypeElement(line.split("#", -1)[0].strip().replace('$', '.')) != null;
    }

    private void report(final Mistake mistake)
    {
        processingEnv.getMessager().printMessage(Diagnostic.Kind.ERROR, mistake.getMessage(), mistake.element);
    }
}
