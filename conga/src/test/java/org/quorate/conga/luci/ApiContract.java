package org.quorate.conga.luci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.quorate.conga.http.Json;

/** Holds every request and response of a test against the OpenAPI document. Undocumented fields fail. */
final class ApiContract {
    private Optional<JsonNode> document = Optional.empty();

    void use(JsonNode openApi) {
        assertThat(openApi.get("paths").findValuesAsText("summary")).isNotEmpty().doesNotContain("");
        openApi.at("/components/schemas").forEach(schema -> ((ObjectNode) schema).put("additionalProperties", false));
        document = Optional.of(openApi);
    }

    void check(String method, String address, Object request, int status, JsonNode response) throws IOException {
        if (document.isEmpty()) {
            return;
        }
        String path = "/api/v1" + address.replaceAll("\\?.*", "");
        var operation = document.get().get("paths").propertyStream()
                .filter(one -> path.matches(one.getKey().replaceAll("\\{\\w+}", "[^/]+"))).findFirst().orElseThrow()
                .getValue().get(method.toLowerCase(Locale.ROOT));
        validate(path, operation.get("responses").get(status == 200 ? "200" : "default"), response);
        if (status == 200 && !(request instanceof String)) {
            validate(path, operation.get("requestBody"), Json.read(Json.bytes(request), JsonNode.class));
        }
    }

    private void validate(String path, JsonNode body, JsonNode value) {
        ObjectNode schema = body.findValue("schema").deepCopy();
        schema.set("components", document.orElseThrow().get("components"));
        assertThat(JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012).getSchema(schema).validate(value))
                .as(path).isEmpty();
    }
}
