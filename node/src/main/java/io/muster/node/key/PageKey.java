package io.muster.node.key;

import io.muster.node.error.CodedException;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The cluster's key file, as status pages, host agents and their callers use it. Each call reads the file, so a command
 * needs no thread for it, and the file may appear later. Any thread may use this class.
 * <p>
 * A file that vanishes or gets an error changes nothing. A file that has never been valid has no certificates and the
 * step {@code require}, since it may have that line.
 */
public final class PageKey
{
    /** The key of a process that has none. */
    public static final PageKey NONE = new PageKey(null);

    private static final String HMAC = "HmacSHA256";
    private static final String FILE_NAME = "cluster.key";
    /** All users of a file share its certificates, and the sessions of TLS. */
    private static final Map<Path, PageKey> OF_FILES = new ConcurrentHashMap<>();

    private final Path file;
    private volatile KeyFile contents = new KeyFile(List.of(), Encryption.OFF);
    private List<byte[]> certified = List.of();
    private ClusterCertificates certificates;

    private PageKey(final Path file)
    {
        this.file = file;
    }

    public static PageKey of(final Path fileOrNull)
    {
        return fileOrNull == null ? NONE : OF_FILES.computeIfAbsent(fileOrNull.toAbsolutePath(), PageKey::new);
    }

    /** Returns the key for a process whose settings name only a token. @param tokenFile empty if there is none. */
    public static PageKey beside(final Path tokenFile)
    {
        return tokenFile.toString().isEmpty() ? NONE : of(tokenFile.resolveSibling(FILE_NAME));
    }

    public Encryption step()
    {
        return read().encryption();
    }

    /** Returns the value that shows a page that its caller has the key, or empty without a valid file. */
    public Optional<String> proof()
    {
        return read().secrets().stream().findFirst().map(PageKey::proofOf);
    }

    /** True if a value or null is the proof of one of the secrets, and if there is no key to prove. */
    public boolean accepts(final String proof)
    {
        final byte[] given = String.valueOf(proof).getBytes(StandardCharsets.UTF_8);

        return file == null || read().secrets().stream()
            .anyMatch((it) -> MessageDigest.isEqual(proofOf(it).getBytes(StandardCharsets.UTF_8), given));
    }

    private static String proofOf(final byte[] secret)
    {
        try
        {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret, HMAC));
            return HexFormat.of().formatHex(mac.doFinal("muster status pages".getBytes(StandardCharsets.UTF_8)));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException("every JDK has " + HMAC, ex);
        }
    }

    /** Returns the certificates of the present secrets, or empty without a valid file. */
    public synchronized Optional<ClusterCertificates> certificates()
    {
        final List<byte[]> secrets = read().secrets();
        if (!secrets.isEmpty() && !Arrays.deepEquals(secrets.toArray(), certified.toArray()))
        {
            certificates = new ClusterCertificates(secrets);
            certified = secrets;
        }
        return Optional.ofNullable(certificates);
    }

    private KeyFile read()
    {
        if (file != null && Files.isReadable(file))
        {
            try
            {
                contents = KeyFile.read("the cluster's key", file);
            }
            catch (final CodedException ex)
            {
                if (contents.secrets().isEmpty() && contents.encryption() == Encryption.OFF)
                {
                    contents = new KeyFile(List.of(), Encryption.REQUIRE);
                    System.err.println("muster: " + ex.getMessage() + "; pages work only within this machine");
                }
            }
        }
        return contents;
    }
}
