package org.quorate.systemtest.devices.imitation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Path;
import org.quorate.systemtest.devices.imitation.Https.Reply;

/**
 * A board with Redfish. fence_redfish opens no session, so each of its requests is a login. Only the service root needs
 * none.
 */
record RedfishFront(Device device) implements Https.Api {
    private static final String ROOT = "/redfish/v1";
    private static final String SYSTEMS = ROOT + "/Systems";
    private static final String SYSTEM = SYSTEMS + "/1";
    private static final String RESET = SYSTEM + "/Actions/ComputerSystem.Reset";

    static void start(Device device, Path folder) throws IOException {
        Https.serve(device, folder, new RedfishFront(device));
    }

    @Override
    public Reply answer(HttpExchange request) throws IOException {
        String body = new String(request.getRequestBody().readAllBytes(), UTF_8);
        String path = request.getRequestURI().getPath();
        if (path.equals(ROOT)) {
            return new Reply(200, "{'Systems': {'@odata.id': '" + SYSTEMS + "'}}");
        }
        if (!device.admit(request, Device.IDLE_LIMIT)) {
            return error(503, "SessionLimitExceeded");
        }
        try {
            device.delayLogin();
            return Https.hasPassword(request, device) ? resource(path, body) : error(401, "NoValidSession");
        } finally {
            device.logOut(request);
        }
    }

    private Reply resource(String path, String body) {
        int bay = device.blades().firstKey();
        return switch (path) {
            case SYSTEMS -> new Reply(200, "{'Members': [{'@odata.id': '" + SYSTEM + "'}]}");
            case SYSTEM -> new Reply(200, "{'PowerState': '%s', 'Actions': {'#ComputerSystem.Reset': {'target': '%s'}}}"
                    .formatted(device.isOn(bay) ? "On" : "Off", RESET));
            case RESET -> reset(bay, body);
            default -> error(404, "ResourceMissingAtURI");
        };
    }

    private Reply reset(int bay, String body) {
        boolean on = body.contains("\"On\"");
        if (!on && !body.contains("\"ForceOff\"")) {
            return error(400, "ActionParameterNotSupported");
        }
        device.power(bay, on);
        return new Reply(204, "");
    }

    private static Reply error(int status, String code) {
        return new Reply(status, "{'error': {'code': 'Base.1.0.%1$s', 'message': '%1$s'}}".formatted(code));
    }
}
