package org.quorate.conga.legacy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.config.xml.Element;
import org.quorate.conga.http.ApiException;

/** Module calls that run in order. The first failure removes the rest. */
final class Batch {
    private final int id;
    private final List<Element> modules;
    private final List<String> reports = new ArrayList<>();
    private Status status = Status.RUNNING;

    /** The ordinals are the protocol's numbers. */
    private enum Status { DONE, SCHEDULED, RUNNING, MODULE_FAILED, REQUEST_FAILED, REMOVED }

    /** Runs a function call and returns the variables of its response. */
    @FunctionalInterface
    interface Runner {
        String run(String module, Element call) throws IOException, InterruptedException;
    }

    Batch(int id, Element batch) {
        this.id = id;
        modules = batch.children("module").toList();
    }

    void run(Runner runner) {
        var outcome = Status.MODULE_FAILED;
        try {
            outcome = modules.stream().map(module -> run(module, runner)).filter(one -> one != Status.DONE)
                    .findFirst().orElse(Status.DONE);
        } finally {
            synchronized (this) {
                status = outcome;
            }
        }
    }

    private Status run(Element module, Runner runner) {
        var request = module.child("request").orElse(module);
        var call = request.child("function_call");
        if (call.isEmpty()) {
            return record(module, Status.MODULE_FAILED, "");
        }
        var outcome = Status.DONE;
        String variables;
        try {
            variables = runner.run(module.attribute("name", ""), call.get());
        } catch (ApiException | IOException | InterruptedException failed) {
            outcome = Status.REQUEST_FAILED;
            variables = Xml.value("error_code", "int", -1)
                    + Xml.value("error_description", "string", failed.getMessage());
        }
        variables += Xml.value("success", "boolean", outcome == Status.DONE);
        return record(module, outcome, Xml.element("response",
                Xml.element("function_response", variables, "function_name", call.get().attribute("name", "")),
                "API_version", "1.0", "sequence", request.attribute("sequence", "")));
    }

    private synchronized Status record(Element module, Status outcome, String response) {
        reports.add(describe(module, outcome, response));
        return outcome;
    }

    synchronized boolean finished() {
        return status != Status.RUNNING;
    }

    synchronized String report() {
        var all = new ArrayList<>(reports);
        for (var module : modules.subList(reports.size(), modules.size())) {
            var pending = all.size() == reports.size() ? Status.RUNNING : Status.SCHEDULED;
            all.add(describe(module, finished() ? Status.REMOVED : pending, ""));
        }
        return Xml.element("batch", String.join("", all), "batch_id", id, "status", status.ordinal());
    }

    private static String describe(Element module, Status state, String response) {
        return Xml.element("module", response, "name", module.attribute("name", ""), "status", state.ordinal());
    }
}
