package org.quorate.conga.legacy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.schema.SchemaGrammar;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.ManagedNode;
import org.quorate.conga.node.NodeConfiguration;
import org.quorate.conga.node.NodeStatus;
import org.quorate.conga.node.Operation;
import org.quorate.conga.node.Task;
import org.quorate.conga.security.FileTail;
import org.quorate.conga.security.Tokens;

/** One call of a function of the modules cluster, service, log and reboot. */
record Functions(ManagedNode node, ClusterEdit message, Element call, String user) {
    static final List<String> MODULES = List.of("cluster", "service", "log", "reboot");

    /** Runs it, and returns the variables of its response. */
    String run(String module) throws IOException, InterruptedException {
        String function = call.attribute("name", "");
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
            case "service list" -> daemons("services", Operation.SCRIPTS);
            case "service query" -> daemons("result", names("search"));
            case "service start", "service stop", "service restart" -> onDaemons("daemon-" + function);
            case "log get" -> log();
            case "reboot reboot_now" -> perform(Operation.of("reboot"));
            default -> throw ApiException.invalid("function " + function + " of " + module + " is not supported");
        };
    }

    private Optional<Element> variable(String name) {
        return call.children("var").filter(one -> one.attribute("name", "").equals(name)).findFirst();
    }

    private String text(String name) {
        return variable(name).flatMap(one -> one.attribute("value")).orElse("");
    }

    private List<String> names(String list) {
        return variable(list).stream().flatMap(one -> one.children().stream())
                .map(entry -> entry.attribute("name", entry.attribute("value", ""))).toList();
    }

    private String store() throws IOException {
        var config = new ConfigText(message.textOf(variable("cluster.conf").flatMap(one -> one.child("cluster"))
                .orElseThrow(() -> ApiException.invalid("the variable cluster.conf is missing"))) + "\n");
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

    private NodeStatus.Service service() throws IOException {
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
        perform(Operation.of(action));
        if (action.equals("leave") && text("purge_conf").equals("true")) {
            node.configuration().purge();
        }
        return text(bootFlag).equals("false") ? "" : perform(Operation.of(bootAction));
    }

    private String onDaemons(String action) throws IOException, InterruptedException {
        for (String script : names("services")) {
            perform(new Operation(action, script, ""));
        }
        return "";
    }

    private String daemons(String variable, List<String> scripts) throws IOException {
        boolean enabled = Files.exists(node.paths().at("etc/systemd/system/multi-user.target.wants/quorate.target"));
        var entries = new StringBuilder();
        for (String script : scripts.stream().filter(Operation.SCRIPTS::contains).toList()) {
            boolean running = FileTail.lines(node.paths().pidFile(script.equals("cman") ? "cmand" : script), 32)
                    .stream().anyMatch(pid -> pid.matches("\\d+") && Files.exists(Path.of("/proc", pid)));
            entries.append(Xml.element("service", "", "name", script, "enabled", enabled, "running", running));
        }
        return Xml.nested(variable, "list_xml", entries.toString());
    }

    private String log() throws IOException {
        long oldest = Long.parseLong(ApiException.require(text("age"), "\\d{1,12}", "age must be a number of seconds"));
        var tags = names("tags");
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
        var task = node.tasks().start(new Task.Order(Tokens.random(16), operation, user));
        while (task.running()) {
            task = node.tasks().poll(task.id());
        }
        task.requireSuccess();
        return "";
    }
}
