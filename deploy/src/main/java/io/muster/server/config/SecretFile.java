package io.muster.server.config;

import io.muster.security.ClusterSecret;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** The file that holds the cluster's secret: one line, readable only by its owner. */
public final class SecretFile {
    private static final Set<PosixFilePermission> OTHERS = EnumSet.of(
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE);

    private SecretFile() {}

    /**
     * Reads the secret.
     *
     * @param key the setting that names the file, for the error message
     * @throws InvalidConfigException if it cannot be used, with one line that says why
     */
    public static ClusterSecret read(String key, Path file) throws InvalidConfigException {
        try {
            requireOwnersOnly(key, file);
            String secret = Files.readString(file).strip();
            if (secret.length() < ClusterSecret.MIN_CHARACTERS || secret.lines().count() != 1) {
                throw new InvalidConfigException(key + ": " + file + " must hold one line of "
                        + ClusterSecret.MIN_CHARACTERS + " characters or more");
            }
            return new ClusterSecret(secret);
        } catch (IOException e) {
            throw new InvalidConfigException(key + ": " + file + " cannot be read");
        }
    }

    static void requireOwnersOnly(String key, Path file) throws IOException, InvalidConfigException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null || !Files.exists(file, new LinkOption[0])) {
            return; // a file system without owners; or no file, which reading it will say
        }
        for (PosixFilePermission permission : view.readAttributes().permissions()) {
            if (OTHERS.contains(permission)) {
                throw new InvalidConfigException(
                        key + ": " + file + " can be read or written by others than its owner; run chmod 600 on it");
            }
        }
    }

    /** Writes a new file that only its owner can read. Fails if the file exists. */
    public static void create(Path file, String content) throws IOException {
        Files.writeString(Files.createFile(file, ownersOnly()), content);
    }

    private static FileAttribute<?>[] ownersOnly() {
        boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
