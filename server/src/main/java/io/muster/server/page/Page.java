package io.muster.server.page;

import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that browsers may read. Called on the thread of the page. */
interface Page
{
    /**
     * Returns the regular file with a path, or empty if the page has none.
     *
     * @param path decoded, and without a leading slash, such as {@code Build/game.wasm.br}.
     * @throws IOException if the page has the file, but cannot provide it yet.
     */
    Optional<PageFile> find(String path) throws IOException;

    /** Returns the names in a directory that has a file. @param directory empty, or with a slash at its end. */
    default Stream<String> namesIn(final String directory)
    {
        return Stream.empty();
    }
}
