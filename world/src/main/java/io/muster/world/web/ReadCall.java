package io.muster.world.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An operation of the contract with its checked parameters and their defaults. Equal calls have equal results. */
record ReadCall(String operation, Map<String, String> parameters)
{
    /** Returns a parameter, or an empty text. */
    String text(final String name)
    {
        return parameters.getOrDefault(name, "");
    }

    /** Returns a numeric parameter, or 0. */
    long number(final String name)
    {
        return parameters.containsKey(name) ? Long.parseLong(parameters.get(name)) : 0;
    }

    int limit()
    {
        return (int)number("limit");
    }

    /** Returns the cursor, or an empty text. @param form a regular expression for the cursors of this operation. */
    String cursor(final String form)
    {
        if (parameters.containsKey("cursor") && !text("cursor").matches(form))
        {
            throw ErrorCode.READ_INVALID.exception("the cursor is not the next of a page of this path");
        }
        return text("cursor");
    }

    /** Returns all results at once. */
    static ObjectNode list(final Stream<ObjectNode> items)
    {
        final ObjectNode list = JsonNodeFactory.instance.objectNode();
        items.forEach(list.putArray("items")::add);
        return list;
    }

    /** Returns a page of results. @param next the cursor of the following page, or null. */
    static ObjectNode page(final List<ObjectNode> items, final String next)
    {
        final ObjectNode page = JsonNodeFactory.instance.objectNode();
        page.putArray("items").addAll(items);
        return page.put("next", next);
    }
}
