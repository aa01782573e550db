package io.muster.server.page;

import java.io.IOException;
import java.util.Optional;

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
}
