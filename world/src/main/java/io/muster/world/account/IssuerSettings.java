package io.muster.world.account;

import com.nimbusds.jose.JWSAlgorithm;
import io.muster.node.settings.Settings;
import io.muster.node.text.TextFile;
import io.muster.node.text.WebUrls;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of one issuer of JWTs. The names {@code google} and {@code apple} bring their own defaults. */
final class IssuerSettings
{
    static final String GOOGLE = "https://accounts.google.com";

    private static final Map<String, IssuerPreset> PRESETS = Map.of(
        "google", new IssuerPreset(GOOGLE, "https://www.googleapis.com/oauth2/v3/certs", "RS256"),
        "apple", new IssuerPreset("https://appleid.apple.com", "https://appleid.apple.com/auth/keys", "RS256"));
    private static final IssuerPreset NO_PRESET = new IssuerPreset("", "", "RS256,ES256");

    final String prefix;
    final String issuer;
    final Set<String> audiences;
    final Set<JWSAlgorithm> algorithms;
    /** The accepted values of the header {@code typ}. A token without that header is accepted too. */
    final Set<String> types;
    final String secretFile;
    final String publicKeyFile;
    final String jwksUrl;

    private record IssuerPreset(String issuer, String jwksUrl, String algorithms)
    {
    }

    IssuerSettings(final Settings settings, final String name)
    {
        settings.require(name.matches("[a-z][a-z0-9]{0,31}"),
            "accounts.issuers: a name has up to 32 lower case letters and digits, and begins with a letter");
        final IssuerPreset preset = PRESETS.getOrDefault(name, NO_PRESET);
        prefix = "accounts.issuer." + name + ".";
        issuer = settings.text(prefix + "issuer", preset.issuer, "the claim iss of its tokens");
        audiences = partsOf(",", settings.commaSeparated(prefix + "audience", "", "accepted values of the claim aud"));
        types = partsOf("[,\\s]", settings.commaSeparated(prefix + "types", "JWT",
            "accepted values of the header typ; access tokens have at+jwt"));
        secretFile = settings.file(prefix + "secretFile", "", "file with a shared secret of at least 32 bytes");
        publicKeyFile = settings.file(prefix + "publicKeyFile", "", "PEM file with a public key, RSA or EC");
        final boolean hasFile = !secretFile.isEmpty() || !publicKeyFile.isEmpty();
        jwksUrl = settings.text(prefix + "jwksUrl", hasFile ? "" : preset.jwksUrl,
            "URL of its public keys; without a URL or a file they are found by OIDC discovery");
        algorithms = partsOf("[,\\s]", settings.commaSeparated(prefix + "algorithms",
            secretFile.isEmpty() ? preset.algorithms : "HS256",
            "accepted algorithms of signatures")).stream().map(JWSAlgorithm::parse).collect(Collectors.toSet());

        settings.require(issuer.matches("\\p{Graph}{1," + CredentialKey.SUBJECT_BYTES_MAX + "}"),
            prefix + "issuer must be given, with at most " + CredentialKey.SUBJECT_BYTES_MAX + " ASCII characters");
        settings.require(!audiences.isEmpty(),
            prefix + "audience must be given, or tokens for other applications would be accepted");
        settings.require(Stream.of(secretFile, publicKeyFile, jwksUrl).filter((it) -> !it.isEmpty()).count() <= 1,
            prefix + "secretFile, publicKeyFile and jwksUrl exclude each other");
        settings.require(!algorithms.isEmpty() && algorithms.stream()
            .allMatch((it) -> it.getName().matches(secretFile.isEmpty() ? "[REP]S(256|384|512)" : "HS(256|384|512)")),
            prefix + "algorithms: a secret has HS256, HS384 or HS512, and a public key RS, PS or ES with these sizes");
        final String fault = hasFile ? "" : WebUrls.secureFaultOf(jwksUrl.isEmpty() ? issuer : jwksUrl);
        settings.require(fault.isEmpty(), prefix + (jwksUrl.isEmpty() ? "issuer " : "jwksUrl ") + fault);
    }

    private static Set<String> partsOf(final String separator, final String text)
    {
        return Stream.of(text.split(separator)).map(TextFile::strip).filter((it) -> !it.isEmpty())
            .collect(Collectors.toSet());
    }
}
