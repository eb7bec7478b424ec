package org.quorate.dlm.sysfs;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelShellTest {
    @ParameterizedTest
    @ValueSource(strings = {"5.14.0-570.12.1.el9_6.x86_64", "6.1.0-18-amd64", "6.12.43+deb13-arm64", "7.3-rc1", "10.0"})
    void acceptsAKernel(String release) {
        assertThatNoException().isThrownBy(() -> KernelShell.requireKernel(release));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.18.0-553.el8_10.x86_64", "5.4.0-216-generic", "5.13.19"})
    void refusesAnOldKernel(String release) {
        assertThatIOException().isThrownBy(() -> KernelShell.requireKernel(release))
                .withMessageContainingAll(release, "5.14 or later");
    }
}
