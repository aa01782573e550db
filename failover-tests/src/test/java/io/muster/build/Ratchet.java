package io.muster.build;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Exceptions to the size limits, one per line: {@code measure where number}. Numbers may only fall and lines only be
 * removed; a new exception is a new line, which a reviewer sees.
 */
final class Ratchet
{
    private final Map<String, Integer> exceptions = new TreeMap<>();
    private final String name;

    Ratchet(final Path file)
    {
        name = file.getFileName().toString();
        SourceTree.text(file).lines().filter((line) -> !line.isBlank() && !line.startsWith("#")).forEach((line) ->
        {
            final int end = line.lastIndexOf(' ');
            exceptions.put(line.substring(0, end), Integer.valueOf(line.substring(end + 1)));
        });
    }

    List<String> violations(final List<SourceSize> sizes)
    {
        // Overloads share a name; the largest counts.
        final Map<String, SourceSize> largest = new TreeMap<>();
        sizes.stream().filter(SourceSize::isTooLarge)
            .forEach((size) -> largest.merge(size.key(), size, (a, b) -> a.value() > b.value() ? a : b));

        final List<String> errors = new ArrayList<>();
        largest.forEach((key, size) ->
        {
            final int max = exceptions.getOrDefault(key, size.max());
            if (size.value() > max)
            {
                errors.add(key + " is " + size.value() + ", above the limit of " + max + "; split it");
            }
            else if (size.value() < max)
            {
                errors.add(key + " is now " + size.value() + "; update " + name);
            }
        });
        exceptions.keySet().stream().filter((key) -> !largest.containsKey(key))
            .forEach((key) -> errors.add(key + " is within the limit now; remove it from " + name));
        return errors;
    }
}
