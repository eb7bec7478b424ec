#!/bin/sh
# Compiles libdlm and dlm_lock into an installation tree. Without a C compiler ($CC, or cc) they are left out.
# $CFLAGS replaces the option that strips them.
#
#   libdlm.sh SOURCE-TREE INSTALLED-TREE
set -eu

tree=$2
# Not on the linker's default path, where it would replace the distribution's libdlm for every program.
lib=$tree/usr/lib/quorate/libdlm
version=$(sed -n 's,.*<revision>\(.*\)</revision>,\1,p' "$1/pom.xml")
cd "$1/dlm/src/main/c"

if ! echo '#include <pthread.h>' | ${CC:-cc} -E - >/dev/null 2>&1; then
    echo "assemble: libdlm and dlm_lock are left out: no C compiler with libc headers (install gcc and libc6-dev)" >&2
    exit 0
fi

# glibc 2.34 gave these functions new versions, although the old ones still work. Linking against a stand-in leaves
# their version open, and loads libpthread, which has them in older releases. So the result runs with glibc 2.28.
stand_in=$(mktemp)
trap 'rm -f "$stand_in"' EXIT
printf 'void %s(void) {}\n' __libc_start_main pthread_create pthread_detach pthread_testcancel |
    ${CC:-cc} -x c -shared -nostdlib -Wl,-soname,libpthread.so.0 -o "$stand_in" -

compile() {
    ${CC:-cc} -std=gnu11 -D_GNU_SOURCE -O2 -Wall -Wextra -fstack-protector-strong -fPIC -pthread ${CFLAGS:--s} \
        frame.c handle.c lockspace.c locks.c default.c "$@" "$stand_in"
}

mkdir -p "$lib/pkgconfig" "$tree/usr/include/quorate" "$tree/usr/sbin"
compile -shared -Wl,-soname,libdlm.so.3 -o "$lib/libdlm.so.3"
compile -shared -Wl,-soname,libdlm_lt.so.3 -DLIBDLM_LT -o "$lib/libdlm_lt.so.3"
compile dlm_lock.c "-DVERSION=\"$version\"" -o "$tree/usr/sbin/dlm_lock"
for name in dlm dlm_lt; do
    chmod 644 "$lib/lib$name.so.3"
    ln -sf "lib$name.so.3" "$lib/lib$name.so"
    # Version is that of the original whose interface this has: configure scripts compare it.
    cat > "$lib/pkgconfig/lib$name.pc" <<END
libdir=\${pcfiledir}/..
includedir=\${libdir}/../../../include/quorate

Name: lib$name
Description: Client library of Quorate's lock manager
Version: 4.1.0
Cflags: -I\${includedir}
Libs: -L\${libdir} -Wl,-rpath,\${libdir} -l$name
END
done
cp libdlm.h "$tree/usr/include/quorate"
