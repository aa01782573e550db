package io.muster.admin.join;

import io.muster.node.error.ErrorCode;
import io.muster.node.key.Encryption;
import io.muster.node.key.KeyFile;
import io.muster.node.machine.SecretFile;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.AccessToken;
import io.muster.node.tls.PemFile;
import io.muster.operations.join.JoinedDirectory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The files of which a joining machine receives copies. They are read for each join. An empty name means none. */
public record JoinSecrets(
    String clusterKeyFile, String sessionKeyFile, String statusTokenFile, String certFile, String certKeyFile)
{
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    public static JoinSecrets of(final Settings settings)
    {
        final JoinSecrets read = new JoinSecrets(
            settings.file(NodeSettings.CLUSTER_KEY_FILE, "", "the cluster's key, which joining machines receive"),
            settings.file(JoinedDirectory.SESSION_KEY_FILE, "", "the secrets for users' keys, for joining machines"),
            StatusSettings.tokenFileOf(settings),
            settings.file(JoinedDirectory.CERT_FILE, "", "certificate for players, for joining machines that it names"),
            settings.file(JoinedDirectory.CERT_KEY_FILE, "", "PEM file with its key, without a password"));
        settings.require(read.certFile.isEmpty() == read.certKeyFile.isEmpty(),
            "session.tlsCertFile and session.tlsKeyFile need each other");

        return read;
    }

    /**
     * Returns the text of each file by its setting.
     *
     * @param certificateName the certificate is included only if it is valid for this name.
     * @throws io.muster.node.error.CodedException JOIN_REFUSED, or an error in a file.
     */
    Map<String, String> read(final String certificateName)
    {
        if (clusterKeyFile.isEmpty() || sessionKeyFile.isEmpty() || statusTokenFile.isEmpty())
        {
            throw ErrorCode.JOIN_REFUSED.exception("the admin process lacks the secrets for a front node; give it" +
                " node.clusterKeyFile, node.statusTokenFile and session.keyFile, as a session node has them");
        }
        if (KeyFile.read(NodeSettings.CLUSTER_KEY_FILE, Path.of(clusterKeyFile)).encryption() != Encryption.REQUIRE)
        {
            throw ErrorCode.JOIN_REFUSED.exception("the traffic between the nodes is not encrypted: " + clusterKeyFile +
                " lacks the line encryption = require; docs/operating/encryption.md has the steps");
        }
        KeyFile.read(JoinedDirectory.SESSION_KEY_FILE, Path.of(sessionKeyFile));
        final Map<String, String> texts = new HashMap<>();
        Map.of(NodeSettings.CLUSTER_KEY_FILE, clusterKeyFile, JoinedDirectory.SESSION_KEY_FILE, sessionKeyFile).forEach(
            (setting, file) -> texts.put(setting, String.join("\n", SecretFile.lines(setting, Path.of(file))) + "\n"));
        texts.put(StatusSettings.TOKEN_FILE,
            AccessToken.read(StatusSettings.TOKEN_FILE, Path.of(statusTokenFile)).value() + "\n");
        final String name = certificateName.toLowerCase(Locale.ROOT);
        if (!name.isEmpty() &&
            certificateNames().stream().anyMatch((it) -> it.equals(name) || it.equals(wildcardOf(name))))
        {
            texts.put(JoinedDirectory.CERT_FILE, pemOf(certFile));
            texts.put(JoinedDirectory.CERT_KEY_FILE, pemOf(certKeyFile));
        }

        return texts;
    }

    private static String wildcardOf(final String name)
    {
        return name.replaceFirst("^[^.]+", "*");
    }

    /** Returns the names and addresses in the players' certificate. */
    List<String> certificateNames()
    {
        try
        {
            final Collection<List<?>> names = certFile.isEmpty() ? null :
                PemFile.read(Path.of(certFile)).certificates().get(0).getSubjectAlternativeNames();

            return Objects.requireNonNullElse(names, List.<List<?>>of()).stream()
                .filter((name) -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .map((name) -> name.get(1).toString().toLowerCase(Locale.ROOT)).toList();
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(JoinedDirectory.CERT_FILE + ": cannot read " + ex, ex);
        }
    }

    private static String pemOf(final String file)
    {
        try
        {
            final String text = Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
            if (!text.contains("-----BEGIN "))
            {
                throw ErrorCode.CONFIG_MALFORMED.exception(file + " must be a PEM file for a joining machine");
            }

            return text;
        }
        catch (final IOException ex)
        {
            throw ErrorCode.CONFIG_MISSING.exception("the admin process cannot read " + file, ex);
        }
    }
}
