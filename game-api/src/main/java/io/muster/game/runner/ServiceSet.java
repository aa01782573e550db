package io.muster.game.runner;

import io.muster.game.Config;
import io.muster.game.Saved;
import io.muster.game.limit.CallRules;
import io.muster.game.old.OldJarRule;
import io.muster.game.service.Hook;
import io.muster.game.service.Notice;
import io.muster.game.service.Service;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The services of one jar. Immutable, and any thread may run a call. */
public final class ServiceSet
{
    /**
     * The file of a jar that the compiler writes. Each line is a class with {@code @Service}, {@code @Notice} or
     * {@code @Config}; or a class, a method and the names of its parameters, separated by spaces.
     */
    public static final String INDEX = "META-INF/muster/services";

    /** A jar without services. */
    public static final ServiceSet NONE = new ServiceSet(List.of(), Map.of());

    private static final int METHODS_MAX = 256;

    /** By trigger and name. The methods for players are under the trigger of the backend. */
    private final Map<String, ServiceMethod> methods = new TreeMap<>();
    private final List<Class<?>> classes;

    private ServiceSet(final List<Class<?>> classes, final Map<String, List<String>> parameterNames)
    {
        this.classes = classes;
        for (final Class<?> type : with(Service.class))
        {
            final String service = nameOf(type);
            Reflection.constructorOf(type);
            Stream.of(type.getDeclaredMethods()).filter((it) -> ServiceMethod.annotationsOf(it) > 0)
                .map((it) -> ServiceMethod.of(service, it, namesOf(it, parameterNames)))
                .forEach((method) -> method.underAllNames().forEach((it) -> add(it.name(), method)));
        }
        with(Notice.class).forEach((record) -> ConfigTypes.check("@Notice", record));
        with(Saved.class).forEach(SavedDocuments::collectionOf);
    }

    /** Returns the services of some classes, for a test. */
    public static ServiceSet of(final Class<?>... services)
    {
        return new ServiceSet(List.of(services), parameterNamesIn(Stream.of(services).map(Class::getClassLoader)
            .distinct().flatMap((it) -> JarIndex.linesOf(it, INDEX).stream()).toList()));
    }

    /**
     * Loads the services of a jar.
     *
     * @param index the lines of {@link #INDEX}.
     * @throws IllegalArgumentException if a service or its balance data is not valid.
     */
    public static ServiceSet load(final ClassLoader loader, final List<String> index)
    {
        final List<Class<?>> classes = index.stream().filter((line) -> !line.contains(" "))
            .<Class<?>>map((line) -> (Class<?>)Reflection.call(() -> Class.forName(line, true, loader))).toList();
        final ServiceSet services = new ServiceSet(classes, parameterNamesIn(index));
        ConfigFiles.check(services.with(Config.class));
        return services;
    }

    private static Map<String, List<String>> parameterNamesIn(final List<String> index)
    {
        final Map<String, List<String>> names = new HashMap<>();
        index.stream().map((line) -> List.of(line.split(" "))).filter((words) -> words.size() > 1)
            .forEach((words) -> names.put(words.get(0) + " " + words.get(1), words.subList(2, words.size())));
        return names;
    }

    private static String nameOf(final Class<?> service)
    {
        final String given = service.getAnnotation(Service.class).value();
        final String name = given.isEmpty() ? Names.wordsOf(service.getSimpleName()) : given;
        if (!name.matches("[a-z][a-z0-9-]{0,15}"))
        {
            throw new IllegalArgumentException(
                service.getName() + " needs a name of 1 to 16 of a-z 0-9 - in its @Service, not '" + name + "'");
        }
        return name;
    }

    private static List<String> namesOf(final Method method, final Map<String, List<String>> parameterNames)
    {
        final List<String> listed = parameterNames.get(method.getDeclaringClass().getName() + " " + method.getName());
        return listed != null && listed.size() == method.getParameterCount() - 1 ? listed :
            Stream.of(method.getParameters()).skip(1).map(Parameter::getName).toList();
    }

    private void add(final String name, final ServiceMethod method)
    {
        final ServiceMethod other = methods.put(keyOf(method.trigger(), name), method);
        if (other != null || methods.size() > METHODS_MAX)
        {
            throw new IllegalArgumentException(other == null ? "a jar has at most " + METHODS_MAX + " such methods" :
                "the methods " + other.label() + " and " + method.label() + " are both for " +
                (method.isCallable() ? "one name" : (method.trigger() + " " + method.name()).strip()));
        }
    }

    private static String keyOf(final String trigger, final String name)
    {
        return (trigger.equals(ServiceMethod.PLAYER) ? ServiceMethod.BACKEND : trigger) + " " + name;
    }

    /** Returns the classes with an annotation. */
    public List<Class<?>> with(final Class<? extends Annotation> annotation)
    {
        return classes.stream().filter((it) -> it.isAnnotationPresent(annotation)).toList();
    }

    /** Returns all methods, in the order of their triggers and names. */
    public List<ServiceMethod> methods()
    {
        return methods.values().stream().distinct().toList();
    }

    /** Returns each method once for each of its present and former names. */
    public List<ServiceMethod> offered()
    {
        return methods().stream().flatMap((it) -> it.underAllNames().stream())
            .sorted(Comparator.comparing((it) -> keyOf(it.trigger(), it.name()))).toList();
    }

    /** Returns the method for a trigger and a name, or null. It may be one that players must not call. */
    public ServiceMethod find(final String trigger, final String name)
    {
        return methods.get(keyOf(trigger, name));
    }

    /** Runs a call once, on this thread. */
    public CallResult run(final CallInput input)
    {
        return run(input, (name) -> false);
    }

    /** @param isOutdated true for the name of balance data of which the caller has seen other contents. */
    public CallResult run(final CallInput input, final Predicate<String> isOutdated)
    {
        final ServiceMethod method = find(input.trigger(), input.name());
        if (method == null || input.trigger().equals(ServiceMethod.PLAYER) && !method.isForPlayers())
        {
            return new CallResult(method == null ? "METHOD_UNKNOWN" : "METHOD_FORBIDDEN", "", List.of(), null);
        }
        final Class<?> service = method.method().getDeclaringClass();
        final CallResult result =
            ContextLoaders.call(service.getClassLoader(), () -> method.run(input, isOutdated));
        if (CallRules.isMisfit(result.code()) && input.trigger().equals(Hook.ACCOUNT_CREATED.name()) &&
            !OldJarRule.IGNORED_WELCOME.holdsFor(service))
        {
            // Unlike a misfit, a failure holds up the calls of the account.
            final String cause = result.code() + " in " + method.label() + ": " + result.text();
            return new CallResult("CALL_FAILED", cause, result.effects(), new IllegalStateException(cause));
        }
        return checkTimers(result);
    }

    /** Returns a result, or a failure if it has a timer, a question or a purchase that no method takes. */
    public CallResult checkTimers(final CallResult result)
    {
        for (final CallEffect effect : result.effects())
        {
            final Hook hook = switch (effect.kind())
            {
                case SCHEDULE, SEND, CREATE, VISIT, REQUEST -> Hook.TIMER;
                case ASK -> Hook.ASKED;
                case REDEEM -> Hook.PURCHASED;
                default -> null;
            };
            final String record = hook == null || hook == Hook.PURCHASED ? "" : effect.text().split(" ", 2)[0];
            if (hook != null && find(hook.name(), record) == null)
            {
                return new CallResult("CALL_FAILED", "", List.of(), new IllegalStateException(
                    "no method with @On(Hook." + hook + ") takes a " + (record.isEmpty() ? "Purchase" : record)));
            }
        }
        return result;
    }
}
