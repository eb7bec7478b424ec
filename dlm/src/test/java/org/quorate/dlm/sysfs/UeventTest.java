package org.quorate.dlm.sysfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A semicolon stands for the zero byte that ends each field. */
class UeventTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ACTION=online;SUBSYSTEM=dlm;LOCKSPACE=a b=c;SEQNUM=7;       | MountBegan[lockspace=a b=c]
        ACTION=offline;SUBSYSTEM=dlm;LOCKSPACE=a;                   | UnmountBegan[lockspace=a, withdrawn=false]
        ACTION=offline;SUBSYSTEM=dlm;RELEASE_RECOVER=0;LOCKSPACE=a; | UnmountBegan[lockspace=a, withdrawn=false]
        ACTION=offline;SUBSYSTEM=dlm;RELEASE_RECOVER=1;LOCKSPACE=a; | UnmountBegan[lockspace=a, withdrawn=true]
        ACTION=add;SUBSYSTEM=dlm;LOCKSPACE=a;                       |
        ACTION=offline;SUBSYSTEM=gfs2;LOCKTABLE=shop:a;             |
        ACTION=online;SUBSYSTEM=cpu;LOCKSPACE=a;                    |
        ACTION=online;SUBSYSTEM=dlm;                                |
        ;;;                                                         |
        """)
    void onlyMountsAndUnmountsBecomeEvents(String variables, String expected) {
        var datagram = ("online@/kernel/dlm/a;" + variables).replace(';', '\0').getBytes(ISO_8859_1);

        assertThat(Uevent.parse(datagram).event().map(Object::toString).orElse(null)).isEqualTo(expected);
    }
}
