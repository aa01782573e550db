package io.muster.game.stub;

import io.muster.game.runner.ServiceMethod;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The services as the class {@code games.Services}, for the SDK for Java. */
record JavaStubs(ServiceStubs all)
{
    private static final String FILE = """
        // %s
        package games;

        import io.muster.client.service.PlayerServices;

        import java.util.*;
        import java.util.concurrent.CompletableFuture;

        public final class Services
        {
        %s}
        """;
    private static final String METHOD = """
            public CompletableFuture<%s> %s(%s)
            {
                record Arguments_(%3$s) { }
                record Result_(%s) { }
                return services_.call("%s", new Arguments_(%s), Result_.class).thenApply(%s);
            }
        """;

    String source()
    {
        final List<String> members = new ArrayList<>();
        all.names.forEach((type, name) -> members.add(type.isEnum() ?
            "public enum " + name + " { " + String.join(", ", ServiceStubs.constantsOf(type)) + " }\n" :
            "public record " + name + "(" + declarationsOf(ServiceStubs.fieldsOf(type)) + ") { }\n"));
        all.services.forEach((name, methods) -> members.add(
            "public record " + ServiceStubs.pascalOf(name) + "Service(PlayerServices services_)\n{\n" +
            methods.stream().map(this::methodOf).collect(Collectors.joining("\n")) + "}\n"));
        return String.format(Locale.ROOT, FILE, ServiceStubs.HEADING, String.join("\n", members).indent(4))
            .replaceAll("(?m) +$", "");
    }

    private String methodOf(final ServiceMethod method)
    {
        final Type result = method.result();
        return String.format(Locale.ROOT, METHOD, typeOf(result, true), method.method().getName(),
            declarationsOf(method.parameters()), result == void.class ? "" : typeOf(result, true) + " value",
            method.label(), String.join(", ", method.parameters().keySet()),
            result == void.class ? "(none_) -> null" : "Result_::value");
    }

    private String declarationsOf(final Map<String, Type> members)
    {
        return ServiceStubs.join(members, ", ", (name, type) -> typeOf(type, false) + " " + name);
    }

    private String typeOf(final Type type, final boolean isBoxed)
    {
        if (type instanceof ParameterizedType generic)
        {
            return Stream.of(generic.getActualTypeArguments()).map((it) -> typeOf(it, true))
                .collect(Collectors.joining(", ", all.kindOf(type) + "<", ">"));
        }
        return all.names.getOrDefault(type,
            (isBoxed ? MethodType.methodType((Class<?>)type).wrap().returnType() : (Class<?>)type).getSimpleName());
    }
}
