package io.muster.world.mail;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MailTextTest
{
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {code} for {minutes}~~<{code}> <p@a.org>    | AB for 30 | <AB> <p@a.org>                         | false
        Hi~{{ code }} ${Minutes}                    | Hi        | AB 30                                  | false
        Hi~~Enter <b>{code}</b>                     | Hi        | Enter <b>AB</b>                        | true
        <!DOCTYPE html>~{code}                      | Usual     | <!DOCTYPE html>~AB                     | true
        <html><title>A &amp;~&#66;</title>{code}    | A & B     | <html><title>A &amp;~&#66;</title>AB   | true
        """)
    void shouldFindTheSubjectAndFillInBothParts(
        final String text, final String subject, final String body, final boolean isHtml) throws IOException
    {
        final MailText mail = read(text).with("AB", 1_800_000);

        assertEquals(new MailText(subject, body.replace('~', '\n') + "\n"), mail);
        assertEquals(isHtml, mail.isHtml());
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldWarnAboutUnknownPlaceholdersAndHeaders() throws IOException
    {
        read("Hello {name}~From: a@example.org~~{code} {minute}");

        assertEquals(List.of("{name}", "{minute}", "From:"),
            warnings.stream().map((line) -> line.replaceFirst("M0932 .* players get (\\S+) .*", "$1")).toList());
    }

    private MailText read(final String text) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("verify.txt"), text.replace('~', '\n'));
        return MailText.of("mail.verifyFile", file.toString(), MailText.CODE, "Usual\n{code}", warnings::add);
    }
}
