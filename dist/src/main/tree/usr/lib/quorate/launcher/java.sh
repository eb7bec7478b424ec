# shellcheck shell=sh disable=SC2034,SC2154
# Part of the launcher: finds a JDK. Reads lib and name.

readonly oldest=25

# Whether a folder holds a JDK that is new enough, by the file "release" that each has.
new_enough() {
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
    while IFS='="' read -r key _ value _; do
        if [ "$key" = JAVA_VERSION ]; then
            value=${value%%[!0-9]*}
            [ "${value:-0}" -ge $oldest ]
            return
        fi
    done < "$1/release"
    return 1
}

# Sets java, or says that there is none and fails.
find_java() {
    trained=
    [ ! -r "$lib/jdk" ] || read -r trained < "$lib/jdk"     # the one that the start-up caches were made with
    for home in "${JAVA_HOME:-}" "$trained" /usr/lib/jvm/* "$lib/runtime"; do
        if [ -n "$home" ] && new_enough "$home"; then
            java=$home/bin/java
            return
        fi
    done
    if java=$(command -v java) && home=$(readlink -f "$java") && home=${home%/bin/java} && new_enough "$home"; then
        return
    fi
    echo "$name: no JDK $oldest found in JAVA_HOME, /usr/lib/jvm or PATH; install one" >&2
    return 1
}
