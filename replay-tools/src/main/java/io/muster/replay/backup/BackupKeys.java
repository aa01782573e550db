package io.muster.replay.backup;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.SecretFile;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys of backups in a bucket, in the format age. An upload needs only the public key, so a stolen machine opens no
 * earlier backup.
 *
 * @param recipient    the public key; empty for plain uploads.
 * @param identityFile with private keys, as {@code age-keygen} writes it; null if there is none.
 */
public record BackupKeys(String recipient, Path identityFile)
{
    static final BackupKeys NONE = new BackupKeys("", null);

    private static final String IDENTITY = "--s3-identity";

    /** @throws IllegalArgumentException as {@link #check}. */
    public BackupKeys
    {
        check(recipient);
    }

    /** @throws IllegalArgumentException with a sentence without the value, since that may be the private key. */
    public static void check(final String recipient)
    {
        try
        {
            if (!recipient.isEmpty())
            {
                X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
            }
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            throw new IllegalArgumentException("the recipient must be the public key age1... that age-keygen prints");
        }
    }

    /** Returns a stream that encrypts into another, and closes that one. */
    OutputStream encrypting(final OutputStream out) throws IOException
    {
        try
        {
            return recipient.isEmpty() ? out : Channels.newOutputStream(
                new StandardEncryptingChannelFactory().newEncryptingChannel(Channels.newChannel(out),
                List.of(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient))));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IOException(ex);
        }
    }

    /**
     * Returns the plain content of an object.
     *
     * @param usedRecipient for which the object was encrypted.
     * @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED without the private key.
     */
    InputStream decrypting(final InputStream in, final String usedRecipient) throws IOException
    {
        if (identityFile == null)
        {
            throw ErrorCode.CONFIG_MISSING.exception(
                "the backup is encrypted; name the file with the private key of " + usedRecipient + " by " + IDENTITY);
        }

        try
        {
            final List<RecipientStanzaReader> keys = new ArrayList<>();
            for (final String line : SecretFile.lines(IDENTITY, identityFile))
            {
                if (line.startsWith("AGE-SECRET-KEY-"))
                {
                    keys.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(line));
                }
            }
            return Channels.newInputStream(
                new StandardDecryptingChannelFactory().newDecryptingChannel(Channels.newChannel(in), keys));
        }
        catch (final GeneralSecurityException | IllegalArgumentException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                identityFile + " lacks the private key of " + usedRecipient + ", or the backup is damaged");
        }
    }
}
