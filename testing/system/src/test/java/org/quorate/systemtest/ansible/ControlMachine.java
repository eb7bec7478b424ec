package org.quorate.systemtest.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.demo.site.Station;
import org.quorate.system.Version;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Packages;
import org.quorate.systemtest.kit.Page;
import org.quorate.systemtest.kit.Platform;

/** The site's client as Ansible's control machine, with the example of docs/ansible.md in a folder. */
final class ControlMachine {
    /** A part of every fence password that no kind of quoting changes. */
    static final String PASSWORD_MARK = "7Kq2";
    private static final String ADDRESS = "192.168.100.2";
    private static final int REPOSITORY_PORT = 8080;
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private final Machines machines;
    private final Station station;
    private final Path folder;
    private final Path logs;
    /** YAML values by name. They override those of the example. */
    private final TreeMap<String, String> variables = new TreeMap<>();
    /** The number of runs so far, which names their logs. */
    private int runs;

    ControlMachine(Machines machines, Path folder, Path logs) throws IOException {
        this.machines = machines;
        this.folder = Files.createDirectories(folder);
        this.logs = Files.createDirectories(logs);
        station = machines.site().client();
        assertThat(sh("ip -o -4 address | awk '{ print $4 }'").lines()).as("Ansible can reach only the site")
                .containsExactly("127.0.0.1/8", ADDRESS + "/24");

        var example = Page.of("ansible.md").blocks("yaml");
        write("inventory.yml", example.get(0));
        write("cluster.yml", example.get(1));
        Files.createSymbolicLink(folder.resolve("roles"), Build.HOME.resolve("ansible/roles"));
        Files.createSymbolicLink(folder.resolve("packages"), Packages.BUILT);
        set("quorate_version", Version.NUMBER + "-1");
        configureSsh();
    }

    private void configureSsh() throws IOException {
        var first = machines.machine(1);
        boolean plain = machines.platform() == Platform.PLAIN;
        write("key", machines.sh(first, "cat /etc/ssh/ssh_host_ed25519_key"));
        write("known_hosts", "* " + machines.sh(first, "cat /etc/ssh/ssh_host_ed25519_key.pub"));
        sh("chmod 600 key");
        var ssh = new StringBuilder("IdentityFile %1$s/key\nUserKnownHostsFile %1$s/known_hosts\n".formatted(folder));
        machines.all().forEach(machine -> ssh.append(
                "Host node%1$d host%1$d\nHostName 192.168.100.2%1$d\n".formatted(machine.number())));
        write("ssh_config", machines.platform().adapted(ssh.toString()));
        write("ansible.cfg", """
                [defaults]
                remote_user = %2$s
                home = %1$s/home
                local_tmp = %1$s/home/tmp
                [ssh_connection]
                pipelining = true
                control_path_dir = /run/ansible
                ssh_common_args = -F %1$s/ssh_config
                """.formatted(folder, plain ? "root" : "admin"));
    }

    void set(String variable, String yaml) {
        variables.put(variable, yaml);
    }

    String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    /** Serves these packages as a signed apt repository until the site ends, and makes the role use it. */
    void publish(Path packages) throws IOException {
        sh("sh " + Build.HOME + "/testing/system/src/test/site/apt-repository.sh " + packages + " repository");
        station.start(command("exec python3 -m http.server --directory repository --bind " + ADDRESS + " "
                + REPOSITORY_PORT + " > http.log 2>&1"));
        machines.await("the repository is served", () -> !sh("ss -Hltn sport = " + REPOSITORY_PORT).isEmpty());
        set("quorate_package_dir", "''");
        set("quorate_repository_url", "http://" + ADDRESS + ":" + REPOSITORY_PORT + "/");
        set("quorate_repository_key", "\"{{ lookup('file', 'repository/quorate.asc') }}\"");
    }

    /** Runs the example's playbook. */
    PlayResult play(String... options) throws IOException {
        return playFile("cluster.yml", options);
    }

    /** Runs a playbook with the most detailed output, which must have no secret. */
    PlayResult playFile(String playbook, String... options) throws IOException {
        var lines = new StringBuilder();
        variables.forEach((name, yaml) -> lines.append(name + ": " + yaml + "\n"));
        write("group_vars/quorate.yml", lines.toString());
        Path log = logs.resolve("play-" + ++runs + ".log").toAbsolutePath();
        System.out.printf("%tT %s %s%n", System.currentTimeMillis(), log.getFileName(), List.of(options));
        int status = station.run(LIMIT, command("ansible-playbook -i inventory.yml -vvv --diff " + playbook + " "
                + String.join(" ", options) + " > " + log + " 2>&1")).status();
        return new PlayResult(status, Files.readString(log), log).withheld(secrets());
    }

    /** The cluster key is random bytes, so a log could have it only in an encoding. */
    private List<String> secrets() {
        var secrets = new ArrayList<>(List.of(PASSWORD_MARK));
        secrets.addAll(machines.sh(machines.machine(1), "key=/etc/cluster/authkey; [ ! -e $key ] ||"
                + " { head -c 18 $key | base64; od -An -N 16 -tx1 $key | tr -d ' '; }").lines().toList());
        secrets.addAll(machines.sh(machines.machine(1), "cat /etc/cluster/arbiter.key || :").lines().toList());
        return secrets;
    }

    private String sh(String line) {
        return station.run(LIMIT, command(line)).text();
    }

    private String[] command(String line) {
        return new String[] {"env", "-i", "-C", folder.toString(), "HOME=" + folder, "LANG=C.UTF-8",
            "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c", line};
    }
}
