package org.quorate.postgres.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.ClusterView.Value;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.postgres.core.fact.PrimaryRecord;

/** Node b judges its own port. */
class RolePortsTest {
    private static RolePorts ports(String primary, String ofC) {
        var nodes = List.of("a", "b", "c");
        return new RolePorts(new ClusterView("b", true, nodes, nodes,
                PrimaryRecord.parse("1 7 17 5432 1 1 " + primary).orElseThrow(),
                List.of(new Value("c", Attribute.PORT, ofC))));
    }

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = ';', textBlock = """
        # primary ; b reports  ; c reports       ; grade      ; words            ; because
        a ; 8008:x             ; 8008:x          ; ''         ; ''               ; it answers
        a ; 8008:x             ; ''              ; ''         ; ''               ; an older release asks nobody
        a ; ''                 ; 8008:x|b=no     ; ''         ; ''               ; it has no port any more
        b ; 8008:x             ; 8008:x|b=no     ; ATTENTION  ; open 8008/tcp    ; a switchover would help
        a ; 8008:x             ; 8008:x|b=no     ; SWITCHOVER ; answer c (no)    ; the writers would find no primary
        a ; 8008:x             ; 8008:x|a=no|b=no; ATTENTION  ; open 8008/tcp    ; the primary is no better
        a ; 8008:x|b=in use    ; 8008:x|b=no     ; SWITCHOVER ; end the program  ; the cause is on the node itself
        """)
    void aSilentPortIsTrouble(String primary, String own, String ofC, String grade, String words, String because) {
        var trouble = ports(primary, ofC).trouble(LoginReport.parse(own), primary.equals("b"));

        assertThat(trouble.map(one -> one.grade().name()).orElse("")).as(because).isEqualTo(grade);
        assertThat(trouble.map(Trouble::text).orElse("")).contains(words);
    }

    @Test
    void onlyAPublishedPortIsAsked() {
        assertThat(ports("a", "8009:x").portOf("c")).contains(8009);
        assertThat(ports("a", "8009:x").portOf("a")).isEmpty();
    }
}
