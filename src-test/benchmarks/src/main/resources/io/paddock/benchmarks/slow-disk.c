/* Preloaded into a server: each force takes FORCE_MICROS longer. See SlowDisk. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int file) {
    usleep(FORCE_MICROS);
    return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
    usleep(FORCE_MICROS);
    return syscall(SYS_fdatasync, file);
}

/* A force waits for the device twice, for the data and for the journal. A write past the cache waits once. */
ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t position) {
    if (fcntl(file, F_GETFL) & O_DIRECT) {
        usleep(FORCE_MICROS / 2);
    }
    return syscall(SYS_pwrite64, file, bytes, count, position);
}
