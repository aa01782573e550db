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
        ed0a51f2382b38b55b79d8af60458da7ac57bc9289f02a8570a8946c6ec7ca52 92ab0af9/expected.zip
        cad20ca606c5acbcd20c31b0d179db461986fb19c9be60f96323e68eade5b1f6 92ab0af9/not-strict.zip
        fb7008a913a3ddbeaad886bf5ba736c37e9a0d555c4b6de6cd03f842d8119e0f 92ab0af9/postgresql.zip
        31c415d81ce2d268c94f62606db36b43d749a80995646fe28f8a2921f8c9fbd3 92ab0af9/server-killed.zip
        897dff3e96e03f5cff4d1ee87d3d499b6efe5ec6955ba949d293ce00d5d55ae5 92ab0af9/server.zip
        512a59094d502ab52548895aee17cd44563a618d64bb81a007892ca996452a57 92ab0af9/sqlite.zip
        e8eb472d754211ab55c3ea09e7488c21a1156bf2cb874c138213622931b91653 92ab0af9/stored.zip
        9029ad4ec16db269e5b5c1d84ba367a8b264ecf4ad22e0947bb8f28f974706fb 92ab0af9/unfinalized-killed.zip
        c43cc0186b71c6af99666c8db119c2a618184472967c4df5e9046260fbc8af95 92ab0af9/unfinalized.zip
        44ac2d8f3d27375d3800a314df9acba1960b7425c1c98200d920a15f2f70aa1a 93ca4c75/expected.zip
        ca670ac59738d4df2cba2c47221ebc46c7bb079f29dd2a601ffc65ca24604c58 93ca4c75/postgresql.zip
        011c75a1a86136143ea6035c94c2b080d09211d1827077286efc1d701952e374 93ca4c75/server-killed.zip
        dacaec2fd3459837c32e7509106b7f9147ba8779cc409529b399d64d454f0608 93ca4c75/server.zip
        ee2b4ed73da365274710035774ab38ab6853a7117e9873111edc87c3c71e5804 93ca4c75/sqlite.zip
        fb6181166b9b5f216f6c6a26b35c91eeff019cd96bc2941452de81794f9dcdaa 93ca4c75/stored.zip
        """;

    @Test
    void shouldHaveEachFileAsItsReleaseWroteIt() throws Exception
    {
        final StringBuilder actual = new StringBuilder();
        try (Stream<Path> files = Files.walk(Release.FILES))
        {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList())
            {
                if (!file.endsWith("README.md"))
                {
                    final byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                    actual.append(HexFormat.of().formatHex(checksum) + " " + Release.FILES.relativize(file) + "\n");
                }
            }
        }

        assertEquals(CHECKSUMS, actual.toString(), Release.ADVICE);
    }
}
