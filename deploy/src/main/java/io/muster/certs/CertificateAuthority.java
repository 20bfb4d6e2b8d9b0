package io.muster.certs;

import io.muster.security.CertifiedKey;
import io.muster.security.ClusterRole;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Makes keys (EC P-256) and signs their certificates. */
record CertificateAuthority(CertifiedKey own) {
    private static final Duration VALIDITY = Duration.ofDays(3650);

    /** Certificates are backdated for machines whose clocks are behind. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** A new authority. Its name is unique, so that two can be distinguished while one replaces the other. */
    static CertificateAuthority create() throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        X500Name name = new X500Name("CN=Muster CA " + Long.toHexString(RANDOM.nextLong()));
        X509v3CertificateBuilder draft = draft(
                        name, name, keys.getPublic(), Instant.now().plus(VALIDITY))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertificateAuthority(
                new CertifiedKey(keys.getPrivate(), List.of(sign(draft, "SHA256withECDSA", keys.getPrivate()))));
    }

    /** A certificate for the raft and rpc ports. Only a node's is valid for a server. */
    CertifiedKey issue(CertificateHolder holder, Instant expiry) throws GeneralSecurityException, IOException {
        X500Name subject = new X500NameBuilder()
                .addRDN(BCStyle.OU, holder.role().organizationalUnit())
                .addRDN(BCStyle.CN, holder.name())
                .build();
        return holder.role() == ClusterRole.NODE
                ? certify(subject, hosts(holder), expiry, KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth)
                : certify(subject, groups(holder), expiry, KeyPurposeId.id_kp_clientAuth);
    }

    /** A certificate that a gateway shows to Kafka clients. It has no role, so it is worthless inside the cluster. */
    CertifiedKey issueForListener(CertificateHolder holder, Instant expiry)
            throws GeneralSecurityException, IOException {
        X500Name subject =
                new X500NameBuilder().addRDN(BCStyle.CN, holder.name()).build();
        return certify(subject, hosts(holder), expiry, KeyPurposeId.id_kp_serverAuth);
    }

    static boolean isIpAddress(String host) {
        return IPAddress.isValid(host);
    }

    private static List<GeneralName> hosts(CertificateHolder holder) {
        return holder.hosts().stream()
                .map(host -> new GeneralName(isIpAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toList();
    }

    private static List<GeneralName> groups(CertificateHolder holder) {
        return holder.groups().uris().stream()
                .map(uri -> new GeneralName(GeneralName.uniformResourceIdentifier, uri))
                .toList();
    }

    CertifiedKey certify(X500Name subject, List<GeneralName> names, Instant expiry, KeyPurposeId... purposes)
            throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        X500Name issuer =
                X500Name.getInstance(own.certificate().getSubjectX500Principal().getEncoded());
        X509v3CertificateBuilder draft = draft(issuer, subject, keys.getPublic(), expiry)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils()
                                .createAuthorityKeyIdentifier(own.certificate().getPublicKey()));
        if (!names.isEmpty()) {
            draft.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
        }
        return new CertifiedKey(keys.getPrivate(), List.of(sign(draft, own.signatureAlgorithm(), own.key())));
    }

    private static X509v3CertificateBuilder draft(X500Name issuer, X500Name subject, PublicKey key, Instant expiry)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(128, RANDOM);
        Date start = Date.from(Instant.now().minus(CLOCK_SKEW));
        return new JcaX509v3CertificateBuilder(issuer, serial, start, Date.from(expiry), subject, key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder draft, String algorithm, PrivateKey key)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder(algorithm).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }
}
