package io.muster.admin.access;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;
import io.muster.node.status.AccessToken;
import io.muster.node.text.JsonFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The tokens of operators and their programs, in a file with the SHA-256 of each. The file is read for each request, so
 * a change is effective at once, also without a leader. Any thread may use it.
 */
public final class TokenFile
{
    /** Revoked and expired tokens are removed when there are more. */
    static final int TOKENS_MAX = 1_000;

    private static final int BYTES_MAX = 64 << 20;
    private static final Pattern FORM = Pattern.compile("mst_([1-9][0-9]{0,8})_[0-9a-f]{64}");

    private final Path file;

    /** @param revokedMs epoch time, or 0. */
    public record StoredToken(
        long id, String name, Role role, String sha256, String createdBy, long createdMs, long expiresMs,
        long revokedMs)
    {
        /** True if it is neither revoked nor expired. */
        public boolean isValid(final long nowMs)
        {
            return revokedMs == 0 && nowMs < expiresMs;
        }
    }

    /** @param file which may not exist yet. */
    public TokenFile(final Path file)
    {
        this.file = file;
    }

    /** Returns the id in a token, or 0 if it has another form. */
    public static long idOf(final String token)
    {
        final Matcher matcher = FORM.matcher(token);
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
    }

    /** Returns all tokens, also revoked and expired ones. */
    public synchronized List<StoredToken> all()
    {
        try
        {
            if (!Files.exists(file))
            {
                return new ArrayList<>();
            }
            SecretFile.checkPermissions("admin.tokensFile", file);
            return new ArrayList<>(Arrays.asList(JsonFile.read(file, BYTES_MAX).as(StoredToken[].class)));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception("admin.tokensFile: cannot read " + file, ex);
        }
    }

    /** Returns a token if it is known, not expired and not revoked. */
    Optional<StoredToken> find(final String token, final long nowMs)
    {
        final byte[] hash = sha256(token).getBytes(StandardCharsets.US_ASCII);
        return all().stream().filter((it) -> it.id == idOf(token) && it.isValid(nowMs))
            .filter((it) -> MessageDigest.isEqual(hash, it.sha256.getBytes(StandardCharsets.US_ASCII))).findFirst();
    }

    /** Creates a token. Returns it: nobody can read it later. */
    public synchronized String create(
        final String name, final Role role, final String createdBy, final long nowMs, final long expiresMs)
    {
        final List<StoredToken> tokens = all();
        final long id = tokens.stream().mapToLong(StoredToken::id).max().orElse(0) + 1;
        if (tokens.size() >= TOKENS_MAX)
        {
            tokens.removeIf((it) -> !it.isValid(nowMs));
        }
        final String token = "mst_" + id + "_" + AccessToken.random().value();
        tokens.add(new StoredToken(id, name, role, sha256(token), createdBy, nowMs, expiresMs, 0));
        write(tokens);
        return token;
    }

    /** Revokes a token. Returns false if there is no valid one with this id. */
    public synchronized boolean revoke(final long id, final long nowMs)
    {
        final List<StoredToken> tokens = all();
        final boolean isKnown = tokens.stream().anyMatch((it) -> it.id == id && it.isValid(nowMs));
        tokens.replaceAll((it) -> it.id != id || it.revokedMs != 0 ? it : new StoredToken(
            it.id, it.name, it.role, it.sha256, it.createdBy, it.createdMs, it.expiresMs, nowMs));
        write(tokens);
        return isKnown;
    }

    private void write(final List<StoredToken> tokens)
    {
        try
        {
            DurableFiles.writeSecret(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(tokens));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.FILE_UNWRITABLE.exception("cannot write " + file, ex);
        }
    }

    private static String sha256(final String token)
    {
        try
        {
            return HexFormat.of().formatHex(
                MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.US_ASCII)));
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
