package io.muster.build;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/**
 * Checks which modules and packages may depend on each other. Change a rule in a commit of its own, with the reason.
 */
final class Architecture
{
    private static final String ENGINE = "io.muster.master.engine..";
    /** Every module may use the reader of JSON. It is in game-api, which can depend on no other module. */
    private static final String JSON = "io.muster.game.json";

    /** World nodes and rehearsals refuse by the same code. */
    private static final String[] GAME_API = {
        "io.muster.game", "io.muster.game.runner", "io.muster.game.service", "io.muster.game.shared",
        "io.muster.game.web", "io.muster.game.purchase", "io.muster.game.old" };
    private static final String LIMITS = "io.muster.game.limit";

    /**
     * A row of the table of modules in ARCHITECTURE.md: a module, its purpose, and the modules that it may use. The
     * packages of {@code failover-tests} begin with the first half of the module's name, and so do those of {@code
     * game-api}: for the author of a game, both modules of {@code io.muster.game} are one.
     */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z]+)(?:-[a-z]+)?` \\|[^|]*\\|([^|]*)\\|$");

    /** Services use these annotations too, but their package is released. They depend on nothing. */
    private static final DescribedPredicate<JavaClass> VALUE_LIMITS =
        describe("@Range and @Max", (type) -> type.getName().matches("io\\.muster\\.game\\.typed\\.(Range|Max)"));

    /** The rehearsals are above the packages that their released names put them in. */
    private static final Pattern RELEASED_PLACE = Pattern.compile("io\\.muster\\.game\\.\\w*(Rehears).*");

    /** The generated codecs are slow to import, and use only each other and Agrona. */
    private static final Pattern GENERATED =
        Pattern.compile(".*/io/muster/codecs/(samples/)?[\\w$]+(En|De)coder\\.class");
    private static final Pattern SYSTEM_ALLOWED = Pattern.compile("arraycopy|lineSeparator");
    private static final Pattern ITERATION = Pattern.compile(
        "values|keySet|entrySet|.*[iI]terator|.*[fF]orEach.*|removeIf.*|replaceAll|.*[sS]tream|toArray|toString");

    private final JavaClasses all;
    private final Map<JavaClass, List<Dependency>> usesByTarget;
    private final Map<String, List<String>> mayUse = new LinkedHashMap<>();

    Architecture(final SourceTree tree)
    {
        all = new ClassFileImporter().withImportOption((file) -> !file.matches(GENERATED)).importPaths(tree.classes());
        usesByTarget = all.stream().flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
            .collect(Collectors.groupingBy(Dependency::getTargetClass));
        ROW.matcher(SourceTree.text(tree.root().resolve("ARCHITECTURE.md"))).results().forEach((row) ->
            mayUse.merge(row.group(1), Pattern.compile("[a-z-]+").matcher(row.group(2)).results()
                .map((word) -> word.group()).toList(),
                (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
    }

    /** Modules depend on each other only as the table in ARCHITECTURE.md allows. */
    List<String> forbiddenModuleDependencies()
    {
        final List<String> errors = new ArrayList<>();
        mayUse.forEach((module, used) ->
        {
            final String[] packages = Stream.concat(Stream.of(module), used.stream())
                .map((name) -> name.equals("all") ? "io.muster.." : "io.muster." + name.replaceFirst("-.*", "") + "..")
                .toArray(String[]::new);
            final List<JavaClass> own = all.that(resideInAPackage("io.muster." + module + "..")).stream().toList();
            dependencies(Set.copyOf(own)::contains,
                resideInAPackage("io.muster..").and(not(resideInAnyPackage(packages)))
                .and(not(resideInAnyPackage(JSON, LIMITS))))
                .forEach(errors::add);
        });
        all.stream()
            .filter((type) -> !mayUse.containsKey(type.getPackageName().replaceAll("io\\.muster\\.(\\w+).*", "$1")))
            .map((type) -> type.getName() + " belongs to no module of the table in ARCHITECTURE.md")
            .forEach(errors::add);
        return errors;
    }

    /** Some libraries may be used only by certain modules. */
    List<String> misplacedLibraries()
    {
        return Stream.of(
            only("io.netty..", "session", "world.web", "server.page", "benchmarks.play"),
            only("com.typesafe.config..", "node"),
            only("com.sun.net.httpserver..", "benchmarks.calls", "benchmarks.play"),
            only("picocli..", "console", "benchmarks", "failover"),
            only("org.jline..", "console.replay"),
            only("io.vertx..", "admin", "server.page", "game.engine"),
            only("org.yaml.snakeyaml..", "admin"),
            only("uk.co.real_logic.."),
            only("redis.clients..", "benchmarks"),
            only("java.sql..", "world", "replay", "benchmarks", "failover"),
            only("com.zaxxer..", "world"),
            only("com.couchbase..", "world"),
            only("software.amazon..", "world", "replay.backup"),
            only("org.shredzone..", "server.acme"),
            only("com.nimbusds..", "world"),
            only("org.bouncycastle..", "world", "node.tls"),
            only("io.aeron..",
                "node", "master", "session", "game", "match", "world", "benchmarks", "replay", "console.replay",
                "failover"),
            only("io.aeron.archive..", "master", "benchmarks", "replay", "failover"),
            // Windows has no modes.
            violations(noClasses().that().resideOutsideOfPackages("io.muster.node.platform", "io.muster.benchmarks..")
                .should().dependOnClassesThat().haveNameMatching("java\\.nio\\.file\\.attribute\\.Posix.*")).stream())
            .flatMap((errors) -> errors).toList();
    }

    /** The engine must be deterministic: time and randomness come from the log, and records are visited by slot. */
    List<String> nondeterminism()
    {
        return Stream.of(
            classes().that().resideInAPackage(ENGINE).should().onlyDependOnClassesThat(
                resideInAnyPackage(ENGINE, "io.muster.codecs..", "org.agrona", "org.agrona.collections",
                    "org.agrona.concurrent", "java.lang", "java.lang.invoke", "java.lang.runtime", "java.nio",
                    "java.nio.charset", "java.util", "java.util.function", "java.util.stream")
                    .or(describe("arrays", JavaClass::isArray))),
            noClasses().that().resideInAPackage(ENGINE).should().dependOnClassesThat().haveNameMatching(
                "java\\.lang\\.(Thread.*|Runtime|Process.*|InheritableThreadLocal|StackWalker)|" +
                "java\\.util\\.(\\w*Random|UUID|Date|Timer.*|Calendar|(\\w*Hash(Map|Set)))|" +
                "org\\.agrona\\.concurrent\\.(?!UnsafeBuffer).*"),
            noClasses().that().resideInAPackage(ENGINE).should().accessTargetWhere(clockOrChance()),
            noClasses().that().resideInAPackage(ENGINE).should().accessTargetWhere(mapIteration()))
            .flatMap((rule) -> violations(rule).stream()).toList();
    }

    /** A game can be written and tested with Agrona as its only dependency. */
    List<String> gameServerDependencies()
    {
        return Stream.of(
            classes().that().resideInAnyPackage(GAME_API)
                .should().onlyDependOnClassesThat(resideInAnyPackage(GAME_API)
                    .or(resideInAnyPackage(JSON, LIMITS, "io.muster.game.spi", "org.agrona..", "java.."))
                    .or(describe("arrays", JavaClass::isArray)).or(VALUE_LIMITS)),
            noClasses().that().resideInAPackage("io.muster.game.samples..")
                .should().dependOnClassesThat(resideInAnyPackage("io.aeron..", "io.muster.node..")))
            .flatMap((rule) -> violations(rule).stream()).toList();
    }

    /** Packages have no cyclic dependencies. The root package of a module is no exception. */
    List<String> packageCycles()
    {
        return violations(slices().assignedFrom(new Packages()).should().beFreeOfCycles()
            .ignoreDependency(resideInAPackage("io.muster.game.runner"), VALUE_LIMITS));
    }

    private static final class Packages implements SliceAssignment
    {
        @Override
        public SliceIdentifier getIdentifierOf(final JavaClass type)
        {
            final Matcher apart = RELEASED_PLACE.matcher(type.getBaseComponentType().getName());
            return type.getPackageName().startsWith("io.muster.") ?
                SliceIdentifier.of(apart.matches() ? apart.group(1) : type.getPackageName()) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription()
        {
            return "packages";
        }
    }

    private Stream<String> only(final String library, final String... modules)
    {
        final String[] packages = Stream.of(modules).map((name) -> "io.muster." + name + "..").toArray(String[]::new);
        return dependencies(resideOutsideOfPackages(packages), resideInAPackage(library));
    }

    /** Tests each used class once. A rule of ArchUnit would test the class, and write a sentence, for each use. */
    private Stream<String> dependencies(final Predicate<JavaClass> from, final Predicate<JavaClass> to)
    {
        return usesByTarget.entrySet().stream().filter((uses) -> to.test(uses.getKey()))
            .flatMap((uses) -> uses.getValue().stream()).filter((use) -> from.test(use.getOriginClass()))
            .map(Dependency::getDescription).sorted();
    }

    private List<String> violations(final ArchRule rule)
    {
        return rule.allowEmptyShould(true).evaluate(all).getFailureReport().getDetails();
    }

    private static DescribedPredicate<JavaAccess<?>> clockOrChance()
    {
        return describe("of a clock, of randomness or of an address", (access) ->
        {
            final String owner = access.getTargetOwner().getName();
            final String name = access.getTarget().getName();
            return owner.equals("java.lang.System") && !SYSTEM_ALLOWED.matcher(name).matches() ||
                owner.equals("java.lang.Math") && name.equals("random") ||
                owner.equals("java.lang.Object") && name.equals("hashCode");
        });
    }

    private static DescribedPredicate<JavaAccess<?>> mapIteration()
    {
        return describe("of the iteration order of a map or set", (access) ->
            access.getTargetOwner().getPackageName().equals("org.agrona.collections") &&
            access.getTargetOwner().getSimpleName().matches(".*(Map|Set|Cache).*") &&
            ITERATION.matcher(access.getTarget().getName()).matches());
    }
}
