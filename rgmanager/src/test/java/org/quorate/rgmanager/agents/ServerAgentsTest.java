package org.quorate.rgmanager.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.rgmanager.agents.Program.Outcome;

/** The agents of servers with the servers themselves, as Debian packages them; one that is not installed is skipped. */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("servers")
@Tag("system")
class ServerAgentsTest {
    @TempDir
    private Path folder;
    private Installed node;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Namespace.isRoot(), "servers are started by root");
        node = new Installed(folder);
        node.needs("ss", "setpriv", "setsid");
    }

    @AfterEach
    void remove() {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void apacheListensWhereItsServiceIs() throws IOException {
        node.needs("apache2");
        node.lives("apache", Map.of("server_root", "/etc/apache2", "config_file", "apache2.conf"), "80");
    }

    /** Its Listen stand in files that it includes, and in what counts for the one of this name alone. */
    @Test
    void servicesShareAConfigurationOfApacheAndEachHasItsOwnAddress() throws IOException {
        node.needs("apache2");
        node.sh("mkdir " + folder + "/conf.d '" + folder + "/a b'; ip addr add 10.9.9.2/32 dev lo");
        Files.writeString(folder.resolve("httpd.conf"), """
                ServerRoot "FOLDER"
                LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
                ErrorLog "FOLDER/log"
                Listen 80
                Include conf.d/*.conf
                <IfDefine second>
                    Listen 8080
                </IfDefine>
                """.replace("FOLDER", folder.toString()));
        Files.writeString(folder.resolve("conf.d/more.conf"), "IncludeOptional \"a b\"\n");
        Files.writeString(folder.resolve("a b/ssl.conf"), "Listen 0.0.0.0:443\n");
        var first = Map.of("server_root", "/etc/apache2", "config_file", folder + "/httpd.conf");
        var second = new HashMap<>(first);
        second.putAll(Map.of("name", "second", "service_name", "other"));
        try {
            assertThat(node.agent("apache", "start", first)).isEqualTo(new Outcome(0, ""));
            assertThat(node.agent("apache", "start", second)).isEqualTo(new Outcome(0, ""));
            assertThat(node.sh("ss -Htln | awk '{ print $4 }'").lines()).containsExactlyInAnyOrder(
                    "10.9.9.1:80", "10.9.9.1:443", "[fd09::1]:80", "[fd09::1]:443",
                    "10.9.9.2:80", "10.9.9.2:443", "10.9.9.2:8080");
        } finally {
            node.agent("apache", "stop", first);
            node.agent("apache", "stop", second);
        }
    }

    @Test
    void aConfigurationOfApacheThatIsWrongIsNotStarted() throws IOException {
        node.needs("apache2");
        Files.writeString(folder.resolve("httpd.conf"),
                "LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so\nListen 80\nNonsense\n");
        var outcome = node.agent("apache", "start",
                Map.of("server_root", folder.toString(), "config_file", "httpd.conf"));
        assertThat(outcome.status()).isEqualTo(6);
        assertThat(outcome.output()).contains("Nonsense");
    }

    /** Its clients are told nothing of its socket, as in the configurations that RHEL comes with. */
    @Test
    void mysqlListensAtTheFirstAddressOnly() throws IOException {
        node.needs("mysqld", "mysql_install_db", "mysqladmin");
        node.sh("mkdir -m 755 " + folder + "/db; chown mysql " + folder + "/db; "
                + "mysql_install_db --user=mysql --auth-root-authentication-method=normal --datadir=" + folder
                + "/db > /dev/null 2>&1");
        Files.writeString(folder.resolve("my.cnf"), """
                [mysqld]
                datadir=FOLDER/db
                socket=FOLDER/db/socket
                innodb_buffer_pool_size=8M
                max_connections=10
                """.replace("FOLDER", folder.toString()));
        var attributes = Map.of("config_file", folder + "/my.cnf");
        // As MySQL left it on a node that died; here another process has the number, and MySQL would not start.
        var lock = Files.writeString(folder.resolve("db/socket.lock"), ProcessHandle.current().pid() + "\n");
        try {
            assertThat(node.agent("mysql", "start", attributes).status()).isZero();
            assertThat(lock).doesNotExist();
            assertThat(node.sh("ss -Htln")).contains("10.9.9.1:3306").doesNotContain("[fd09::1]:3306");
            assertThat(node.agent("mysql", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
            var client = "mysql --socket=" + folder + "/db/socket --user=root --execute=";
            // Who looks takes the place of one, which is refused then: so one more comes with each look.
            node.sh("while " + client + "'' 2> /dev/null; do "
                    + client + "'select sleep(300)' > /dev/null 2>&1 & done");
            assertThat(node.agent("mysql", "status", attributes, "OCF_CHECK_LEVEL", "10").status())
                    .as("too many connections are no failure").isZero();
            node.loseFilesOf("mysql", attributes);
        } finally {
            assertThat(node.agent("mysql", "stop", attributes).status()).isZero();
        }
        assertThat(node.agent("mysql", "status", attributes).status()).isEqualTo(7);
        assertThat(node.sh("ss -Htln")).isEmpty();
    }

    /** Makes an empty database of PostgreSQL; the test is skipped where there is none. */
    private void initialize(String data) {
        var programs = Path.of("/usr/lib/postgresql");
        assumeTrue(Files.isDirectory(programs), "needs postgresql");
        node.sh("initdb=$(ls " + programs + "/*/bin/initdb | tail -n 1); mkdir -m 700 '" + data
                + "'; chown postgres '" + data + "'; setpriv --reuid postgres --regid "
                + "postgres --clear-groups $initdb -D '" + data + "' -A trust > /dev/null; "
                // A socket has a lock of its own, which a zombie of a killed server holds where nobody buries it.
                + "echo \"unix_socket_directories = ''\" >> '" + data + "/postgresql.conf'");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        # postmaster_options         | in the configuration
          -D 'DATA' -c 'port=5433'   |
          -p 5433                    | data_directory = 'DATA'
          -D /etc -c "port=5433"     | data_directory = 'DATA'
        """)
    void postgresFindsItsDataByOptionsInQuotesAndByItsConfiguration(String options, String line) throws IOException {
        var data = folder + "/my data";
        initialize(data);
        var config = folder.resolve("postgresql.conf");
        Files.writeString(config, """
                unix_socket_directories = ''
                hba_file = 'DATA/pg_hba.conf'
                ident_file = 'DATA/pg_ident.conf'
                %s
                """.formatted(line == null ? "" : line).replace("DATA", data));
        var attributes = Map.of("config_file", config.toString(), "postmaster_options", options.replace("DATA", data));
        try {
            var started = node.agent("postgres-8", "start", attributes);
            assertThat(started.status()).as(started.output()).isZero();
            assertThat(node.sh("ss -Htln")).contains("10.9.9.1:5433");
        } finally {
            assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        }
    }

    @Test
    void postgresStartsAlsoOnDataThatADeadNodeLeft() throws IOException {
        var data = folder + "/data";
        initialize(data);
        var attributes = Map.of("config_file", data + "/postgresql.conf", "postmaster_options",
                "-D " + data);
        node.lives("postgres-8", attributes, "5432");
        // On another node the number may be that of any process of that user.
        node.sh("setpriv --reuid postgres --regid postgres --clear-groups sleep 20 < /dev/null > /dev/null 2>&1 & "
                + "printf '%s\\n' $! " + data + " 0 5432 > " + data + "/postmaster.pid; echo $! > " + folder
                + "/other");
        assertThat(node.agent("postgres-8", "start", attributes).status()).isZero();
        assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        node.sh("kill $(cat " + folder + "/other)");
    }

    /** Its restore command holds up the recovery until the agent has run out of time once. */
    @Test
    void postgresMayRecoverForLongerThanItMayTakeToStart() throws IOException {
        var data = folder + "/data";
        initialize(data);
        var said = Path.of(data, "agent-output");
        node.sh("cd " + data + "; touch recovery.signal agent-output; chown postgres recovery.signal agent-output; "
                + "echo \"restore_command = 'until grep -q recovering agent-output; do sleep 0.05; done; false'\""
                + " >> postgresql.conf");
        var attributes = Map.of("config_file", data + "/postgresql.conf", "postmaster_options", "-D " + data,
                "startup_wait", "1");
        try {
            var started = node.agentWritingTo(said, "postgres-8", "start", attributes);
            assertThat(node.sh("cat " + said)).contains("is not ready after 1 s", "is still recovering");
            assertThat(started.status()).isZero();
            assertThat(node.agent("postgres-8", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
        } finally {
            assertThat(node.agent("postgres-8", "stop", attributes).status()).isZero();
        }
    }

    /** A network that takes everything and gives nothing back, with the name server in it. */
    private void nobodyAnswers() throws IOException {
        Files.writeString(folder.resolve("resolv.conf"), "nameserver 10.8.0.2\n");
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        node.sh("ip link add out type veth peer name wire; ip link set out up; ip link set wire up; "
                + "ip addr add 10.8.0.1/24 dev out; ip neigh add 10.8.0.2 lladdr 02:00:00:00:00:02 dev out; "
                + "ip route add default via 10.8.0.2; mount --bind " + folder + "/resolv.conf /etc/resolv.conf; "
                + "mount --bind " + folder + "/hosts /etc/hosts");
    }

    @Test
    void slapdIsNotBlamedForTheSilenceOfANameServer() throws IOException {
        node.needs("ldapsearch");
        var attributes = Map.of("config_file", directoryServer(""), "url_list", "ldap://127.0.0.1:3890/");
        try {
            assertThat(node.agent("openldap", "start", attributes).status()).isZero();
            nobodyAnswers();
            assertThat(node.agent("openldap", "status", attributes, "OCF_CHECK_LEVEL", "10"))
                    .isEqualTo(new Outcome(0, ""));
        } finally {
            assertThat(node.agent("openldap", "stop", attributes).status()).isZero();
        }
    }

    /** It would have to ask others for what it does not know, and nobody is there who would answer. */
    @Test
    void namedIsNotBlamedForTheSilenceOfOthers() throws IOException {
        node.needs("named", "dig");
        nobodyAnswers();
        node.sh("mkdir " + folder + "/work; chown bind " + folder + "/work");
        Files.writeString(folder.resolve("named.conf"), "options { recursion yes; };\n");
        var attributes = Map.of("config_file", folder + "/named.conf", "named_working_dir", folder + "/work");
        try {
            assertThat(node.agent("named", "start", attributes).status()).isZero();
            assertThat(node.agent("named", "status", attributes, "OCF_CHECK_LEVEL", "10"))
                    .isEqualTo(new Outcome(0, ""));
        } finally {
            assertThat(node.agent("named", "stop", attributes).status()).isZero();
        }
    }

    @Test
    void namedAnswersWhereItsServiceIs() throws IOException {
        node.needs("named");
        node.sh("mkdir " + folder + "/work; chown bind " + folder + "/work");
        Files.writeString(folder.resolve("named.conf"), """
                /* options { none }; // ends here, */
                include "FOLDER/named.options"; // as Debian does it
                key "k" { algorithm hmac-md5; secret "abc//abc"; };
                zone "example" { type master; file "FOLDER/example"; };
                """.replace("FOLDER", folder.toString()));
        Files.writeString(folder.resolve("named.options"), """
                options {
                    directory "/nowhere"; # replaced
                    listen-on port 53 { any; { none; }; }; listen-on-v6 { any; };
                    recursion no; /* as many
                    servers have it: // } */
                };
                """);
        node.sh("chown root:bind " + folder + "/named.conf; chmod 640 " + folder + "/named.conf");
        Files.writeString(folder.resolve("example"),
                "$TTL 60\n@ SOA ns admin 1 60 60 60 60\n@ NS ns\nns A 10.9.9.1\n");
        node.lives("named", Map.of("config_file", folder + "/named.conf", "named_working_dir", folder + "/work",
                "update_source", "1"), "53");
        var copy = folder.resolve("run/cluster/agents/named:test/named.conf");
        assertThat(copy).content().contains("recursion no;", "notify-source 10.9.9.1;", "abc//abc", "zone \"example\"")
                .doesNotContain("/nowhere", "any;", "include");
        assertThat(node.sh("stat -c '%a %U:%G' " + copy)).as("there are keys in it").isEqualTo("640 root:bind\n");
    }

    @Test
    void reportsNamedConfigurationErrors() throws IOException {
        node.needs("named", "named-checkconf");
        Files.writeString(folder.resolve("named.conf"), "options { nonsense 3; };\n");
        var outcome = node.agent("named", "start",
                Map.of("config_file", folder + "/named.conf", "named_working_dir", folder.toString()));
        assertThat(outcome.status()).isEqualTo(6);
        assertThat(outcome.output()).contains("unknown option 'nonsense'");
    }

    @Test
    void slapdListensAtEachAddressForAUrlWithoutHost() throws IOException {
        node.lives("openldap", Map.of("config_file", directoryServer(""), "url_list",
                "ldap:/// ldap://127.0.0.1:3890/"), "389");
        node.lives("openldap", Map.of("config_file", directoryServer(""), "url_list", "ldap://0:3890/"), "3890");
    }

    /** A certificate bears a name, and the agent asks by address; the server may want one of whoever asks. */
    @ParameterizedTest
    @ValueSource(strings = {"never", "demand"})
    void slapdMayListenForTlsAlone(String ofClients) throws IOException {
        node.needs("openssl");
        node.sh("cd " + folder + "; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ldap.example -keyout key "
                + "-out certificate 2> /dev/null; chmod 644 key");
        node.lives("openldap", Map.of("config_file", directoryServer("""
                TLSCertificateFile FOLDER/certificate
                TLSCertificateKeyFile FOLDER/key
                TLSCACertificateFile FOLDER/certificate
                TLSVerifyClient %s
                """.formatted(ofClients)), "url_list", "ldaps:///"), "636");
    }

    @Test
    void reportsSlapdConfigurationErrors() throws IOException {
        var outcome = node.agent("openldap", "start", Map.of("config_file", directoryServer("nonsense 3\n")));
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains("unknown directive <nonsense>");
    }

    /** Writes a configuration of slapd with these lines too, and gives back its path. */
    private String directoryServer(String more) throws IOException {
        node.needs("slapd");
        node.sh("mkdir -p " + folder + "/db; chown openldap " + folder + "/db");
        return Files.writeString(folder.resolve("slapd.conf"), ("""
                include /etc/ldap/schema/core.schema
                modulepath /usr/lib/ldap
                moduleload back_mdb
                """ + more + """
                database mdb
                suffix "dc=example"
                directory FOLDER/db
                """).replace("FOLDER", folder.toString())).toString();
    }

    @Test
    void sambaRunsBothItsServers() throws IOException {
        node.needs("smbd", "nmbd");
        node.sh("cd " + folder + "; mkdir lock state cache private");
        Files.writeString(folder.resolve("smb.conf"), """
                [global]
                workgroup = TEST
                lock directory = FOLDER/lock
                state directory = FOLDER/state
                cache directory = FOLDER/cache
                private dir = FOLDER/private
                ncalrpc dir = FOLDER/rpc
                """.replace("FOLDER", folder.toString()));
        var attributes = Map.of("config_file", folder + "/smb.conf");
        node.lives("samba", attributes, "445");

        var helper = "/usr/libexec/samba/samba-dcerpcd";
        node.needs(helper);
        try {
            assertThat(node.agent("samba", "start", attributes).status()).isZero();
            // As smbd does it for the first client that needs it.
            var own = folder + "/run/cluster/agents/samba:test/";
            node.sh(helper + " --np-helper --ready-signal-fd=1 --libexec-rpcds --configfile=" + own
                    + "smb.conf > /dev/null 2>&1; until [ -s " + own + "run/samba-dcerpcd.pid ]; do sleep 0.01; done");
            node.loseFilesOf("samba", attributes);
        } finally {
            assertThat(node.agent("samba", "stop", attributes).status()).isZero();
        }
        assertThat(node.sh("ps -eo stat,args | grep '^[^Z].*[d]cerpcd.*" + folder + "' || :")).isEmpty();
    }

    @Test
    void tomcatGetsAConnectorForEachAddress() throws IOException {
        var home = Path.of("/usr/share/tomcat10");
        assumeTrue(Files.isDirectory(home), "needs tomcat10");
        node.needs("java");
        node.sh("cd " + folder + "; mkdir -p base/logs base/work base/temp base/webapps; chmod 755 base; "
                + "cp -r /etc/tomcat10 base/conf; chown -R tomcat base; "
                + "sed -i 's/<Server port=\"[^\"]*\"/<Server port=\"8005\"/' base/conf/server.xml");
        Files.writeString(folder.resolve("tomcat.conf"), "CATALINA_HOME=" + home + "\nCATALINA_BASE=" + folder
                + "/base\nTOMCAT_USER=tomcat\nJAVA_OPTS=\"-Xmx64m -Duser.language=fr\"\n");
        var attributes = Map.of("config_file", folder + "/tomcat.conf");
        try {
            var started = node.agent("tomcat-6", "start", attributes);
            assertThat(started.status()).as(started.output()).isZero();
            assertThat(node.sh("ss -Htln")).contains("[::ffff:10.9.9.1]:8080", "[fd09::1]:8080")
                    .as("a second one of this node would want it, too").doesNotContain(":8005");
            assertThat(node.agent("tomcat-6", "status", attributes, "OCF_CHECK_LEVEL", "10").status()).isZero();
            node.loseFilesOf("tomcat-6", attributes);
        } finally {
            assertThat(node.agent("tomcat-6", "stop", attributes).status()).isZero();
        }
        assertThat(node.agent("tomcat-6", "status", attributes).status()).isEqualTo(7);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        web   | 10.9.9.1 fd09::1
        other | 10.9.9.2
        last  | 10.9.9.3
        empty | ''
        none  | ''
        """)
    void theAddressesAreThoseOfTheServiceAlone(String service, String addresses) {
        assertThat(shell("service_addresses", service).split("\\s+")).containsExactly(addresses.split(" "));
    }

    @Test
    void aServerThatDoesNotListenToRequestsIsKilledWithAllItsProcesses() throws IOException {
        var deaf = folder.resolve("ignores-term");
        node.program("deaf", "trap '' TERM\nsleep 60 &\n: > " + deaf + "\nwhile :; do sleep 1; done\n");
        shell("make_folder && launch '' deaf", "web");
        var pid = node.processOf("stand-in");
        await().until(() -> Files.exists(deaf));
        var outcome = shell("end_process 1 TERM && echo ended", "web");
        assertThat(outcome).contains("is still running 1 s after SIGTERM", "ended");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + pid + " && $2 !~ /^Z/'")).isEmpty();
    }

    /** Its first thread has ended, so it looks like a zombie; another one may write to a disk still. */
    @Test
    void aServerLivesUntilItsLastThreadEnds() throws IOException {
        node.needs("/usr/bin/python3");
        node.program("threads", """
                exec /usr/bin/python3 -c '
                import ctypes, threading, time
                threading.Thread(target=time.sleep, args=(60,)).start()
                ctypes.CDLL(None).pthread_exit(None)'
                """);
        shell("make_folder && launch '' threads", "web");
        var pid = node.processOf("stand-in");
        node.sh("until grep -q 'State:.Z' /proc/" + pid + "/status; do sleep 0.01; done");
        assertThat(shell("find_process && group_lives && echo lives; end_process 1 TERM && echo ended", "web"))
                .contains("lives", "ended");
        assertThat(node.sh("grep Threads /proc/" + pid + "/status || :")).doesNotContain("2");
    }

    @Test
    void aServerWhosePidFileCannotBeWrittenIsNotStartedAtAll() throws IOException {
        node.program("eager", "echo started > " + folder + "/started\n");
        Files.createDirectories(folder.resolve("run/cluster/agents/stand-in:test/pid"));
        assertThat(shell("make_folder; launch '' eager || echo refused", "web")).contains("cannot write", "refused");
        assertThat(folder.resolve("started")).doesNotExist();
    }

    @Test
    void killsLeftoverProcessesBeforeAStart() throws IOException {
        var forked = folder.resolve("forked");
        node.program("parent", "sleep 60 &\n: > " + forked + "\nexec sleep 61\n");
        shell("make_folder && launch '' parent", "web");
        var first = node.processOf("stand-in");
        await().until(() -> Files.exists(forked));
        node.sh("kill -KILL " + first);
        shell("launch '' parent", "web");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + first + " && $2 !~ /^Z/'")).isEmpty();
        assertThat(node.processOf("stand-in")).isNotEqualTo(first);
        assertThat(shell("find_process && echo runs; end_process 2 TERM && echo ended", "web"))
                .contains("runs", "ended");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # what happens                              | the server
          rm $pid_file                              | runs
          : > $pid_file                             | runs
          echo 1 1 > $pid_file                      | runs
          mv $folder $folder.old                    | runs
          rm $pid_file; kill -KILL $pid             | died
          rm $pid_file; kill -s KILL -- -$pid       | died
        """)
    void endsAServerAndItsChildrenWithoutItsPidFile(String damage, String server) throws IOException {
        var forked = folder.resolve("forked");
        node.program("parent", "sleep 60 &\n: > " + forked + "\nexec sleep 61\n");
        shell("make_folder && launch '' parent", "web");
        var pid = node.processOf("stand-in");
        await().until(() -> Files.exists(forked));
        shell("read_pid; " + damage, "web");
        await().untilAsserted(() -> assertThat(shell("find_process && echo runs || echo died", "web"))
                .isEqualTo(server + "\n"));
        assertThat(shell("end_process 1 TERM; echo status $?", "web")).endsWith("status 0\n");
        assertThat(node.sh("ps -eo pgid,stat | awk '$1 == " + pid + " && $2 !~ /^Z/'")).isEmpty();
    }

    @Test
    void aProcessThatGotTheNumberLaterIsNotTakenForTheServer() throws IOException {
        shell("make_folder", "web");
        var other = new ProcessBuilder("sleep", "20").start();
        try {
            Files.writeString(folder.resolve("run/cluster/agents/stand-in:test/pid"), other.pid() + " 1\n");
            assertThat(shell("find_process || echo gone; end_process 1 TERM && echo ended", "web"))
                    .isEqualTo("gone\nended\n");
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apache", "mysql", "named", "openldap", "samba", "postgres-8", "tomcat-6"})
    void withoutAConfigurationNothingStartsButEverythingIsStopped(String type) {
        var attributes = Map.of("config_file", folder + "/none", "server_root", "/usr", "httpd", "/bin/true");
        assertThat(node.agent(type, "start", attributes).status()).isIn(5, 6);
        assertThat(node.agent(type, "stop", attributes).status()).isZero();
        assertThat(node.agent(type, "status", attributes).status()).isEqualTo(7);
        assertThat(node.agent(type, "start", Map.of("name", "../x")).status()).isEqualTo(2);
    }

    /** Runs functions that the agents share. */
    private String shell(String line, String service) {
        return Program.run(List.of("sh", "-c", ". " + Program.AGENTS + "/ocf-shellfuncs; . " + Program.AGENTS
                + "/server-shellfuncs; kind=stand-in; instance_folder; " + line),
                Map.of("QUORATE_ROOT", folder.toString(), "OCF_RESKEY_service_name", service,
                        "OCF_RESKEY_name", "test")).output();
    }
}
