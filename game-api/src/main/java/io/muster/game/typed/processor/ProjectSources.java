package io.muster.game.typed.processor;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import io.muster.game.typed.TypedGameType;

import java.lang.annotation.Annotation;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaFileObject;

/** The declarations of a project in one round, with those that an incremental build does not compile again. */
final class ProjectSources
{
    /** The classes with their fields, constants, methods, constructors and parameters. */
    final List<Element> elements;
    final List<TypeElement> topLevel;

    /** False if some classes have no source in this build. */
    final boolean isWhole;

    private final Trees trees;
    private final KotlinCode kotlin;

    /** @param earlier the names of the top-level classes of the last build. */
    ProjectSources(final ProcessingEnvironment environment, final RoundEnvironment round, final List<String> earlier)
    {
        final Set<TypeElement> compiled = ElementFilter.typesIn(round.getRootElements());
        topLevel = Stream.concat(compiled.stream(), earlier.stream().map(environment.getElementUtils()::getTypeElement))
            .filter((it) -> it != null && !it.getSuperclass().toString().startsWith(TypedGameType.class.getName()))
            .distinct().sorted(Comparator.comparing(Object::toString)).toList();
        isWhole = compiled.containsAll(topLevel);
        elements = topLevel.stream().flatMap(ProjectSources::allIn).toList();
        trees = treesOf(environment);
        kotlin = new KotlinCode(Path.of(environment.getOptions().getOrDefault(CompiledClasses.OPTION, "")));
    }

    /** Returns null under a compiler or a build tool that shows no syntax trees. */
    private static Trees treesOf(final ProcessingEnvironment environment)
    {
        try
        {
            return Trees.instance(environment);
        }
        catch (final IllegalArgumentException | LinkageError ex)
        {
            return null;
        }
    }

    /** Returns an element and all that it declares. A field stands for its component of a record. */
    static Stream<Element> allIn(final Element outer)
    {
        return Stream.concat(Stream.of(outer),
            (outer instanceof ExecutableElement it ? it.getParameters() : outer.getEnclosedElements()).stream()
            .filter((inner) -> inner.getKind() != ElementKind.RECORD_COMPONENT).flatMap(ProjectSources::allIn));
    }

    List<Element> with(final Class<? extends Annotation> annotation)
    {
        return elements.stream().filter((it) -> it.getAnnotation(annotation) != null).toList();
    }

    /**
     * Returns the top-level classes in the package of a top-level or nested class. To list a package, javac takes each
     * file on its source path for a class of that name. If a file has only other classes, javac then reads the file
     * again and reports duplicates, so such a package is listed from the project's classes.
     */
    List<TypeElement> packageOf(final Element type)
    {
        final Element outer = type.getEnclosingElement();
        if (outer.getKind() != ElementKind.PACKAGE)
        {
            return packageOf(outer);
        }

        final List<TypeElement> own = topLevel.stream().filter((it) -> it.getEnclosingElement().equals(outer)).toList();
        final boolean hasNamelessFile = own.stream().filter((it) -> treeOf(it) != null)
            .map((it) -> trees.getPath(it).getCompilationUnit().getSourceFile())
            .anyMatch((file) -> own.stream().map((it) -> it.getSimpleName().toString())
            .noneMatch((name) -> file.isNameCompatible(name, JavaFileObject.Kind.SOURCE)));
        return hasNamelessFile ? own : ElementFilter.typesIn(outer.getEnclosedElements());
    }

    /** Returns the code of an element without comments and texts, or an empty text if it cannot be read. */
    String codeOf(final Element element)
    {
        final Element top = Stream.iterate(element, Element::getEnclosingElement)
            .filter((it) -> it.getEnclosingElement().getKind() == ElementKind.PACKAGE).findFirst().orElseThrow();
        if (FieldAccess.isKotlin(top))
        {
            return kotlin.of(top.toString());
        }
        return Objects.toString(treeOf(element), "").replaceAll("\\\\.", "").replaceAll("\"[^\"]*\"", "\"\"");
    }

    /** Returns the names of the annotations inside the methods of a class. They are on no element of a round. */
    Set<String> localAnnotationsOf(final TypeElement type)
    {
        final Set<String> names = new TreeSet<>();
        final Tree tree = treeOf(type);
        final String imports = tree == null ? "" : trees.getPath(type).getCompilationUnit().getImports().toString();
        new TreeScanner<Void, Boolean>()
        {
            @Override
            public Void visitBlock(final BlockTree block, final Boolean isLocal)
            {
                return super.visitBlock(block, true);
            }

            @Override
            public Void visitAnnotation(final AnnotationTree annotation, final Boolean isLocal)
            {
                final String name = annotation.getAnnotationType().toString();
                AnnotationUses.ALL.stream().filter((it) -> isLocal && (name.equals(it.getName()) ||
                    name.equals(it.getSimpleName()) &&
                    (imports.contains(it.getName() + ";") || imports.contains(it.getPackageName() + ".*"))))
                    .forEach((it) -> names.add(it.getSimpleName()));
                return null;
            }
        }.scan(tree, false);
        return names;
    }

    private Tree treeOf(final Element element)
    {
        return trees == null ? null : trees.getTree(element);
    }
}
