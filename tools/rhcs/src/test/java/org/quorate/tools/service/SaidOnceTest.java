package org.quorate.tools.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SaidOnceTest {
    private static final String ERROR = "(start on script \"app\" returned 1 (generic error): cannot open the licence)";

    private final SaidOnce screen = new SaidOnce();

    @Test
    void quotesAnErrorOnlyOnce() {
        assertThat(screen.shorten("not on n1 " + ERROR + "; not on n2 " + ERROR))
                .isEqualTo("not on n1 " + ERROR + "; not on n2 (as above)");
        assertThat(screen.shorten("not on n3 " + ERROR)).isEqualTo("not on n3 (as above)");
    }

    @Test
    void keepsShortRemarksAndUnbalancedParentheses() {
        String line = "a) n1 best (no failover domain), n2 best (no failover domain) (cut";

        assertThat(screen.shorten(line)).isEqualTo(line);
    }
}
