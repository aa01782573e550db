package io.muster.replay.release;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Fails when a file of a release changes or vanishes. */
class FrozenFilesTest
{
    private static final Path RELEASES = Path.of("src", "test", "resources", "releases");
    /** The SHA-256 of each file, in the order of the paths. A new release adds lines; no line ever changes. */
    private static final String CHECKSUMS = """
        706d1193d1b2a092f68e2bd0d15b182043923776db6c2ee6fdfad9ec69893938 022749e/expected.zip
        eb143d70d0ad534f125e4e6026efd787eded8f4691bc1c582e133fad432ca6e0 022749e/stored.zip
        4d5f10b571906d1f79bccb0d2613dcba1873b24b4af9462d89f889ba192d659c 25af58f2/bans.zip
        01e0702c26302e7d4b99eaaccf4e092e392f56a88631a556d25d6947912f18a1 25af58f2/expected.zip
        d3eb4682ec2e9586c941f2328ac5b9de660bc48c2860798bc109496383776140 25af58f2/postgresql.zip
        a7f1102de7b765a9633e60710599a1db25aa00340aea0f300d6a98ceac68732b 25af58f2/sqlite.zip
        5ea3fb700ab85ab571ff13a241f788e2aede76bc1934753e0367938035ee0fb1 25af58f2/stored.zip
        9fad4a97d4d2a396787f42889fdd1c4988e2c3e92d4e591b383d606ec596e0b7 85d26fa/expected.zip
        9678b95f2a5ad24a515161a6559a6d863bf76506d95928504caea66bad01a40f 85d26fa/full-instance.muster
        bbf272bb41ac88a7e50b4181c067f1e9ced9457e0f1c5c4834413ef71e072cb8 85d26fa/stored.zip
        """;

    @Test
    void shouldHaveEachFileAsItsReleaseWroteIt() throws Exception
    {
        final StringBuilder actual = new StringBuilder();
        try (Stream<Path> files = Files.walk(RELEASES))
        {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList())
            {
                if (!file.endsWith("README.md"))
                {
                    final byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                    actual.append(HexFormat.of().formatHex(checksum) + " " + RELEASES.relativize(file) + "\n");
                }
            }
        }

        assertEquals(CHECKSUMS, actual.toString(), Release.ADVICE);
    }
}
