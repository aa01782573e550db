package io.muster.node.text;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the files that editors, archives, file managers and merges leave beside the files of a project. */
public final class StrayFiles
{
    /** Certificate authorities and app stores look for their files in {@code .well-known}. */
    private static final Pattern NAME = Pattern.compile("(?is)\\.(?!well-known$).*|.*~|~\\$.*|#.*#|" +
        ".*[.:](bak|orig|rej|sw[op]|tmp|old|Zone\\.Identifier)|.*\\.[a-z]+\\.save|__MACOSX|Thumbs\\.db|desktop\\.ini");

    private StrayFiles()
    {
    }

    /** True if a part of a path is hidden, a backup or a file of the system. @param path relative, with slashes. */
    public static boolean isStray(final String path)
    {
        return Stream.of(path.split("/")).anyMatch(NAME.asMatchPredicate());
    }
}
