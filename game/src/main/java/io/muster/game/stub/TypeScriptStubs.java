package io.muster.game.stub;

import io.muster.game.runner.Names;
import io.muster.game.runner.ServiceMethod;

import java.lang.reflect.Type;
import java.util.stream.Collectors;

/** The services as a module of TypeScript. */
record TypeScriptStubs(ServiceStubs all)
{
    /** Words that Java allows as the name of a parameter, and a module of JavaScript does not. */
    private static final String RESERVED =
        "arguments|await|call|debugger|delete|eval|export|function|in|let|typeof|var|with|yield";

    String source()
    {
        final StringBuilder text = new StringBuilder("// " + ServiceStubs.HEADING + "\n\n" +
            "import type { Caller } from '@muster/client';\n");
        all.names.forEach((type, name) -> text.append(type.isEnum() ? "\nexport type " + name + " = '" +
            String.join("' | '", ServiceStubs.constantsOf(type)) + "';\n" : "\nexport interface " + name + " {\n" +
            ServiceStubs.join(ServiceStubs.fieldsOf(type), "", (field, it) -> "    readonly " + field +
            (all.kindOf(it).equals("Optional") ? "?: " : ": ") + typeOf(it) + ";\n") + "}\n"));
        text.append("\nexport interface Notices {\n");
        all.notices.forEach((it) -> text.append("    " + Names.of(it).get(0) + ": " + all.names.get(it) + ";\n"));
        text.append("}\n");
        all.services.forEach((name, methods) -> text.append("\nexport const " + ServiceStubs.pascalOf(name) +
            " = (call: Caller) => ({\n" + methods.stream().map(this::functionOf)
                .collect(Collectors.joining()) + "});\n"));
        return text.toString();
    }

    /** The SDK has the ids of accounts as texts, so a long may be passed as one. */
    private String functionOf(final ServiceMethod method)
    {
        final String values = ServiceStubs.join(
            method.parameters(), ", ", (name, type) -> name.matches(RESERVED) ? name + ": " + name + "_" : name);
        // Without the brackets, this key would set the prototype of the object.
        final String key = method.method().getName().replaceFirst("^__proto__$", "['$0']");
        return "    " + key + ": (" + ServiceStubs.join(method.parameters(), ", ", (name, type) ->
            name + (name.matches(RESERVED) ? "_: " : ": ") + typeOf(type)) +
            ") => call<" + typeOf(method.result()) + ">('" + method.label() + "'" +
            (values.isEmpty() ? "" : ", { " + values + " }") + "),\n";
    }

    private String typeOf(final Type type)
    {
        return switch (all.kindOf(type))
        {
            case "" -> all.names.get(type);
            case "void", "boolean" -> all.kindOf(type);
            case "long" -> "number | string";
            case "String" -> "string";
            case "Optional" -> typeOf(ServiceStubs.argumentOf(type, 0)) + " | null";
            case "List" -> "ReadonlyArray<" + typeOf(ServiceStubs.argumentOf(type, 0)) + ">";
            case "Map" -> "Partial<Record<" + typeOf(ServiceStubs.argumentOf(type, 0)) + ", " +
                typeOf(ServiceStubs.argumentOf(type, 1)) + ">>";
            default -> "number";
        };
    }
}
