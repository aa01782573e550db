package io.muster.failover.compatibility;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names by their subject. As text, a line is a subject and some of its names: {@code flag muster down: --data -h}. */
final class NameList
{
    private static final int LINE_MAX = 120;

    private final Map<String, SortedSet<String>> names = new TreeMap<>();

    /** @param subject the kind of the name, and the command, process or module that has it. */
    record Name(String subject, String name)
    {
        String kind()
        {
            return subject.split(" ")[0];
        }

        String owner()
        {
            return subject.split(" ")[1];
        }
    }

    static NameList parse(final String text)
    {
        final NameList list = new NameList();
        text.lines().filter((line) -> !line.startsWith("#")).map((line) -> line.split(": "))
            .forEach((parts) -> Stream.of(parts[1].split(" ")).forEach((name) -> list.add(parts[0], name)));
        return list;
    }

    void add(final String subject, final String name)
    {
        names.computeIfAbsent(subject, (key) -> new TreeSet<>()).add(name);
    }

    boolean contains(final Name name)
    {
        return names.containsKey(name.subject) && names.get(name.subject).contains(name.name);
    }

    Stream<Name> stream()
    {
        return names.keySet().stream().flatMap((key) -> names.get(key).stream().map((name) -> new Name(key, name)));
    }

    @Override
    public String toString()
    {
        final StringBuilder text = new StringBuilder();
        names.forEach((subject, ofSubject) ->
        {
            int lineLength = LINE_MAX;
            for (final String name : ofSubject)
            {
                if (lineLength + 1 + name.length() > LINE_MAX)
                {
                    text.append('\n').append(subject).append(':');
                    lineLength = subject.length() + 1;
                }
                text.append(' ').append(name);
                lineLength += 1 + name.length();
            }
        });
        return text.toString().strip() + "\n";
    }
}
