package io.muster.game.runner;

import io.muster.game.purchase.Purchase;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Job;
import io.muster.game.service.MatchEnd;
import io.muster.game.service.On;
import io.muster.game.service.SeasonRank;
import io.muster.game.service.Ticket;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Question;

import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A method of a service that Muster may call.
 *
 * @param label      such as {@code shop.buy}.
 * @param trigger    as in {@link CallInput}. A method for players may also be called by the backend.
 * @param name       as in {@link CallInput}.
 * @param parameters those after the call, by their names.
 */
public record ServiceMethod(String label, String trigger, String name, Map<String, Type> parameters, Method method)
{
    static final String PLAYER = "PLAYER";
    static final String BACKEND = "BACKEND";
    static final String JOB = "JOB";

    private static final Map<Hook, Class<?>> CHECKED =
        Map.of(Hook.TICKET, Ticket.class, Hook.NAME, String.class, Hook.CHAT, String.class);
    private static final Map<Hook, Class<?>> PASSED =
        Map.of(Hook.MATCH_ENDED, MatchEnd.class, Hook.SEASON_CLOSED, SeasonRank.class,
        Hook.PURCHASED, Purchase.class, Hook.REFUNDED, Purchase.class);

    /**
     * Checks a method.
     *
     * @param names of the parameters after the call.
     * @throws IllegalArgumentException if Muster cannot call the method; the message names it.
     */
    static ServiceMethod of(final String service, final Method method, final List<String> names)
    {
        final String label = service + "." + method.getName();
        final Type[] types =
            Stream.of(method.getGenericParameterTypes()).map(KotlinForms::withoutWildcards).toArray(Type[]::new);
        checkName(label);
        require(types.length > 0 && types[0] == Call.class, label, "must have a Call as its first parameter");
        require(annotationsOf(method) == 1, label, "must have only one of @Callable, @On and @Job");
        final Map<String, Type> parameters = new LinkedHashMap<>();
        IntStream.range(1, types.length).forEach((i) -> parameters.put(names.get(i - 1), types[i]));
        Stream.concat(parameters.values().stream(), Stream.of(resultOf(method)))
            .filter((type) -> type != void.class).forEach((type) -> checkType(label, type));

        final Callable callable = method.getAnnotation(Callable.class);
        final Hook hook = method.isAnnotationPresent(On.class) ? method.getAnnotation(On.class).value() : null;
        final String trigger = hook != null ? hook.name() : callable == null ? JOB :
            callable.value() == Callable.Callers.PLAYERS ? PLAYER : BACKEND;
        if (hook == Hook.ASKED)
        {
            checkAnswer(label, method);
        }
        else if (callable == null)
        {
            checkSignature(label, method, hook);
        }
        return new ServiceMethod(label, trigger, callable != null ? label : namesOf(label, method).get(0), parameters,
            Reflection.opened(method));
    }

    /** Returns the oldest name first. The store keeps a timer and a job under that name. */
    private static List<String> namesOf(final String label, final Method method)
    {
        final On on = method.getAnnotation(On.class);
        if (on != null)
        {
            return on.value() == Hook.TIMER || on.value() == Hook.ASKED ?
                Names.of(method.getParameterTypes()[1]) : List.of("");
        }
        final List<String> names = Names.of(method.getDeclaringClass(), label.substring(0, label.indexOf('.'))).stream()
            .flatMap((service) -> Names.of(method, method.getName()).stream()
            .map((it) -> Names.wordsOf(service) + "." + it)).toList();
        names.forEach(ServiceMethod::checkName);
        return names;
    }

    private static void checkName(final String label)
    {
        require(label.matches("[\\w.-]{1,48}"), label, "must have a name of at most 48 letters and digits");
    }

    /** Returns this method once for each name by which it can be called. A job must have only one timer. */
    List<ServiceMethod> underAllNames()
    {
        return trigger.equals(JOB) ? List.of(this) : namesOf(label, method).stream().distinct()
            .map((it) -> new ServiceMethod(label, trigger, it, parameters, method)).toList();
    }

    static long annotationsOf(final Method method)
    {
        return Stream.of(Callable.class, On.class, Job.class).filter(method::isAnnotationPresent).count();
    }

    private static void checkType(final String label, final Type type)
    {
        require(ConfigTypes.isValid(type), label, "cannot take or return a " + type.getTypeName() +
            "; use a boolean, int, long, float, double, String, enum, record, List, Map or Optional");
        ConfigTypes.recordsIn(type).forEach((record) -> ConfigTypes.check(label, record));
    }

    /** Returns the type of a method's result as its callers see it, which for an {@link Answer} is the answer's. */
    public static Type resultOf(final Method method)
    {
        return method.getReturnType() == Answer.class && method.isAnnotationPresent(Callable.class) ?
            argumentOf(method.getGenericReturnType()) : method.getGenericReturnType();
    }

    private static Type argumentOf(final Type generic)
    {
        final Type argument = KotlinForms.withoutWildcards(ConfigTypes.elementOf(generic));
        return argument == Void.class || argument.getTypeName().equals("kotlin.Unit") ? void.class :
            argument instanceof Class<?> plain ? MethodType.methodType(plain).unwrap().returnType() : argument;
    }

    private static void checkAnswer(final String label, final Method method)
    {
        final Optional<Type> answer = Stream.of(method.getParameterTypes()).skip(1).filter(Class::isRecord)
            .flatMap((it) -> Stream.of(it.getGenericInterfaces()))
            .filter((it) -> ConfigTypes.rawOf(it) == Question.class)
            .findFirst().map(ServiceMethod::argumentOf);
        require(method.getParameterCount() == 2 && answer.isPresent(), label,
            "must take a Call and a record that implements Question");
        require(answer.get().getTypeName().equals(KotlinForms.withoutWildcards(resultOf(method)).getTypeName()), label,
            "must return " + answer.get().getTypeName() + ", as its Question says");
    }

    /** Returns the type of the result as callers see it. */
    public Type result()
    {
        return resultOf(method);
    }

    /** Returns the value of a result, or null if the method has none. */
    public Object valueOf(final String json)
    {
        return result() == void.class ? null : JsonValues.LENIENT.valueOf(Json.parse(label, json), result(), label);
    }

    /** @param hook null for a job. */
    private static void checkSignature(final String label, final Method method, final Hook hook)
    {
        final List<Class<?>> further = List.of(method.getParameterTypes()).subList(1, method.getParameterCount());
        final Class<?> result = hook == null ? void.class : CHECKED.getOrDefault(hook, void.class);
        final Class<?> value = result != void.class ? result : hook == null ? null : PASSED.get(hook);
        final boolean fits = hook == Hook.TIMER ? further.size() == 1 && further.get(0).isRecord() :
            further.equals(value == null ? List.of() : List.of(value));
        require(fits && method.getReturnType() == result, label, "must be " + result.getSimpleName() + " " +
            method.getName() + "(Call" + (hook == Hook.TIMER ? ", a record)" :
            value == null ? ")" : ", " + value.getSimpleName() + ")"));
    }

    private static void require(final boolean condition, final String label, final String rule)
    {
        if (!condition)
        {
            throw new IllegalArgumentException("the method " + label + " " + rule);
        }
    }

    /** True for a method with {@link Callable}. */
    public boolean isCallable()
    {
        return trigger.equals(PLAYER) || trigger.equals(BACKEND);
    }

    /** True if players may call the method. */
    public boolean isForPlayers()
    {
        return trigger.equals(PLAYER);
    }

    /** Runs the method once, on this thread. */
    CallResult run(final CallInput input, final Predicate<String> isOutdated)
    {
        final boolean isAsked = trigger.equals(Hook.ASKED.name());
        final RunningCall call =
            new RunningCall(input, method.getReturnType() != void.class && !isCallable() && !isAsked);
        return call.refusing(isOutdated).run(() ->
        {
            if (isAsked)
            {
                call.escrow.receive();
            }
            final Object[] arguments = Stream.concat(Stream.of(call), Stream.of(argumentsOf(input, call))).toArray();
            final Object result = Reflection.call(
                () -> method.invoke(Reflection.constructorOf(method.getDeclaringClass()).newInstance(), arguments));
            final boolean asks = method.getReturnType() == Answer.class;
            require(asks == call.escrow.isAsking(), label, "must be @Callable, and return the result of call.ask");
            return asks || method.getReturnType() == void.class ? "null" : JsonValues.forClients(
                result, result(), method.getDeclaringClass(),
                input.trigger().equals(PLAYER) || call.escrow.answersPlayer());
        });
    }

    private Object[] argumentsOf(final CallInput input, final RunningCall call)
    {
        if (trigger.equals(Hook.TIMER.name()) || trigger.equals(Hook.ASKED.name()))
        {
            return new Object[]{ call.stored.readTimer(method.getParameterTypes()[1], input.arguments()) };
        }
        if (!isCallable())
        {
            return parameters.values().stream()
                .map((type) -> JsonValues.LENIENT.valueOf(Json.parse(name, input.arguments()), type, name)).toArray();
        }
        try
        {
            if (Json.parse("the arguments", input.arguments()) instanceof Map<?, ?> members)
            {
                return valuesOf(JsonValues.membersOf(members));
            }
            throw new IllegalArgumentException("the arguments must be an object");
        }
        catch (final IllegalArgumentException ex)
        {
            call.refuseUnless(false, "ARGUMENTS_INVALID", ex.getMessage());
            throw ex;
        }
    }

    /** Reads the arguments under any of their names, and checks their limits. */
    private Object[] valuesOf(final Map<String, Object> members)
    {
        final List<String> present = List.copyOf(parameters.keySet());
        final AnnotatedElement[] declared = method.getParameters();
        for (int i = 0; i < present.size(); i++)
        {
            final List<String> names = Names.of(declared[i + 1], present.get(i));
            final Object tree = members.get(Spellings.newestIn(members, names));
            names.forEach(members::remove);
            members.put(present.get(i), Spellings.present(tree, parameters.get(present.get(i))));
        }
        final Object[] values = JsonValues.STRICT.valuesOf(members, parameters, "");
        IntStream.range(0, values.length)
            .forEach((i) -> ValueLimits.check(values[i], declared[i + 1], method.getDeclaringClass(), present.get(i)));
        return values;
    }
}
