package io.muster.world.purchase;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.util.X509CertChainUtils;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.text.ParseException;
import java.util.Date;
import java.util.List;
import java.util.Set;

/** Checks what the App Store has signed. */
record AppleSignatures(X509Certificate root)
{
    /** Apple's root also certifies developers. Only the App Store's own certificates have these extensions. */
    private static final String OF_SIGNER = "1.2.840.113635.100.6.11.1";
    private static final String OF_INTERMEDIATE = "1.2.840.113635.100.6.2.1";

    /**
     * Returns the contents of a JWS.
     *
     * @throws IOException if the signature is wrong. The text has come from the store, so that is no fault of a player.
     */
    JsonNode open(final String text) throws IOException
    {
        try
        {
            final JWSObject signed = JWSObject.parse(text);
            final JsonNode contents = StoreApi.JSON.readTree(signed.getPayload().toBytes());
            final List<X509Certificate> chain = X509CertChainUtils.parse(signed.getHeader().getX509CertChain());
            if (chain == null || chain.size() != 3 || chain.get(0).getExtensionValue(OF_SIGNER) == null ||
                chain.get(1).getExtensionValue(OF_INTERMEDIATE) == null ||
                !JWSAlgorithm.ES256.equals(signed.getHeader().getAlgorithm()) ||
                !(chain.get(0).getPublicKey() instanceof ECPublicKey key) || !signed.verify(new ECDSAVerifier(key)))
            {
                throw new IOException("the App Store has not signed the reply");
            }
            final PKIXParameters rules = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
            rules.setRevocationEnabled(false);
            rules.setDate(new Date(contents.path("signedDate").asLong()));
            CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain.subList(0, 2)), rules);
            return contents;
        }
        catch (final ParseException | JOSEException | GeneralSecurityException ex)
        {
            throw new IOException("the signature of the reply does not lead to the rootFile: " + ex.getMessage(), ex);
        }
    }
}
