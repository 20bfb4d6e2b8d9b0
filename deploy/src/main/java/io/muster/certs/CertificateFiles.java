package io.muster.certs;

import io.muster.security.CertifiedKey;
import io.muster.security.ClusterRole;
import io.muster.server.config.SecretFile;
import io.muster.server.config.TlsDirectory;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes one {@link TlsDirectory} per holder. It never overwrites, and checks that before it writes anything.
 *
 * @param directory the parent of the holders' directories
 */
public record CertificateFiles(Path directory, List<CertificateHolder> holders, Instant expiry) {
    public static final String AUTHORITY_DIRECTORY = "ca";
    public static final String LISTENER_CERTIFICATE = "listener.crt";
    public static final String LISTENER_KEY = "listener.key";

    private static final String AUTHORITY_KEY = "ca.key";

    public CertificateFiles {
        holders = List.copyOf(holders);
    }

    /**
     * Makes an authority in {@link #AUTHORITY_DIRECTORY} and issues the certificates from it.
     *
     * @throws InvalidConfigException if the directory is not empty or a name is taken
     */
    public void writeWithNewAuthority() throws InvalidConfigException, GeneralSecurityException, IOException {
        if (!FileTrees.list(directory).isEmpty()) {
            throw new InvalidConfigException(directory + " is not empty; to add certificates, name their CA with --ca");
        }
        CertificateAuthority authority = CertificateAuthority.create();
        check(authority);
        Path place = Files.createDirectories(directory.resolve(AUTHORITY_DIRECTORY));
        write(authority.own(), place.resolve(TlsDirectory.AUTHORITIES), place.resolve(AUTHORITY_KEY));
        issueAll(authority, place);
    }

    /**
     * Issues the certificates from the authority in this place.
     *
     * @throws InvalidConfigException if the authority cannot be read or expires too soon, or a name is taken
     */
    public void writeWithAuthority(Path place) throws InvalidConfigException, GeneralSecurityException, IOException {
        CertificateAuthority authority = new CertificateAuthority(
                TlsDirectory.readKey("--ca", place.resolve(TlsDirectory.AUTHORITIES), place.resolve(AUTHORITY_KEY)));
        check(authority);
        issueAll(authority, place);
    }

    private void check(CertificateAuthority authority) throws InvalidConfigException {
        Instant end = authority.own().certificate().getNotAfter().toInstant();
        if (expiry.isAfter(end)) {
            throw new InvalidConfigException("the CA expires at " + end + ", before the certificates would");
        }
        Set<String> names = new HashSet<>(Set.of(AUTHORITY_DIRECTORY));
        for (CertificateHolder holder : holders) {
            if (!names.add(holder.name())
                    || Files.exists(directory.resolve(holder.name()), LinkOption.NOFOLLOW_LINKS)) {
                throw new InvalidConfigException("the name " + holder.name() + " is taken in " + directory
                        + "; choose another name, or another directory with --out");
            }
        }
    }

    private void issueAll(CertificateAuthority authority, Path authorityPlace)
            throws GeneralSecurityException, IOException {
        for (CertificateHolder holder : holders) {
            Path place = Files.createDirectories(directory.resolve(holder.name()));
            Files.copy(authorityPlace.resolve(TlsDirectory.AUTHORITIES), place.resolve(TlsDirectory.AUTHORITIES));
            write(
                    authority.issue(holder, expiry),
                    place.resolve(TlsDirectory.CERTIFICATE),
                    place.resolve(TlsDirectory.KEY));
            if (holder.role().includes(ClusterRole.GATEWAY)) {
                write(
                        authority.issueForListener(holder, expiry),
                        place.resolve(LISTENER_CERTIFICATE),
                        place.resolve(LISTENER_KEY));
            }
        }
    }

    private static void write(CertifiedKey pair, Path certificateFile, Path keyFile)
            throws GeneralSecurityException, IOException {
        SecretFile.create(keyFile, pem("PRIVATE KEY", pair.key().getEncoded()));
        Files.writeString(
                Files.createFile(certificateFile),
                pem("CERTIFICATE", pair.certificate().getEncoded()));
    }

    private static String pem(String label, byte[] content) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }
}
