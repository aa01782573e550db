package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.codecs.RefusalCode;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The identity that a credential proves. It belongs to one account at most. The kind and the issuer are part of it, so
 * no service can log in the users of another.
 */
record CredentialKey(CredentialKind kind, String issuer, String subject)
{
    static final int SUBJECT_BYTES_MAX = 254;

    private static final int DEVICE_BYTES_MIN = 16;
    private static final int DEVICE_BYTES_MAX = 64;
    /** The replacement character stands for bytes that were not UTF-8. */
    private static final Pattern ADDRESS = Pattern.compile("[^@\\p{Z}\\p{C}\\uFFFD]+@[^@\\p{Z}\\p{C}\\uFFFD]+");

    /** A random secret of 128 bits cannot be guessed, so a fast hash protects it. */
    static CredentialKey ofDevice(final byte[] secret)
    {
        AccountRefusal.require(secret.length >= DEVICE_BYTES_MIN && secret.length <= DEVICE_BYTES_MAX,
            RefusalCode.CREDENTIAL_MALFORMED);
        return new CredentialKey(CredentialKind.DEVICE, "", HexFormat.of().formatHex(Digests.sha256(secret)));
    }

    static CredentialKey ofEmail(final String given)
    {
        final String address = normalizeEmail(given);
        AccountRefusal.require(ADDRESS.matcher(address).matches() &&
            address.getBytes(StandardCharsets.UTF_8).length <= SUBJECT_BYTES_MAX, RefusalCode.CREDENTIAL_MALFORMED);
        return new CredentialKey(CredentialKind.EMAIL, "", address);
    }

    static String normalizeEmail(final String given)
    {
        return Normalizer.normalize(given.strip().toLowerCase(Locale.ROOT), Normalizer.Form.NFC);
    }

    /** Returns the key that permits a login with the name and the password of an account. */
    static CredentialKey ofName(final long accountId)
    {
        return new CredentialKey(CredentialKind.NAME, "", Long.toString(accountId));
    }

    /** Returns a hash in hexadecimal, which can be kept after the credential is gone. */
    String digest()
    {
        return HexFormat.of().formatHex(
            Digests.sha256(String.join("\n", kind.name(), issuer, subject).getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString()
    {
        return kind.name();
    }
}
