package io.muster.failover.sdk;

import io.muster.client.Player;
import io.muster.codecs.player.Messages;
import io.muster.codecs.player.PlainRequest;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verb {@code request}, which finds any plain message and its fields by their names. */
final class JavaRequestVerb
{
    private JavaRequestVerb()
    {
    }

    static CompletableFuture<List<Object>> run(final Player player, final String message, final String shown)
    {
        final List<String> parts = List.of(message.split(","));
        final Class<?> type = Stream.of(Messages.class.getClasses())
            .filter((it) -> it.getSimpleName().equals(parts.get(0))).findFirst().orElseThrow();
        return player.request((PlainRequest<?>)filled(type, parts.subList(1, parts.size()))).thenApply((reply) ->
            Stream.of(shown.split(",")).filter((it) -> !it.isEmpty()).flatMap((it) -> read(reply, it)).toList());
    }

    private static Object filled(final Class<?> type, final List<String> assignments)
    {
        final Object target = ReflectionSupport.newInstance(type);
        byFirstName(assignments).forEach((name, rests) ->
        {
            final Method setter = methodOf(target, name, 1);
            final Object value = setter.getGenericParameterTypes()[0] instanceof ParameterizedType list ?
                byFirstName(rests).values().stream()
                .map((entry) -> filled((Class<?>)list.getActualTypeArguments()[0], entry)).toList() :
                parsed(setter.getParameterTypes()[0], rests.get(0));
            ReflectionSupport.invokeMethod(setter, target, value);
        });
        return target;
    }

    private static TreeMap<String, List<String>> byFirstName(final List<String> assignments)
    {
        return assignments.stream().map((it) -> it.split("[.=]", 2)).collect(Collectors.groupingBy(
            (it) -> it[0], TreeMap::new, Collectors.mapping((it) -> it[1], Collectors.toList())));
    }

    private static Object parsed(final Class<?> type, final String text)
    {
        return switch (type.getSimpleName())
        {
            case "String" -> text;
            case "byte[]" -> text.getBytes(StandardCharsets.UTF_8);
            case "boolean" -> Boolean.valueOf(text);
            case "int" -> Integer.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "double" -> Double.valueOf(text);
            default -> Stream.of(type.getEnumConstants()).filter((it) -> it.toString().equals(text)).findFirst()
                .orElseThrow();
        };
    }

    private static Stream<Object> read(final Object source, final String path)
    {
        final String[] names = path.split("\\.", 2);
        final Object value = ReflectionSupport.invokeMethod(methodOf(source, names[0], 0), source);
        return value instanceof List<?> entries ? entries.stream().flatMap((it) -> read(it, names[1])) :
            Stream.of(value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value);
    }

    private static Method methodOf(final Object target, final String name, final int parameters)
    {
        return Stream.of(target.getClass().getMethods())
            .filter((it) -> it.getName().equals(name) && it.getParameterCount() == parameters).findFirst()
            .orElseThrow(() -> new IllegalStateException("no field " + name));
    }
}
