package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.fencing.AgentCatalogue;

/** Fence agents with the main parameters and actions of their namesakes. Their parameter {@code says} is the status. */
final class ScriptedAgents {
    /** Name, actions and parameters. A star marks a required parameter, and an older spelling follows a slash. */
    private static final String AGENTS = """
            fence_ipmilan | on off reboot status | ip/ipaddr username/login password/passwd plug/port port_as_ip lanplus
            fence_apc     | on off reboot status | ip*/ipaddr username*/login password/passwd plug*/port identity_file
            fence_apc_snmp | on off reboot status | community ip*/ipaddr username/login password/passwd plug*/port
            fence_xvm     | on off reboot status | port
            fence_scsi    | on off status        | devices key plug*/port
            fence_mpath   | on off status        | devices key plug/port
            fence_kdump   | off monitor          | nodename ipport timeout
            fence_reset   | reboot               | serial_port*
            """;

    private ScriptedAgents() {}

    static AgentCatalogue in(Path folder) throws IOException {
        for (String line : AGENTS.lines().toList()) {
            String[] fields = line.split(" *\\| *");
            var program = Files.writeString(folder.resolve(fields[0]), """
                    #!/bin/sh
                    [ $# = 0 ] || { echo '<resource-agent><parameters>%s</parameters><actions>%s</actions>
                        </resource-agent>'; exit; }
                    case $(cat) in
                        *says=off*) echo 'Status: OFF'; exit 2 ;;
                        *says=nothing*) echo 'Failed: no route' >&2; exit 1 ;;
                    esac
                    """.formatted(Stream.of((fields[2] + " action says").split(" ")).map(ScriptedAgents::parameter)
                    .collect(Collectors.joining()), fields[1].replaceAll("\\w+", "<action name=\"$0\"/>")));
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }
        return new AgentCatalogue(List.of(folder));
    }

    private static String parameter(String word) {
        String[] names = word.replace("*", "").split("/");
        String form = "<parameter name=\"%s\" required=\"" + (word.contains("*") ? 1 : 0) + "\" %s><content type=\""
                + (word.equals("lanplus") ? "boolean" : "string") + "\"/><shortdesc>About it</shortdesc></parameter>";
        return names.length == 1 ? form.formatted(names[0], "") : form.formatted(names[1], "deprecated=\"1\"")
                + form.formatted(names[0], "obsoletes=\"" + names[1] + "\"");
    }
}
