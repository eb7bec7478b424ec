package org.quorate.systemtest.packages;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Needs;

/** A maintainer's shell, whose home is a test's folder. Its gpg has only the throw-away keys that the test makes. */
record Signer(Path home) implements AutoCloseable {
    /** A shell function: {@code make_key NAME ALGORITHM EXPIRY [GPG-OPTION...]}. */
    private static final String MAKE_KEY = """
            make_key() {
                name=$1 algorithm=$2 expiry=$3
                shift 3
                gpg --quiet --batch --passphrase '' "$@" --quick-gen-key $name $algorithm sign $expiry 2> /dev/null
            }
            """;

    Signer {
        Needs.programs("gpg", "apt-ftparchive", "createrepo_c", "rpmsign");
    }

    /**
     * Runs a script in the home. {@code $source} is the source tree, and its {@code dist/packaging/} is in the PATH.
     */
    Output sh(String script) {
        return Output.of(Duration.ofMinutes(5), List.of("sh", "-ec", MAKE_KEY + """
                source=$0
                export HOME="$1" GNUPGHOME="$1/gpg" PATH="$1/bin:$0/dist/packaging:$PATH"
                cd
                mkdir -p -m 700 gpg
                """ + script, Build.HOME.toString(), home.toString()));
    }

    @Override
    public void close() {
        sh("gpgconf --kill gpg-agent").text();
    }
}
