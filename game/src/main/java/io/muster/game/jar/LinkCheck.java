package io.muster.game.jar;

import io.muster.game.jar.ClassFile.Member;
import io.muster.game.jar.ClassFile.Reference;
import io.muster.game.old.InstanceRules;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Checks that the classes of a jar fit the API of this build. The JVM links a call when it is first made, so a game
 * that was built against another version would otherwise fail in the middle of play.
 * <p>
 * The check reads class files and loads no class. It ignores the jar's use of other libraries, which may be absent on
 * purpose.
 */
final class LinkCheck
{
    private static final Pattern API = Pattern.compile("io/muster/(game|codecs)/.*");

    /** A jar may contain its dependencies. The class loader uses the classes of this build instead of such copies. */
    private static final Pattern NOT_OF_THE_GAME = Pattern.compile("(META-INF|io/muster/(game|codecs|node))/.*");

    private static final Pattern TYPE = Pattern.compile("(\\[*)(?:L([^;]+);|(.))");
    private static final String PRIMITIVE_CODES = "BCDFIJSZV";
    private static final List<String> PRIMITIVES =
        List.of("byte", "char", "double", "float", "int", "long", "short", "boolean", "void");
    private static final int PROBLEMS_SHOWN_MAX = 10;

    /** The methods of a game in release 0.1, with their successors. Such a game links, but would miss these calls. */
    private static final Map<Member, Member> NEVER_CALLED = Map.of(
        new Member("joinAttempt", "(ILjava/lang/String;)Z"), new Member("joinAttempt", "(ILio/muster/game/Player;)Z"),
        new Member("join", "(ILjava/lang/String;)V"), new Member("join", "(ILio/muster/game/Player;)V"),
        new Member("leave", "(ILio/muster/codecs/SeatReason;)V"),
        new Member("leave", "(ILio/muster/game/Player;Lio/muster/game/LeaveReason;)V"));
    private static final String GAME = "io/muster/game/Game";

    private final ClassLoader loader;
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private LinkCheck(final ClassLoader loader)
    {
        this.loader = loader;
    }

    /**
     * @param jar    the name for messages.
     * @param file   the jar or its copy.
     * @param loader finds the classes of the file and of the API.
     * @throws CodedException GAME_JAR_UNUSABLE, with the names of the classes, methods and fields that do not fit.
     *                        Its cause is then an {@link IncompatibleClassChangeError}.
     */
    static void check(final String jar, final File file, final ClassLoader loader)
    {
        final LinkCheck check = new LinkCheck(loader);
        try (ZipFile zip = new ZipFile(file))
        {
            zip.stream().map(ZipEntry::getName)
                .filter((name) -> name.endsWith(".class") && !NOT_OF_THE_GAME.matcher(name).matches())
                .flatMap((name) -> check.read(name.substring(0, name.lastIndexOf('.'))).stream())
                .filter(check::usesApi).forEach(check::check);
        }
        catch (final IOException | UncheckedIOException ex)
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " cannot be used: " + ex, ex);
        }
        if (!check.problems.isEmpty())
        {
            throw ErrorCode.GAME_JAR_UNUSABLE.exception(jar + " does not fit the game API of this version: " +
                check.problems.stream().limit(PROBLEMS_SHOWN_MAX).collect(Collectors.joining("; ")) +
                ". Build the game against this version", new IncompatibleClassChangeError());
        }
    }

    /** Most classes of a jar with libraries do not, and are neither checked nor kept in memory. */
    private boolean usesApi(final ClassFile file)
    {
        return file.classes().stream().anyMatch(LinkCheck::isApi) || file.supertypes().stream()
            .flatMap((name) -> hierarchy(name).orElse(List.of()).stream()).anyMatch((type) -> isApi(type.name()));
    }

    private void check(final ClassFile file)
    {
        for (final Reference reference : file.references())
        {
            if (isMissing(reference))
            {
                problems.add(text(file.name()) + " uses the missing " + text(reference.owner(), reference.member()));
            }
        }
        file.classes().stream().filter((name) -> isApi(name) && find(name).isEmpty())
            .forEach((name) -> problems.add(text(file.name()) + " uses the missing class " + text(name)));
        if (!Modifier.isAbstract(file.access()))
        {
            hierarchy(file.name()).ifPresent((types) -> checkAbstractMethods(file, types));
            hierarchy(file.name()).filter((types) -> types.stream().anyMatch((type) -> type.name().equals(GAME)))
                .ifPresent((types) -> checkFormerMethods(file, types));
        }
    }

    /** True also for a member that a class of the game inherited from another version of the API. */
    private boolean isMissing(final Reference reference)
    {
        final Member member = reference.member();
        return hierarchy(InstanceRules.ownerOf(reference.owner(), member.name(), member.descriptor()))
            .map((types) -> types.stream().anyMatch((type) -> isApi(type.name())) &&
                types.stream().noneMatch((type) -> provides(type, member)))
            .orElseGet(() -> isApi(reference.owner()));
    }

    private static boolean provides(final ClassFile type, final Member member)
    {
        final Integer access = type.members().get(member);
        return access != null && (!isApi(type.name()) || Modifier.isPublic(access) || Modifier.isProtected(access));
    }

    private void checkAbstractMethods(final ClassFile file, final List<ClassFile> types)
    {
        types.stream().filter((type) -> isApi(type.name())).forEach((type) -> type.members().forEach((method, access) ->
        {
            if (Modifier.isAbstract(access) && types.stream().map((it) -> it.members().get(method))
                .allMatch((it) -> it == null || Modifier.isAbstract(it)))
            {
                problems.add(text(file.name()) + " does not implement " + text(type.name(), method));
            }
        }));
    }

    private void checkFormerMethods(final ClassFile file, final List<ClassFile> types)
    {
        NEVER_CALLED.forEach((former, present) ->
        {
            if (types.stream().anyMatch((type) -> Modifier.isPublic(type.members().getOrDefault(former, 0))) &&
                types.stream().noneMatch((type) -> !type.name().equals(GAME) && type.members().containsKey(present)))
            {
                problems.add(text(file.name(), former) + " is never called: implement " + text(GAME, present));
            }
        });
    }

    /** Returns a class and all its supertypes; empty if one of them is missing. */
    private Optional<List<ClassFile>> hierarchy(final String name)
    {
        final List<String> names = new ArrayList<>(List.of(name));
        final List<ClassFile> types = new ArrayList<>();
        for (int i = 0; i < names.size(); i++)
        {
            final Optional<ClassFile> type = find(names.get(i));
            if (type.isEmpty())
            {
                return Optional.empty();
            }
            types.add(type.get());
            type.get().supertypes().stream().filter((it) -> !names.contains(it)).forEach(names::add);
        }
        return Optional.of(types);
    }

    private Optional<ClassFile> find(final String name)
    {
        return files.computeIfAbsent(name, this::read);
    }

    private Optional<ClassFile> read(final String name)
    {
        try (InputStream in = loader.getResourceAsStream(name + ".class"))
        {
            return in == null ? Optional.empty() : Optional.of(ClassFile.read(in));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(name + ".class cannot be read", ex);
        }
    }

    private static boolean isApi(final String name)
    {
        return API.matcher(name).matches();
    }

    private static String text(final String className)
    {
        return className.replace('/', '.');
    }

    /** Returns a member as Java declares it, such as {@code void io.muster.game.Stage.release(int)}. */
    private static String text(final String owner, final Member member)
    {
        final int end = member.descriptor().indexOf(')');
        final String parameters = end < 0 ? "" : "(" + types(member.descriptor().substring(1, end)) + ")";
        return member.name().equals("<init>") ? "constructor " + text(owner) + parameters :
            types(member.descriptor().substring(end + 1)) + " " + text(owner) + "." + member.name() + parameters;
    }

    private static String types(final String descriptors)
    {
        return TYPE.matcher(descriptors).results()
            .map((type) -> (type.group(2) == null ? PRIMITIVES.get(PRIMITIVE_CODES.indexOf(type.group(3))) :
                text(type.group(2))) + "[]".repeat(type.group(1).length()))
            .collect(Collectors.joining(", "));
    }
}
