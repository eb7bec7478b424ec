package org.quorate.conga.legacy;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import org.quorate.config.schema.SchemaGrammar;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.node.XvmKey;
import org.quorate.conga.security.Tokens;
import org.quorate.health.ClusterStatus;

/**
 * One call of a function of ricci 1.0.
 *
 * @param step names its tasks, so that a call that is resumed after a restart finds them instead of repeating them
 */
record Functions(ManagedNode node, Call call, String user, String step) {
    static final List<String> MODULES = List.of("cluster", "service", "log", "reboot");

    /** Runs it, and returns the variables of its response. */
    String run() throws IOException, InterruptedException {
        String module = call.module();
        String function = call.function();
        if (function.equals("APIs")) {
            return Xml.nested("APIs", "list_str", Xml.element("listentry", "", "value", "1.0"));
        }
        var config = node.configuration();
        return switch (module + " " + function) {
            case "cluster get_cluster.conf" -> Xml.nested("cluster.conf", "xml", Xml.rootOf(config.read("disk")));
            case "cluster get_cluster_schema" ->
                Xml.nested("cluster_schema", "xml", Xml.rootOf(new ConfigText(SchemaGrammar.relaxNg())));
            case "cluster set_cluster.conf" -> store();
            case "cluster set_cluster_version" -> activateFile();
            case "cluster status" ->
                Xml.nested("status", "xml", StatusXml.of(config.read("active"), node.status().read()));
            case "cluster start_service" -> onService(service().owner().isEmpty() ? "enable" : "relocate");
            case "cluster stop_service" -> onService(text("temporary").equals("true") ? "stop" : "disable");
            case "cluster restart_service" -> onService(service().owner().isEmpty() ? "enable" : "restart");
            case "cluster migrate_service" -> onService("migrate");
            case "cluster start_node" -> onNode("join", "enable_services", "boot-on");
            case "cluster stop_node" -> onNode("leave", "disable_services", "boot-off");
            case "cluster fence_node" -> perform(new Operation("fence", text("nodename"), ""));
            case "cluster get_xvm_key" -> Xml.value("key_base64", "string", new XvmKey(node.paths()).read());
            case "cluster set_xvm_key", "cluster generate_xvm_key", "cluster delete_xvm_key" -> changeXvmKey();
            case "cluster virt_guest" -> Xml.value("virt_guest", "boolean", node.isVirtual());
            case "service list" -> new ServiceModule(node.paths(), call).list();
            case "service query" -> new ServiceModule(node.paths(), call).query();
            case "service start", "service stop", "service restart", "service enable", "service disable" ->
                performAll(new ServiceModule(node.paths(), call).operations());
            case "rpm install" -> install();
            case "reboot force_reboot", "reboot self_fence" -> perform(Operation.of("force-reboot"));
            case "log get" -> log();
            case "reboot reboot_now" -> perform(Operation.of("reboot"));
            default -> throw ApiException.invalid("function " + function + " of " + module + " is not supported");
        };
    }

    private String text(String variable) {
        return call.text(variable);
    }

    /** The old luci begins with this call even when it is told to use the installed packages. */
    private String install() throws IOException, InterruptedException {
        if (!call.list("rpms").isEmpty() || !ServiceModule.SETS.keySet().containsAll(call.list("sets"))) {
            throw ApiException.invalid("ricci installs only the cluster's own packages; turn shared storage off");
        }
        return text("upgrade").equals("true") ? perform(new Operation("install", "quorate", "")) : "";
    }

    private String changeXvmKey() throws IOException {
        var key = new XvmKey(node.paths());
        switch (call.function()) {
            case "set_xvm_key" -> key.write(text("key_base64"));
            case "generate_xvm_key" -> key.generate(text("size"));
            default -> key.delete();
        }
        return "";
    }

    private String store() throws IOException {
        var config = new ConfigText(
                ApiException.require(text(Call.CLUSTER_CONF), "(?s).+", "the variable cluster.conf is missing") + "\n");
        if (text("propagate").equals("true") && node.status().read().member()) {
            return activate(config);
        }
        node.configuration().write(config);
        return "";
    }

    private String activateFile() throws IOException {
        var file = node.configuration().read("disk");
        if (!text("version").equals(String.valueOf(file.version()))) {
            throw ApiException.conflict("cluster.conf on this node has version " + file.version());
        }
        return activate(file);
    }

    private String activate(ConfigText config) throws IOException {
        if (!config.equals(node.configuration().read("active"))) {
            node.configuration().activate(new NodeConfiguration.Update(config.text(), user, "", false));
        }
        return "";
    }

    private ClusterStatus.Service service() throws IOException {
        String name = text("servicename");
        return node.status().read().services().stream()
                .filter(one -> List.of(name, "service:" + name, "vm:" + name).contains(one.name())).findFirst()
                .orElseThrow(() -> ApiException.notFound("service " + name));
    }

    private String onService(String action) throws IOException, InterruptedException {
        boolean runsAlready = action.equals("relocate") && text("nodename").isEmpty();
        return runsAlready ? "" : perform(new Operation(action, service().name(), text("nodename")));
    }

    private String onNode(String action, String bootFlag, String bootAction) throws IOException, InterruptedException {
        if (text("cluster_shutdown").equals("true")) {
            // Otherwise a node with a slow service would lose quorum while it is still stopping it.
            for (var service : node.status().read().services()) {
                if (!service.owner().isEmpty()) {
                    // All nodes do this at once, so it may fail. Leaving reports a service that does not stop.
                    finish(new Operation("stop", service.name(), ""));
                }
            }
        }
        perform(Operation.of(action));
        if (action.equals("leave") && text("purge_conf").equals("true")) {
            node.configuration().purge();
        }
        return text(bootFlag).equals("false") ? "" : perform(Operation.of(bootAction));
    }

    private String performAll(List<Operation> operations) throws IOException, InterruptedException {
        for (var operation : operations) {
            perform(operation);
        }
        return "";
    }

    private String log() throws IOException {
        long oldest = Long.parseLong(ApiException.require(text("age"), "\\d{1,12}", "age must be a number of seconds"));
        var tags = call.list("tags");
        var entries = new StringBuilder();
        for (String line : node.log()) {
            var words = line.split(" ", 4);
            long age = Duration.between(LocalDateTime.parse(words[0] + "T" + words[1]), LocalDateTime.now())
                    .toSeconds();
            var matched = tags.stream().filter(tag -> tag.equals("cluster") || line.contains(tag))
                    .map(tag -> Xml.element("match", "", "tag", tag)).toList();
            int needed = text("intersection").equals("true") ? tags.size() : Math.min(1, tags.size());
            if (age <= oldest && matched.size() >= needed) {
                entries.append(Xml.element("logentry", String.join("", matched), "age", age, "domain", words[2],
                        "pid", "", "msg", words[3]));
            }
        }
        return Xml.nested("log_entries", "list_xml", entries.toString());
    }

    private String perform(Operation operation) throws IOException, InterruptedException {
        finish(operation).requireSuccess();
        return "";
    }

    private Task finish(Operation operation) throws IOException, InterruptedException {
        String id = step + "-" + Tokens.digest(operation.line()).substring(0, 8);
        var task = node.tasks().start(new Task.Order(id, operation, user));
        while (task.running()) {
            task = node.tasks().poll(task.id());
        }
        return task;
    }
}
