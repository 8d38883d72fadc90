// Loaded with LD_PRELOAD, it adds DELAY_MS to every call that waits for the disk: a sync, or a write to a file opened with O_DSYNC.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

// The function of the C library that ours hides.
#define NEXT(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

static void delay(void) { usleep(DELAY_MS * 1000); }

static void delay_write(int file) {
  int flags = fcntl(file, F_GETFL);
  if (flags != -1 && (flags & O_DSYNC) != 0) delay();
}

int fsync(int file) {
  delay();
  return NEXT(fsync)(file);
}

int fdatasync(int file) {
  delay();
  return NEXT(fdatasync)(file);
}

ssize_t pwrite(int file, const void *bytes, size_t length, off_t offset) {
  delay_write(file);
  return NEXT(pwrite)(file, bytes, length, offset);
}

ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t offset) {
  delay_write(file);
  return NEXT(pwrite64)(file, bytes, length, offset);
}

ssize_t pwritev(int file, const struct iovec *parts, int count, off_t offset) {
  delay_write(file);
  return NEXT(pwritev)(file, parts, count, offset);
}

ssize_t pwritev64(int file, const struct iovec *parts, int count, off64_t offset) {
  delay_write(file);
  return NEXT(pwritev64)(file, parts, count, offset);
}
