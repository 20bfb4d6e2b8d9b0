package io.muster.certs;

import io.muster.security.ClusterRole;
import io.muster.server.config.TlsDirectory;
import io.muster.server.config.yaml.InvalidConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Reads the certificates that an authority has issued before, so that their successors get no more rights.
 *
 * @param authority the directory of the CA
 */
public record Renewals(Path authority) {
    /**
     * The holder of the certificate in this directory. It may have expired, and its key need not be there.
     *
     * @throws InvalidConfigException unless the authority has signed it, because anybody can write a certificate with any role
     */
    public CertificateHolder holderIn(Path place) throws InvalidConfigException {
        Path file = place.resolve(TlsDirectory.CERTIFICATE);
        X509Certificate certificate = read(file).get(0);
        if (read(authority.resolve(TlsDirectory.AUTHORITIES)).stream().noneMatch(each -> signed(each, certificate))) {
            throw new InvalidConfigException("--renew: the CA in " + authority + " has not issued " + file);
        }
        try {
            return CertificateHolder.of(certificate);
        } catch (CertificateException e) {
            throw new InvalidConfigException("--renew: " + file + " cannot be renewed: " + e.getMessage());
        }
    }

    /**
     * Catches a renewal by name that forgets the groups.
     *
     * @throws InvalidConfigException if a holder has no limit, but a certificate of its name beside the CA's directory has one
     */
    public void requireLimitsKept(List<CertificateHolder> holders) throws InvalidConfigException {
        for (CertificateHolder holder : holders) {
            Path place = authority.resolve("..").resolve(holder.name()).normalize();
            Path file = place.resolve(TlsDirectory.CERTIFICATE);
            if (!holder.role().isLimited() && Files.isReadable(file) && isLimited(file)) {
                throw new InvalidConfigException(place + " is limited to groups; keep them with --renew " + place
                        + ", name them with --group, or choose another name for a certificate without a limit");
            }
        }
    }

    private static boolean isLimited(Path file) {
        try {
            return ClusterRole.of(read(file).get(0).getSubjectX500Principal())
                    .filter(ClusterRole::isLimited)
                    .isPresent();
        } catch (InvalidConfigException damaged) {
            return false;
        }
    }

    private static boolean signed(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static List<X509Certificate> read(Path file) throws InvalidConfigException {
        return TlsDirectory.readCertificates(file, file + " cannot be read as a certificate in PEM format");
    }
}
