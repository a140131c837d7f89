/* Preloaded into a server: each force takes FORCE_MICROS longer. See SlowDisk. */
#define _GNU_SOURCE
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
