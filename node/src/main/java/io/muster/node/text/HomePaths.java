package io.muster.node.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a path that only a shell would resolve, such as {@code ~/data}. Java takes it for a relative path. */
public final class HomePaths
{
    private static final Pattern START =
        Pattern.compile("(?:^|^sqlite:|,)\\s*(~[\\w-]*(?=[/\\\\])|~$|(?:\\$\\w+|%\\w+%)(?=[/\\\\]))");

    private HomePaths()
    {
    }

    /** Returns a sentence if a path, a list of paths or the URL of an SQLite file has such a start. */
    public static Optional<String> doubtOf(final String text)
    {
        return START.matcher(text).results().findFirst().map((start) ->
            start.group(1) + " is not expanded, and is the name of a directory here; write the whole path");
    }
}
