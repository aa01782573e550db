package io.muster.node.log;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.node.settings.Settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The formats of a node's log. */
public enum LogFormat
{
    /** The messages alone, written by the thread that prints them. The node starts without Log4j. */
    PLAIN,
    /** One line for each event, with time, level and thread. */
    TEXT,
    /** One JSON object for each event. */
    JSON;

    private static final Pattern TEXT_EVENT = Pattern.compile("\\S+Z ([A-Z]+) +\\[.*?] (.*?)(\\\\n.*)?");
    private static final Pattern TIME = Pattern.compile("^\\d{4}-\\S+Z ");

    /** Reads the setting {@code node.log}. */
    public static LogFormat of(final Settings settings)
    {
        return settings.choice("node.log", PLAIN,
            "plain: messages only; text, json: one line for each event with its time, written in the background");
    }

    /** Converts a line of any format to the first line of its event in the plain one, which supervisors read. */
    public static String toPlain(final String line)
    {
        if (line.startsWith("{\"time\":"))
        {
            try
            {
                final JsonNode event = JsonReader.MAPPER.readTree(line);
                return plain(event.path("level").asText(), event.path("message").asText().split("\n", 2)[0]);
            }
            catch (final JsonProcessingException incomplete)
            {
                return line;
            }
        }
        final Matcher event = TEXT_EVENT.matcher(line);
        return event.matches() ? plain(event.group(1), event.group(2)) : TIME.matcher(line).replaceFirst("");
    }

    private static String plain(final String level, final String message)
    {
        return "INFO".equals(level) ? message : NodeLog.PREFIX + message;
    }

    /** A class of its own, so that a node with a plain log does not load the parser. */
    private static final class JsonReader
    {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
