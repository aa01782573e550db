package io.muster.game.stub;

import io.muster.game.jar.GdScriptNames;
import io.muster.game.runner.Names;
import io.muster.game.runner.ServiceMethod;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

import static io.muster.game.jar.GdScriptNames.asElement;
import static io.muster.game.stub.ServiceStubs.argumentOf;

/** The services as a script for Godot, with an inner class for each service, record and enum. */
final class GdScriptStubs
{
    private static final String HEAD = """
        # %s
        extends RefCounted

        %s

        ## Returns the record of a notice, or null for a type of a later version.
        static func read(notice: Dictionary) -> MusterRoom.Record:
        \tvar type: GDScript = {%s}.get(notice.type)
        \treturn MusterClient.Services.Stub._value_of(notice.value, type) if type else null
        """;

    /** A waiting function ends with its object, so it keeps a reference. */
    private static final String METHOD = """

        \t## Gives %s.
        \tfunc %s(%s) -> MusterResult:
        \t\tvar _kept := self
        \t\treturn await _call("%s", {%s}, %s)
        """;

    private final ServiceStubs all;
    private final GdScriptNames scope = new GdScriptNames();
    private final Map<Type, String> classes = new HashMap<>();

    GdScriptStubs(final ServiceStubs all)
    {
        this.all = all;
        all.names.forEach((type, name) -> classes.put(type, scope.type(name)));
    }

    String source()
    {
        final StringBuilder text = new StringBuilder(String.format(Locale.ROOT, HEAD, ServiceStubs.HEADING,
            GdScriptNames.IGNORED_WARNINGS, String.join(", ",
            all.notices.stream().map((it) -> "\"" + Names.of(it).get(0) + "\": " + classes.get(it)).toList())));
        all.services.forEach((name, methods) ->
        {
            final GdScriptNames members = new GdScriptNames();
            text.append("\n\nclass " + scope.type(ServiceStubs.pascalOf(name) + "Service"))
                .append(" extends MusterClient.Services.Stub:");
            methods.forEach((it) -> text.append(methodOf(it, members.member(it.method().getName()))));
        });
        all.names.keySet().forEach((type) -> text.append(classOf(type)));
        return text.toString();
    }

    private String classOf(final Class<?> type)
    {
        return type.isEnum() ? GdScriptNames.enumOf(classes.get(type), ServiceStubs.constantsOf(type)) :
            GdScriptNames.recordOf(classes.get(type), ServiceStubs.fieldsOf(type).entrySet().stream()
            .map((it) -> new GdScriptNames.Property(it.getKey(), typeOf(it.getValue()), descriptorOf(it.getValue())))
            .toList());
    }

    private String methodOf(final ServiceMethod method, final String name)
    {
        final GdScriptNames names = new GdScriptNames();
        final Map<String, String> locals = new HashMap<>();
        method.parameters().keySet().forEach((it) -> locals.put(it, names.member(it)));
        final Type result = method.result();
        return String.format(Locale.ROOT, METHOD, "[code]" + typeOf(result) + "[/code]", name,
            ServiceStubs.join(method.parameters(), ", ", (it, type) -> locals.get(it) + ": " + typeOf(type)),
            method.label(),
            ServiceStubs.join(method.parameters(), ", ", (it, type) -> "\"" + it + "\": " + locals.get(it)),
            descriptorOf(result));
    }

    private String typeOf(final Type type)
    {
        return switch (all.kindOf(type))
        {
            case "" -> ((Class<?>)type).isEnum() ? "String" : classes.get(type);
            case "void" -> "null";
            case "boolean" -> "bool";
            case "String" -> "String";
            case "float", "double" -> "float";
            case "Optional" -> "Variant";
            case "List" -> "Array[" + asElement(typeOf(argumentOf(type, 0))) + "]";
            case "Map" ->
                "Dictionary[" + typeOf(argumentOf(type, 0)) + ", " + asElement(typeOf(argumentOf(type, 1))) + "]";
            default -> "int";
        };
    }

    /** Returns a type in the form that services/stub.gd of the add-on describes. */
    private String descriptorOf(final Type type)
    {
        return switch (all.kindOf(type))
        {
            case "" -> ((Class<?>)type).isEnum() ? "TYPE_STRING" : classes.get(type);
            case "void" -> "TYPE_NIL";
            case "Optional" -> "[TYPE_NIL, " + descriptorOf(argumentOf(type, 0)) + "]";
            case "List" -> "[TYPE_ARRAY, " + descriptorOf(argumentOf(type, 0)) + "]";
            case "Map" -> "[TYPE_DICTIONARY, " + descriptorOf(argumentOf(type, 0)) + ", " +
                descriptorOf(argumentOf(type, 1)) + "]";
            default -> "TYPE_" + typeOf(type).toUpperCase(Locale.ROOT);
        };
    }
}
