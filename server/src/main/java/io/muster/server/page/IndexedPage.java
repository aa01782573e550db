package io.muster.server.page;

import io.muster.node.text.StrayFiles;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A large page, whose files are read where the server's master keeps them. */
record IndexedPage(PageIndex index, Path masterDir) implements Page
{
    /** @throws IOException if the page has the file, and the master is still fetching it from the others. */
    @Override
    public Optional<PageFile> find(final String path) throws IOException
    {
        final PageContent content = index.files().get(path);
        if (content == null || StrayFiles.isStray(path))
        {
            return Optional.empty();
        }
        if (!Files.exists(content.in(masterDir)))
        {
            throw new IOException(path + " has not reached this server");
        }
        return Optional.of(new PageFile(content.in(masterDir), content.hash()));
    }

    @Override
    public Stream<String> namesIn(final String directory)
    {
        return index.files().tailMap(directory).keySet().stream().takeWhile((path) -> path.startsWith(directory))
            .map((path) -> path.substring(directory.length())).filter((name) -> !name.contains("/"));
    }
}
