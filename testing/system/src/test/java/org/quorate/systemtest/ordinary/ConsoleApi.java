package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.quorate.demo.site.Blade;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The console's HTTP API. luci, ricci and the client all run inside one node, and talk over its loopback. */
record ConsoleApi(Blade node) {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The console's data is in /run, so this sets it up again after each boot. */
    private static final String CALL = """
            grep -q 192.168.110.2 /proc/net/fib_trie && [ -e /etc/worker ]
            api() { path=$1; shift; curl -sSk --noproxy '*' -H 'Content-Type: application/json' \\
                -b /run/cookies -c /run/cookies "$@" "https://127.0.0.1:8084/api/v1/$path"; }
            console() { QUORATE_ROOT=/run/console "$@"; }
            login='"user": "admin", "password": "hail and thunder at noon"'
            [ -e /run/console ] || {
                console luci_admin certificate > /run/luci.crt
                ricci_admin trust /run/luci.crt
                /etc/init.d/ricci start
                console luci_admin connect ordinary node$0 127.0.0.1 "$(ricci_admin fingerprint)"
                console luci
                token=$(console luci_admin init | sed -n 's/^One-time password: //p')
                api setup --fail-with-body -d "{$login, \\"token\\": \\"$token\\"}"
            } >&2
            api session --fail > /dev/null 2>&1 || api session --fail-with-body -d "{$login}" >&2
            csrf=$(api session | sed -n 's/.*"csrf" *: *"\\([^"]*\\)".*/\\1/p')
            api "clusters/ordinary/$1" -H "X-CSRF-Token: $csrf" ${2:+-d "$2"}""";

    /** Previews a command and runs it, as a dialog does. Returns the preview with the task's result. */
    JsonNode run(List<String> words, boolean force) throws IOException {
        String route = words.getFirst().equals("service") ? "service-commands" : "node-commands";
        String body = JSON.writeValueAsString(Map.of("command", words, "force", force));
        var preview = (ObjectNode) Awaitility.await("a preview").atMost(Cluster.PATIENCE)
                .until(() -> call(route + "/preview", body), answer -> answer.has("result"));
        var task = call(route, body);
        while (task.path("state").asString().equals("running")) {
            task = call("tasks/" + task.path("id").asString(), "");
        }
        String result = task.path("result").asString();
        assertThat(result).as(task.toString()).isNotEmpty();
        return preview.put("result", result).put("message", task.path("output").asString())
                .put("changed", List.of("done", "unsettled").contains(result) || !task.path("undo").isEmpty());
    }

    private JsonNode call(String path, String body) throws IOException {
        return JSON.readTree(node.run(Cluster.PATIENCE, "sh", "-ec", CALL, "" + node.number(), path, body).text());
    }
}
