package io.muster.failover.conversation.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reads files of conversations. The features and the definitions of a file also hold for the later files. */
final class ConversationReader
{
    private static final Pattern REPEAT = Pattern.compile("repeat (\\d{1,3})\\.\\.(\\d{1,3}) (.+)");
    private static final int DEPTH_MAX = 8;

    private final Map<String, Integer> features = new HashMap<>();
    /** The lines of each definition, by their places. */
    private final Map<String, Map<String, String>> definitions = new HashMap<>();
    private final WireCodec codec;
    private String place;

    ConversationReader(final WireCodec codec)
    {
        this.codec = codec;
    }

    /** @throws IllegalArgumentException with the file and the line of a mistake. */
    List<Conversation> read(final Path file, final Predicate<String> isWanted) throws IOException
    {
        Phrase.require(Files.isRegularFile(file), file + " is no file");
        final String text = new String(Files.readAllBytes(file), UTF_8).replaceFirst("^\uFEFF", "");
        try
        {
            final Map<Conversation, Map<String, String>> blocks = split(file, text.lines().toList());
            blocks.keySet().removeIf((it) -> !isWanted.test(it.title));
            blocks.forEach((conversation, lines) ->
            {
                place = conversation.place;
                lines.forEach((where, line) -> expand(conversation, where, line, 0));
                Phrase.require(!conversation.steps.isEmpty(), "the conversation has no steps");
            });
            return List.copyOf(blocks.keySet());
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IllegalArgumentException(place + ": " + ex.getMessage(), ex);
        }
    }

    private Map<Conversation, Map<String, String>> split(final Path file, final List<String> lines)
    {
        final Map<Conversation, Map<String, String>> blocks = new LinkedHashMap<>();
        Map<String, String> block = null;
        for (int i = 0; i < lines.size(); i++)
        {
            place = file.getFileName() + ":" + (i + 1);
            final String line = lines.get(i).strip();
            final String[] words = line.split("\\s+");
            Phrase.require(line.indexOf('\uFFFD') < 0, "the file is not in UTF-8");
            if (line.startsWith("== "))
            {
                block = new LinkedHashMap<>();
                blocks.put(new Conversation(place, line.substring(2).strip()), block);
            }
            else if (line.startsWith("define "))
            {
                block = new LinkedHashMap<>();
                definitions.put(words[1], block);
            }
            else if (line.startsWith("feature "))
            {
                features.put(words[1], words.length - 2);
            }
            else if (!line.isEmpty() && !line.startsWith("#"))
            {
                Phrase.require(block != null, "a conversation begins with: == TITLE");
                block.put(place, line);
            }
        }
        return blocks;
    }

    private void expand(final Conversation conversation, final String where, final String line, final int depth)
    {
        place = where;
        Phrase.require(depth < DEPTH_MAX, "the definitions use each other too deeply");
        final Matcher repeat = REPEAT.matcher(line);
        if (repeat.matches())
        {
            final int first = Integer.parseInt(repeat.group(1));
            final int last = Integer.parseInt(repeat.group(2));
            Phrase.require(first <= last, "the range ends before it begins");
            IntStream.rangeClosed(first, last).forEach((i) ->
                expand(conversation, where, repeat.group(3).replace("#", Integer.toString(i)), depth + 1));
        }
        else if (line.startsWith("do "))
        {
            final Phrase use = Phrase.of(line.split("\\s+", 4));
            Phrase.require(definitions.containsKey(use.word(1)), use.word(1) + " is not defined");
            definitions.get(use.word(1)).forEach((inner, text) -> expand(conversation, where + ", " + inner,
                text.replace("%1", use.word(2)).replace("%2", use.word(3)).strip(), depth + 1));
        }
        else
        {
            conversation.add(where, line, codec, features);
        }
    }
}
