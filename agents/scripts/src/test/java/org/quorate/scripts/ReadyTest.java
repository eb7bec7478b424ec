package org.quorate.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The action {@code ready} of the built-in agents. {@code ROOT/disk} is the mount point of a service. */
@Tag("system")
class ReadyTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # type    | attributes                                | brought  | finding
        fs        | device=/dev/vg/no                         | ''       | lacks /dev/vg/no
        fs        | device=/dev/vg/no                         | volumes  |
        fs        | device=/dev/no                            | volumes  | lacks /dev/no
        fs        | device=/dev/no                            | devices  |
        fs        | device=/dev/no fstype=ext5                | devices  | lacks driver for the file system type ext5
        fs        | device=/dev/no fstype=ext4                | devices  |
        clusterfs | device=LABEL=no                           | ''       | lacks LABEL=no
        netfs     | host=h export=/e                          | ''       |
        nfsclient | target=*                                  | ''       |
        apache    | httpd=/no server_root=ROOT/disk           | ''       | lacks program /no
        apache    | httpd=ROOT/link/httpd server_root=/no     | ''       | lacks /no
        mysql     | config_file=ROOT/disk/c mysqld_options=--user=no | '' | lacks user no
        named     | config_file=/ named_working_dir=/no       | ''       | lacks /no
        openldap  | config_file=ROOT/link/slapd.conf          | ''       |
        openldap  | config_file=/ slapd_options=-uno          | ''       | lacks user no
        samba     | config_file=ROOT/disk2/c                  | ''       | lacks ROOT/disk2/c
        samba     | config_file=/no                           | files    |
        tomcat-6  | config_file=ROOT/roots                    | ''       | lacks user no
        tomcat-6  | config_file=ROOT/anyones                  | ''       |
        vm        | name=g                                    | ''       | lacks definition of the VM g
        vm        | xmlfile=/no                               | ''       | lacks /no
        vm        | path=/no:ROOT/disk                        | ''       |
        ip        | address=10.0.9.9                          | ''       |
        ip        | address=10.0.5.9                          | ''       | network cut, the interface for 10.0.5.9,
        ip        | address=fd00::9                           | ''       | network cut, the interface for fd00::9,
        ip        | address=10.0.5.9 monitor_link=no          | ''       |
        ip        | address=10.0.5.9 prefer_interface=good    | ''       |
        ip        | address=10.1.0.9                          | ''       | network no interface
        ip        | address=10.1.0.9                          | networks |
        ip        | address=10.1.0.9/8 monitor_link=0         | ''       |
        """)
    void namesWhatAStartWouldMiss(String type, String words, String brought, String finding) throws IOException {
        var attributes = new HashMap<>(Map.of("mountpoint", folder + "/disk"));
        for (String word : words.replace("ROOT", folder.toString()).split(" ")) {
            attributes.put(word.split("=", 2)[0], word.split("=", 2)[1]);
        }
        try (var node = new Installed(folder)) {
            for (String program : List.of("mysqld", "named", "slapd", "smbd", "virsh", "exportfs", "mount.nfs")) {
                node.program(program, "");
            }
            node.sh(type.equals("ip") ? """
                    ip link add good type veth peer name far; ip link add cut type veth
                    for link in good far cut; do ip link set $link up; done
                    ip a add 10.0.0.1/16 dev good; ip a add 10.0.5.1/24 dev cut; ip a add fd00::1/64 dev cut
                    until ip link show good | grep -q 'state UP' && ip link show far | grep -q 'state UP'; do
                        sleep 0.02
                    done""" : "cd " + folder + "; ln -s disk/etc link; echo CATALINA_HOME=$PWD/disk TOMCAT_USER=no"
                            + " | tee roots anyones; chmod 644 roots; chmod 666 anyones");
            String before = node.sh("find " + folder);
            var ready = node.agent(type, "ready", attributes, "QUORATE_BROUGHT", brought, "QUORATE_MOUNTS",
                    "/other:" + folder + "/disk");
            assertThat(ready.output().replace(folder.toString(), "ROOT")).startsWith(finding == null ? "" : finding)
                    .hasLineCount(finding == null ? 0 : 1);
            assertThat(ready.status()).isEqualTo(finding == null ? 0 : 5);
            assertThat(node.sh("find " + folder)).isEqualTo(before);
            assertThat(node.agent(type, "meta-data", Map.of()).output()).contains("ready=\"1\"");
        }
    }
}
