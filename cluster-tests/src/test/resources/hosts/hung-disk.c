// Preloaded into a node: fsync and fdatasync wait while the file $HUNG_DISK_FILE exists.
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int when_disk_answers(long call, int fd) {
    const char *file = getenv("HUNG_DISK_FILE");
    while (file && access(file, F_OK) == 0) {
        usleep(50000);
    }
    return syscall(call, fd);
}

int fsync(int fd) { return when_disk_answers(SYS_fsync, fd); }

int fdatasync(int fd) { return when_disk_answers(SYS_fdatasync, fd); }
