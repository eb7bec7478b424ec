package org.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
        settings              ¦ ssl_passphrase_command='echo S3'
        settings              ¦ work_mem=8MB; archive_command='curl -u me:S3 -T %p host'
        settings              ¦ primary_conninfo='host=a sslkey=S3'
        settings              ¦ app.pin=4711
        settings              ¦ work_mem=8MB # S3
        settings              ¦ listen_addresses='*' # S3
        hba                   ¦ host all all ::/0 radius radiusidentifiers=S3
        connection            ¦ sslmode=require options=S3
        clone_command         ¦ restore -k S3
        program               ¦ redis-cli -a S3 ping
        program               ¦ ping -c1 gateway && echo S3
        program               ¦ ping -p S3 gateway
        program               ¦ PIN=S3 /usr/bin/check
        status_program        ¦ /usr/bin/check S3
        passwd_script         ¦ echo S3
        POST_START_USEREXIT   ¦ /usr/bin/tell S3
        mysqld_options        ¦ -pS3
        options               ¦ rw,user=me%S3
        cmdline_options       ¦ S3
        additional_parameters ¦ 4711
        statusurl             ¦ https://host/hooks/S3
        hypervisor_uri        ¦ qemu://host/system?auth=S3
        whatever              ¦ tool S3
        whatever              ¦ -pS3
        whatever              ¦ pin=S3
        """)
    void hidesWhatGoesToAnotherProgram(String attribute, String value) {
        assertThat(Secrets.holdsSecret(attribute, value, Set.of())).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', quoteCharacter = '`', textBlock = """
        settings       ¦ listen_addresses='*'; work_mem = 8MB; max_connections=200; jit=off
        hba            ¦ host all all 10.0.0.0/8 scram-sha-256; local all postgres peer
        connection     ¦ sslmode=verify-full sslrootcert=/etc/ca.pem
        program        ¦ ping -c1 -w 1 192.0.2.1
        program        ¦ /bin/ping gateway -c1 -t1
        program        ¦ [ -f /run/ok ]
        program        ¦ /usr/local/sbin/cluster-told
        program        ¦ true
        options        ¦ rw,sync,no_root_squash,fsid=1,vers=4.2,sec=krb5p,noatime
        named_options  ¦ -f
        hypervisor_uri ¦ qemu:///system
        migration_uri  ¦ qemu+ssh://%s/system
        depend         ¦ service:a service:b
        needs          ¦ memory=8G cpu=2
        device         ¦ LABEL=data
        mountpoint     ¦ /srv/my data
        plug           ¦ My VM
        ipaddr         ¦ fd00::1
        whatever       ¦ -1
        """)
    void showsWhatIsKnownToBeHarmless(String attribute, String value) {
        assertThat(Secrets.holdsSecret(attribute, value, Set.of())).isFalse();
    }

    @Test
    void knowsWhatAProgramMayQuoteOfAValue() {
        String settings = "jit=off; archive_command='push --to=node01 -k Hunter2 %p /archive/%f'";
        assertThat(Secrets.quotable("settings", settings, "<clusternode name='node01'/>"))
                .containsExactly(settings, "push --to=node01 -k Hunter2 %p /archive/%f", "Hunter2");
    }

    @ParameterizedTest
    @CsvSource({"ping -c1 gateway, ping -c1 gateway", "redis-cli -a S3 ping, redis-cli (hidden)",
        "PIN=S3 check, (hidden)", "S3, (hidden)"})
    void aLogNamesACommandByItsProgram(String command, String logged) {
        assertThat(Secrets.command(command)).isEqualTo(logged);
    }
}
