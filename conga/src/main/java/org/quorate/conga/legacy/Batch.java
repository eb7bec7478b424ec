package org.quorate.conga.legacy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Calls that run in order, with the results so far. The first failure removes the rest. */
record Batch(String id, Caller caller, long atMs, List<Call> calls, List<Result> results) {
    /** The ordinals are the protocol's numbers. */
    enum Status { DONE, SCHEDULED, RUNNING, MODULE_FAILED, REQUEST_FAILED, REMOVED }

    /** The outcome of a call, with the variables of its response as XML. */
    record Result(Status status, String variables) {
        static Result failure(String why) {
            return new Result(Status.REQUEST_FAILED,
                    Xml.value("error_code", "int", -1) + Xml.value("error_description", "string", why));
        }
    }

    Call next() {
        return calls.get(results.size());
    }

    Batch with(Result result) {
        return new Batch(id, caller, atMs, calls, Stream.concat(results.stream(), Stream.of(result)).toList());
    }

    boolean finished() {
        return status() != Status.RUNNING;
    }

    private Status status() {
        return results.stream().map(Result::status).filter(one -> one != Status.DONE).findFirst()
                .orElse(results.size() == calls.size() ? Status.DONE : Status.RUNNING);
    }

    String report() {
        return Xml.element("batch", IntStream.range(0, calls.size()).mapToObj(this::report)
                .collect(Collectors.joining()), "batch_id", id, "status", status().ordinal());
    }

    private String report(int index) {
        var call = calls.get(index);
        if (index >= results.size()) {
            var pending = finished() ? Status.REMOVED : index == results.size() ? Status.RUNNING : Status.SCHEDULED;
            return Xml.element("module", "", "name", call.module(), "status", pending.ordinal());
        }
        var result = results.get(index);
        String variables = result.variables() + Xml.value("success", "boolean", result.status() == Status.DONE);
        String response = Xml.element("response", Xml.element("function_response", variables, "function_name",
                call.function()), "API_version", "1.0", "sequence", call.sequence());
        return Xml.element("module", response, "name", call.module(), "status", result.status().ordinal());
    }
}
