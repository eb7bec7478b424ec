package org.quorate.systemtest.devices.imitation;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.systemtest.devices.imitation.Https.Reply;

/** The part of vCenter's REST API that fence_vmware_rest uses. Each blade is a virtual machine of its name. */
record VcenterFront(Device device) implements Https.Api {
    private static final String SESSION = "/rest/com/vmware/cis/session";
    private static final Pattern POWER = Pattern.compile("POST /rest/vcenter/vm/vm-(\\d+)/power/(start|stop)");

    static void start(Device device, Path folder) throws IOException {
        Https.serve(device, folder, new VcenterFront(device));
    }

    @Override
    public Reply answer(HttpExchange request) {
        String call = request.getRequestMethod() + " " + request.getRequestURI().getPath();
        String session = request.getRequestHeaders().getFirst("vmware-api-session-id");
        var power = POWER.matcher(call);
        if (call.equals("POST " + SESSION)) {
            return logIn(request);
        } else if (!device.isLoggedIn(session) || !device.admit(session, Device.IDLE_LIMIT)) {
            return error(401, "no such session");
        } else if (call.equals("DELETE " + SESSION)) {
            device.logOut(session);
            return new Reply(200, "");
        } else if (call.equals("GET /rest/vcenter/vm")) {
            return machines(request.getRequestURI().getQuery());
        } else if (power.matches()) {
            device.power(Integer.parseInt(power.group(1)), power.group(2).equals("start"));
            return new Reply(200, "");
        }
        return error(404, "no such resource");
    }

    private Reply logIn(HttpExchange request) {
        String session = UUID.randomUUID().toString();
        if (!device.admit(session, Device.IDLE_LIMIT)) {
            return error(503, "too many sessions");
        }
        device.delayLogin();
        if (!Https.hasPassword(request, device)) {
            device.logOut(session);
            return error(401, "wrong user or password");
        }
        return new Reply(200, "{'value': '" + session + "'}");
    }

    private Reply machines(String query) {
        return new Reply(200, device.blades().entrySet().stream()
                .filter(blade -> query == null || query.equals("filter.names=" + blade.getValue()))
                .map(blade -> "{'vm': 'vm-%d', 'name': '%s', 'power_state': 'POWERED_%s'}"
                        .formatted(blade.getKey(), blade.getValue(), device.isOn(blade.getKey()) ? "ON" : "OFF"))
                .collect(Collectors.joining(", ", "{'value': [", "]}")));
    }

    private static Reply error(int status, String text) {
        return new Reply(status, "{'value': {'messages': [{'default_message': '" + text + "'}]}}");
    }
}
