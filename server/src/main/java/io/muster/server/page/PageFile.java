package io.muster.server.page;

import java.nio.file.Path;

/**
 * A file of a page.
 *
 * @param file has the contents. Its name says nothing about their type.
 * @param hash the SHA-256 of the contents in lower-case hexadecimal; null for a file that may change.
 */
record PageFile(Path file, String hash)
{
}
