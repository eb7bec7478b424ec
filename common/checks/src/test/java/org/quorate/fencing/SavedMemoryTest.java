package org.quorate.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.xml.Setting;

/** Fencing by a hypervisor that calls a suspended machine off. */
class SavedMemoryTest {
    /** A plug's name is its machine's first state. The file "done" gets what has happened to the machines. */
    private static final String AGENT = """
            #!/bin/sh
            [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action"/><parameter name="plug"/>\
            </parameters><actions><action name="status"/><action name="off"/><action name="on"/></actions>\
            </resource-agent>'
            cd "${0%/*}"
            action=reboot
            eval "$(grep -E '^(action|plug|missing_as_off)=')"
            becomes() { echo $1 > $plug; printf '%s, ' $2 >> done; }
            case $action:$(cat $plug 2> /dev/null || echo $plug) in
                *:missing) [ -n "$missing_as_off" ] || {
                        echo "Failed: You have to enter existing name/UUID of virtual machine!"; exit 1; }
                    case $action in status) exit 2 ;; off) echo "Success: Already OFF" ;; *) exit 1 ;; esac ;;
                status:running) ;;
                status:saving) echo saved > $plug ;;
                status:*) echo "Status: OFF"; exit 2 ;;
                off:running) becomes stopped destroyed; echo "Success: Powered OFF" ;;
                off:stuck) exit 1 ;;
                off:*) echo "Success: Already OFF" ;;
                *:asleep) echo "Failed: Timed out waiting to power ON"; exit 1 ;;
                *:saved) becomes running resumed ;;
                *:saved_twice) becomes saved resumed ;;
                *:saved_stuck) becomes stuck resumed ;;
                *) becomes running booted ;;
            esac
            """;

    @TempDir
    private Path folder;
    private String agent = "fence_virsh";

    @BeforeEach
    void install() throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("fence_virsh"), AGENT),
                PosixFilePermissions.fromString("rwx------"));
        Files.createFile(folder.resolve("done"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # configured                     | happens                     | success
          reboot running                 | destroyed, booted,          | true
          reboot saved                   | resumed, destroyed,         | true
          off saved                      | resumed, destroyed,         | true
          off saved, on saved            | resumed, destroyed,         | true
          reboot stopped                 | booted, destroyed,          | true
          reboot saving                  | resumed, destroyed, booted, | true
          off stopped, off running       | destroyed,                  | true
          reboot asleep                  | ''                          | false
          reboot saved_twice             | resumed,                    | false
          reboot saved_stuck             | resumed,                    | false
          reboot missing                 | ''                          | false
          reboot missing missing_as_off  | ''                          | true
        """)
    void succeedsOnlyWithoutMemory(String configured, String happens, boolean success) throws Exception {
        assertThat(method(configured).fence(new HashSet<>()).success()).isEqualTo(success);
        assertThat(done()).isEqualTo(happens);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # configured     | happens
          reboot running | booted,
          off running    | destroyed,
          reboot saved   | resumed, destroyed,
          off saved      | resumed, destroyed,
        """)
    void aClientOfFenceVirtdIsJudgedByItsStatus(String configured, String happens) throws Exception {
        agent = "fence_xvm";
        Files.setPosixFilePermissions(Files.writeString(folder.resolve(agent), AGENT.replace("Success:", "")),
                PosixFilePermissions.fromString("rwx------"));

        assertThat(method(configured).fence(new HashSet<>()).success()).isTrue();
        assertThat(done()).isEqualTo(happens);
    }

    @Test
    void aTakeoverDiscardsItToo() throws Exception {
        var held = new HashSet<FenceDevice>();

        assertThat(method("reboot saved").onlyIfOff().holdOff(held).warning()).get().asString()
                .startsWith("was off already, and stays off");
        assertThat(done()).isEqualTo("resumed, destroyed,");
        assertThat(held).as("to be switched on later").isEmpty();
    }

    @Test
    void startsNoMachineThatRunsOnTheHypervisorOfAnotherMethod() throws Exception {
        var methods = Stream.of("reboot stopped", "reboot running").map(one -> new FenceMethod("", devices(one)));

        assertThat(method("reboot stopped").among(methods.toList()).fence(new HashSet<>()).line())
                .isEqualTo("the machine is off here, but device running says that it runs");
        assertThat(done()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"reboot saved", "reboot saving"})
    void resumesNoMachineWhoseServicesAreGivenAway(String configured) throws Exception {
        assertThat(method(configured).keepingMemory().fence(new HashSet<>()).warning()).get().asString()
                .contains("may only be suspended");
        assertThat(done()).isEmpty();
    }

    private String done() throws IOException {
        return Files.readString(folder.resolve("done")).strip();
    }

    private MethodRun method(String configured) {
        return new MethodRun(new AgentCatalogue(List.of(folder)), "n2", devices(configured), _ -> { });
    }

    private List<FenceDevice> devices(String configured) {
        return Stream.of(configured.split(", ")).map(one -> List.of(one.split(" ")))
                .map(words -> new FenceDevice(words.get(1), agent,
                        List.of(new Setting("action", words.getFirst()), new Setting("plug", words.get(1))),
                        words.stream().skip(2).map(name -> new Setting(name, "1")).toList())).toList();
    }
}
