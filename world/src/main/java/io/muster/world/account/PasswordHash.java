package io.muster.world.account;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An Argon2id hash with its parameters (RFC 9106). */
record PasswordHash(int memoryKib, int iterations, int lanes, byte[] salt, byte[] tag)
{
    private static final Pattern PHC =
        Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d+),t=(\\d+),p=(\\d+)\\$([A-Za-z0-9+/]+)\\$([A-Za-z0-9+/]+)");

    static PasswordHash parse(final String phc)
    {
        final Matcher parts = PHC.matcher(phc);
        if (!parts.matches())
        {
            throw new IllegalStateException("a stored password is not an Argon2id hash in PHC format");
        }
        return new PasswordHash(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)),
            Integer.parseInt(parts.group(3)), Base64.getDecoder().decode(parts.group(4)),
            Base64.getDecoder().decode(parts.group(5)));
    }

    /** Hashes a password with the parameters and the salt of this hash. This takes tens of milliseconds. */
    PasswordHash with(final byte[] password)
    {
        final Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13).withMemoryAsKB(memoryKib).withIterations(iterations)
            .withParallelism(lanes).withSalt(salt).build());
        final byte[] result = new byte[tag.length];
        generator.generateBytes(password, result);
        return new PasswordHash(memoryKib, iterations, lanes, salt, result);
    }

    /** Returns a hash that no password is known to match. */
    PasswordHash unmatchable()
    {
        return new PasswordHash(memoryKib, iterations, lanes, salt, new byte[tag.length]);
    }

    /** Compares the tags in constant time. */
    boolean matches(final PasswordHash other)
    {
        return MessageDigest.isEqual(tag, other.tag);
    }

    String toPhc()
    {
        final Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + memoryKib + ",t=" + iterations + ",p=" + lanes + "$" +
            base64.encodeToString(salt) + "$" + base64.encodeToString(tag);
    }
}
