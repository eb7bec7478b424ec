package org.quorate.cman.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Access;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.system.Paths;

/** What a node makes of its own storage agent's answers. */
class AccessQueriesTest {
    private final BlockingQueue<MembershipEvent> told = new LinkedBlockingQueue<>();
    @TempDir
    private Path folder;
    private AccessQueries queries;

    @BeforeEach
    void prepare() {
        queries = new AccessQueries(new Paths(folder), "n1", told::add);
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # agent       | offers | does                     | access  | because
        fence_brocade | status | exit 0                   | KEPT    | the port is open
        fence_brocade | status | echo Status: OFF; exit 2 | LOST    | the port is closed
        fence_brocade | status | exit 1                   | UNKNOWN | the switch does not answer
        fence_brocade | off    | exit 0                   | UNKNOWN | the other nodes' agents have a status
        fence_site    | status | exit 1                   | UNKNOWN | a script with a status must answer
        fence_site    | off    | exit 1                   | KEPT    | booted nodes never run a script without one
        """)
    void onlyAnOpenPortConfirms(String agent, String offers, String does, Access access, String because)
            throws Exception {
        assertThat(ask(agent, offers, does)).as(because).isEqualTo(new MembershipEvent.AccessTold(access));
    }

    @Test
    void aScriptThatLosesItsStatusConfirmsNothing() throws Exception {
        ask("fence_site", "status", "exit 0");

        assertThat(ask("fence_site", "off", "exit 0")).isEqualTo(new MembershipEvent.AccessTold(Access.UNKNOWN));
    }

    private MembershipEvent ask(String agent, String offers, String does) throws IOException, InterruptedException {
        var program = Files.writeString(folder.resolve(agent), """
                #!/bin/sh
                [ "$1" != -o ] || exec echo '<resource-agent><parameters><parameter name="action"/></parameters>\
                <actions><action name="%s"/></actions></resource-agent>'
                %s
                """.formatted(offers, does));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        queries.ask(List.of(new FenceMethod("san",
                List.of(new FenceDevice("san", program.toString(), List.of(), List.of())))));
        return told.poll(30, TimeUnit.SECONDS);
    }
}
