/* Preloaded into a server: its disk stalls or crawls while a file of that name is in its directory. See FailingDisk. */
#define _GNU_SOURCE
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LOOK_MICROS 10000

/* 10 MB a second. */
#define BYTES_PER_MICRO 10

static void stall(void) {
    while (access("STALLS", F_OK) == 0) {
        usleep(LOOK_MICROS);
    }
}

static void crawl(int file, size_t count) {
    struct stat status;
    if (fstat(file, &status) == 0 && S_ISREG(status.st_mode) && access("CRAWLS", F_OK) == 0) {
        usleep(count / BYTES_PER_MICRO);
    }
}

int fsync(int file) {
    stall();
    return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
    stall();
    return syscall(SYS_fdatasync, file);
}

ssize_t write(int file, const void *bytes, size_t count) {
    crawl(file, count);
    return syscall(SYS_write, file, bytes, count);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t position) {
    crawl(file, count);
    return syscall(SYS_pwrite64, file, bytes, count, position);
}
