package io.muster.server.config;

import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/** Who may read a file with a key or a secret. Only its owner may ever write it. */
public enum SecretAccess {
    /** For the keys of nodes, gateways and the certificate authority. */
    OWNER,
    /**
     * For a command, which may run in an application's pod. There a secret's files belong to root, and the application reads them as one
     * of their group or of the others. So the group may read the file, and so may all if Kubernetes has mounted it.
     */
    SHARED;

    void check(String setting, Path file) throws IOException, InvalidConfigException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view == null || !Files.exists(file)) {
            return; // a file system without owners; or no file, which reading it will say
        }
        Set<PosixFilePermission> mode = view.readAttributes().permissions();
        boolean writable = mode.contains(GROUP_WRITE) || mode.contains(OTHERS_WRITE);
        if (writable || (this == OWNER && (mode.contains(GROUP_READ) || mode.contains(OTHERS_READ)))) {
            throw new InvalidConfigException(
                    setting + ": " + file + " can be read or written by others than its owner; run chmod 600 on it");
        }
        if (mode.contains(OTHERS_READ) && !isInKubernetesVolume(file)) {
            throw new InvalidConfigException(setting + ": " + file
                    + " can be read by all users; run chmod 600 on it, or mount its secret with defaultMode 0440");
        }
    }

    /** The kubelet keeps a volume's files in a directory beside the link {@code ..data}, which leads to it. */
    private static boolean isInKubernetesVolume(Path file) throws IOException {
        for (Path directory = file.toRealPath().getParent(); directory != null; directory = directory.getParent()) {
            Path link = directory.resolveSibling("..data");
            if (Files.isSymbolicLink(link) && Files.isSameFile(link, directory)) {
                return true;
            }
        }
        return false;
    }
}
