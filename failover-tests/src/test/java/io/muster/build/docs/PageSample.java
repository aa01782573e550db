package io.muster.build.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block of code in a page. Each is a whole source file.
 *
 * @param source has empty lines in place of the text before the block, so a compiler reports the lines of the page.
 */
public record PageSample(Path page, String source)
{
    static final Path ROOT = Path.of(System.getProperty("muster.root", "..")).toAbsolutePath().normalize();

    /** Returns the blocks of a language, such as {@code ts}, in the pages of the root and of docs. */
    public static List<PageSample> all(final String language) throws IOException
    {
        final List<PageSample> samples = new ArrayList<>();
        try (Stream<Path> root = Files.list(ROOT); Stream<Path> docs = Files.walk(ROOT.resolve("docs")))
        {
            for (final Path page : Stream.concat(root, docs).filter(PageSample::isPage).sorted().toList())
            {
                samples.addAll(of(page, language));
            }
        }
        return samples;
    }

    static boolean isPage(final Path file)
    {
        return file.toString().endsWith(".md");
    }

    static List<PageSample> of(final Path page, final String language) throws IOException
    {
        return of(page, Pattern.compile("(?ms)^ *```" + language + "\n(.*?)^ *```$"));
    }

    /** @param block has the code in its first group. */
    static List<PageSample> of(final Path page, final Pattern block) throws IOException
    {
        final String text = Files.readString(page);
        return block.matcher(text).results()
            .map((it) -> new PageSample(page, text.substring(0, it.start(1)).replaceAll("[^\n]", "") + it.group(1)))
            .toList();
    }

    /** Returns a name for the file of this block, without an extension, such as {@code clients-social-12}. */
    public String name()
    {
        return ROOT.relativize(page).toString().replaceAll("^docs.|\\.md$", "").replaceAll("\\W", "-") + "-" +
            source.lines().takeWhile(String::isEmpty).count();
    }
}
