package io.muster.node.error;

import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.exceptions.StorageSpaceException;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ErrorCodeTest
{
    private static final Path PAGE = Path.of(System.getProperty("muster.root", ".."), "docs/reference/errors.md");
    private static final String PRELUDE = """
        # Error codes

        A process that cannot start or continue prints `muster: M0110 ...` and a sentence about the case. A second line
        says what to do. This page is generated from `ErrorCode`.

        | code | meaning | what to do | exit status |
        |---|---|---|---|
        """;

    @Test
    void shouldHaveUniqueCodes()
    {
        final long codes = Arrays.stream(ErrorCode.values()).map(ErrorCode::code).distinct().count();

        assertEquals(ErrorCode.values().length, codes);
        assertEquals("M0110", ErrorCode.PORT_IN_USE.code());
    }

    @Test
    void shouldDistinguishBugsRequestsAndTheSystemByTheExitStatus()
    {
        assertEquals(1, ErrorCode.BUG.exitStatus());
        assertEquals(2, ErrorCode.SETTING_UNKNOWN.exitStatus());
        assertEquals(3, ErrorCode.DISK_FULL.exitStatus());
    }

    @Test
    void shouldFindTheCodeOfAnyException()
    {
        assertEquals(ErrorCode.DISK_FULL, errorOf(new StorageSpaceException("low")));
        assertEquals(ErrorCode.DISK_FULL,
            errorOf(new UncheckedIOException(new IOException("No space left on device"))));
        assertEquals(ErrorCode.DRIVER_LOST, errorOf(new DriverTimeoutException("silent")));
        assertEquals(ErrorCode.PORT_IN_USE, errorOf(new IllegalStateException("Address already in use")));
        assertEquals(ErrorCode.BUG, errorOf(new IllegalStateException("impossible")));
        assertEquals(ErrorCode.MEMORY_SHORT,
            errorOf(new RuntimeException(new CodedException(ErrorCode.MEMORY_SHORT, "little"))));
    }

    @Test
    void shouldPrintTheHintOnASecondLine()
    {
        assertEquals("muster: M0110 port 7 is taken" + System.lineSeparator() +
            "hint: free the port, or choose another one", ErrorCode.PORT_IN_USE.exception("port 7 is taken").report());
        assertEquals("muster: M0205 it ended", ErrorCode.NODE_FAILED.exception("it ended").report());
    }

    @Test
    void shouldPrintCodesInAsciiForEveryLocale()
    {
        final Locale usual = Locale.getDefault();
        try
        {
            for (final String language : List.of("ar-EG-u-nu-arab", "tr", "th-TH-u-nu-thai"))
            {
                Locale.setDefault(Locale.forLanguageTag(language));
                assertEquals("M0101", ErrorCode.CONFIG_MISSING.code());
            }
        }
        finally
        {
            Locale.setDefault(usual);
        }
    }

    /** Operators search the page for a code; {@code -Derrors.rewrite=true} rewrites it. */
    @Test
    void shouldMatchTheErrorPage() throws IOException
    {
        final StringBuilder text = new StringBuilder(PRELUDE);
        for (final ErrorCode error : ErrorCode.values())
        {
            text.append("| ").append(error.code()).append(" | ").append(error.sentence()).append(" | ")
                .append(error.remedy()).append(" | ").append(error.exitStatus()).append(" |\n");
        }
        if (Boolean.getBoolean("errors.rewrite"))
        {
            Files.writeString(PAGE, text);
        }
        assertEquals(text.toString(), Files.readString(PAGE),
            "./mvnw -q -pl node -am test -Dtest=ErrorCodeTest -Derrors.rewrite=true rewrites it");
    }

    private static ErrorCode errorOf(final Throwable thrown)
    {
        return CodedException.of(thrown).error();
    }
}
