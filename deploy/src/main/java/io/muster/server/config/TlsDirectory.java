package io.muster.server.config;

import io.grpc.util.CertificateUtils;
import io.muster.security.CertifiedKey;
import io.muster.security.ClusterTls;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** The PEM files of one node, gateway or operator, named as in a Kubernetes TLS secret. */
public final class TlsDirectory {
    public static final String AUTHORITIES = "ca.crt";
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    private TlsDirectory() {}

    /** Reads a directory whose key only its owner can read. */
    public static ClusterTls read(String setting, Path directory) throws InvalidConfigException {
        return read(setting, directory, SecretAccess.OWNER);
    }

    /**
     * Reads the three files and checks that they belong together.
     *
     * @param setting the setting that names the directory, for the error message
     * @throws InvalidConfigException if they cannot be used, with one line that says why
     */
    public static ClusterTls read(String setting, Path directory, SecretAccess access) throws InvalidConfigException {
        Path certificate = directory.resolve(CERTIFICATE);
        CertifiedKey own = readKey(setting, certificate, directory.resolve(KEY), access);
        try {
            return new ClusterTls(own, certificates(setting, directory.resolve(AUTHORITIES)));
        } catch (GeneralSecurityException e) {
            throw new InvalidConfigException("%s: %s is not valid in the cluster of %s: %s"
                    .formatted(setting, certificate, AUTHORITIES, e.getMessage()));
        }
    }

    /**
     * Reads a certificate and its key.
     *
     * @throws InvalidConfigException if they do not match, the certificate is not valid now, or others can read the key
     */
    public static CertifiedKey readKey(String setting, Path certificateFile, Path keyFile)
            throws InvalidConfigException {
        return readKey(setting, certificateFile, keyFile, SecretAccess.OWNER);
    }

    private static CertifiedKey readKey(String setting, Path certificateFile, Path keyFile, SecretAccess access)
            throws InvalidConfigException {
        CertifiedKey pair = new CertifiedKey(key(setting, keyFile, access), certificates(setting, certificateFile));
        if (!pair.matches()) {
            throw new InvalidConfigException(setting + ": " + keyFile + " is not the key of " + certificateFile);
        }
        Instant from = pair.certificate().getNotBefore().toInstant();
        Instant until = pair.certificate().getNotAfter().toInstant();
        if (Instant.now().isBefore(from) || Instant.now().isAfter(until)) {
            throw new InvalidConfigException(
                    "%s: %s is valid only from %s until %s".formatted(setting, certificateFile, from, until));
        }
        return pair;
    }

    private static List<X509Certificate> certificates(String setting, Path file) throws InvalidConfigException {
        requireReadable(setting, file);
        return readCertificates(file, setting + ": " + file + " must hold certificates in PEM format");
    }

    /** @throws InvalidConfigException with this message, unless the file holds at least one certificate */
    public static List<X509Certificate> readCertificates(Path file, String message) throws InvalidConfigException {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> certificates = List.of(CertificateUtils.getX509Certificates(in));
            if (certificates.isEmpty()) {
                throw new InvalidConfigException(message);
            }
            return certificates;
        } catch (IOException | CertificateException e) {
            throw new InvalidConfigException(message);
        }
    }

    /** The parser's message is dropped, because it may quote the key. */
    private static PrivateKey key(String setting, Path file, SecretAccess access) throws InvalidConfigException {
        requireReadable(setting, file);
        try (InputStream in = Files.newInputStream(file)) {
            access.check(setting, file);
            return CertificateUtils.getPrivateKey(in);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new InvalidConfigException(
                    setting + ": " + file + " must hold an EC or RSA key in unencrypted PKCS#8 (BEGIN PRIVATE KEY)");
        }
    }

    private static void requireReadable(String setting, Path file) throws InvalidConfigException {
        if (!Files.isReadable(file)) {
            throw new InvalidConfigException(setting + ": " + file + " cannot be read");
        }
    }
}
