package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The address of a database. It never contains a password, so it may be printed and stored. */
public final class DatabaseUrl
{
    private static final int LENGTH_MAX = 1_024;
    private static final String FORMS = "sqlite:PATH, postgresql://HOST:PORT/DATABASE?user=USER, " +
        "postgres://USER@HOST:PORT/DATABASE or couchbase://HOST/BUCKET?user=USER, without a password";
    /** The forms of libpq and of JDBC, as hosting services hand them out. */
    private static final Pattern OF_SERVICE =
        Pattern.compile("(?:jdbc:)?postgres(?:ql)?://(?:([^:/?@\\s]+)@)?([^?]*)(?:\\?(.*))?");

    private final Product product;
    private final String text;

    /** A kind of database. */
    public enum Product
    {
        SQLITE("sqlite:[^:?\\p{Cntrl}][^?\\p{Cntrl}]*"),
        POSTGRESQL("postgresql://[^/?\\s]+/[^/?\\s]+(\\?\\S*)?"),
        COUCHBASE("couchbases?://[^/?\\s]+/[^/?\\s]+(\\?\\S*)?");

        private final String form;

        Product(final String form)
        {
            this.form = form;
        }
    }

    private DatabaseUrl(final Product product, final String text)
    {
        this.product = product;
        this.text = text;
    }

    /**
     * Parses a URL. An error does not quote the text, which may contain a password.
     *
     * @param source the setting or option with the text, for the message.
     * @throws CodedException DATABASE_URL_INVALID.
     */
    public static DatabaseUrl parse(final String source, final String given)
    {
        final String text = canonical(given);
        for (final Product product : Product.values())
        {
            if (text.length() <= LENGTH_MAX && text.matches(product.form))
            {
                if (text.matches("(?i)\\w+://[^/]*@.*|.*[?&]\\w*password=.*"))
                {
                    throw ErrorCode.DATABASE_URL_INVALID.exception(
                        source + " contains credentials; keep the user in the URL, and put the password into a file");
                }
                return new DatabaseUrl(product, text);
            }
        }
        throw ErrorCode.DATABASE_URL_INVALID.exception(source + " must have the form " + FORMS);
    }

    private static String canonical(final String given)
    {
        final Matcher parts = OF_SERVICE.matcher(given);
        if (!parts.matches())
        {
            return given;
        }
        // Only in a parameter does a plus sign stand for a space, and an ampersand for the end.
        final String user =
            parts.group(1) == null ? null : "user=" + parts.group(1).replace("+", "%2B").replace("&", "%26");
        final String query = Stream.of(user, parts.group(3)).filter(Objects::nonNull).collect(Collectors.joining("&"));
        return "postgresql://" + parts.group(2) + (user == null && parts.group(3) == null ? "" : "?" + query);
    }

    public static DatabaseUrl ofFile(final Path file)
    {
        return new DatabaseUrl(Product.SQLITE, "sqlite:" + file);
    }

    public Product product()
    {
        return product;
    }

    /**
     * Returns a sentence if other programs read this URL differently, or if a part of it has no effect.
     *
     * @throws CodedException DATABASE_URL_INVALID if such a part was meant to secure the connection.
     */
    public Optional<String> doubt()
    {
        if (product == Product.POSTGRESQL)
        {
            return new PostgresServer(this).doubt();
        }
        return Optional.of(text).filter((it) -> it.matches("sqlite:(//[^/]|file:).*"))
            .map((it) -> "all that follows sqlite: is the path, so the file is " + file().toAbsolutePath());
    }

    /** Returns the file of an SQLite database. */
    public Path file()
    {
        return Path.of(text.substring(text.indexOf(':') + 1));
    }

    /** Returns another URL, in which a relative file lies beside the file of this URL. */
    public DatabaseUrl resolve(final DatabaseUrl other)
    {
        return product == Product.SQLITE && other.product == Product.SQLITE ?
            ofFile(file().resolveSibling(other.file())) : other;
    }

    @Override
    public String toString()
    {
        return text;
    }
}
